#include "cli/consortium/council.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

using ledger::MemberDifference;
using ledger::proto::Member;

bool is_kind(api::OrgState organisation, std::string_view wanted) {
  return std::ranges::any_of(organisation.kinds(), [&](const auto& kind) { return kind.text == wanted; });
}

bool is_active_regulator(Names& names, const std::string& oid) {
  const auto organisation = api::as<api::OrgState>(names.fields("org/" + oid));
  return organisation && organisation->status() == "active" && is_kind(*organisation, "regulator");
}

// Whether its agreement counts among those of the voters that are asked for.
bool may_help(const Council::Voter& voter, const Demand& demand) {
  return (voter.counts || demand.counts_suspended) && voter.oid != demand.apart_from &&
         (!demand.only_exchanges || voter.is_exchange);
}

bool council_has(const Council& council, ledger::Feature feature) {
  return has_feature(ledger::rules_of(council.members), feature);
}

}  // namespace

std::string names_text(Names& names, const std::vector<std::string>& oids) {
  std::string text;
  for (std::size_t at = 0; at < oids.size(); ++at) {
    if (at > 0) text += ", ";
    text += names.display(oids[at]);
  }
  return text;
}

void add_once(std::vector<std::string>& list, const std::string& oid) {
  if (!std::ranges::contains(list, oid)) list.push_back(oid);
}

Result<Council> Council::now(Names& names) {
  CIRCULA_TRY(auto members, names.subject("config/voters"));
  CIRCULA_TRY(auto parameters, api::as<api::Parameters>(names.fields("config/parameters")));
  CIRCULA_TRY(auto chain, api::as<api::ChainState>(names.fields("config/chain")));
  Council council;
  CIRCULA_TRY(ledger::message_from_json(object_at(members, "fields"), council.members));
  council.members_version = number_at(members, "version");
  for (const Member& member : council.members.members()) {
    if (!ledger::votes(member)) continue;
    CIRCULA_TRY(const auto organisation, api::as<api::OrgState>(names.fields("org/" + member.oid())));
    const bool is_exchange = is_kind(organisation, "exchange");
    council.voters.push_back(
        {member.node_id(), member.oid(), is_exchange,
         organisation.status() == "active" &&
             (is_exchange || is_kind(organisation, "bank") || is_kind(organisation, "node_operator"))});
  }
  for (const std::string& regulator : chain.regulators()) {
    if (is_active_regulator(names, regulator)) council.vetoers.push_back(regulator);
  }
  council.is_exchange = [&names](const std::string& oid) {
    const auto organisation = api::as<api::OrgState>(names.fields("org/" + oid));
    return organisation && is_kind(*organisation, "exchange");
  };
  council.finality_extra = static_cast<std::uint32_t>(parameters.finality_extra());
  council.veto_window_ms = parameters.veto_window_ms();
  council.open_ms = parameters.record_lifetime_max_ms();
  // Ledger time stands still while nothing is ordered.
  council.time_ms = names.time_ms();
  if (chain.clock() == "wall") council.time_ms = std::max(council.time_ms, node::wall_ms());
  return council;
}

Demand demand_of(const Council& council, const ledger::proto::Proposal& proposal) {
  const auto voters = static_cast<std::uint32_t>(council.voters.size());
  Demand demand;
  demand.voters = proposal.has_stop() ? (voters + 1) / 2 : ledger::decision_quorum(voters);
  demand.regulator = proposal.has_stop();
  demand.may_be_vetoed = !proposal.has_stop();
  demand.counts_suspended = council_has(council, ledger::Feature::kProtectedVotes);
  if (council_has(council, ledger::Feature::kNoSelfVeto))
    demand.recused = proposal.has_release() ? proposal.release().oid() : proposal.standing().oid();
  return demand;
}

Demand demand_of(const Council& council, const MemberDifference& change, bool silent) {
  Demand demand;
  for (const auto* owned : {&change.joining, &change.learners}) {
    for (const Member& member : *owned) add_once(demand.owners, member.oid());
  }
  switch (change.needs()) {
    case MemberDifference::Needs::kOwners:
      demand.voters = 1;
      demand.only_exchanges = !council_has(council, ledger::Feature::kNodeOperators) ||
                              std::ranges::any_of(change.learners, [&](const Member& node) {
                                return ledger::find_member(council.members, node.node_id()) == nullptr &&
                                       council.is_exchange(node.oid());
                              });
      if (!demand.only_exchanges || std::ranges::any_of(council.voters, &Council::Voter::is_exchange))
        return demand;
      demand.only_exchanges = false;
      break;
    case MemberDifference::Needs::kOwnerAndVoter:
      demand.voters = 1;
      demand.apart_from = change.joining[0].oid();
      return demand;
    case MemberDifference::Needs::kVoters:
      break;
  }
  demand.voters = ledger::decision_quorum(static_cast<std::uint32_t>(council.voters.size()));
  demand.may_be_vetoed = true;
  demand.is_attested = silent;
  demand.counts_suspended = council_has(council, ledger::Feature::kProtectedVotes);
  return demand;
}

