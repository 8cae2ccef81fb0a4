#include "ledger/assets/custody.h"

#include "ledger/assets/title.h"
#include "ledger/members/terms.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectCustody = 3308;

constexpr EffectType kCustodyEffects[] = {effect_type<proto::CustodyState>(kEffectCustody, "custody")};
constexpr SubjectFields kCustodySubjects[] = {
    subject_fields<proto::CustodyState>(SubjectKind::kCustody, "custody/", nothing_at_stake)};

}  // namespace

const Family kCustodyFamily = {"custody", {}, kCustodyEffects, kCustodySubjects, {}};

proto::CustodyState custody_of(Execution& execution, const ShortId& source, const std::string& oid) {
  return execution.read<proto::CustodyState>(custody_key(source, oid)).value_or(proto::CustodyState());
}

void begin_custody(Execution& execution, const ShortId& source, const std::string& oid) {
  if (!execution.rules().has(Feature::kDuties)) return;
  proto::CustodyState state;
  state.set_received_at_s(execution.time_s());
  execution.change(custody_key(source, oid), kEffectCustody, state, state);
}

void end_custody(Execution& execution, const ShortId& source, const std::string& oid) {
  if (!execution.rules().has(Feature::kDuties)) return;
  proto::CustodyState state = custody_of(execution, source, oid);
  state.set_ended_at_s(execution.time_s());
  execution.change(custody_key(source, oid), kEffectCustody, state, state);
}

std::int64_t erasure_deadline(Execution& execution) {
  return working_days_later(execution, execution.time_s(), chain_terms(execution).erasure_working_days());
}

}  // namespace circula::ledger
