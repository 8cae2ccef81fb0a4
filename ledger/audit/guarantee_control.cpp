// G5: no single organisation acts as another, creates money or blocks the members' decisions.
#include <fmt/core.h>

#include <algorithm>

#include "ledger/audit/guarantee_checks.h"
#include "ledger/decisions/matter.h"
#include "ledger/decisions/resolution.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/govern.h"
#include "ledger/members/identity.h"
#include "ledger/money/account.h"

namespace circula::ledger {
namespace {

// Well above any operational need, so that honest chains under older rules stay below it.
constexpr std::uint32_t kPlausibleLearners = 20;

std::map<std::string, std::uint32_t> learners_by_operator(const proto::Configuration& configuration) {
  std::map<std::string, std::uint32_t> counts;
  for (const proto::Member& member : configuration.members()) {
    if (member.role() == proto::MEMBER_ROLE_LEARNER) ++counts[member.oid()];
  }
  return counts;
}

}  // namespace

void ControlCheck::check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink) {
  if (entry.audited().record != nullptr || std::holds_alternative<DueEntry>(entry.audited().entry)) {
    check_keys(entry, sink);
    check_money(entry, facts, sink);
  }
  check_decisions(entry, sink);

  const auto classify = [&](const SubjectKey& key, const auto& kinds) {
    institutions_.erase(id_in_key(key));
    if (std::ranges::any_of(kinds, [](int kind) { return is_institution(kind); }))
      institutions_.insert(id_in_key(key));
  };
  entry.each<proto::OrgRegistered>(kEffectOrgRegistered,
                                   [&](const auto& key, const auto& org) { classify(key, org.kinds()); });
  entry.each<proto::StandingSet>(
      kEffectStanding, [&](const auto& key, const auto& set) { classify(key, set.standing().kinds()); });
  entry.each<proto::KeyAdded>(kEffectKeyAdded, [&](const auto& key, const auto& added) {
    key_owners_[id_in_key(key)] = added.oid();
  });
  entry.each<proto::VotersSet>(kEffectVotersSet, [&](const auto&, const auto& set) {
    learners_ = learners_by_operator(set.configuration());
  });
}

std::set<std::string> ControlCheck::signers(const CheckedEntry& entry) const {
  if (entry.audited().record == nullptr) return {};
  const proto::Record& record = entry.audited().record->fields;
  std::set<std::string> oids{value_or_empty(key_owners_, id_in_field(record.author()))};
  for (const std::string& key : record.signers()) oids.insert(value_or_empty(key_owners_, id_in_field(key)));
  return oids;
}

void ControlCheck::check_keys(const CheckedEntry& entry, const ViolationSink& sink) const {
  entry.each<proto::KeyAdded>(kEffectKeyAdded, [&](const auto&, const auto& added) {
    const std::set<std::string> signed_by = signers(entry);
    if (signed_by.contains(added.oid()) || entry.creates(org_key(added.oid()))) return;
    // Under older rules, this was an exchange's regular service to its members.
    if (entry.is_legacy() && !institutions_.contains(added.oid())) return;
    // Ordinary members are no witnesses, because an exchange can create them.
    if (std::ranges::count_if(signed_by, [&](const auto& oid) { return institutions_.contains(oid); }) < 2)
      sink.add("foreign_key",
               fmt::format("a key of {} was registered without its signature or that of a second institution",
                           added.oid()));
  });
}

void ControlCheck::check_money(const CheckedEntry& entry, const GuaranteeFacts& facts,
                               const ViolationSink& sink) const {
  entry.each<proto::Posted>(kEffectPosted, [&](const auto& key, const auto& posted) {
    const AuditedAccount account(key);
    if (account.kind == "bank" &&
        std::ranges::any_of(posted.lines(), [](const auto& line) { return line.amount_minor() > 0; }) &&
        !signers(entry).contains(facts.bank(account.venue, entry.time_s())))
      sink.add("money_created", fmt::format("{} was credited without the settlement bank's signature", key));
  });
}

void ControlCheck::check_decisions(const CheckedEntry& entry, const ViolationSink& sink) const {
  entry.each<proto::ResolutionState>(kEffectResolution, [&](const auto& key, const auto& resolution) {
    const proto::Proposal& proposal = resolution.proposal();
    const std::string& by = resolution.vetoed_by();
    if (!by.empty() && (by == proposal.release().oid() || by == proposal.standing().oid()))
      sink.add("own_veto",
               fmt::format("{} vetoed {}, which would have ended or changed its own role", by, key));
  });
  entry.each<proto::NextVoters>(kEffectNextVoters, [&](const auto&, const auto& next) {
    if (entry.subjects({kEffectDecision}).empty()) return;  // a later step of the same change
    for (const auto& [oid, count] : learners_by_operator(next.configuration())) {
      if (count > std::max(kPlausibleLearners, value_or_empty(learners_, oid)))
        sink.add("learners", fmt::format("{} occupies the node configuration with {} learners", oid, count));
    }
  });
}

}  // namespace circula::ledger
