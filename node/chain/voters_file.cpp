#include "node/chain/voters_file.h"

#include "ledger/format/membership.h"
#include "node/chain/message_file.h"
#include "node/chain/voters.pb.h"

namespace circula::node {

namespace {

constexpr std::string_view kFormat = "circula-voters-1";
constexpr std::string_view kVoters = "voters";

}  // namespace

ledger::Result<std::string> make_voters_file(const ledger::LogIndex& index, const ConfiguredChain& chain,
                                             const FinalCheckpoint& newest) {
  if (newest.note.empty()) return ledger::error(ledger::Code::E_UNAVAILABLE, "no checkpoint is final yet");
  proto::ProvenVoters proven;
  auto covering = prove_members(index, chain, newest.height, newest, *proven.mutable_configured());
  if (!covering) return covering.error();
  proven.set_note(covering->note);
  return write_message_file(kFormat, kVoters, proven);
}

ledger::Result<ProvenVoters> verify_voters_file(const ledger::Genesis& genesis, std::string_view text,
                                                const ledger::AcceptedRecoveries& recoveries) {
  proto::ProvenVoters proven;
  if (!read_message_file(text, kVoters, proven)) return ledger::proof_error("not a valid voters file");
  MemberProof members(genesis, recoveries);
  if (auto added = members.add(proven.configured()); !added) return added.error();
  const auto checkpoint = members.check_final(proven.note());
  if (!checkpoint) return checkpoint.error();
  if (!recoveries.empty() && members.members().newest_height() < recoveries.rbegin()->first)
    return ledger::proof_error(
        UserMessage("the voters file ends before the recovery at block {}", recoveries.rbegin()->first));
  ProvenVoters now{{}, checkpoint->size, members.in_need()};
  for (const auto& [height, configuration] : members.by_height()) {
    if (!ledger::is_joint(configuration)) now.voters.push_back(configuration);
  }
  return now;
}

}  // namespace circula::node
