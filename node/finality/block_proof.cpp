#include "node/finality/block_proof.h"

#include "crypto/encoding.h"
#include "node/finality/member_proof.h"

namespace circula::node {

using ledger::Code;
using ledger::error;

ledger::Result<BlockEntryRow> find_block_entry(const ledger::LogIndex& index, std::uint64_t height) {
  auto row = index.block(height);
  if (!row) return row.error();
  if (!*row) return error(Code::E_UNAVAILABLE, UserMessage("block {} is not indexed", height));
  const std::uint64_t at = (*row)->size_after() - 1;
  auto entry = index.entry(at);
  if (!entry) return entry.error();
  if (!*entry) return error(Code::E_UNAVAILABLE, UserMessage("this node has no entry for block {}", height));
  return BlockEntryRow{(*entry)->entry(), at};
}

ledger::Result<proto::BlockProof> prove_block(const ledger::LogIndex& index, const ConfiguredChain& chain,
                                              std::uint64_t height, const FinalCheckpoint& covering) {
  auto found = find_block_entry(index, height);
  if (!found) return found.error();
  const auto inclusion = crypto::prove_inclusion(*index.log_hashes(), found->index, covering.size);
  if (!inclusion) return error(Code::E_UNAVAILABLE, inclusion.error().detail);
  proto::BlockProof proof;
  proof.set_note(covering.note);
  proof.set_entry(std::move(found->entry));
  proof.set_index(found->index);
  write_path(*inclusion, *proof.mutable_inclusion());
  auto handover = chain.handover(covering.height);
  if (!handover) return handover.error();
  if (!*handover) return proof;
  auto signed_by = prove_members(index, chain, covering.height, covering, *proof.mutable_configured());
  return signed_by ? ledger::Result<proto::BlockProof>(std::move(proof)) : signed_by.error();
}

std::optional<crypto::Checkpoint> checkpoint_by_members(const ledger::Genesis& genesis,
                                                        const proto::BlockProof& proof,
                                                        const ledger::AcceptedRecoveries& recoveries) {
  if (proof.configured().empty()) return std::nullopt;
  MemberProof members(genesis, recoveries);
  if (!members.add(proof.configured())) return std::nullopt;
  auto checkpoint = members.check_final(proof.note());
  return checkpoint ? std::optional(std::move(*checkpoint)) : std::nullopt;
}

std::optional<ledger::BlockEntry> proven_entry(const proto::BlockProof& proof,
                                               const crypto::Checkpoint& checkpoint) {
  if (!is_in_log(checkpoint, proof.entry(), proof.index(), proof.inclusion())) return std::nullopt;
  const auto entry = ledger::decode_entry(crypto::as_bytes(proof.entry()));
  const auto* block = entry ? std::get_if<ledger::BlockEntry>(&*entry) : nullptr;
  return block == nullptr ? std::nullopt : std::optional(*block);
}

}  // namespace circula::node
