#include "node/chain/snapshot_service.h"

#include "crypto/encoding.h"
#include "node/chain/snapshot_proof.h"

namespace circula::node {

using ledger::Code;
using ledger::error;
using ledger::Result;

std::optional<proto::SnapshotMessage> SnapshotService::answer(NodeNumber peer,
                                                              const proto::SnapshotMessage& question,
                                                              std::uint64_t mono_ms) {
  constexpr std::uint64_t kIntervalMs = 1'000;
  Served& served = served_[peer];
  if (mono_ms >= served.since_ms + kIntervalMs) served = {0, mono_ms};
  if (served.bytes >= kServedBytesMax) return std::nullopt;  // it asks again
  auto found = [&]() -> Result<proto::SnapshotMessage> {
    switch (question.kind_case()) {
      case proto::SnapshotMessage::kSnapshotRequest:
        return offer(mono_ms);
      case proto::SnapshotMessage::kRowsRequest:
        used_ms_ = mono_ms;
        return rows(question.rows_request());
      case proto::SnapshotMessage::kPastRequest:
        return past(question.past_request());
      default:
        return proto::SnapshotMessage();
    }
  }();
  if (!found) {
    proto::SnapshotMessage refusal;
    refusal.mutable_unavailable()->set_reason(found.error().detail.text());
    return refusal;
  }
  if (found->kind_case() == proto::SnapshotMessage::KIND_NOT_SET) return std::nullopt;
  served.bytes += found->ByteSizeLong();
  return std::move(*found);
}

Result<proto::SnapshotMessage> SnapshotService::offer(std::uint64_t mono_ms) {
  auto missing = source_.store.base();
  if (!missing) return missing.error();
  if (*missing != 0) return error(Code::E_UNAVAILABLE, "this node has not finished its own backfill");
  const bool old = !snapshot_ || mono_ms >= taken_ms_ + kOldMs;
  if (old && !std::exchange(taking_, true)) source_.take();
  if (old) return error(Code::E_UNAVAILABLE, "a snapshot is being taken");
  used_ms_ = mono_ms;
  auto proven = prove_snapshot(snapshot_->head, source_.index, source_.store, source_.newest_final());
  if (!proven) return proven.error();
  if (snapshot_->secret) proven->set_secret(std::string(snapshot_->secret->value().text()));
  proto::SnapshotMessage message;
  *message.mutable_snapshot_offer() = std::move(*proven);
  return message;
}

Result<proto::SnapshotMessage> SnapshotService::rows(const proto::RowsRequest& request) const {
  if (!snapshot_ || request.height() != height_)
    return error(Code::E_UNAVAILABLE, UserMessage("there is no snapshot of block {}", request.height()));
  const auto bytes = [](const std::string& text) {
    const ByteView view = crypto::as_bytes(text);
    return Bytes(view.begin(), view.end());
  };
  auto read = snapshot_->read({bytes(request.begin()), bytes(request.end())});
  if (!read) return read.error();
  proto::SnapshotMessage message;
  *message.mutable_rows()->mutable_of() = request;
  *message.mutable_rows()->mutable_rows() = std::move(*read);
  return message;
}

Result<proto::SnapshotMessage> SnapshotService::past(const proto::PastRequest& request) const {
  proto::SnapshotMessage message;
  proto::PastBlocks& past = *message.mutable_past_blocks();
  std::size_t bytes = 0;
  for (std::uint64_t height = request.below(); height-- > 1 && bytes < kPastBytes;) {
    auto stored = source_.store.stored(height);
    if (!stored) return stored.error();
    if (!*stored) break;
    if (!past.add_blocks()->ParseFromArray((*stored)->data(), static_cast<int>((*stored)->size())))
      return error(Code::E_STORAGE_CORRUPT, UserMessage("cannot parse block {}", height));
    bytes += (*stored)->size();
  }
  if (past.blocks().empty()) return error(Code::E_UNAVAILABLE, "this node has no such blocks");
  return message;
}

void SnapshotService::on_taken(Result<ledger::StateSnapshot> taken, std::uint64_t mono_ms) {
  taking_ = false;
  if (!taken) return;  // asked for again with the next question
  snapshot_ = std::move(*taken);
  const auto entry = ledger::decode_entry(crypto::as_bytes(snapshot_->head.entry()));
  height_ = std::get<ledger::BlockEntry>(*entry).height;
  taken_ms_ = used_ms_ = mono_ms;
}

void SnapshotService::drop_if_unused(std::uint64_t mono_ms) {
  if (snapshot_ && mono_ms >= used_ms_ + kUnusedMs) snapshot_.reset();
}

}  // namespace circula::node
