// What storage does when the disk fails, and what LevelDB alone would do: experiments with it as regression
// tests.
#include <gtest/gtest.h>
#include <leveldb/db.h>
#include <leveldb/options.h>

#include <atomic>
#include <mutex>
#include <random>
#include <set>

#include "ledger/storage/durable_file.h"
#include "ledger/storage/leveldb_env.h"
#include "ledger/storage/leveldb_storage.h"
#include "ledger/storage/log_scan.h"
#include "tests/ledger/faulty_disk.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::ledger {
namespace {

namespace fs = std::filesystem;
using crypto::as_bytes;

std::string key_of(int number) {
  const std::string digits = std::to_string(number);
  return "key/" + std::string(6 - digits.size(), '0') + digits;
}

// Two keys of one batch say the same number, so that half a batch would show.
Result<void> put(Storage& storage, int number, std::size_t filling_bytes = 200) {
  WriteBatch batch;
  const std::string filling(filling_bytes, static_cast<char>('a' + number % 26));
  batch.put(as_bytes(key_of(number)), as_bytes(filling + std::to_string(number)));
  batch.put(as_bytes("applied"), as_bytes(std::to_string(number)));
  return storage.write(batch);
}

int applied(const Storage& storage) {
  const auto value = storage.get(as_bytes("applied")).value();
  return value ? std::stoi(std::string(crypto::as_text(*value))) : -1;
}

int rows_missing_below(const Storage& storage, int end) {
  int missing = 0;
  for (int i = 0; i < end; ++i) missing += storage.get(as_bytes(key_of(i))).value() ? 0 : 1;
  return missing;
}

StoreOptions options_for(const fs::path& directory, DiskCalls& disk) {
  StoreOptions options;
  options.directory = directory.string();
  options.disk = &disk;
  options.work_bytes = 65536;  // LevelDB's least: flushes and compactions come soon
  return options;
}

TEST(FileDescriptors, running_out_is_not_a_disk_failure) {
  struct LimitedDisk : DiskCalls {
    int open(const std::string& path, int flags) override {
      if (opens_left-- > 0) return DiskCalls::open(path, flags);
      errno = EMFILE;
      return -1;
    }
    std::atomic<int> opens_left = 0;
  };
  for (int allowed = 0;; ++allowed) {
    test::ScratchDirectory scratch;
    ASSERT_TRUE(put(*LevelDbStorage::open(options_for(scratch / "chain", system_disk())).value(), 0));
    LimitedDisk disk;
    disk.opens_left = allowed;
    const auto opened = LevelDbStorage::open(options_for(scratch / "chain", disk));
    if (opened) break;
    ASSERT_EQ(opened.error().code, Code::E_UNAVAILABLE) << allowed << ": " << opened.error().detail;
  }
}

// LevelDB syncs a table once, when it is whole: the syncs of blocks then wait for 32 MiB.
TEST(LevelDbTables, are_synced_while_they_are_written) {
  test::ScratchDirectory scratch;
  test::FaultyDisk disk;
  StoreOptions options = options_for(scratch / "chain", disk);
  options.work_bytes = 16 << 20;
  {
    const auto storage = LevelDbStorage::open(options).value();
    std::mt19937 random(1);  // what cannot be compressed
    Bytes value(1 << 20);
    for (int number = 0; number < 10; ++number) {
      std::ranges::generate(value, [&] { return static_cast<std::uint8_t>(random()); });
      WriteBatch batch;
      batch.put(as_bytes(key_of(number)), value);
      ASSERT_TRUE(storage->write(batch));
    }
  }
  std::vector<std::uintmax_t> synced_mib;
  disk.fault = [&](test::Call call, const std::string& path) -> std::optional<int> {
    if (call == test::Call::kSync && path.ends_with(".ldb")) synced_mib.push_back(fs::file_size(path) >> 20);
    return std::nullopt;
  };
  ASSERT_TRUE(LevelDbStorage::open(options));  // makes a table of its log
  EXPECT_EQ(synced_mib, (std::vector<std::uintmax_t>{4, 8, 10}));
}

// How many sizes the logs have had at their syncs.
std::size_t log_sizes_synced(int rows, std::size_t filling_bytes) {
  test::ScratchDirectory scratch;
  test::FaultyDisk disk;
  StoreOptions options = options_for(scratch / "chain", disk);
  options.work_bytes = 16 << 20;
  std::set<std::uintmax_t> sizes;
  disk.fault = [&](test::Call call, const std::string& path) -> std::optional<int> {
    if (call == test::Call::kSync && path.ends_with(".log")) sizes.insert(fs::file_size(path));
    return std::nullopt;
  };
  const auto storage = LevelDbStorage::open(options).value();
  for (int i = 0; i < rows; ++i) EXPECT_TRUE(put(*storage, i, filling_bytes));
  return sizes.size();
}

TEST(LevelDbLogs, seldom_grow_with_small_records_and_get_no_room_for_large_ones) {
  EXPECT_EQ(log_sizes_synced(100, 1000), 2U);
  EXPECT_EQ(log_sizes_synced(20, 10000), 20U);
}

// Version 0.1.0 knows no room, and takes it for a torn tail: which only the newest log with a byte in it may have.
TEST(LevelDbLogs, have_lost_their_room_on_the_disk_before_the_next_one_is_written) {
  test::ScratchDirectory scratch;
  test::FaultyDisk disk;
  std::mutex mutex;
  std::map<std::string, bool> has_room;  // at its last sync
  disk.fault = [&](test::Call call, const std::string& path) -> std::optional<int> {
    const std::lock_guard lock(mutex);
    if (!path.ends_with(".log")) return std::nullopt;
    if (call == test::Call::kSync) {
      const std::string bytes = test::read_text(path);
      has_room[path] = scan_log(as_bytes(bytes)).intact_bytes < bytes.size();
    }
    for (const auto& [other, room] : has_room)
      EXPECT_FALSE(call == test::Call::kWrite && other != path && room);
    return std::nullopt;
  };
  {
    const auto storage = LevelDbStorage::open(options_for(scratch / "chain", disk)).value();
    for (int i = 0; i < 200; ++i) ASSERT_TRUE(put(*storage, i, 1000));
  }
  EXPECT_GT(has_room.size(), 2U);
  for (const auto& [path, room] : has_room) EXPECT_FALSE(room) << path;
}

// X1: one append to the .log fails half-way, as on a full disk. LevelDB tells that one caller, advances its
// offset in the file all the same, and acknowledges the next 1,000 synced writes: on reopen all of them were
// gone, with Open = OK; with paranoid checks it did not open (google/leveldb pull request 578, issue 1180).
// Ours: nothing is acknowledged after the failure, and everything before it is there.
TEST(StorageFailure, x1_acknowledges_nothing_after_a_half_append) {
  test::ScratchDirectory scratch;
  test::FaultyDisk disk;
  std::atomic<bool> break_next_append{false};
  std::atomic<int> calls_after_failure{0};
  std::atomic<bool> broken{false};
  disk.fault = [&](test::Call call, const std::string& path) -> std::optional<int> {
    if (broken && call != test::Call::kClose) ++calls_after_failure;
    if (!break_next_append || call != test::Call::kWrite || !path.ends_with(".log")) return std::nullopt;
    break_next_append = false;
    broken = true;
    return ENOSPC;
  };
  std::vector<Error> told;
  StoreOptions options = options_for(scratch.path() / "chain", disk);
  options.on_failure = [&](const Error& cause) { told.push_back(cause); };
  {
    const auto storage = LevelDbStorage::open(options).value();
    for (int i = 0; i < 50; ++i) ASSERT_TRUE(put(*storage, i));
    EXPECT_FALSE(storage->failed());
    break_next_append = true;
    EXPECT_EQ(put(*storage, 50).error().code, Code::E_DISK_FULL);
    EXPECT_TRUE(storage->failed());
    for (int i = 51; i < 1051; ++i) ASSERT_EQ(put(*storage, i).error().code, Code::E_DISK_FULL);
    EXPECT_EQ(storage->get(as_bytes("applied")).error().code, Code::E_DISK_FULL);
    EXPECT_EQ(storage->snapshot().error().code, Code::E_DISK_FULL);
  }
  ASSERT_EQ(told.size(), 1U);
  EXPECT_EQ(told[0].code, Code::E_DISK_FULL);
  EXPECT_EQ(calls_after_failure, 0);

  const auto again = LevelDbStorage::open(options_for(scratch.path() / "chain", system_disk())).value();
  EXPECT_EQ(again->torn_tails().size(), 1U);
  EXPECT_EQ(rows_missing_below(*again, 50), 0);
  EXPECT_EQ(applied(*again), 49);
}

// X2: a bit flips in a table. Plain LevelDB reads the wrong value with OK, and a compaction without paranoid
// checks writes it out again under a fresh, valid checksum: from then on no checksum of LevelDB can tell.
// Ours: E_STORAGE_CORRUPT before the compaction by LevelDB's checksum, which every read verifies, and after
// it by the hash inside the value.
class BitRot : public ::testing::Test {
 protected:
  static constexpr int kRows = 100;

