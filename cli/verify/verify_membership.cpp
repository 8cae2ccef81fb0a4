#include "cli/verify/verify_membership.h"

#include <boost/json.hpp>

#include "cli/proofs/known_genesis.h"
#include "cli/verify/finding.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "node/chain/evidence_file.h"
#include "node/chain/voters_file.h"

namespace circula::cli {

Result<int> verify_held_evidence(Shell& shell, const Arguments& arguments, const std::string& text) {
  CIRCULA_TRY(auto genesis, known_genesis(shell, arguments));
  CIRCULA_TRY(auto recoveries, read_recoveries(genesis, arguments));
  node::EvidenceVerdict verdict = node::verify_evidence(genesis, text, recoveries);
  if (verdict.unknown_recovery)
    return error(Code::E_USAGE, UserMessage("the membership proof depends on a recovery at block {}; get the "
                                            "recovery file from a node operator and specify --recovery FILE",
                                            *verdict.unknown_recovery));
  verdict.contradicts = false;  // of another chain it convinces nobody either
  const bool is_good = verdict.good();
  return conclude(shell, verdict,
                  {.kind = "evidence",
                   .shows = verdict.shows,
                   .does_not_show = is_good ? "It does not show whether the member meant to, had lost its "
                                              "keys, or had been given other blocks by a leader that lied."
                                            : ""});
}

Result<int> verify_voters(Shell& shell, const Arguments& arguments, const std::string& text) {
  CIRCULA_TRY(auto genesis, known_genesis(shell, arguments));
  CIRCULA_TRY(auto recoveries, read_recoveries(genesis, arguments));
  const auto proven = node::verify_voters_file(genesis, text, recoveries);
  ledger::Verdict verdict;
  FileFinding finding{.kind = "voters"};
  if (!proven) {
    verdict.add("voters", proven.error());
    verdict.contradicts = false;
    return conclude(shell, verdict, std::move(finding));
  }
  KnownNames names;
  names.add_genesis(genesis);
  boost::json::array voters;
  for (const ledger::proto::Member& member : proven->voters.back().members()) {
    if (!ledger::votes(member)) continue;
    finding.content.text += tr("  node {}", member.node_id()) + "  " + names.described(member.oid()) + "\n";
    voters.push_back(boost::json::object{{"node", member.node_id()}, {"oid", member.oid()}});
  }
  finding.content.json["voters"] = std::move(voters);
  finding.shows =
      UserMessage("These vote, proven from genesis to a final log of {} entries.", proven->log_size);
  finding.does_not_show = "It does not show whether they have changed since.";
  verdict.add("voters", "from genesis on each change was agreed by those before");
  return conclude(shell, verdict, std::move(finding));
}

}  // namespace circula::cli
