#include "ledger/audit/table_store.h"

#include <utility>

#include "crypto/encoding.h"
#include "ledger/state/execution.h"

namespace circula::ledger {
namespace {

Bytes table_row_key(TableStore::Id table, std::string_view key) {
  Bytes row;
  crypto::put_u32be(row, table);
  crypto::put_bytes(row, key);
  return row;
}

template <class T>
T value_or_fault(Result<T> result) {
  if (!result) throw StorageFault{result.error()};
  return std::move(result).value();
}

}  // namespace

std::optional<Bytes> TableStore::get(Id table, std::string_view key) const {
  return value_or_fault(storage_.get(table_row_key(table, key)));
}

void TableStore::scan(Id table, const std::function<void(ByteView, ByteView)>& visit) const {
  const auto rows = value_or_fault(storage_.snapshot());
  const auto without_id = [&visit](ByteView key, ByteView value) {
    visit(key.subspan(sizeof(Id)), value);
    return true;
  };
  value_or_fault(rows->scan(KeyRange::prefix(table_row_key(table, {})), Direction::kForward, without_id));
}

void TableStore::put(Id table, std::string_view key, std::string_view value) {
  staged_.put(table_row_key(table, key), crypto::as_bytes(value));
}

void TableStore::remove(Id table, std::string_view key) { staged_.remove(table_row_key(table, key)); }

void TableStore::commit() { value_or_fault(storage_.write(std::exchange(staged_, {}))); }

}  // namespace circula::ledger
