#include "ledger/state/subject_cache.h"

#include "ledger/state/state_rows.h"
#include "ledger/storage/seeded_hash.h"

namespace circula::ledger {
namespace {

// With its place in a table, and what the allocator rounds up.
std::size_t room_of(const Bytes& row) {
  constexpr std::size_t kOverheadBytes = 72;
  return row.size() + kOverheadBytes;
}

}  // namespace

std::optional<ByteView> SubjectCache::find(const SubjectKey& key) const {
  const std::size_t hash = SeededHash()(key);
  const Table& table = tables_[hash % kTables];
  const auto found = table.find(hash);
  if (found == table.end() || key_in_subject_row(found->second) != key) return std::nullopt;
  return found->second;
}

void SubjectCache::put(const SubjectKey& key, ByteView row) {
  const std::size_t hash = SeededHash()(key);
  const auto [held, is_new] = tables_[hash % kTables].try_emplace(hash);
  if (!is_new) bytes_ -= room_of(held->second);
  held->second = Bytes(row.begin(), row.end());
  bytes_ += room_of(held->second);
  while (bytes_ > bytes_max_) {
    Table& table = tables_[emptied_next_++ % kTables];
    for (const auto& gone : table) bytes_ -= room_of(gone.second);
    table = Table();
  }
}

void SubjectCache::renew(const SubjectKey& key, ByteView row) {
  if (find(key)) put(key, row);
}

void SubjectCache::offer(Bytes row) {
  const std::size_t room = room_of(row);
  if (bytes_ + room > bytes_max_) return;
  const std::size_t hash = SeededHash()(key_in_subject_row(row));
  if (tables_[hash % kTables].try_emplace(hash, std::move(row)).second) bytes_ += room;
}

}  // namespace circula::ledger
