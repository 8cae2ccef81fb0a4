// Compares a node's state/ and index/ with the re-executed ledger, each at the height that the node left it at.
#pragma once

#include <optional>

#include "ledger/audit/audit.h"
#include "ledger/audit/audit_rows.h"

namespace circula::ledger {

class StoredComparison {
 public:
  StoredComparison(const AuditSource& source, AuditReport& report, const TreeSpill& spill = {});

  // The index for the re-executed ledger.
  [[nodiscard]] IndexRows& index() { return index_; }
  // An audit goes on behind this block, with which the node's stores may end.
  void begin_behind(const Ledger& ledger);
  [[nodiscard]] bool has_store_at(std::uint64_t height) const;
  // Compares those stores in full. REQUIRES: `ledger` is flushed, and `state` is its storage.
  void compare_stores(const Ledger& ledger, const Reader& state);
  // Reports the differences in index/, and stores that are ahead of the chain. REQUIRES: `ledger` is flushed.
  void finish(const Ledger& ledger);

 private:
  void compare_state(const Ledger& ledger);

  const AuditSource& source_;
  AuditReport& report_;
  IndexRows index_;
  std::optional<std::uint64_t> index_height_;
  struct StoredState {
    Position position;
    Digest root{};
  };
  std::optional<StoredState> state_;
};

}  // namespace circula::ledger
