// What a change of nodes comes to, for those who decide it: quorums before and after, who must agree, when.
#pragma once

#include <boost/json/fwd.hpp>
#include <string>
#include <vector>

#include "client/nodes/names.h"
#include "ledger/format/membership.h"

namespace circula::cli {

struct MemberPlan {
  ledger::proto::Configuration now, next;
  std::uint64_t version = 0;  // of config/voters, from which it was made
  ledger::MemberDifference change;
  std::uint32_t finality_extra = 0;
  std::vector<std::string> signers;  // organisations, the author's first, whose officers are enough
  UserMessage when;                  // "at once", or from when on, and why
};

// Members and parameters as a node has them.
[[nodiscard]] Result<ledger::proto::Configuration> members_now(Names& names);
// `signers` chosen by the author; empty: so many as are needed, in the order of their nodes.
[[nodiscard]] Result<MemberPlan> plan_change(Names& names, const ledger::proto::MemberChange& change,
                                             const std::string& author_oid,
                                             const std::vector<std::string>& signers);

// "ordered by 3 of 4 voters, final with 3 of 4, decided by 3 of 4"
[[nodiscard]] UserMessage quorums_text(const ledger::proto::Configuration& members,
                                       std::uint32_t finality_extra);
[[nodiscard]] std::string plan_text(const MemberPlan& plan, Names& names);
[[nodiscard]] boost::json::object plan_json(const MemberPlan& plan);

}  // namespace circula::cli
