#include "node/chain/chain_scrub.h"

#include <algorithm>

#include "node/chain/chain_rows.h"
#include "node/runtime/event_log.h"

namespace circula::node {

void ChainScrub::step(std::uint64_t final_height) {
  spent_bytes_ -= std::min(spent_bytes_, bytes_per_step_);
  if (pause_steps_ > 0) {
    --pause_steps_;
    return;
  }
  if (!pass_) {
    pass_ = Pass{final_height, damage_.chain_errors()};
    height_ = 0;
  }
  const bool is_intact = read_blocks();
  if (is_intact && height_ < pass_->last_height) return;
  const auto every_row = [](crypto::ByteView, crypto::ByteView) { return true; };
  if (is_intact && meta_.scan(ledger::KeyRange::all(), ledger::Direction::kForward, every_row)) {
    damage_.clear_chain(pass_->errors_before);
    log_event(LogLevel::kInfo, "scrub_complete", {{"blocks", pass_->last_height}});
  }
  pass_.reset();
  pause_steps_ = kPauseSteps;
}

bool ChainScrub::read_blocks() {
  const auto wants_more = [this] { return height_ < pass_->last_height && spent_bytes_ < bytes_per_step_; };
  if (!wants_more()) return true;
  const auto visit = [&](crypto::ByteView key, crypto::ByteView block) {
    if (!std::ranges::equal(key, height_key(height_ + 1))) return false;
    ++height_;
    spent_bytes_ += block.size();
    return wants_more();
  };
  if (!chain_.scan({height_key(height_ + 1), {}}, ledger::Direction::kForward, visit)) return false;
  if (!wants_more()) return true;
  damage_.report(ledger::Instance::kChain, missing_block(height_ + 1));
  return false;
}

ledger::Error missing_block(std::uint64_t height) {
  return ledger::error(ledger::Code::E_STORAGE_CORRUPT,
                       UserMessage("block {} is missing from chain/", height));
}

}  // namespace circula::node
