#include "tests/adversary/checked_chain.h"

#include "ledger/format/membership.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {

CheckedChain::CheckedChain(std::uint32_t rules, proto::Profile profile, std::uint64_t seed)
    : TestChain({.clock = proto::CLOCK_SCRIPTED,
                 .profile = profile,
                 .rules = rules,
                 .voters = 3,
                 .owners = {"exchange", "exchange-2", "bank"},
                 .scopes = {{"buyer", {"81", ""}}}}),  // abroad
      watch_(seed) {
  keep();
  run_only({});
}

void CheckedChain::run_only(const std::vector<ChainStep>& steps) {
  rewind();
  checker_ = GuaranteeChecker();
  audit_ = audit_rules();
  steps_.clear();
  open_.clear();
  breaches_.clear();
  check_entries(0);
  for (const ChainStep& step : steps) apply(step);
  close_block();
}

std::vector<SubjectKey> CheckedChain::apply(const ChainStep& step) {
  if (step.envelope) {
    open_.push_back(step);
    return step.joins_next ? std::vector<SubjectKey>() : close_block();
  }
  std::vector<SubjectKey> changed = close_block();
  steps_.push_back(step);
  if (!apply_configuration(step.leaves_rules_1)) steps_.pop_back();
  return changed;
}

std::vector<SubjectKey> CheckedChain::close_block() {
  if (open_.empty()) return {};
  open_.back().joins_next = false;
  std::vector<EnvelopePtr> bodies;
  for (ChainStep& step : std::exchange(open_, {})) {
    bodies.push_back(step.envelope);
    steps_.push_back(std::move(step));
  }
  const ExecutedBlock block = execute(bodies);
  last_outcome_ = block.outcomes.front().error;
  const std::size_t known_breaches = breaches_.size();
  std::vector<SubjectKey> changed = check_entries(block.first, bodies);
  const auto is_rejected = [](const RecordOutcome& outcome) { return outcome.error.code != Code::E_OK; };
  if (bodies.size() > 1) {
    shared_blocks_.with_deadlines += block.outcomes.front().log_index > block.first ? 1 : 0;
    shared_blocks_.with_rejections += std::ranges::any_of(block.outcomes, is_rejected) ? 1 : 0;
  } else if (is_rejected(block.outcomes.front()) && breaches_.size() == known_breaches &&
             bodies.front()->records().front().fields.type() !=
                 kClock) {  // even a rejected one moves the clock
    steps_.pop_back();
  }
  return changed;
}

void CheckedChain::check_queries(std::span<const SubjectKey> keys) {
  run_queries(ledger(), keys, time_ms(), oid("regulator"));
  check_faults();
}

void CheckedChain::report(const std::string& property, const std::string& text) {
  breaches_.try_emplace(property + "/" + text, Breach{{property, text, 0, text}, steps_.size()});
}

void CheckedChain::check_faults() {
  for (const std::string& fault : watch_.take()) report("fault", fault);
}

bool CheckedChain::apply_configuration(bool leaves_rules_1) {
  Members members = ledger().members().value();
  if (leaves_rules_1) {
    if (members.next) return false;
    const auto rules = signed_rules({"exchange", "exchange-2", "bank", "regulator"});
    check_entries(configure(with_rules(members.now, rules)).first);
    return true;
  }
  if (!members.next || members.next->rules().from_ms() > ledger().time_ms()) return false;
  const proto::Configuration next = next_step(members.now, *members.next);
  check_entries(configure(next).first);
  if (is_joint(next)) check_entries(configure(next_step(next, *members.next)).first);
  return true;
}

std::vector<SubjectKey> CheckedChain::check_entries(std::uint64_t first,
                                                    const std::vector<EnvelopePtr>& bodies) {
  check_faults();
  std::vector<SubjectKey> changed;
  const auto check = [&](std::uint64_t index, const proto::IndexedEntry& row) {
    const Entry entry = decode_entry(crypto::as_bytes(row.entry())).value();
    std::vector<AppliedEffect> effects;
    for (const proto::IndexedEffect& effect : row.effects()) {
      effects.push_back({effect.subject(), {effect.effect().begin(), effect.effect().end()}});
      changed.push_back(effect.subject());
      effect_types_.emplace(decode_effect(effects.back().bytes).value().type,
                            std::holds_alternative<DueEntry>(entry));
    }
    const auto* record = std::get_if<RecordEntry>(&entry);
    const SignedRecord* own =
        record != nullptr ? &bodies.at(row.body())->records().at(record->position) : nullptr;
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
      breaches_.try_emplace(kind, Breach{violation, steps_.size()});
    }
    return true;
  };
  ledger().index().entries(first, check, ledger().position().log.size()).value();
  return changed;
}

}  // namespace circula::ledger::testing
