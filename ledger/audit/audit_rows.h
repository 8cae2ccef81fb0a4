// The rows that a node has stored in state/ and index/, each compared with the one that re-execution makes:
// also those that no root commits, such as where a record is found, which work falls due, and the heads of
// subtrees that proofs are made of.
//
// Rows of index/ are looked at as the re-executed ledger flushes them, and then forgotten, so an audit holds
// none of them. Entries, events and blocks are compared by audit_stored.h, in words; here they are counted,
// so that a row too many is found as well.
//
// Threads: one.
#pragma once

#include <map>

#include "ledger/audit/audit_rule.h"
#include "ledger/state/log_index.h"
#include "ledger/storage/storage.h"

namespace circula::ledger {

// The index of the re-executed ledger: a storage that keeps nothing of what is written.
class IndexRows final : public Storage {
 public:
  explicit IndexRows(AuditFindings& findings) : findings_(findings) {}

  // From now on what is written is compared with these rows, which `index` reads as well; null: with nothing.
  void compare_with(const Reader* stored, const LogIndex* index) {
    stored_ = stored;
    index_ = index;
  }
  // Rows that a ledger asks for which goes on from a later block than genesis.
  void hold(const WriteBatch& rows) { held_.add(rows); }
  // How many rows there were, for an audit that goes on from here.
  void remember(AuditMemory& memory);
  // What was written so far is all that the stored rows should be: are there others?
  void finish(std::uint64_t height);

  Result<std::optional<Bytes>> get(ByteView key) const override;
  Result<void> scan(const KeyRange&, Direction, const RowVisitor&) const override { return {}; }
  Result<void> write(const WriteBatch& batch) override;
  Result<std::unique_ptr<Snapshot>> snapshot() const override;
  [[nodiscard]] bool failed() const override { return false; }

 private:
  void compare(ByteView key, ByteView value);
  void check_envelope(const Row& row, std::uint64_t height);
  void unreadable(const Error& fault);

  AuditFindings& findings_;
  const Reader* stored_ = nullptr;
  const LogIndex* index_ = nullptr;
  std::map<char, std::uint64_t> written_;  // rows by tag, of those that are written once
  HeldRows held_;
};

// Every row of state/ against the re-executed state at the same position, both whole. Ids that have expired may be
// missing: blocks drop them little by little, and a node that began with a snapshot never had them.
void compare_state_rows(const Reader& stored, const Reader& computed, const Position& position,
                        AuditFindings& findings);

}  // namespace circula::ledger
