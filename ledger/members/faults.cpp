#include "ledger/members/faults.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/state/state_rows.h"

namespace circula::ledger {
namespace {

void count_fault(Execution& execution, const SubjectKey& key, std::uint16_t due_rule) {
  auto faults = execution.read<proto::RuleFaults>(key).value_or(proto::RuleFaults());
  faults.set_count(faults.count() + 1);
  faults.set_entry(execution.log_index());
  faults.set_time_ms(execution.chain().time_ms);
  faults.set_due_rule(due_rule);
  execution.change(key, kEffectRuleFault, faults, faults);
}

constexpr EffectType kFaultEffects[] = {effect_type<proto::RuleFaults>(kEffectRuleFault, "rule fault")};
constexpr SubjectFields kFaultSubjects[] = {
    subject_fields<proto::RuleFaults>(SubjectKind::kConfig, "config/faults", nothing_at_stake)};
constexpr DueRule kFaultDueRules[] = {{kDueFailed, "failed deadline", nullptr}};

}  // namespace

const Family kFaultFamily = {"faults", {}, kFaultEffects, kFaultSubjects, kFaultDueRules};

SubjectKey faults_key() { return config_key("faults"); }

SubjectKey failed_deadline_key(const DueRow& due) {
  const Digest hash = crypto::sha256(due_row_key({due.time_ms, due.subject, due.rule}));
  return faults_key() + "/" + crypto::to_hex(hash.view().first(ShortId::kSize));
}

void note_failed_record(Execution& execution) { count_fault(execution, faults_key(), 0); }

void note_failed_deadline(Execution& execution, const DueRow& due) {
  count_fault(execution, faults_key(), due.rule);
  count_fault(execution, failed_deadline_key(due), due.rule);
}

}  // namespace circula::ledger
