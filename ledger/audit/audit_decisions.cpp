#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <map>

#include "ledger/audit/audit_decided.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/audit/audit_roll.h"
#include "ledger/decisions/matter.h"
#include "ledger/decisions/resolution.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/faults.h"
#include "ledger/members/govern.h"
#include "ledger/members/identity.h"
#include "ledger/members/organisation.h"
#include "ledger/members/outage.h"
#include "ledger/members/quorum.h"

namespace circula::ledger {
namespace {

// A decision of either kind, as its newest effect has it.
struct Decision {
  proto::Proposal proposal;     // of resolution/<id>
  proto::MemberChange members;  // of decision/<id>
  proto::DecisionStatus status = proto::DECISION_STATUS_UNSPECIFIED;
  std::string proposed_by;
  std::uint64_t proposed_at_ms = 0;
  std::uint64_t window_ends_ms = 0;
  std::set<std::string> agreed;
  std::string vetoed_by;

  void remember(AuditMemory& memory) {
    memory(proposal, members, status, proposed_by, proposed_at_ms, window_ends_ms, agreed, vetoed_by);
  }
  [[nodiscard]] bool is_about_nodes() const {
    return proposal.subject_case() == proto::Proposal::SUBJECT_NOT_SET;
  }
  // But for what votes, vetoes and outages change.
  [[nodiscard]] bool is_as_proposed(const Decision& first) const {
    return serialise_canonical(proposal) == serialise_canonical(first.proposal) &&
           serialise_canonical(members) == serialise_canonical(first.members) &&
           proposed_by == first.proposed_by && proposed_at_ms == first.proposed_at_ms &&
           window_ends_ms >= first.window_ends_ms;
  }
};

template <class State>
Decision decision_of(const std::string& fields) {
  State state;
  (void)state.ParseFromString(fields);
  Decision decision;
  if constexpr (requires { state.proposal(); }) {
    decision.proposal = state.proposal();
  } else {
    decision.members = state.members();
  }
  decision.status = state.status();
  decision.proposed_by = state.proposed_by();
  decision.proposed_at_ms = state.proposed_at_ms();
  decision.window_ends_ms = state.window_ends_ms();
  decision.agreed = {state.agreed().begin(), state.agreed().end()};
  decision.vetoed_by = state.vetoed_by();
  return decision;
}

// What only the members decide stands in an entry that makes a decision of theirs count, and is what that one
// says. It counts once, when enough have agreed by their officers' signatures, and regulators had the time to
// object.
class Decisions final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    if (entry.height != height_) roll_.begin_block();
    height_ = entry.height;
    Effects effects;
    for (const AppliedEffect& effect : entry.effects) {
      if (!concerns_members(effect.subject)) continue;
      if (auto decoded = decode_effect(effect.bytes)) effects[effect.subject] = *std::move(decoded);
    }
    const Decision* enacted = follow_decisions(entry, effects, findings);
    // By who was what before the entry.
    const proto::Configuration members = roll_.members();
    std::set<SubjectKey> decided;
    for (const auto& [key, effect] : effects) {
      if (is_for_members(key, effect) && !is_configured(entry, key, effect)) decided.insert(key);
    }
    for (const auto& [key, effect] : effects)
      roll_.follow(key, effect, static_cast<std::int64_t>(entry.time_ms / 1000));
    if (!std::holds_alternative<GenesisEntry>(entry.entry)) {
      if (enacted != nullptr && decided.empty())
        find(entry, "a decision was enacted but changed nothing", findings);
      for (const SubjectKey& key : decided) {
        if (enacted == nullptr) {
          find(entry, fmt::format("{} changed without a decision of the members", key), findings);
        } else if (!is_decided(*enacted, members, key, effects[key], entry.time_ms)) {
          find(entry, fmt::format("{} differs from the members' decision", key), findings);
        }
      }
    }
    for (const auto& [key, effect] : effects) {
      if (key.starts_with("config/")) values_[key] = effect.fields;
    }
  }

