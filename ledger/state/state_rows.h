// The rows of state/ (state.h lists them): what State keeps and a snapshot carries.
#pragma once

#include "ledger/state/state.h"

namespace circula::ledger {

inline constexpr char kSubjectRows = 's';
inline constexpr char kHeadRows = 't';
inline constexpr char kDueRows = 'd';
inline constexpr char kSpentRows = 'x';
inline constexpr char kDroppedRow = 'w';
inline constexpr char kPositionRow = 'p';
inline constexpr char kSecretRow = 'n';
inline constexpr char kAfterDueOwner = '\x01';
[[nodiscard]] inline Bytes row_tag(char tag) { return {static_cast<std::uint8_t>(tag)}; }

[[nodiscard]] Bytes subject_row_key(const Digest& key_hash);
[[nodiscard]] Bytes due_row_key(const DueRow& row);
[[nodiscard]] Bytes spent_row_key(const SpentId& id);

struct SubjectRow {
  SubjectKey key;
  Bytes value;  // the state value
  Subject subject;
};
[[nodiscard]] Bytes encode_subject_row(const SubjectKey& key, const Subject& subject);
[[nodiscard]] std::string_view key_in_subject_row(ByteView bytes);
// E_STORAGE_CORRUPT, also when the history beside the value is not the one that the value commits to.
[[nodiscard]] Result<SubjectRow> decode_subject_row(ByteView bytes);
[[nodiscard]] Result<DueRow> decode_due_row(ByteView key);

}  // namespace circula::ledger
