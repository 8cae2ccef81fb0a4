#include "node/chain/snapshot_proof.h"

#include "crypto/encoding.h"
#include "node/finality/member_proof.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

ledger::Error false_snapshot(const UserMessage& detail) {
  return error(Code::E_PROOF, UserMessage("snapshot: {}", detail));
}

}  // namespace

Result<proto::SnapshotOffer> prove_snapshot(const ledger::proto::SnapshotHead& head,
                                            const ledger::LogIndex& index, const ChainStore& store,
                                            const FinalCheckpoint& newest) {
  const auto entry = ledger::decode_entry(crypto::as_bytes(head.entry()));
  const auto log = crypto::CompactRange::parse(crypto::as_bytes(head.log()));
  if (!entry || !log) return error(Code::E_STORAGE_CORRUPT, "cannot parse the local snapshot's header");
  if (newest.size < log->size()) return error(Code::E_UNAVAILABLE, "the snapshot is not final yet");
  proto::SnapshotOffer offer;
  *offer.mutable_head() = head;
  const std::uint64_t height = std::get<ledger::BlockEntry>(*entry).height;
  auto covering = prove_members(index, store, height, newest, *offer.mutable_configured());
  if (!covering) return covering.error();
  offer.set_note(covering->note);

  const auto hashes = index.log_hashes();
  const auto inclusion = crypto::prove_inclusion(*hashes, log->size() - 1, covering->size);
  if (!inclusion) return error(Code::E_UNAVAILABLE, inclusion.error().detail);
  write_path(*inclusion, *offer.mutable_inclusion());
  if (log->size() == covering->size) return offer;
  const auto consistency = crypto::prove_consistency(*hashes, log->size(), covering->size);
  if (!consistency) return error(Code::E_UNAVAILABLE, consistency.error().detail);
  write_path(*consistency, *offer.mutable_consistency());
  return offer;
}

Result<ProvenSnapshot> check_offer(const ledger::Genesis& genesis, const proto::SnapshotOffer& offer,
                                   const ledger::AcceptedRecoveries& recoveries) {
  const auto entry = ledger::decode_entry(crypto::as_bytes(offer.head().entry()));
  const auto* block = entry ? std::get_if<ledger::BlockEntry>(&*entry) : nullptr;
  const auto log = crypto::CompactRange::parse(crypto::as_bytes(offer.head().log()));
  if (block == nullptr || !log || log->size() == 0) return false_snapshot("cannot parse its header");
  MemberProof proof(genesis, recoveries);
  if (auto added = proof.add(offer.configured()); !added) return added.error();
  const auto checkpoint = proof.check_final(offer.note());
  if (!checkpoint) return checkpoint.error();
  if (!is_in_log(*checkpoint, offer.head().entry(), log->size() - 1, offer.inclusion()))
    return false_snapshot("its block is not in the log");
  const auto consistency = read_path(offer.consistency());
  const bool consistent =
      log->size() == checkpoint->size
          ? log->root() == checkpoint->root
          : consistency && crypto::verify_consistency(log->size(), log->root(), checkpoint->size,
                                                      checkpoint->root, *consistency)
                               .has_value();
  if (!consistent) return false_snapshot("its log is not a prefix of the final log");
  return ProvenSnapshot{*block, proof.by_height(), proof.handovers()};
}

}  // namespace circula::node
