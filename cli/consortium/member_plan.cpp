#include "cli/consortium/member_plan.h"

#include <boost/json.hpp>

#include "cli/consortium/council.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"

namespace circula::cli {

using ledger::proto::Configuration;

Result<Configuration> members_now(Names& names) {
  CIRCULA_TRY(auto fields, names.fields("config/voters"));
  Configuration members;
  CIRCULA_TRY(ledger::message_from_json(fields, members));
  return members;
}

Result<MemberPlan> plan_change(Names& names, const ledger::proto::MemberChange& change,
                               const std::string& author_oid, const std::vector<std::string>& signers) {
  MemberPlan plan;
  CIRCULA_TRY(auto council, Council::now(names));
  plan.now = council.members;
  plan.version = council.members_version;
  plan.finality_extra = council.finality_extra;
  CIRCULA_TRY(auto next, ledger::changed_members(plan.now, change, plan.finality_extra));
  plan.next = std::move(next);
  plan.change = ledger::difference(plan.now, plan.next);
  const Demand demand = demand_of(council, plan.change, change.silent());
  if (signers.empty()) {
    std::vector<std::string> leaving;
    for (const ledger::proto::Member& member : plan.change.leaving) add_once(leaving, member.oid());
    plan.signers = enough_signers(names, council, demand, {author_oid}, leaving);
  } else {
    plan.signers = {author_oid};
    for (const std::string& signer : signers) {
      CIRCULA_TRY(auto oid, names.organisation(signer));
      add_once(plan.signers, oid);
    }
  }
  plan.when =
      missing(names, council, demand, plan.signers).empty()
          ? earliest_text(names, council, demand, plan.signers, council.time_ms + council.veto_window_ms)
          : "after more members agree: these officers are not enough";
  return plan;
}

UserMessage quorums_text(const Configuration& members, std::uint32_t finality_extra) {
  const std::uint32_t voters = ledger::voter_count(members);

  return UserMessage("ordered by {} of {} voters, final with {} of {}, decided by {} of {}", voters / 2 + 1,
                     voters, ledger::finality_quorum(voters, finality_extra), voters,
                     ledger::decision_quorum(voters), voters);
}

std::string plan_text(const MemberPlan& plan, Names& names) {
  std::string signers;
  for (const std::string& oid : plan.signers) signers += (signers.empty() ? "" : ", ") + names.described(oid);
  return aligned_rows({{tr("now"), translated(quorums_text(plan.now, plan.finality_extra))},
                       {tr("after"), translated(quorums_text(plan.next, plan.finality_extra))},
                       {tr("officers"), signers},
                       {tr("when"), translated(plan.when)}},
                      0);
}

boost::json::object plan_json(const MemberPlan& plan) {
  const auto quorums = [&](const Configuration& members) {
    const std::uint32_t voters = ledger::voter_count(members);
    return boost::json::object{{"voters", voters},
                               {"quorum", voters / 2 + 1},
                               {"finality_quorum", ledger::finality_quorum(voters, plan.finality_extra)},
                               {"decision_quorum", ledger::decision_quorum(voters)}};
  };
  boost::json::array signers;
  for (const std::string& oid : plan.signers) signers.emplace_back(oid);
  return {{"now", quorums(plan.now)},
          {"after", quorums(plan.next)},
          {"officers_of", std::move(signers)},
          {"when", plan.when.text()}};
}

}  // namespace circula::cli