  BitRot() {
    {
      const auto storage = LevelDbStorage::open(options_for(directory_, system_disk())).value();
      for (int i = 0; i < kRows; ++i) EXPECT_TRUE(put(*storage, i));
    }
    // Opening moves the log into a table.
    { EXPECT_TRUE(LevelDbStorage::open(options_for(directory_, system_disk()))); }
    flip_a_bit_of_the_value();
  }

  void flip_a_bit_of_the_value() {
    int tables = 0;
    for (const auto& entry : fs::directory_iterator(directory_)) {
      if (entry.path().extension() != ".ldb") continue;
      ++tables;
      std::string content = test::read_text(entry.path());
      content[content.size() / 4] = static_cast<char>(content[content.size() / 4] ^ 1);
      test::write_text(entry.path(), content);
    }
    EXPECT_EQ(tables, 1);
  }

  // How many rows read well and how many are refused; a wrong value is a failure of the test.
  void expect_some_refused(const Storage& storage, std::string_view because) {
    int refused = 0;
    for (int i = 0; i < kRows; ++i) {
      const auto value = storage.get(as_bytes(key_of(i)));
      if (value) {
        ASSERT_TRUE(*value);
        EXPECT_TRUE(crypto::as_text(**value).ends_with(std::to_string(i)));
        EXPECT_EQ((*value)->size(), 200 + std::to_string(i).size());
      } else {
        ++refused;
        EXPECT_EQ(value.error().code, Code::E_STORAGE_CORRUPT);
        EXPECT_NE(value.error().detail.text().find(because), std::string::npos) << value.error().detail;
      }
    }
    EXPECT_GT(refused, 0);
    const auto scanned =
        storage.scan(KeyRange::all(), Direction::kForward, [](ByteView, ByteView) { return true; });
    ASSERT_FALSE(scanned);
    EXPECT_EQ(scanned.error().code, Code::E_STORAGE_CORRUPT);
  }