Missing missing(Names& names, const Council& council, const Demand& demand,
                const std::vector<std::string>& agreed) {
  Missing missing;
  std::ranges::copy_if(demand.owners, std::back_inserter(missing.owners),
                       [&](const std::string& oid) { return !std::ranges::contains(agreed, oid); });
  std::uint32_t voters = 0;
  for (const Council::Voter& voter : council.voters) {
    if (!may_help(voter, demand)) continue;
    if (std::ranges::contains(agreed, voter.oid)) {
      ++voters;
    } else {
      add_once(missing.of, voter.oid);
    }
  }
  missing.voters = demand.voters > voters ? demand.voters - voters : 0;
  missing.regulator = demand.regulator && std::ranges::none_of(agreed, [&](const std::string& oid) {
                        return is_active_regulator(names, oid);
                      });
  return missing;
}

std::string missing_text(const Missing& missing, Names& names) {
  std::string text = names_text(names, missing.owners);
  const auto add = [&](const std::string& part) { text += (text.empty() ? "" : "; ") + part; };
  const std::string voters = names_text(names, missing.of);
  if (missing.voters > missing.of.size()) {
    add(tr("more voters than remain"));
  } else if (missing.voters == missing.of.size() && missing.voters > 0) {
    add(missing.voters == 1 ? tr("approval from the voter {}", voters)
                            : tr("approval from the voters {}", voters));
  } else if (missing.voters > 0) {
    add(tr("{} more of the voters {}", missing.voters, voters));
  }
  if (missing.regulator) add(tr("a regulator"));
  return text;
}

boost::json::object missing_json(const Missing& missing) {
  const auto array = [](const std::vector<std::string>& oids) {
    return boost::json::array(oids.begin(), oids.end());
  };
  return {{"all_of", array(missing.owners)},
          {"voters", missing.voters},
          {"of", missing.voters == 0 ? boost::json::array() : array(missing.of)},
          {"regulator", missing.regulator}};
}

std::vector<std::string> enough_signers(Names& names, const Council& council, const Demand& demand,
                                        std::vector<std::string> agreed,
                                        const std::vector<std::string>& last) {
  for (const std::string& owner : demand.owners) add_once(agreed, owner);
  for (const bool is_last : {false, true}) {
    for (const Council::Voter& voter : council.voters) {
      if (std::ranges::contains(last, voter.oid) != is_last || !may_help(voter, demand)) continue;
      if (missing(names, council, demand, agreed).voters == 0) break;
      add_once(agreed, voter.oid);
    }
  }
  if (!council.vetoers.empty() && missing(names, council, demand, agreed).regulator)
    agreed.push_back(council.vetoers.front());
  return agreed;
}

UserMessage earliest_text(Names& names, const Council& council, const Demand& demand,
                          const std::vector<std::string>& agreed, std::uint64_t window_ends_ms) {
  std::vector<std::string> may_object;
  for (const std::string& regulator : council.vetoers) {
    if (!std::ranges::contains(agreed, regulator)) may_object.push_back(regulator);
  }
  const bool is_attested = demand.is_attested && may_object.size() < council.vetoers.size();
  if (!demand.may_be_vetoed || is_attested || may_object.empty() || window_ends_ms <= council.time_ms)
    return missing(names, council, demand, agreed).empty() ? "at once" : "as soon as they agree";
  if (std::ranges::contains(may_object, demand.recused))
    return UserMessage(
        "{} at the earliest, when the veto window ends; {} cannot veto a proposal about itself",
        ledger::format_time_ms(window_ends_ms), names.display(demand.recused));
  return UserMessage("{} at the earliest, since {} may veto until then; at once if they all sign",
                     ledger::format_time_ms(window_ends_ms), names_text(names, may_object));
}

}  // namespace circula::cli
