// One page of subjects in key order, as of one height, read without delaying execution.
//
// The reader scans index/ and state/ while blocks are published. The publisher passes every block's changes to the
// page, and they replace what the reader saw. Subjects are never removed, so the result is the page at the last height
// that was passed in.
// Threads: read() may run beside note(). take() runs when both have ended.
#pragma once

#include <map>
#include <string>

#include "ledger/state/log_index.h"
#include "ledger/state/state.h"

namespace circula::ledger {

using Subjects = std::map<SubjectKey, Subject>;

class SubjectPage {
 public:
  // The first `limit` subjects whose keys start with `prefix` and sort after `after`.
  SubjectPage(std::string_view prefix, std::string_view after, std::size_t limit)
      : prefix_(prefix), after_(after), limit_(limit) {}

  [[nodiscard]] Result<void> read(const LogIndex& index, const State& state);
  void note(const StateChanges& changes);
  [[nodiscard]] Subjects take();

 private:
  const std::string prefix_;
  const std::string after_;
  const std::size_t limit_;
  Subjects read_;
  Subjects changed_;
};

}  // namespace circula::ledger
