#include "ledger/audit/audit_stored.h"

#include <fmt/core.h>

namespace circula::ledger {
namespace {

std::string unreadable_index(const Error& fault) {
  return fmt::format("index/ cannot be read: {}", fault.detail);
}
std::string unreadable_state(const Error& fault) {
  return fmt::format("state/ cannot be read: {}", fault.detail);
}

}  // namespace

StoredComparison::StoredComparison(const AuditSource& source, AuditReport& report, const TreeSpill& spill)
    : source_(source), report_(report) {
  if (source.index != nullptr) {
    const auto height = source.index->height();
    if (!height) report_.findings.add("I05", 0, unreadable_index(height.error()));
    if (height) index_height_ = *height;
    if (index_height_)
      index_.compare_with(source.index_rows, source.has_earlier_index ? nullptr : source.index);
  }
  if (source.state == nullptr) return;
  // Opening writes nothing to the spill store, so the audit's ledger can use it afterwards.
  auto state = State::open(*source.state, {.spill = spill});
  if (!state) {
    report_.findings.add("I05", 0, unreadable_state(state.error()));
  } else if ((*state)->position()) {
    state_ = StoredState{*(*state)->position(), (*state)->tree().root()};
  }
}

void StoredComparison::begin_behind(const Ledger& ledger) {
  const std::uint64_t height = ledger.position().height;
  compare_state(ledger);
  if (state_ && state_->position.height < height) state_.reset();
  if (index_height_ && *index_height_ <= height) index_.compare_with(nullptr, nullptr);
}

bool StoredComparison::has_store_at(std::uint64_t height) const {
  return index_height_ == height || (state_ && state_->position.height == height);
}

void StoredComparison::compare_stores(const Ledger& ledger, const Reader& state) {
  const Position& here = ledger.position();
  if (index_height_ == here.height) index_.finish(here.height);
  if (!state_ || state_->position.height != here.height) return;
  compare_state(ledger);
  const RowDifferences found = compare_state_rows(*source_.state, state, here);
  report_.findings.append(found.findings);
  if (found.unreadable) report_.findings.add("I05", here.height, unreadable_state(*found.unreadable));
}

void StoredComparison::compare_state(const Ledger& ledger) {
  const Position& here = ledger.position();
  if (!state_ || state_->position.height != here.height) return;
  report_.roots_compared += 2;
  if (state_->root != ledger.state_root()) {
    report_.findings.add("I05", here.height, "the subjects in state/ produce a different state root");
  }
  if (state_->position.log.root() != here.log.root() || state_->position.block_hash != here.block_hash) {
    report_.findings.add("I05", here.height, "state/ has a different block hash or root hash of the log");
  }
  state_.reset();
}

void StoredComparison::finish(const Ledger& ledger) {
  const std::uint64_t height = ledger.position().height;
  if (index_height_ && *index_height_ > height) {
    report_.findings.add("I01", height,
                         fmt::format("index/ is at block {}, which is not in the chain", *index_height_));
  }
  if (state_) {
    report_.findings.add(
        "I01", height,
        fmt::format("state/ is at block {}, which is not in the chain", state_->position.height));
  }
  const RowDifferences& found = index_.differences();
  report_.roots_compared += found.roots_compared;
  report_.findings.append(found.findings);
  if (found.unreadable) report_.findings.add("I05", 0, unreadable_index(*found.unreadable));
}

}  // namespace circula::ledger