  void finish(const Ledger& ledger, AuditFindings& findings) override {
    const std::uint64_t height = ledger.position().height;
    for (const SubjectKey& key : roll_.differences(ledger))
      findings.add("I36", height, fmt::format("the state of {} differs from its history", key));
    proto::ChainFounded founded;
    (void)founded.ParseFromString(values_[config_key("chain")]);
    const auto& regulators = founded.chain().regulators();
    if (std::set<std::string>(regulators.begin(), regulators.end()) != roll_.next_with_veto())
      findings.add("I36", height, "the regulators in config/chain differ from those with a veto");
  }

  void remember(AuditMemory& memory) override { memory(height_, roll_, decisions_, values_); }

 private:
  using Effects = std::map<SubjectKey, Effect>;

  static void find(const AuditedEntry& entry, std::string text, AuditFindings& findings) {
    findings.add("I36", entry.height, std::move(text), entry.index);
  }

  static bool concerns_members(std::string_view key) {
    return std::ranges::any_of(std::array{"config/", "bank/", "org/", "key/", "decision/", "resolution/"},
                               [&](const char* prefix) { return key.starts_with(prefix); });
  }

  // The one that counts with this entry; null: none does.
  const Decision* follow_decisions(const AuditedEntry& entry, const Effects& effects,
                                   AuditFindings& findings) {
    const Decision* enacted = nullptr;
    for (const auto& [key, effect] : effects) {
      const bool of_nodes = effect.type == kEffectDecision;
      if (!of_nodes && effect.type != kEffectResolution) continue;
      Decision next = of_nodes ? decision_of<proto::DecisionState>(effect.fields)
                               : decision_of<proto::ResolutionState>(effect.fields);
      Decision& decision = decisions_[key];
      if (const std::string wrong = check(entry, decision, next); !wrong.empty())
        find(entry, key + ": " + wrong, findings);
      decision = std::move(next);
      if (decision.status == proto::DECISION_STATUS_ENACTED) enacted = &decision;
    }
    if (const auto vetoed = vetoed_by(entry);
        vetoed && decisions_[*vetoed].status != proto::DECISION_STATUS_VETOED)
      find(entry, fmt::format("{} was not closed by its veto", *vetoed), findings);
    return enacted;
  }

  // `members` are those before the entry.
  [[nodiscard]] bool is_decided(const Decision& decision, const proto::Configuration& members,
                                const SubjectKey& key, const Effect& effect, std::uint64_t time_ms) {
    if (key == config_key("voters/next")) return says_next(decision, members, effect);
    if (key == config_key("outage")) return decision.proposal.has_stop();
    if (key == config_key("upgrade")) return matches_upgrade(decision, effect);
    if (key == config_key("terms")) return matches_terms(decision.proposal, effect, previous(key), time_ms);
    return says(decision.proposal, key, effect, previous(key), roll_.next_with_veto());
  }

  [[nodiscard]] std::optional<std::string> previous(const SubjectKey& key) const {
    const auto found = values_.find(key);
    return found == values_.end() ? std::nullopt : std::optional(found->second);
  }

  [[nodiscard]] bool is_for_members(const SubjectKey& key, const Effect& effect) const {
    if (effect.type == kEffectRuleFault && key.starts_with(faults_key())) return false;
    if (key.starts_with("config/") || key.starts_with("bank/")) return true;
    if (!key.starts_with("org/")) return false;
    const std::string oid = key.substr(key.find('/') + 1);
    if (effect.type == kEffectOrgRegistered) {
      proto::OrgRegistered registered;
      return !registered.ParseFromString(effect.fields) || registered.admitted_by().empty() ||
             std::ranges::any_of(registered.kinds(), [](int kind) { return is_institution(kind); });
    }
    if (effect.type == kEffectOrgStatus) {
      proto::OrgStatusChanged changed;
      return !changed.ParseFromString(effect.fields) || (changed.status() == proto::ORG_STATUS_EXITED &&
                                                         (changed.by().empty() || roll_.is_institution(oid)));
    }
    return effect.type == kEffectStanding;
  }

