// The index of the re-executed ledger. It compares the rows written to it with those in a node's index/, and then
// forgets them. That includes rows that no root commits to, such as the position of a record. It also counts them, to
// find rows that only the node has.
//
// Threads: get() from any; everything else from one at a time.
#pragma once

#include <future>
#include <map>

#include "ledger/audit/row_differences.h"

namespace circula::ledger {

class IndexRows final : public Storage {
 public:
  // From now on what is written is compared with these rows, which `index` reads as well; null: with nothing.
  // Without `index`, only the rows of blocks are compared.
  void compare_with(const Reader* stored, const LogIndex* index) {
    stored_ = stored;
    index_ = index;
  }
  // Rows that a ledger asks for which goes on from a later block than genesis.
  void hold(const WriteBatch& rows) { held_.add(rows); }
  // How many rows there were, for an audit that goes on from here.
  void remember(AuditMemory& memory);
  // Ends the comparison at the stored index's height, and searches it for surplus rows in the background.
  void finish(std::uint64_t height);
  // Waits for that search.
  [[nodiscard]] const RowDifferences& differences();

  Result<std::optional<Bytes>> get(ByteView key) const override;
  Result<void> scan(const KeyRange&, Direction, const RowVisitor&) const override { return {}; }
  Result<void> write(const WriteBatch& batch) override;
  Result<std::unique_ptr<Snapshot>> snapshot() const override;
  [[nodiscard]] bool failed() const override { return false; }

 private:
  const Reader* stored_ = nullptr;
  const LogIndex* index_ = nullptr;
  std::map<char, std::uint64_t> written_;  // rows by tag, of those that are written once
  HeldRows held_;
  RowDifferences found_;
  std::future<RowDifferences> surplus_;
};

}  // namespace circula::ledger
