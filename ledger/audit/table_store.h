// The rows that the tables of an audit (audit_table.h) have moved out of memory, each under its table's id.
// A failure of the storage throws StorageFault. Threads: one.
#pragma once

#include "ledger/storage/storage.h"

namespace circula::ledger {

class TableStore {
 public:
  using Id = std::uint32_t;

  TableStore(Storage& storage, std::size_t rows_in_memory)
      : storage_(storage), rows_in_memory_(rows_in_memory) {}

  // The limit for each table.
  [[nodiscard]] std::size_t rows_in_memory() const { return rows_in_memory_; }
  [[nodiscard]] Id add_table() { return ++last_id_; }

  [[nodiscard]] std::optional<Bytes> get(Id table, std::string_view key) const;
  // `visit` may write to other tables.
  void scan(Id table, const std::function<void(ByteView key, ByteView value)>& visit) const;
  // Both take effect with commit().
  void put(Id table, std::string_view key, std::string_view value);
  void remove(Id table, std::string_view key);
  void commit();

 private:
  Storage& storage_;
  const std::size_t rows_in_memory_;
  Id last_id_ = 0;
  WriteBatch staged_;
};

}  // namespace circula::ledger
