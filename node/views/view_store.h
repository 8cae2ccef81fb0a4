// The store of the views' rows: views/ in a node's directory. It holds nothing that
// cannot be made again, so one that is damaged, or that another version of the program has written, is
// removed.
//
// Threads: as WriteBehind says. Crash: rows that were not flushed are gone, the newest first.
#pragma once

#include <memory>
#include <string>

#include "ledger/storage/failure_latch.h"
#include "ledger/storage/write_behind.h"

namespace circula::node::views {

class ViewStore {
 public:
  // An empty directory: the rows are kept in memory. `on_failure` is called, on any thread, when a read, write or
  // merge fails.
  [[nodiscard]] static ledger::Result<std::unique_ptr<ViewStore>> open(
      const std::string& directory, const ledger::FailureListener& on_failure);
  // Without any row.
  [[nodiscard]] static ledger::Result<std::unique_ptr<ViewStore>> make_again(
      const std::string& directory, const std::string& reason, const ledger::FailureListener& on_failure);

  [[nodiscard]] ledger::WriteBehind& rows() { return rows_; }

 private:
  explicit ViewStore(std::unique_ptr<ledger::Storage> storage)
      : storage_(std::move(storage)), rows_(*storage_) {}

  std::unique_ptr<ledger::Storage> storage_;
  ledger::WriteBehind rows_;
};

}  // namespace circula::node::views
