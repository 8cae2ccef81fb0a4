#include "tests/adversary/checked_chain.h"

#include "ledger/format/membership.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {

CheckedChain::CheckedChain(std::uint32_t rules, proto::Profile profile)
    : TestChain({.clock = proto::CLOCK_SCRIPTED,
                 .profile = profile,
                 .rules = rules,
                 .voters = 3,
                 .owners = {"exchange", "exchange-2", "bank"},
                 .scopes = {{"buyer", {"81", ""}}}}) {  // abroad
  keep();
  run_only({});
}

void CheckedChain::run_only(const std::vector<ChainStep>& steps) {
  rewind();
  checker_ = GuaranteeChecker();
  audit_ = audit_rules();
  steps_.clear();
  breaches_.clear();
  check_entries(0, nullptr);
  for (const ChainStep& step : steps) apply(step);
}

std::vector<SubjectKey> CheckedChain::apply(const ChainStep& step) {
  if (!step.envelope) {
    if (apply_configuration(step.leaves_rules_1)) steps_.push_back(step);
    return {};
  }
  const ExecutedBlock block = execute({step.envelope});
  const SignedRecord& record = step.envelope->records().front();
  std::vector<SubjectKey> changed = check_entries(block.first, &record);
  // Even a rejected CLOCK record advances a scripted clock.
  if (block.outcomes.front().error.code == Code::E_OK || record.fields.type() == kClock)
    steps_.push_back(step);
  return changed;
}

bool CheckedChain::apply_configuration(bool leaves_rules_1) {
  Members members = ledger().members().value();
  if (leaves_rules_1) {
    if (members.next) return false;
    const auto rules = signed_rules({"exchange", "exchange-2", "bank", "regulator"});
    check_entries(configure(with_rules(members.now, rules)).first, nullptr);
    return true;
  }
  if (!members.next || members.next->rules().from_ms() > ledger().time_ms()) return false;
  const proto::Configuration next = next_step(members.now, *members.next);
  check_entries(configure(next).first, nullptr);
  if (is_joint(next)) check_entries(configure(next_step(next, *members.next)).first, nullptr);
  return true;
}

std::vector<SubjectKey> CheckedChain::check_entries(std::uint64_t first, const SignedRecord* record) {
  std::vector<SubjectKey> changed;
  const auto check = [&](std::uint64_t index, const proto::IndexedEntry& row) {
    const Entry entry = decode_entry(crypto::as_bytes(row.entry())).value();
    std::vector<AppliedEffect> effects;
    for (const proto::IndexedEffect& effect : row.effects()) {
      effects.push_back({effect.subject(), {effect.effect().begin(), effect.effect().end()}});
      changed.push_back(effect.subject());
    }
    const SignedRecord* own = std::holds_alternative<RecordEntry>(entry) ? record : nullptr;
    ByteView salt_seed = own != nullptr ? own->bytes : crypto::as_bytes(row.salt_seed());
    if (index == 0) salt_seed = genesis().bytes();
    const AuditedState state(ledger());
    const AuditedEntry audited{index,   row.height(), ledger().time_ms(), entry, own, salt_seed,
                               effects, &state};
    std::vector<Violation> violations = checker_.entry(audited, ledger().rules().number());
    AuditFindings findings;
    for (const auto& rule : audit_) rule->entry(audited, findings);
    for (const AuditFinding& finding : findings.kept()) {
      // The checker has already reported the guarantees, with their causes.
      if (!finding.rule.starts_with('G')) violations.push_back({"audit", finding.rule, index, finding.text});
    }
    for (const Violation& violation : violations) {
      const std::string kind = fmt::format("{}/{} (rules {}{})", violation.guarantee, violation.cause,
                                           ledger().rules().number(), violation.legacy ? ", legacy" : "");
      breaches_.try_emplace(kind, Breach{violation, steps_.size() + 1});
    }
    return true;
  };
  ledger().index().entries(first, check, ledger().position().log.size()).value();
  return changed;
}

}  // namespace circula::ledger::testing
