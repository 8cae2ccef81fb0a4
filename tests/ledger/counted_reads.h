// A store that counts what is asked of another one: for tests of what must not be read.
#pragma once

#include <functional>

#include "ledger/state/state_rows.h"
#include "ledger/storage/storage.h"

namespace circula::ledger::testing {

class CountedReads final : public Storage {
 public:
  explicit CountedReads(Storage& storage) : storage_(storage) {}

  mutable std::size_t gets = 0;
  mutable std::size_t scans = 0;
  mutable std::size_t subjects = 0;  // read by scans of state/
  std::function<void()> before_get;

  Result<std::optional<Bytes>> get(ByteView key) const override {
    ++gets;
    if (before_get) before_get();
    return storage_.get(key);
  }
  Result<void> scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const override {
    ++scans;
    return storage_.scan(range, direction, [&](ByteView key, ByteView value) {
      if (key.front() == kSubjectRows) ++subjects;
      return visit(key, value);
    });
  }
  Result<void> write(const WriteBatch& batch) override { return storage_.write(batch); }
  Result<std::unique_ptr<Snapshot>> snapshot() const override { return storage_.snapshot(); }
  bool failed() const override { return storage_.failed(); }

 private:
  Storage& storage_;
};

}  // namespace circula::ledger::testing
