#include "ledger/runs/merged_rows.h"

namespace circula::ledger::runs {

Result<MergedRows> MergedRows::start(const Runs& runs, const KeyRange& range, Direction direction) {
  MergedRows merged(range, direction);
  merged.cursors_.reserve(runs.size());
  for (const RunPtr& run : runs) {
    if (auto started = merged.cursors_.emplace_back(*run, direction).start(range); !started)
      return started.error();
    merged.order_.insert(merged.order_.begin(), merged.cursors_.size() - 1);
    merged.settle(0);
  }
  return merged;
}

// What older runs say of the same key stands right behind it.
Result<void> MergedRows::step() {
  for (;;) {
    const bool is_hidden = order_.size() > 1 && compare(cursors_[order_[1]].row().key, row().key) == 0;
    const std::size_t place = is_hidden ? 1 : 0;
    if (auto stepped = cursors_[order_[place]].step(); !stepped) return stepped;
    settle(place);
    if (!is_hidden) return {};
  }
}

bool MergedRows::comes_before(std::size_t cursor, std::size_t other) const {
  const int order = compare(cursors_[cursor].row().key, cursors_[other].row().key);
  return order == 0 ? cursor > other : (order < 0) == is_forward_;
}

void MergedRows::settle(std::size_t place) {
  const Run::Cursor& cursor = cursors_[order_[place]];
  const bool is_through =
      cursor.at_end() || (is_forward_ ? !range_.end.empty() && compare(cursor.row().key, range_.end) >= 0
                                      : compare(cursor.row().key, range_.begin) < 0);
  if (is_through) {
    order_.erase(order_.begin() + static_cast<std::ptrdiff_t>(place));
    return;
  }
  for (; place + 1 < order_.size() && comes_before(order_[place + 1], order_[place]); ++place)
    std::swap(order_[place], order_[place + 1]);
}

}  // namespace circula::ledger::runs
