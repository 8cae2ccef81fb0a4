// A run that is open for reading (run_format.h). Its top page is in memory. A cache holds its filters, and the pages
// that were sought by a key.
//
// Threads: a Run is read from any; a Cursor belongs to one.
#pragma once

#include <array>
#include <memory>
#include <string>

#include "ledger/runs/run_format.h"
#include "ledger/storage/durable_file.h"

namespace leveldb {
class Cache;
}

namespace circula::ledger::runs {

class Run;
using RunPtr = std::shared_ptr<const Run>;
using Runs = std::vector<RunPtr>;  // the oldest first

class Run {
 public:
  // `cache` must outlive it.
  [[nodiscard]] static Result<RunPtr> open(DiskCalls& disk, const std::string& directory, Writes writes,
                                           leveldb::Cache& cache, bool is_compressed);

  [[nodiscard]] Writes writes() const { return writes_; }
  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

  // By its filter alone, so it can be true for an absent key.
  [[nodiscard]] Result<bool> may_have(ByteView key) const;
  // Whether it says anything about the key; then `value` is what it says.
  [[nodiscard]] Result<bool> find(ByteView key, std::optional<Bytes>& value) const;

  // Goes through the rows, removed ones too. The run must outlive it.
  class Cursor {
   public:
    Cursor(const Run& run, Direction direction) : run_(&run), is_forward_(direction == Direction::kForward) {}

    // To the first row that has not been left behind when the range is gone through in the cursor's direction.
    [[nodiscard]] Result<void> start(const KeyRange& range);
    [[nodiscard]] Result<void> step();
    [[nodiscard]] bool at_end() const { return at_end_; }
    [[nodiscard]] const Change& row() const { return row_; }  // lives until the next step

   private:
    struct Level {
      std::shared_ptr<const Page> page;
      std::size_t at = 0;
    };
    // From a level down to a row: by the key, or else to the outermost one.
    [[nodiscard]] Result<void> descend(std::size_t from, std::optional<ByteView> key);

    const Run* run_;
    bool is_forward_;
    std::array<Level, 3> levels_;  // top, list, rows
    Change row_;
    bool at_end_ = false;
  };

 private:
  using PagePtr = std::shared_ptr<const Page>;
  Run(DiskCalls& disk, std::string path, Writes writes, Descriptor file, leveldb::Cache& cache);
  [[nodiscard]] Result<void> read_top();
  [[nodiscard]] Result<Bytes> read_bytes(std::uint64_t offset, std::size_t count) const;
  [[nodiscard]] Result<PagePtr> read(const Place& place) const;
  [[nodiscard]] Result<PagePtr> cached(const Place& place) const;
  [[nodiscard]] Error corrupt(const UserMessage& what) const;

  DiskCalls& disk_;
  const std::string path_;
  const Writes writes_;
  const Descriptor file_;
  leveldb::Cache& cache_;
  const std::uint64_t cache_id_;
  bool is_compressed_ = true;
  std::uint64_t bytes_ = 0;
  PagePtr top_;
};

}  // namespace circula::ledger::runs
