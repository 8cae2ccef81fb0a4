// Rows that a number makes, and a derived store whose merges happen when a test says so.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <random>

#include "crypto/encoding.h"
#include "ledger/storage/open_store.h"
#include "tests/ledger/faulty_disk.h"

namespace circula::ledger::numbered_rows {

inline Bytes key_of(std::uint32_t number) {
  Bytes key;
  crypto::put_u32be(key, number);
  return key;
}

// It does not compress, so that a test can choose the size of a table.
inline Bytes value_of(std::uint32_t number) {
  Bytes value(100);
  std::ranges::generate(
      value, [draw = std::ranlux24_base(number + 1)]() mutable { return static_cast<std::uint8_t>(draw()); });
  return value;
}

// [begin, end), each `every`-th.
inline WriteBatch numbered(std::uint32_t begin, std::uint32_t end, std::uint32_t every = 1) {
  WriteBatch batch;
  for (std::uint32_t number = begin; number < end; number += every)
    batch.put(key_of(number), value_of(number));
  return batch;
}

// How many rows there are; each must be what its number makes.
inline Result<std::uint32_t> count_rows(const Reader& reader) {
  std::uint32_t count = 0;
  const auto scanned = reader.scan(KeyRange::all(), Direction::kForward, [&](ByteView key, ByteView value) {
    EXPECT_TRUE(std::ranges::equal(value, value_of(crypto::Reader(key).u32be())));
    return ++count > 0;
  });
  if (!scanned) return scanned.error();
  return count;
}

class HeldWork final : public BackgroundWork {
 public:
  void schedule(Job job) override { jobs_.push_back(job); }
  std::uint64_t now_us() override { return 0; }
  void sleep_us(std::uint64_t) override {}
  void finish() override { run(SIZE_MAX); }
  void run(std::size_t jobs) {
    for (; jobs > 0 && !jobs_.empty(); --jobs, jobs_.pop_front())
      jobs_.front().function(jobs_.front().argument);
  }

 private:
  std::deque<Job> jobs_;
};

class RoomyDisk final : public test::FaultyDisk {
 public:
  std::uint64_t free = std::uint64_t{1} << 40;
  std::vector<std::uint64_t> cut_to;  // sizes

  int good_reads = -1;  // before one fails; below 0: all

  ssize_t pread(int descriptor, void* data, std::size_t size, std::uint64_t offset) override {
    if (good_reads < 0 || good_reads-- > 0) return FaultyDisk::pread(descriptor, data, size, offset);
    errno = EIO;
    return -1;
  }
  // Nothing here loses power, so a sync matters only when it can fail.
  int fsync(int descriptor) override { return fault ? FaultyDisk::fsync(descriptor) : 0; }
  int fdatasync(int descriptor) override { return fault ? FaultyDisk::fdatasync(descriptor) : 0; }
  int ftruncate(int descriptor, std::uint64_t size) override {
    cut_to.push_back(size);
    return FaultyDisk::ftruncate(descriptor, size);
  }
  int free_space(const std::string&, std::uint64_t& free_bytes) override {
    free_bytes = free;
    return 0;
  }
};

class DerivedStore : public ::testing::Test {
 protected:
  DerivedStore() {
    options_.directory = scratch_ / "state";
    options_.disk = &disk_;
    options_.background = &work_;
  }

  Result<void> open() {
    store_.reset();
    auto opened = open_store(options_);
    if (!opened) return opened.error();
    store_ = std::move(*opened);
    return {};
  }

  // The oldest first.
  [[nodiscard]] std::vector<std::filesystem::path> tables() const {
    std::vector<std::filesystem::path> found;
    for (const auto& file : std::filesystem::directory_iterator(options_.directory)) {
      if (file.path().extension() == ".sst") found.push_back(file.path());
    }
    std::ranges::sort(found);
    return found;
  }

  test::ScratchDirectory scratch_;
  RoomyDisk disk_;
  HeldWork work_;
  StoreOptions options_;
  std::unique_ptr<DiskStorage> store_;
};

}  // namespace circula::ledger::numbered_rows
