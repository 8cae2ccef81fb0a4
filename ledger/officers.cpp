#include "ledger/officers.h"

#include <algorithm>
#include <set>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "ledger/format/recovery.h"
#include "ledger/members/identity.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

template <class Fields>
Result<Fields> read(const Ledger& ledger, const SubjectKey& key) {
  auto subject = ledger.subject(key);
  if (!subject) return subject.error();
  Fields fields;
  if (!*subject || !fields.ParseFromString((*subject)->fields))
    return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", key));
  return fields;
}

// Whose officer the key is in this state, if it has signed the text.
Result<std::string> officer_of(const Ledger& ledger, const std::string& officer, const std::string& signature,
                               ByteView text) {
  const auto key = PublicKey::from(crypto::as_bytes(officer));
  const std::string name = crypto::to_hex(key.view());
  const auto parsed = MemberSignature::parse(crypto::as_bytes(signature));
  const crypto::VerifyJob job{key, text, parsed.value_or(MemberSignature())};
  if (!parsed || !crypto::verify_batch({&job, 1}).front())
    return error(Code::E_SIG, UserMessage("the signature by {} is invalid", name), "approvals");
  const auto state = read<proto::KeyState>(ledger, key_key(key));
  if (!state && state.error().code != Code::E_NOT_FOUND) return state.error();
  if (!state || scheme_of(*state) != parsed->scheme())
    return error(Code::E_POLICY, UserMessage("key {} is not registered", name), "approvals");
  const auto now_s = static_cast<std::int64_t>(ledger.time_ms() / 1000);
  const bool late = state->not_after_s() != 0 && state->not_after_s() <= now_s;
  if (state->usage() != proto::KEY_USAGE_OFFICER || state->revoked_at_s() != 0 || late ||
      state->not_before_s() > now_s)
    return error(Code::E_POLICY, UserMessage("key {} is not a valid officer key", name), "approvals");
  return state->oid();
}

Result<bool> is_active(const Ledger& ledger, const std::string& oid, proto::OrgKind kind) {
  const auto organisation = read<proto::OrgState>(ledger, org_key(oid));
  if (!organisation) return organisation.error();
  return organisation->status() == proto::ORG_STATUS_ACTIVE && has_kind(*organisation, kind);
}

}  // namespace

Result<std::vector<std::string>> recovery_officers(const Ledger& ledger, std::uint64_t height,
                                                   const Digest& parent,
                                                   const proto::Configuration& configuration) {
  const Bytes text = recovery_statement(ledger.genesis().chain_id(), height, parent, configuration);
  auto members = ledger.members();
  if (!members) return members.error();
  std::vector<std::string> organisations;
  for (const proto::RecoveryApproval& approval : configuration.recovery().approvals()) {
    auto organisation = officer_of(ledger, approval.officer(), approval.signature(), text);
    if (!organisation) return organisation.error();
    if (std::ranges::count(members->now.members(), *organisation, &proto::Member::oid) == 0)
      return error(Code::E_POLICY, UserMessage("{} does not run a node", *organisation), "approvals");
    if (std::ranges::count(organisations, *organisation) != 0 && !may_recover_alone(members->now))
      return error(
          Code::E_POLICY,
          UserMessage("both officers belong to {}; they must be from different organisations", *organisation),
          "approvals");
    organisations.push_back(std::move(*organisation));
  }
  return organisations;
}

bool RulesOfficers::has_agreed(const std::string& organisation) const {
  return std::ranges::binary_search(agreed, organisation);
}

std::size_t RulesOfficers::voters_agreed() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(voters, [this](const std::string& one) { return has_agreed(one); }));
}

std::size_t RulesOfficers::voters_needed() const {
  return decision_quorum(static_cast<std::uint32_t>(voters.size()));
}

Result<void> RulesOfficers::are_enough() const {
  if (voters_agreed() < voters_needed())
    return error(Code::E_QUORUM, UserMessage("officers of {} of {} voters have signed, but the quorum is {}",
                                             voters_agreed(), voters.size(), voters_needed()));
  for (const std::string& regulator : regulators) {
    if (!has_agreed(regulator))
      return error(Code::E_POLICY, UserMessage("an officer of regulator {} must also sign", regulator));
  }
  return {};
}

Result<RulesOfficers> rules_officers(const Ledger& ledger, const proto::RulesInForce& rules) {
  RulesOfficers officers;
  const auto members = read<proto::Configuration>(ledger, config_key("voters"));
  if (!members) return members.error();
  for (const proto::Member& member : members->members()) {
    if (votes(member)) officers.voters.push_back(member.oid());
  }
  const auto chain = read<proto::ChainState>(ledger, config_key("chain"));
  if (!chain) return chain.error();
  for (const std::string& regulator : chain->regulators()) {
    const auto active = is_active(ledger, regulator, proto::ORG_KIND_REGULATOR);
    if (!active) return active.error();
    if (*active) officers.regulators.push_back(regulator);
  }
  const Bytes text = rules_statement(ledger.genesis().chain_id(), rules);
  std::set<std::string> agreed;
  for (const proto::RulesApproval& approval : rules.approvals()) {
    // One that left office after it had signed takes nothing away from the others.
    auto organisation = officer_of(ledger, approval.officer(), approval.signature(), text);
    if (!organisation && organisation.error().code == Code::E_POLICY) continue;
    if (!organisation) return organisation.error();
    const auto state = read<proto::OrgState>(ledger, org_key(*organisation));
    if (!state) return state.error();
    if (state->status() == proto::ORG_STATUS_ACTIVE) agreed.insert(std::move(*organisation));
  }
  officers.agreed.assign(agreed.begin(), agreed.end());
  return officers;
}

Result<void> check_agreed_rules(const Ledger& ledger, const proto::RulesInForce& rules,
                                std::uint64_t time_ms) {
  if (!are_rules_approved(ledger.genesis().message(), rules.number()))
    return error(Code::E_STATE, unapproved_rules_text(rules.number()));
  const auto members = read<proto::Configuration>(ledger, config_key("voters"));
  if (!members) return members.error();
  if (has_feature(rules_of(*members), Feature::kUpgradeByResolution) || rules.number() <= rules_of(*members))
    return error(Code::E_STATE,
                 UserMessage("the chain is on rules {}, so a plan cannot upgrade it to rules {}",
                             rules_of(*members), rules.number()));
  // Anybody may pass on what officers have signed, and the leader makes a block of it.
  if (auto good = check_configuration_step(*members, serialise_canonical(with_rules(*members, rules))); !good)
    return good;
  const auto parameters = read<proto::Parameters>(ledger, config_key("parameters"));
  if (!parameters) return parameters.error();
  // What was agreed long ago may have been forgotten, and other people may be in office.
  if (time_ms >= rules.from_ms() + parameters->record_lifetime_max_ms())
    return error(Code::E_EXPIRED,
                 UserMessage("the plan for rules {} has expired; create a new plan", rules.number()));
  const auto officers = rules_officers(ledger, rules);
  if (!officers) return officers.error();
  if (auto enough = officers->are_enough(); !enough) return enough;
  if (time_ms < rules.from_ms())
    return error(Code::E_TOO_SOON, UserMessage("rules {} cannot take effect before {}", rules.number(),
                                               format_time_ms(rules.from_ms())));
  return {};
}

}  // namespace circula::ledger