  void compact_without_paranoid_checks() {
    leveldb::Options options;
    options.compression = leveldb::kNoCompression;
    leveldb::DB* opened = nullptr;
    ASSERT_TRUE(leveldb::DB::Open(options, directory_.string(), &opened).ok());
    const std::unique_ptr<leveldb::DB> plain(opened);
    // A key below and one above, so that the compaction has two files to merge.
    ASSERT_TRUE(plain->Put({}, "a", "").ok());
    ASSERT_TRUE(plain->Put({}, "z", "").ok());
    plain->CompactRange(nullptr, nullptr);
    ASSERT_TRUE(plain->Delete({}, "a").ok());
    ASSERT_TRUE(plain->Delete({}, "z").ok());
    plain->CompactRange(nullptr, nullptr);
    // The defect, as it is: every row reads OK, with checksums verified.
    leveldb::ReadOptions verify;
    verify.verify_checksums = true;
    for (int i = 0; i < kRows; ++i) {
      std::string value;
      EXPECT_TRUE(plain->Get(verify, key_of(i), &value).ok());
    }
  }

  test::ScratchDirectory scratch_;
  const fs::path directory_ = scratch_.path() / "state";
};

TEST_F(BitRot, x2_is_refused_by_every_read) {
  const auto storage = LevelDbStorage::open(options_for(directory_, system_disk())).value();
  expect_some_refused(*storage, "Corruption");
}

TEST_F(BitRot, x2_is_refused_after_a_compaction_gave_it_a_fresh_checksum) {
  ASSERT_NO_FATAL_FAILURE(compact_without_paranoid_checks());
  const auto storage = LevelDbStorage::open(options_for(directory_, system_disk())).value();
  expect_some_refused(*storage, "does not match its hash");
}

TEST_F(BitRot, x2_does_not_hide_behind_a_scan_that_ends_early) {
  // LevelDB's iterator steps over the block that it cannot read: the "last row before" would be a wrong one.
  const auto storage = LevelDbStorage::open(options_for(directory_, system_disk())).value();
  for (int i = 1; i < kRows; ++i) {
    const auto before = storage->last_before(as_bytes(key_of(i)));
    if (!before) continue;
    ASSERT_TRUE(*before);
    EXPECT_EQ(crypto::as_text((*before)->key), key_of(i - 1));
  }
}

TEST_F(BitRot, x2_stops_the_writes_when_a_compaction_meets_it) {
  test::UnsyncedDisk disk;
  const auto storage = LevelDbStorage::open(options_for(directory_, disk)).value();
  std::optional<Error> refusal;
  for (int i = 0; i < 20000 && !refusal; ++i) {
    const auto written = put(*storage, i % kRows, 1000);
    if (!written) refusal = written.error();
  }
  ASSERT_TRUE(refusal);
  EXPECT_EQ(refusal->code, Code::E_STORAGE_CORRUPT);
  EXPECT_TRUE(storage->failed());
}

// X9: with unsynced writes a power cut can lose the older .log and keep the newer one: reopen was OK, the
// stored "applied" said 221, and 153 earlier batches were missing (google/leveldb issue 193). Ours: every
// write is synced, and a new .log is synced into its directory. The power is cut at every call that changes
// the disk, in turn; the disk then loses, tears, zeroes and garbles what was not synced, and forgets names
// that were not.
TEST(StorageFailure, x9_misses_nothing_after_a_power_cut_at_any_call) {
  constexpr int kRows = 150;
  constexpr std::size_t kFilling = 1500;  // three log switches, flushes and a compaction
  int calls = 0;
  std::set<std::string> met;
  for (int cut = 0; cut <= calls; cut += cut < 60 ? 1 : 3) {
    SCOPED_TRACE("power cut at call " + std::to_string(cut));
    test::ScratchDirectory scratch;
    const fs::path directory = scratch.path() / "state";
    test::PowerCutDisk disk(static_cast<std::uint32_t>(cut));
    disk.calls_until_cut = cut == 0 ? -1 : cut;  // the first run measures
    int acknowledged = 0;
    if (const auto opened = LevelDbStorage::open(options_for(directory, disk))) {
      while (acknowledged < kRows && put(**opened, acknowledged, kFilling)) ++acknowledged;
      EXPECT_EQ((*opened)->failed(), acknowledged < kRows);
    }
    if (cut == 0) {
      ASSERT_EQ(acknowledged, kRows);
      calls = disk.calls();
      ASSERT_GT(calls, 2 * kRows);
    }
    disk.cut_power();

    test::UnsyncedDisk healthy;
    const auto again = LevelDbStorage::open(options_for(directory, healthy));
    ASSERT_TRUE(again) << again.error().detail;
    const int found = applied(**again);
    // The write in flight may be there, whole, or not at all.
    ASSERT_GE(found, acknowledged - 1);
    ASSERT_LE(found, acknowledged);
    ASSERT_EQ(rows_missing_below(**again, found + 1), 0);
    ASSERT_EQ((*again)->get(as_bytes(key_of(found + 1))).value(), std::nullopt);
    for (const TornTail& tail : (*again)->torn_tails()) met.insert(tail.file.substr(0, 3));
    if (found == acknowledged) met.insert("kept in flight");
    if (found < acknowledged) met.insert("lost in flight");
    ASSERT_TRUE(put(**again, found + 1));
  }
  // The cuts met what they are for.
  EXPECT_TRUE(met.contains("000"));  // a torn log
  EXPECT_TRUE(met.contains("lost in flight"));
}

// Found by the power cuts above. LevelDB writes the MANIFEST's edit when it adds it and syncs the directory
// only afterwards, just before it syncs the edit. A cut between can keep the edit, which nobody acknowledged,
// and lose the name of the table in it: "Corruption: 1 missing files", and the database does not open. The
// same holds for a .log and what is acknowledged in it.
TEST(StorageFailure, makes_the_name_of_a_file_durable_before_its_content_and_before_the_manifest_names_it) {
  test::ScratchDirectory scratch;
  test::FaultyDisk disk;
  std::mutex mutex;
  std::set<std::string> unsynced_names;
  int tables = 0;
  int edits = 0;
  disk.fault = [&](test::Call call, const std::string& path) -> std::optional<int> {
    const std::lock_guard lock(mutex);
    if (call == test::Call::kCreate) unsynced_names.insert(path);
    if (call == test::Call::kRename) unsynced_names.insert((scratch.path() / "state/CURRENT").string());
    if (call == test::Call::kSyncDirectory) unsynced_names.clear();
    if (call != test::Call::kWrite || path.find("VERSION") != std::string::npos) return std::nullopt;
    tables += path.ends_with(".ldb") ? 1 : 0;
    EXPECT_FALSE(unsynced_names.contains(path));
    if (path.find("MANIFEST") == std::string::npos) return std::nullopt;
    ++edits;
    for (const std::string& name : unsynced_names) EXPECT_FALSE(name.ends_with(".ldb")) << name;
    return std::nullopt;
  };
  const auto storage = LevelDbStorage::open(options_for(scratch.path() / "state", disk)).value();
  for (int i = 0; i < 300; ++i) ASSERT_TRUE(put(*storage, i, 1000));
  const std::lock_guard lock(mutex);
  EXPECT_GT(tables, 2);
  EXPECT_GT(edits, 4);
}

// Creating, syncing, closing and renaming a file each take several calls. Another thread can fail between any
// two of them.
TEST(StorageFailure, a_failure_on_another_thread_stops_a_step_before_its_next_call) {
  // Returns the number of calls that changed the disk.
  const auto calls_with_failure_during = [](int failing_call) {
    test::ScratchDirectory scratch;
    test::FaultyDisk disk;
    FailureLatch latch(nullptr);
    int calls = 0;
    disk.fault = [&](test::Call call, const std::string&) -> std::optional<int> {
      if (call != test::Call::kClose && ++calls == failing_call)
        latch.trip(disk_error("cannot write {}", "another file"));
      return std::nullopt;
    };
    LevelDbEnv env(disk, latch, nullptr);
    const std::string path = (scratch.path() / "000003.log").string();
    leveldb::WritableFile* opened = nullptr;
    if (!env.NewWritableFile(path, &opened).ok()) return calls;
    const std::unique_ptr<leveldb::WritableFile> file(opened);
    const bool all_done = file->Append("first").ok() && file->Sync().ok() && file->Append("second").ok() &&
                          file->Close().ok() && env.RenameFile(path, path + ".old").ok();
    EXPECT_TRUE(all_done || latch.tripped());
    return calls;
  };
  const int all_calls = calls_with_failure_during(0);
  ASSERT_EQ(all_calls, 10);
  for (int call = 1; call <= all_calls; ++call) EXPECT_EQ(calls_with_failure_during(call), call);
}

// Each kind of call fails once, at some point, at open or under load. After that nothing more is written or
// synced, the owner is told once, everything is refused with the first error, and a start on a healthy disk
// finds every acknowledged row.
class OneFailure : public ::testing::TestWithParam<std::tuple<test::Call, const char*, int>> {};

TEST_P(OneFailure, latches_and_is_never_retried) {
  const auto [failing_call, part_of_path, nth] = GetParam();
  test::ScratchDirectory scratch;
  const fs::path directory = scratch.path() / "state";
  test::FaultyDisk disk;
  std::atomic<int> seen{0};
  std::atomic<bool> failed{false};
  std::atomic<int> told{0};
  std::atomic<int> again_on_the_file{0};
  std::atomic<int> elsewhere_after{0};
  std::string failed_path;  // written once, before `failed`
  disk.fault = [&, failing_call = failing_call, part_of_path = part_of_path, nth = nth](
                   test::Call call, const std::string& path) -> std::optional<int> {
    if (failed) {
      if (call == test::Call::kClose) return std::nullopt;
      if (path == failed_path && failing_call != test::Call::kSyncDirectory) ++again_on_the_file;
      if (path != failed_path && told > 0) ++elsewhere_after;
      return std::nullopt;
    }
    if (call != failing_call || path.find(part_of_path) == std::string::npos) return std::nullopt;
    if (++seen != nth) return std::nullopt;
    failed_path = path;
    failed = true;
    return EIO;
  };
  StoreOptions options = options_for(directory, disk);
  options.on_failure = [&](const Error& cause) {
    EXPECT_EQ(cause.code, Code::E_STORAGE_FAILED);
    ++told;
  };
  int acknowledged = 0;
  {
    const auto opened = LevelDbStorage::open(options);
    if (!opened) {
      EXPECT_EQ(opened.error().code, Code::E_STORAGE_FAILED);
    }
    while (opened && acknowledged < 5000 && put(**opened, acknowledged, 1000)) ++acknowledged;
    ASSERT_TRUE(failed) << "the fault was not met";
    if (opened) {
      EXPECT_TRUE((*opened)->failed());
      EXPECT_EQ(put(**opened, acknowledged).error().code, Code::E_STORAGE_FAILED);
    }
  }
  EXPECT_EQ(told, 1);
  EXPECT_EQ(again_on_the_file, 0);
  EXPECT_LE(elsewhere_after, 1);  // the other thread may have looked at the latch just before
  const auto again = LevelDbStorage::open(options_for(directory, system_disk()));
  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_GE(applied(**again), acknowledged - 1);
  EXPECT_EQ(rows_missing_below(**again, acknowledged), 0);
}

using test::Call;
INSTANTIATE_TEST_SUITE_P(
    Storage, OneFailure,
    ::testing::Values(std::tuple(Call::kWrite, ".log", 1), std::tuple(Call::kWrite, ".log", 30),
                      std::tuple(Call::kWrite, ".ldb", 1), std::tuple(Call::kWrite, ".ldb", 5),
                      std::tuple(Call::kWrite, "MANIFEST", 1), std::tuple(Call::kWrite, "MANIFEST", 6),
                      std::tuple(Call::kSync, ".log", 1), std::tuple(Call::kSync, ".log", 40),
                      std::tuple(Call::kSync, ".ldb", 1), std::tuple(Call::kSync, "MANIFEST", 1),
                      std::tuple(Call::kSync, "MANIFEST", 6), std::tuple(Call::kClose, ".log", 1),
                      std::tuple(Call::kClose, ".ldb", 2), std::tuple(Call::kCreate, ".log", 1),
                      std::tuple(Call::kCreate, ".log", 3), std::tuple(Call::kCreate, ".ldb", 1),
                      std::tuple(Call::kSyncDirectory, "state", 5),
                      std::tuple(Call::kSyncDirectory, "state", 9), std::tuple(Call::kRename, "dbtmp", 1),
                      std::tuple(Call::kRename, "dbtmp", 2), std::tuple(Call::kWrite, ".log", 2),
                      std::tuple(Call::kTruncate, ".log", 1)));

}  // namespace
}  // namespace circula::ledger
