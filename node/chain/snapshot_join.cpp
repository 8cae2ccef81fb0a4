#include "node/chain/snapshot_join.h"

#include "crypto/encoding.h"
#include "ledger/format/canonical.h"
#include "ledger/members/govern.pb.h"

namespace circula::node {

using ledger::Code;
using ledger::error;
using ledger::Result;

namespace {

// Work that is due and waits for the next block stands in no root and in no snapshot: whoever began without
// it would execute that block to another state. A block with as much due work as it may have can have left
// some.
bool may_leave_due_work(const ledger::Block& block, const ledger::BlockEntry& entry) {
  std::size_t others = block.frame.configuration.empty() ? 0 : 1;
  for (const ledger::EnvelopePtr& body : block.bodies) others += body->records().size();
  return entry.entries >= others + ledger::rule_book().find(entry.rules)->limits().due_rows_per_block;
}

}  // namespace

proto::SnapshotMessage SnapshotJoin::question() const {
  proto::SnapshotMessage message;
  if (!import_) {
    message.mutable_snapshot_request();
  } else if (const auto& wanted = import_->wanted()) {
    proto::RowsRequest& rows = *message.mutable_rows_request();
    rows.set_height(proven_->block.height);
    rows.set_begin(std::string(crypto::as_text(wanted->begin)));
    rows.set_end(std::string(crypto::as_text(wanted->end)));
  } else {
    message.mutable_past_request()->set_below(proven_->block.height + 1);
  }
  return message;
}

Result<bool> SnapshotJoin::on_answer(const proto::SnapshotMessage& answer) {
  Result<void> taken;
  switch (answer.kind_case()) {
    case proto::SnapshotMessage::kSnapshotOffer:
      if (import_) return false;
      taken = on_offer(answer.snapshot_offer());
      break;
    case proto::SnapshotMessage::kRows:
      if (!import_ || !import_->wanted()) return false;
      if (answer.rows().of().SerializeAsString() != question().rows_request().SerializeAsString())
        return false;
      taken = import_->take(answer.rows().rows());
      break;
    case proto::SnapshotMessage::kPastBlocks:
      if (!import_ || import_->wanted()) return false;
      taken = on_block(answer.past_blocks());
      break;
    default:
      return false;
  }
  if (taken) return true;
  if (taken.error().code != Code::E_PROOF) return taken.error();
  refused_ = taken.error().detail.text();
  return false;
}

void SnapshotJoin::change_donor() {
  proven_.reset();
  import_.reset();
}

Result<void> SnapshotJoin::on_offer(const proto::SnapshotOffer& offer) {
  auto recoveries = place_.store.recoveries();
  if (!recoveries) return recoveries.error();
  auto proven = check_offer(place_.genesis, offer, *recoveries);
  if (!proven) return proven.error();
  const ledger::BlockEntry& block = proven->block;
  if (block.height < least_.blocks || block.first + block.entries + 1 < least_.entries) {
    state_ = State::kShortChain;
    return {};
  }
  std::optional<ledger::NodeSecret> secret;
  if (offer.secret().size() == Digest::kSize)
    secret = ledger::NodeSecret(Digest::from(crypto::as_bytes(offer.secret())));
  auto begun = ledger::SnapshotImport::begin(place_.state, offer.head(), secret);
  if (!begun) return begun.error();
  proven_ = std::move(*proven);
  import_ = std::move(*begun);
  return {};
}

// Opening compares the state with its root. It also says who the members are: a donor may have left out a
// change that needed no checkpoint of its own.
Result<void> SnapshotJoin::check_members() const {
  auto ledger = ledger::Ledger::open(place_.genesis, place_.state, place_.index);
  if (!ledger) return ledger.error();
  // So that the node, which opens it next, need not read all subjects once more.
  if (auto flushed = (*ledger)->flush(); !flushed) return flushed;
  auto members = (*ledger)->members();
  if (!members) return members.error();
  auto next = (*ledger)->subject(ledger::config_key("voters/next"));
  if (!next) return next.error();
  ledger::proto::NextVoters under_way;
  if (*next) under_way.ParseFromString((*next)->fields);
  auto newest = proven_->members.rbegin();
  const bool joint = ledger::is_joint(newest->second);
  if (joint) ++newest;
  if (joint == under_way.joint() &&
      ledger::serialise_canonical(newest->second) == ledger::serialise_canonical(members->now))
    return {};
  return error(Code::E_PROOF, "the snapshot's membership differs from the one its sender reported");
}

// The block itself, which the next one stands on.
Result<void> SnapshotJoin::on_block(const proto::PastBlocks& blocks) {
  const auto lie = error(Code::E_PROOF, "the block does not match the snapshot");
  if (blocks.blocks().empty()) return lie;
  const std::string bytes = blocks.blocks(0).SerializeAsString();
  auto block = ledger::decode_block(crypto::as_bytes(bytes), place_.genesis.chain_id());
  if (!block || block->frame.hash != proven_->block.block_hash || !ledger::has_its_bodies(*block) ||
      !is_signed_by_proposer(block->frame, MemberLog(proven_->members)))
    return lie;
  if (may_leave_due_work(*block, proven_->block))
    return error(Code::E_PROOF, "the snapshot may have unprocessed deadlines");
  if (auto whole = import_->finish(place_.index, place_.genesis.chain_id()); !whole) return whole;
  if (auto good = check_members(); !good) return good;
  if (auto begun = place_.store.begin_at(*block, proven_->members, proven_->handovers); !begun) return begun;
  state_ = State::kJoined;
  return {};
}

std::string SnapshotJoin::progress() const {
  if (!import_) return "asking for a snapshot" + (refused_.empty() ? "" : "; refused one: " + refused_);
  const auto [done, all] = import_->progress();
  return "block " + std::to_string(proven_->block.height) + ", part " + std::to_string(done) + " of " +
         std::to_string(all);
}

}  // namespace circula::node