  // Configuration blocks carry out what was decided about nodes; audit.cpp checks them.
  // The upgrade to rules 3 also creates config/terms.
  [[nodiscard]] bool is_configured(const AuditedEntry& entry, const SubjectKey& key,
                                   const Effect& effect) const {
    const auto* due = std::get_if<DueEntry>(&entry.entry);
    if (due != nullptr && due->rule == kRuleOutage) return key == config_key("outage");
    if (due == nullptr || due->rule != kRuleConfigured) return false;
    if (key == config_key("terms")) return matches_terms({}, effect, previous(key), entry.time_ms);
    return key.starts_with("config/voters");
  }

  // What a record objects to, with success.
  static std::optional<SubjectKey> vetoed_by(const AuditedEntry& entry) {
    constexpr std::uint16_t kGovern = 37;
    const auto* outcome = std::get_if<RecordEntry>(&entry.entry);
    proto::Resolution body;  // both versions have a veto in the same place
    if (outcome == nullptr || entry.record == nullptr || outcome->type != kGovern ||
        outcome->outcome != static_cast<std::uint16_t>(Code::E_OK) ||
        !body.ParseFromString(entry.record->fields.body()) || body.veto().decision().size() != ShortId::kSize)
      return std::nullopt;
    const ShortId id = ShortId::from(crypto::as_bytes(body.veto().decision()));
    return outcome->type_version == 1 ? decision_key(id) : resolution_key(id);
  }

  // What is wrong with the newest effect of a decision; empty: nothing.
  [[nodiscard]] std::string check(const AuditedEntry& entry, const Decision& before,
                                  const Decision& next) const {
    if (before.status == proto::DECISION_STATUS_ENACTED) return "the decision changed after it was enacted";
    if (before.status == proto::DECISION_STATUS_VETOED) return "the decision changed after a veto";
    if (before.status == proto::DECISION_STATUS_UNSPECIFIED) {
      if (next.proposed_at_ms != entry.time_ms ||
          next.window_ends_ms < entry.time_ms + roll_.parameters().veto_window_ms())
        return "the veto window is shorter than the parameters require";
    } else if (!next.is_as_proposed(before)) {
      return "the decision differs from the proposal";
    }
    const auto officers =
        entry.record == nullptr
            ? std::set<std::string>()
            : roll_.officers_of(entry.record->fields, static_cast<std::int64_t>(entry.time_ms / 1000));
    for (const std::string& oid : next.agreed) {
      if (!before.agreed.contains(oid) && !officers.contains(oid))
        return fmt::format("the approval of {} has no officer's signature", oid);
    }
    if (next.status == proto::DECISION_STATUS_VETOED &&
        (!officers.contains(next.vetoed_by) || !roll_.with_veto().contains(next.vetoed_by)))
      return "the veto was not authorised";
    if (next.status != proto::DECISION_STATUS_ENACTED) return {};
    return next.is_about_nodes() ? check_nodes(entry, next) : check_enough(entry, next);
  }

  [[nodiscard]] std::uint32_t voters_for(const Decision& decision, std::string_view but_for = {}) const {
    const bool counts_suspended =
        but_for.empty() && has_feature(rules_of(roll_.members()), Feature::kProtectedVotes);
    return static_cast<std::uint32_t>(
        std::ranges::count_if(roll_.members().members(), [&](const proto::Member& member) {
          return votes(member) && member.oid() != but_for && decision.agreed.contains(member.oid()) &&
                 (counts_suspended || roll_.is_active(member.oid(), kVoterKinds));
        }));
  }
  [[nodiscard]] bool regulator_agrees(const Decision& decision) const {
    return std::ranges::any_of(decision.agreed, [&](const std::string& oid) {
      return roll_.is_active(oid, {proto::ORG_KIND_REGULATOR});
    });
  }

