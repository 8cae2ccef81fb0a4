// The rows of several runs as one order: of each key what the newest run says, also that it is removed.
//
// Threads: one at a time. The runs must outlive it.
#pragma once

#include "ledger/runs/run.h"

namespace circula::ledger::runs {

class MergedRows {
 public:
  [[nodiscard]] static Result<MergedRows> start(const Runs& runs, const KeyRange& range, Direction direction);

  [[nodiscard]] bool at_end() const { return order_.empty(); }
  [[nodiscard]] const Change& row() const { return cursors_[order_.front()].row(); }  // until the next step
  [[nodiscard]] Result<void> step();

 private:
  MergedRows(KeyRange range, Direction direction)
      : range_(std::move(range)), is_forward_(direction == Direction::kForward) {}
  [[nodiscard]] bool comes_before(std::size_t cursor, std::size_t other) const;
  // The cursor at this place of the order has moved: it goes behind those that come before it now, or out.
  void settle(std::size_t place);

  KeyRange range_;
  bool is_forward_;
  std::vector<Run::Cursor> cursors_;  // the oldest first
  std::vector<std::size_t> order_;    // of those that have rows left, by their rows
};

}  // namespace circula::ledger::runs
