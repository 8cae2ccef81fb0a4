// Who the chain's institutions are: exchanges, registrars, banks, regulators, arbitrators and auditors.
#include <algorithm>
#include <set>

#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/decisions/matter.h"
#include "ledger/format/canonical.h"
#include "ledger/format/genesis.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/govern.h"
#include "ledger/members/identity.h"
#include "ledger/members/quorum.h"
#include "ledger/members/replaced_exchange.h"
#include "ledger/members/successors.h"
#include "ledger/money/account.h"
#include "ledger/money/position.h"
#include "ledger/money/settlement_banks.h"
#include "ledger/values/certificate_number.h"
#include "ledger/values/classification_code.h"

namespace circula::ledger {
namespace {

using Kinds = google::protobuf::RepeatedField<int>;

bool has(const Kinds& kinds, proto::OrgKind kind) { return std::ranges::find(kinds, kind) != kinds.end(); }

SubjectKey code_key(const std::string& code) { return unique_key("registrar-code", crypto::sha256(code)); }

// The code of a registrar opens its certificate numbers, for ever.
Result<void> check_code(Execution& execution, const std::string& code, const std::string& field) {
  if (code.empty()) return {};
  if (auto good = check_registrar_code(code, field); !good) return good;
  const auto& founders = execution.chain().genesis.organisations();
  if (std::ranges::find(founders, code, &proto::GenesisOrganisation::registrar_code) == founders.end() &&
      !execution.exists(code_key(code)))
    return {};
  return error(Code::E_DUPLICATE, UserMessage("registrar code {} has already been used", code), field);
}

void take_code(Execution& execution, const std::string& code, const std::string& oid) {
  if (!code.empty()) take_unique(execution, code_key(code), org_key(oid));
}

// Regulators of all regions and industries have a veto.
void follow_regulator(Execution& execution, const std::string& oid, bool vetoes) {
  const SubjectKey key = config_key("chain");
  proto::ChainFounded effect;
  proto::ChainState& chain = *effect.mutable_chain();
  chain = execution.read<proto::ChainState>(key).value_or(proto::ChainState());
  std::set<std::string> regulators(chain.regulators().begin(), chain.regulators().end());
  if ((vetoes ? regulators.insert(oid).second : regulators.erase(oid) > 0) == false) return;
  chain.mutable_regulators()->Assign(regulators.begin(), regulators.end());
  execution.change(key, kEffectRegulators, effect, chain);
}

// What it runs, or will when the change that is under way is carried out.
std::vector<proto::Member> nodes_of(Execution& execution, const std::string& oid) {
  std::vector<proto::Member> nodes;
  const auto add = [&](const proto::Configuration& configuration) {
    std::ranges::copy_if(configuration.members(), std::back_inserter(nodes),
                         [&](const proto::Member& member) { return member.oid() == oid; });
  };
  add(execution.read<proto::Configuration>(config_key("voters")).value_or(proto::Configuration()));
  add(execution.read<proto::NextVoters>(config_key("voters/next"))
          .value_or(proto::NextVoters())
          .configuration());
  return nodes;
}

// What others go on with when it leaves.
std::vector<proto::OrgKind> duties_of(const proto::OrgState& organisation) {
  std::vector<proto::OrgKind> duties;
  for (const proto::OrgKind duty : {proto::ORG_KIND_EXCHANGE, proto::ORG_KIND_REGISTRAR}) {
    if (has_kind(organisation, duty)) duties.push_back(duty);
  }
  return duties;
}

// An active one that does the same.
Result<void> check_successor(Execution& execution, const std::string& oid, const std::string& successor,
                             proto::OrgKind duty, const std::string& field) {
  const char* const what =
      duty == proto::ORG_KIND_EXCHANGE
          ? "the successor must be another exchange, which takes over the members"
          : "the successor must be another registrar, which takes over the titles and applications";
  if (successor.empty() || successor == oid) return error(Code::E_REF, what, field);
  const auto organisation = active_organisation(execution, successor, field);
  if (!organisation) return organisation.error();
  if (!has_kind(*organisation, duty)) return error(Code::E_ROLE, what, field);
  if (duty == proto::ORG_KIND_REGISTRAR && organisation->registrar_code().empty())
    return error(Code::E_REF,
                 UserMessage("{} has no registrar code, so it cannot issue certificates", successor), field);
  if (duty == proto::ORG_KIND_EXCHANGE && execution.rules().has(Feature::kSuspensionRemedies)) {
    CIRCULA_TRY(check_not_replaced(execution, successor, field));
  }
  const auto known = execution.read<proto::Successors>(config_key("successors"));
  return known ? check_room(*known, field) : Result<void>();
}

void hand_on(Execution& execution, const std::string& oid, const std::string& successor,
             const std::vector<proto::OrgKind>& duties) {
  if (duties.empty()) return;
  const SubjectKey key = config_key("successors");
  auto successors = execution.read<proto::Successors>(key).value_or(proto::Successors());
  for (const proto::OrgKind duty : duties) {
    proto::Successor& one = *successors.add_successors();
    one.set_oid(oid);
    one.set_duty(duty);
    one.set_successor(successor);
  }
  execution.change(key, kEffectSuccessors, successors, successors);
}

// Every exchange and currency that ever had a settlement bank. Members of an exchange that has left pay
// there what they still owe.
std::vector<Venue> venues(Execution& execution) {
  std::vector<Venue> found;
  const auto add = [&](const std::string& exchange, const std::string& currency) {
    const auto is_it = [&](const Venue& venue) {
      return venue.exchange == exchange && venue.currency == currency;
    };
    if (std::ranges::none_of(found, is_it)) found.push_back({exchange, currency});
  };
  for (const auto& one : execution.chain().genesis.settlement_banks()) add(one.exchange(), one.currency());
  const proto::BankAppointments appointments = bank_appointments(execution);
  for (const auto& one : appointments.appointments()) add(one.exchange(), one.currency());
  return found;
}

Result<void> check_serves_nobody(Execution& execution, const std::string& bank, const std::string& field) {
  for (const Venue& venue : venues(execution)) {
    const auto state = execution.read<proto::BankState>(bank_key(venue));
    if (!state || state->bank() != bank) continue;
    return error(
        Code::E_IN_USE,
        UserMessage("the organisation is the settlement bank of {} for {}; appoint another bank first",
                    venue.exchange, venue.currency),
        field);
  }
  return {};
}

// Its guarantee fund is its own money, which the bank can give back to it.
Result<void> check_keeps_nothing(Execution& execution, const std::string& exchange,
                                 const std::string& field) {
  for (const Venue& venue : venues(execution)) {
    if (venue.exchange != exchange) continue;
    CIRCULA_TRY(check_clearing_settled(execution, venue, field));
    const auto balance = [&](AccountKind kind) {
      const auto account = execution.read<proto::AccountState>(account_key(kind, exchange, venue));
      return account ? account->balance_minor() : 0;
    };
    if (balance(AccountKind::kBank) == balance(AccountKind::kFund)) continue;
    return error(Code::E_OPEN_ITEMS,
                 UserMessage("the exchange's members still have {} balances, which must be paid out first",
                             venue.currency),
                 field);
  }
  return {};
}

proto::Standing standing_of(const proto::OrgState& organisation) {
  proto::Standing standing;
  *standing.mutable_kinds() = organisation.kinds();
  standing.set_region(organisation.profile().region());
  standing.set_industry(organisation.profile().industry());
  standing.set_registrar_code(organisation.registrar_code());
  return standing;
}

bool same(const proto::Standing& one, const proto::Standing& other) {
  return serialise_canonical(one) == serialise_canonical(other);
}

bool vetoes(const proto::Standing& standing) {
  return may_veto(standing.kinds(), standing.region(), standing.industry());
}

// An exchange can block its release with any open item, so a `standing` that only names a successor rescues its members.
bool is_exchange_handover(const Execution& execution, const proto::StandingChange& change) {
  return execution.rules().has(Feature::kSuspensionRemedies) && !change.successor().empty() &&
         has(change.before().kinds(), proto::ORG_KIND_EXCHANGE) && same(change.before(), change.after());
}

Result<void> check_exchange_handover(Execution& execution, const proto::StandingChange& change,
                                     const proto::OrgState& exchange) {
  if (exchange.status() != proto::ORG_STATUS_SUSPENDED)
    return error(
        Code::E_STATE,
        "only a suspended exchange can get a successor without leaving; ask a regulator to suspend it",
        "standing.oid");
  CIRCULA_TRY(check_not_replaced(execution, change.oid(), "standing.oid"));
  return check_successor(execution, change.oid(), change.successor(), proto::ORG_KIND_EXCHANGE,
                         "standing.successor");
}

// What an organisation is no longer, or is again.
Result<void> check_kinds(Execution& execution, const proto::StandingChange& change) {
  const std::string field = "standing.after.kinds";
  const Kinds &before = change.before().kinds(), &after = change.after().kinds();
  if (after.empty() || !std::ranges::is_sorted(after, std::ranges::less_equal()) ||
      has(after, proto::ORG_KIND_UNSPECIFIED))
    return error(Code::E_FORMAT,
                 "list at least one organisation kind, in ascending order and without duplicates", field);
  const auto ends = [&](proto::OrgKind kind) { return has(before, kind) && !has(after, kind); };
  if (ends(proto::ORG_KIND_EXCHANGE))
    return error(Code::E_STATE, "an exchange can give up its role only by leaving the consortium", field);
  if (ends(proto::ORG_KIND_BANK)) {
    if (auto good = check_serves_nobody(execution, change.oid(), field); !good) return good;
  }
  for (const proto::Member& node : nodes_of(execution, change.oid())) {
    if (!may_run(node, after))
      return error(
          Code::E_IN_USE,
          UserMessage("the organisation would no longer be eligible to run node {}; remove the node first",
                      node.node_id()),
          field);
  }
  const bool hands_on = ends(proto::ORG_KIND_REGISTRAR);
  if (!hands_on && !change.successor().empty())
    return error(Code::E_REF, "there are no duties to hand over, so omit the successor",
                 "standing.successor");
  if (hands_on) {
    return check_successor(execution, change.oid(), change.successor(), proto::ORG_KIND_REGISTRAR,
                           "standing.successor");
  }
  const bool begins = has(after, proto::ORG_KIND_REGISTRAR) && !has(before, proto::ORG_KIND_REGISTRAR);
  if (begins && successor_of(execution, change.oid(), proto::ORG_KIND_REGISTRAR) != change.oid())
    return error(Code::E_STATE,
                 "the organisation has handed over its registrar duties and cannot resume them", field);
  return {};
}

}  // namespace

Result<void> check_entry(Execution& execution, const proto::GenesisOrganisation& admitted) {
  std::set<std::string> keys;
  if (auto good = check_organisation(execution.rules().number(), admitted, "admit", keys); !good) return good;
  if (has(admitted.kinds(), proto::ORG_KIND_UNSPECIFIED))
    return error(Code::E_FORMAT, "an organisation kind is unspecified", "admit.kinds");
  if (!std::ranges::any_of(admitted.kinds(), [](int kind) { return is_institution(kind); }))
    return error(Code::E_ROLE, "organisations of these kinds are admitted by an exchange, not by a vote",
                 "admit.kinds");
  // Only now: whoever runs a voter can add a node with a key that it has read here.
  for (const std::string& key : keys) {
    if (is_node_key(execution, key))
      return error(Code::E_KEY_REUSED, "one of the organisation's keys has already been used by a node",
                   "admit.keys");
  }
  return {};
}

Result<void> check_admission(Execution& execution, const proto::GenesisOrganisation& admitted) {
  const std::string& parent = admitted.profile().parent();
  if (!parent.empty() && !execution.exists(org_key(parent)))
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", parent), "admit.profile.parent");
  if (execution.exists(org_key(admitted.oid())))
    return error(Code::E_ORG_EXISTS, UserMessage("{} is already registered", admitted.oid()), "admit.oid");
  for (const proto::GenesisKey& key : admitted.keys()) {
    if (execution.exists(key_key(PublicKey::from(crypto::as_bytes(key.public_key())))))
      return error(Code::E_KEY_REUSED, "one of the organisation's keys has already been used", "admit.keys");
  }
  if (auto room = check_room(execution.chain().chain, "admit"); !room) return room;
  return check_code(execution, admitted.registrar_code(), "admit.registrar_code");
}

void admit(Execution& execution, const proto::GenesisOrganisation& admitted) {
  found_organisation(execution, admitted);
  take_code(execution, admitted.registrar_code(), admitted.oid());
  const proto::OrgProfile& profile = admitted.profile();
  if (may_veto(admitted.kinds(), profile.region(), profile.industry()))
    follow_regulator(execution, admitted.oid(), true);
}

Result<void> check_standing(Execution& execution, const proto::StandingChange& change) {
  if (const auto active = active_organisation(execution, change.oid(), "standing.oid");
      !active &&
      (active.error().code != Code::E_ORG_SUSPENDED || !execution.rules().has(Feature::kSuspensionRemedies)))
    return active.error();
  const auto organisation = execution.must_read<proto::OrgState>(org_key(change.oid()));
  const proto::Standing &before = change.before(), &after = change.after();
  if (!same(standing_of(organisation), before))
    return error(Code::E_CONFLICT,
                 UserMessage("{} has changed since the proposal was made; propose it again", change.oid()),
                 "standing.before");
  if (is_exchange_handover(execution, change))
    return check_exchange_handover(execution, change, organisation);
  if (same(before, after)) return error(Code::E_DUPLICATE, "nothing would change", "standing.after");
  const std::uint32_t rules = execution.rules().number();
  if (auto good = check_region(rules, after.region(), "standing.after.region"); !good) return good;
  if (auto good = check_industry(rules, after.industry(), "standing.after.industry"); !good) return good;
  if (auto good = check_kinds(execution, change); !good) return good;
  const std::string code_field = "standing.after.registrar_code";
  if (!after.registrar_code().empty() && !has(after.kinds(), proto::ORG_KIND_REGISTRAR))
    return error(Code::E_ROLE, "only a registrar can have a registrar code", code_field);
  if (after.registrar_code() == before.registrar_code()) return {};
  return check_code(execution, after.registrar_code(), code_field);
}

void change_standing(Execution& execution, const proto::StandingChange& change) {
  const SubjectKey key = org_key(change.oid());
  const proto::Standing& after = change.after();
  auto organisation = execution.read<proto::OrgState>(key).value_or(proto::OrgState());
  *organisation.mutable_kinds() = after.kinds();
  organisation.mutable_profile()->set_region(after.region());
  organisation.mutable_profile()->set_industry(after.industry());
  organisation.set_registrar_code(after.registrar_code());
  // Or an exchange could suspend a regulator that it once admitted.
  if (std::ranges::any_of(after.kinds(), [](int kind) { return is_institution(kind); }))
    organisation.clear_admitted_by();
  proto::StandingSet effect;
  *effect.mutable_standing() = after;
  execution.change(key, kEffectStanding, effect, organisation);
  if (after.registrar_code() != change.before().registrar_code())
    take_code(execution, after.registrar_code(), change.oid());
  follow_regulator(execution, change.oid(), vetoes(after));
  if (!change.successor().empty())
    hand_on(execution, change.oid(), change.successor(),
            {is_exchange_handover(execution, change) ? proto::ORG_KIND_EXCHANGE : proto::ORG_KIND_REGISTRAR});
}

Result<void> check_release(Execution& execution, const proto::Release& release) {
  const std::string& oid = release.oid();
  const auto organisation = execution.read<proto::OrgState>(org_key(oid));
  if (!organisation)
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", oid), "release.oid");
  if (organisation->status() == proto::ORG_STATUS_EXITED)
    return error(Code::E_STATE, UserMessage("{} is no longer a member", oid), "release.oid");
  if (!organisation->admitted_by().empty())
    return error(Code::E_STATE, "an exchange admitted this organisation; use `circula submit org exit`",
                 "release.oid");
  if (const auto nodes = nodes_of(execution, oid); !nodes.empty())
    return error(
        Code::E_IN_USE,
        UserMessage("the organisation still runs node {}; remove the node first", nodes.front().node_id()),
        "release.oid");
  if (open_items_of(execution, oid) != 0)
    return error(Code::E_OPEN_ITEMS,
                 "the organisation still has rights, listings, agreements, deals or balances; it must first "
                 "transfer or end them, pay its debts and withdraw its money",
                 "release.oid");
  if (auto good = check_serves_nobody(execution, oid, "release.oid"); !good) return good;
  bool hands_on = false;
  for (const proto::OrgKind duty : duties_of(*organisation)) {
    hands_on = true;
    if (auto good = check_successor(execution, oid, release.successor(), duty, "release.successor"); !good)
      return good;
  }
  if (!hands_on && !release.successor().empty())
    return error(Code::E_REF, "there are no duties to hand over, so omit the successor", "release.successor");
  return check_keeps_nothing(execution, oid, "release.oid");
}

void release(Execution& execution, const proto::Release& release) {
  const SubjectKey key = org_key(release.oid());
  auto organisation = execution.read<proto::OrgState>(key).value_or(proto::OrgState());
  organisation.set_status(proto::ORG_STATUS_EXITED);
  organisation.clear_suspended_by();
  proto::OrgStatusChanged effect;
  effect.set_status(proto::ORG_STATUS_EXITED);
  execution.change(key, kEffectOrgStatus, effect, organisation);
  follow_regulator(execution, release.oid(), false);
  hand_on(execution, release.oid(), release.successor(), duties_of(organisation));
}

}  // namespace circula::ledger