  [[nodiscard]] std::string check_enough(const AuditedEntry& entry, const Decision& decision) const {
    const std::uint32_t voters = voter_count(roll_.members());
    const bool stops = decision.proposal.has_stop();
    const std::uint32_t needed = stops ? (voters + 1) / 2 : (2 * voters + 2) / 3;
    if (const std::uint32_t agreed = voters_for(decision); agreed < needed)
      return fmt::format("the decision was enacted with only {} of {} voters", agreed, voters);
    const bool attested = stops || decision.members.silent();
    if (attested && regulator_agrees(decision)) return {};
    if (stops) return "the decision was enacted without a regulator";
    if (entry.time_ms >= decision.window_ends_ms) return {};
    for (const std::string& oid : roll_.with_veto()) {
      if (!decision.agreed.contains(oid) && roll_.is_active(oid, {proto::ORG_KIND_REGULATOR}))
        return fmt::format("the decision was enacted while regulator {} could still veto it", oid);
    }
    return {};
  }

  // Some changes of nodes are for their owners and one more organisation.
  [[nodiscard]] std::string check_nodes(const AuditedEntry& entry, const Decision& decision) const {
    const auto next = changed_members(roll_.members(), decision.members, roll_.parameters().finality_extra());
    if (!next) return fmt::format("the resulting membership is invalid: {}", next.error().detail);
    const MemberDifference change = difference(roll_.members(), *next);
    const auto agrees = [&](const proto::Member& member) { return decision.agreed.contains(member.oid()); };
    const auto exchange_agrees = [&] {
      return std::ranges::any_of(roll_.members().members(), [&](const proto::Member& member) {
        return votes(member) && agrees(member) && roll_.is_active(member.oid(), {proto::ORG_KIND_EXCHANGE});
      });
    };
    const bool any_voter_suffices =
        has_feature(rules_of(roll_.members()), Feature::kNodeOperators) &&
        std::ranges::none_of(decision.members.add(), [&](const proto::Member& added) {
          return roll_.is_active(added.oid(), {proto::ORG_KIND_EXCHANGE});
        });
    const auto needs = change.needs();
    if (needs == MemberDifference::Needs::kOwners && std::ranges::all_of(change.learners, agrees) &&
        (any_voter_suffices ? voters_for(decision) > 0 : exchange_agrees()))
      return {};
    if (needs == MemberDifference::Needs::kOwnerAndVoter && agrees(change.joining[0]) &&
        voters_for(decision, change.joining[0].oid()) > 0)
      return {};
    return check_enough(entry, decision);
  }

  // A resolution schedules an upgrade, and an empty change of nodes cancels it.
  static bool matches_upgrade(const Decision& decision, const Effect& effect) {
    if (decision.is_about_nodes()) return decision.members.ByteSizeLong() == 0 && effect.fields.empty();
    return decision.proposal.has_rules() && effect.fields == canonical_text(decision.proposal.rules());
  }

  // What consensus is to carry out.
  [[nodiscard]] bool says_next(const Decision& decision, const proto::Configuration& members,
                               const Effect& effect) const {
    proto::NextVoters next;
    if (!next.ParseFromString(effect.fields)) return false;
    proto::Configuration expected;
    if (!decision.is_about_nodes()) {
      if (!decision.proposal.has_rules()) return false;
      expected = with_rules(members, decision.proposal.rules());
    } else if (const auto changed =
                   changed_members(members, decision.members, roll_.parameters().finality_extra());
               changed && !difference(members, *changed).empty()) {
      expected = *changed;
    }
    return serialise_canonical(next.configuration()) == serialise_canonical(expected);
  }

  std::uint64_t height_ = 0;
  AuditRoll roll_;
  std::map<SubjectKey, Decision> decisions_;
  std::map<SubjectKey, std::string> values_;  // of config/...: fields of the newest effect
};

}  // namespace

std::unique_ptr<AuditRule> make_decisions_rule() { return std::make_unique<Decisions>(); }

}  // namespace circula::ledger
