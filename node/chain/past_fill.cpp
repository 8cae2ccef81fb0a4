#include "node/chain/past_fill.h"

#include "crypto/encoding.h"
#include "node/runtime/fault_log.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr int kBlocksAtOnce = 64;  // between looks at what else is to be done

}  // namespace

Result<PastFill> PastFill::begin(Place place) {
  PastFill fill(place);
  auto base = place.store.base();
  if (!base) return base.error();
  fill.base_ = *base;
  auto kept = place.store.kept();
  if (!kept) return kept.error();
  fill.kept_ = *kept;
  auto first = place.store.first_height();
  if (!first) return first.error();
  fill.first_ = *first;
  auto lowest = place.store.block(*first);
  if (!lowest) return lowest.error();
  fill.parent_ = (*lowest)->frame.header.parent;
  auto recovered = place.store.recover();
  if (!recovered) return recovered.error();
  fill.members_ = MemberLog(std::move(recovered->members));
  if (auto fits = fill.check_joint(); !fits) return fits.error();
  return fill;
}

// What is final here, and what a snapshot of the chain stands on, must be one chain.
Result<void> PastFill::check_joint() const {
  if (wants_blocks() || kept_ == 0) return {};
  auto own = place_.store.block(kept_);
  if (!own) return own.error();
  if ((*own)->frame.hash == parent_) return {};
  return error(Code::E_STORAGE_CORRUPT,
               UserMessage("block {} is final on this node but is not part of the chain", kept_));
}

proto::SnapshotMessage PastFill::question() const {
  proto::SnapshotMessage message;
  message.mutable_past_request()->set_below(first_);
  return message;
}

Result<bool> PastFill::on_answer(const proto::SnapshotMessage& answer) {
  if (!answer.has_past_blocks() || answer.past_blocks().blocks().empty()) return false;
  std::vector<ledger::Block> blocks;
  std::uint64_t first = first_;
  Digest parent = parent_;
  bool good = true;
  for (const ledger::proto::StoredBlock& stored : answer.past_blocks().blocks()) {
    if (first == kept_ + 1) break;
    const std::string bytes = stored.SerializeAsString();
    auto block = ledger::decode_block(crypto::as_bytes(bytes), place_.genesis.chain_id());
    good = block && block->frame.hash == parent && block->frame.header.height == first - 1 &&
           ledger::has_its_bodies(*block) && is_signed_by_proposer(block->frame, members_);
    if (!good) break;
    parent = block->frame.header.parent;
    --first;
    blocks.push_back(std::move(*block));
  }
  if (blocks.empty()) return false;
  if (auto written = place_.store.write_past(blocks); !written) return written.error();
  first_ = first;
  parent_ = parent;
  if (auto fits = check_joint(); !fits) return fits.error();
  return good;
}

Result<bool> PastFill::execute_some() {
  assert(!wants_blocks());
  if (!ledger_) {
    auto opened = ledger::Ledger::open_past(place_.genesis, place_.state, place_.index, ledger::rule_book(),
                                            place_.subject_cache_bytes);
    if (!opened) return opened.error();
    ledger_ = std::move(*opened);
  }
  for (int block = 0; block < kBlocksAtOnce && executed_to() < base_; ++block) {
    auto next = place_.store.block(executed_to() + 1);
    if (!next) return next.error();
    if (auto executed = execute_logged(*ledger_, **next); !executed) return executed.error();
  }
  const bool done = executed_to() == base_;
  if (!done && ledger_->pending_bytes() < ledger::Ledger::kFlushBytes) return false;
  // Before its row is written once more, the block must be what the snapshot said.
  if (done) {
    auto known = ledger::LogIndex(place_.index).block(base_);
    if (!known) return known.error();
    if (!*known || (*known)->state_root() != ledger_->state_root().text() ||
        (*known)->root_after() != ledger_->position().log.root().text()) {
      return error(Code::E_STORAGE_CORRUPT,
                   UserMessage("the state after executing block {} differs from its snapshot", base_));
    }
  }
  if (auto flushed = ledger_->flush(); !flushed) return flushed.error();
  return done;
}

}  // namespace circula::node
