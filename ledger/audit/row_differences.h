// Compares rows that re-execution has produced with those that a node stored in state/ and index/.
//
// Threads: no shared state.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

struct RowDifferences {
  AuditList findings;
  std::uint64_t roots_compared = 0;
  std::optional<Error> unreadable;  // the stored rows; this ended the comparison

  // Adds an I05 finding about one row of the store `instance`.
  void add_row(std::string_view instance, ByteView key, std::string_view what, std::uint64_t height = 0);
  void append(const RowDifferences& later);
};

// The kind of a row (log_index.h, state.h).
[[nodiscard]] inline char tag_of(ByteView key) { return key.empty() ? '\0' : static_cast<char>(key.front()); }

inline constexpr char kEntryTag = 'e';
inline constexpr char kBlockTag = 'B';
inline constexpr char kEventTag = 'h';
inline constexpr char kSubjectTag = 'k';
inline constexpr char kLogHeadTag = 't';
// An envelope's row is written again when the envelope is replayed, and the height with each block.
inline constexpr char kEnvelopeTag = 'v';
inline constexpr char kHeightTag = 'p';

// Finds rows that are missing or different; of an envelope's row, only that it is missing.
// REQUIRES: `computed` has the rows of whole blocks, sorted by key.
[[nodiscard]] RowDifferences compare_index_rows(const Reader& stored, const WriteBatch& computed);

// Compares two whole states at the same position. Expired ids may be missing: blocks drop them gradually, and a node
// that started from a snapshot never had them.
[[nodiscard]] RowDifferences compare_state_rows(const Reader& stored, const Reader& computed,
                                                const Position& position);

}  // namespace circula::ledger
