// The storage of the product on a disk whose power fails at any call that changes something, again and again,
// against std::map: what was acknowledged is there, and at most the one batch that was under way, whole.
#include <fcntl.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "crypto/sanitized.h"
#include "ledger/storage/durable_file.h"
#include "tests/sim/sim_disk.h"
#include "tests/sim/sim_storage.h"

namespace circula::sim {
namespace {

using ledger::Bytes;
using Rows = std::map<Bytes, Bytes>;

constexpr std::uint64_t kSeeds = kSanitized ? 5 : 40;
constexpr std::uint64_t kCutsPerSeed = 12;
constexpr std::uint64_t kLongLifeCalls = 600;  // enough to open

enum class Store { kLevelDb, kRocksDb };

// One database, and what it must hold.
class Trial {
 public:
  Trial(SimDisk& disk, std::uint64_t seed, Store store)
      : disk_(disk), random_(seed), large_ppm_(random_.chance(200'000) ? 500'000 : 30'000) {
    options_.instance = store == Store::kRocksDb ? ledger::Instance::kState : ledger::Instance::kChain;
    options_.directory = "/state";
    options_.disk = &disk;
    options_.work_bytes = 1 << 16;  // the least that LevelDB takes: tables and compactions come soon
  }

  // Opens, compares, writes until the power fails. What was found wrong; empty: nothing.
  std::string live() { return live(random_.below(random_.chance(500'000) ? 30 : kLongLifeCalls)); }
  std::string live(std::uint64_t calls) {
    disk_.lose_power_in(calls);
    auto opened = SimStorage::open(options_);
    std::string wrong;
    if (opened) {
      wrong = compare(**opened);
      while (wrong.empty() && !disk_.is_dark()) {
        if (!write(**opened) && !disk_.is_dark()) wrong = "refuses a write on a good disk";
      }
    } else if (!disk_.is_dark()) {
      wrong = "does not open: " + opened.error().detail.text();
    }
    if (opened) opened->reset();
    disk_.power_cut();
    return wrong;
  }

  [[nodiscard]] std::uint64_t batches() const { return batches_; }

 private:
  std::string compare(const ledger::Storage& storage) {
    Rows found;
    const auto scanned = storage.scan(ledger::KeyRange::all(), ledger::Direction::kForward,
                                      [&](ledger::ByteView key, ledger::ByteView value) {
                                        found[{key.begin(), key.end()}] = {value.begin(), value.end()};
                                        return true;
                                      });
    if (!scanned) return disk_.is_dark() ? "" : "cannot be read: " + scanned.error().detail.text();
    if (found != acknowledged_ && found != with_last_) return "holds other rows than it acknowledged";
    acknowledged_ = with_last_ = std::move(found);
    return "";
  }

  bool write(ledger::Storage& storage) {
    ledger::WriteBatch batch;
    Rows after = acknowledged_;
    for (std::uint64_t changes = random_.between(1, 8); changes > 0; --changes) {
      const Bytes key{static_cast<std::uint8_t>(random_.below(100))};
      if (random_.chance(200'000)) {
        batch.remove(key);
        after.erase(key);
      } else {
        Bytes value(random_.below(random_.chance(large_ppm_) ? 40'000 : 900));
        for (std::uint8_t& byte : value) byte = static_cast<std::uint8_t>(random_.next());
        batch.put(key, value);
        after[key] = std::move(value);
      }
    }
    with_last_ = std::move(after);
    if (!storage.write(batch)) return false;
    acknowledged_ = with_last_;
    ++batches_;
    return true;
  }

  SimDisk& disk_;
  Random random_;
  std::uint64_t large_ppm_;  // of values: then nearly every batch fills the write buffer
  ledger::StoreOptions options_;
  Rows acknowledged_;
  Rows with_last_;  // and the batch that was not acknowledged
  std::uint64_t batches_ = 0;
};

void expect_nothing_lost(Store store) {
  std::uint64_t batches = 0;
  for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
    SimDisk disk(seed);
    Trial trial(disk, seed, store);
    for (std::uint64_t cut = 0; cut < kCutsPerSeed; ++cut)
      ASSERT_EQ(trial.live(), "") << "seed " << seed << ", life " << cut;
    ASSERT_EQ(trial.live(kLongLifeCalls), "") << "seed " << seed << ", the last life";
    batches += trial.batches();
  }
  EXPECT_GT(batches, 10 * kSeeds);
}

TEST(PowerCuts, lose_nothing_acknowledged_and_tear_no_batch) { expect_nothing_lost(Store::kLevelDb); }
TEST(PowerCuts, lose_nothing_of_a_derived_store) { expect_nothing_lost(Store::kRocksDb); }

template <class Disk>
bool shows_a_fault(Store store) {
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    Disk disk(seed);
    Trial trial(disk, seed, store);
    for (std::uint64_t cut = 0; cut < kCutsPerSeed; ++cut) {
      if (!trial.live().empty()) return true;
    }
  }
  return false;
}

// LevelDB's own environment does not sync the directory when a new .log was made.
class ForgetsLogs final : public SimDisk {
 public:
  using SimDisk::SimDisk;
  int open(const std::string& path, int flags) override {
    if ((flags & O_CREAT) != 0) log_is_new_ = path.ends_with(".log");
    return SimDisk::open(path, flags);
  }
  int fsync(int descriptor) override {
    return std::exchange(log_is_new_, false) ? 0 : SimDisk::fsync(descriptor);
  }

 private:
  bool log_is_new_ = false;
};

TEST(PowerCuts, find_a_log_that_was_not_synced_into_its_directory) {
  EXPECT_TRUE(shows_a_fault<ForgetsLogs>(Store::kLevelDb));
}

// Tables sync their bytes with the one call, and their names with the other.
struct ForgetsBytes final : SimDisk {
  using SimDisk::SimDisk;
  int fdatasync(int) override { return 0; }
};

struct ForgetsNamesOfTables final : SimDisk {
  using SimDisk::SimDisk;
  int rename(const std::string& from, const std::string& to) override {
    is_named = to.ends_with(".sst");
    return SimDisk::rename(from, to);
  }
  int fsync(int descriptor) override {
    return std::exchange(is_named, false) ? 0 : SimDisk::fsync(descriptor);
  }
  bool is_named = false;
};

TEST(PowerCuts, find_a_table_that_was_not_synced) {
  EXPECT_TRUE(shows_a_fault<ForgetsBytes>(Store::kRocksDb));
  EXPECT_TRUE(shows_a_fault<ForgetsNamesOfTables>(Store::kRocksDb));
}

// Equal seeds give equal files, with tables and compactions: otherwise no simulated seed could be repeated.
// RocksDB's differ in a random id of fixed length.
TEST(PowerCuts, come_the_same_way_again) {
  const auto files_after = [](std::uint64_t seed, Store store) {
    SimDisk disk(seed);
    Trial trial(disk, seed, store);
    for (std::uint64_t cut = 0; cut < kCutsPerSeed; ++cut) EXPECT_EQ(trial.live(), "");
    std::vector<std::string> names;
    EXPECT_EQ(disk.list("/state", names), 0);
    std::map<std::string, Bytes> files;
    for (const std::string& name : names) {
      files[name] = ledger::read_file(disk, "/state/" + name, 1 << 30).value();
      if (store == Store::kRocksDb) std::ranges::fill(files[name], 0);
    }
    return files;
  };
  for (const Store store : {Store::kLevelDb, Store::kRocksDb}) {
    EXPECT_EQ(files_after(3, store), files_after(3, store));
    EXPECT_NE(files_after(3, store), files_after(4, store));
  }
}

TEST(NewStore, survives_a_power_cut_below_directories_that_were_never_synced) {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    SimDisk disk(seed);
    for (const char* path : {"/srv", "/srv/data", "/srv/data/meta"}) ASSERT_EQ(disk.mkdir(path), 0);
    ledger::StoreOptions options;
    options.instance = ledger::Instance::kMeta;
    options.directory = "/srv/data/meta";
    options.disk = &disk;
    ASSERT_TRUE(SimStorage::open(options));
    disk.power_cut();
    EXPECT_TRUE(ledger::file_exists(disk, "/srv/data/meta/CURRENT")) << "seed " << seed;
  }
}

}  // namespace
}  // namespace circula::sim
