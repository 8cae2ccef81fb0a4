#include "tests/sim/sim_disk.h"

#include <fcntl.h>
#include <gtest/gtest.h>

#include <cerrno>
#include <set>

#include "ledger/storage/durable_file.h"

namespace circula::sim {
namespace {

constexpr std::uint64_t kAlwaysPpm = 1'000'000;
constexpr std::uint64_t kDraws = 200;  // seeds that see every fate of a piece

int make_file(SimDisk& disk, const std::string& path) {
  return disk.open(path, O_WRONLY | O_CREAT | O_TRUNC);
}

void append(SimDisk& disk, int file, const std::string& text) {
  ASSERT_EQ(disk.write(file, text.data(), text.size()), static_cast<ssize_t>(text.size()));
}

void sync_root(SimDisk& disk) { ASSERT_TRUE(ledger::sync_directory(disk, "/")); }

std::string content(SimDisk& disk, const std::string& path) {
  const auto read = ledger::read_file(disk, path, 1 << 20);
  return read ? std::string(crypto::as_text(*read)) : "(none)";
}

// The contents of /file after a power cut, over many seeds.
template <class Write>
std::set<std::string> contents_after_cut(Write write) {
  std::set<std::string> seen;
  for (std::uint64_t seed = 0; seed < kDraws; ++seed) {
    SimDisk disk(seed);
    write(disk);
    disk.power_cut();
    seen.insert(content(disk, "/file"));
  }
  return seen;
}

TEST(SimDisk, keeps_what_was_synced) {
  EXPECT_EQ(contents_after_cut([](SimDisk& disk) {
              const int file = make_file(disk, "/file");
              append(disk, file, "synced");
              ASSERT_EQ(disk.fsync(file), 0);
              sync_root(disk);
            }),
            std::set<std::string>{"synced"});
}

TEST(SimDisk, may_forget_a_name_whose_directory_was_not_synced) {
  EXPECT_EQ(contents_after_cut([](SimDisk& disk) {
              const int file = make_file(disk, "/file");
              append(disk, file, "synced");
              ASSERT_EQ(disk.fsync(file), 0);
            }),
            (std::set<std::string>{"synced", "(none)"}));
}

TEST(SimDisk, may_take_a_renaming_and_a_removal_back) {
  const auto with_old_file = [](SimDisk& disk) {
    ASSERT_TRUE(ledger::write_file_durably(disk, "/file", crypto::as_bytes("old")));
  };
  EXPECT_EQ(contents_after_cut([&](SimDisk& disk) {
              with_old_file(disk);
              ASSERT_TRUE(ledger::write_file_durably(disk, "/new", crypto::as_bytes("new")));
              ASSERT_EQ(disk.rename("/new", "/file"), 0);
            }),
            (std::set<std::string>{"old", "new"}));
  EXPECT_EQ(contents_after_cut([&](SimDisk& disk) {
              with_old_file(disk);
              ASSERT_EQ(disk.unlink("/file"), 0);
            }),
            (std::set<std::string>{"old", "(none)"}));
}

// Three sectors behind what was synced: there, missing, zero, garbled or cut off, and the synced bytes as
// they were.
TEST(SimDisk, gives_each_unsynced_sector_a_fate_of_its_own) {
  const std::string synced(100, 's');
  const std::string sector(512, 'u');
  const std::set<std::string> seen = contents_after_cut([&](SimDisk& disk) {
    const int file = make_file(disk, "/file");
    append(disk, file, synced);
    ASSERT_EQ(disk.fsync(file), 0);
    sync_root(disk);
    append(disk, file, sector + sector + sector);
  });
  EXPECT_TRUE(seen.contains(synced));
  EXPECT_TRUE(seen.contains(synced + sector + sector + sector));
  EXPECT_TRUE(seen.contains(synced + std::string(412, 'u')));
  bool has_hole = false;
  bool is_garbled = false;
  for (const std::string& one : seen) {
    EXPECT_TRUE(one.starts_with(synced));
    has_hole |= one.size() > 1024 && one[600] == '\0' && one[1023] == '\0' && one.back() == 'u';
    is_garbled |= one.size() > 1024 && one.find_first_not_of(std::string("us\0", 3)) != std::string::npos;
  }
  EXPECT_TRUE(has_hole);
  EXPECT_TRUE(is_garbled);
}

TEST(SimDisk, may_keep_what_was_written_over_sector_by_sector) {
  const std::string synced(512, 's');
  const std::string old(512, 'o');
  const std::string sector(512, 'u');
  const std::set<std::string> seen = contents_after_cut([&](SimDisk& disk) {
    const int file = make_file(disk, "/file");
    append(disk, file, synced);
    ASSERT_EQ(disk.pwrite(file, (old + old).data(), 1024, 512), 1024);
    ASSERT_EQ(disk.fsync(file), 0);
    sync_root(disk);
    append(disk, file, sector + sector);
  });
  for (const std::string& rest : {old + old, old + sector, sector + old, sector + sector})
    EXPECT_TRUE(seen.contains(synced + rest));
  for (const std::string& one : seen) EXPECT_TRUE(one.starts_with(synced));
}

TEST(SimDisk, may_take_a_truncation_back) {
  EXPECT_EQ(contents_after_cut([](SimDisk& disk) {
              ASSERT_TRUE(ledger::write_file_durably(disk, "/file", crypto::as_bytes("whole")));
              ASSERT_EQ(disk.ftruncate(disk.open("/file", O_WRONLY), 2), 0);
            }),
            (std::set<std::string>{"whole", "wh"}));
}

// What is known of Linux: the pages are clean and lost, and the next sync answers 0.
TEST(SimDisk, loses_what_a_failed_sync_should_have_written) {
  EXPECT_EQ(contents_after_cut([](SimDisk& disk) {
              const int file = make_file(disk, "/file");
              sync_root(disk);
              append(disk, file, "lost");
              disk.faults.sync_fails_ppm = kAlwaysPpm;
              ASSERT_EQ(disk.fsync(file), -1);
              disk.faults = {};
              ASSERT_EQ(disk.fsync(file), 0);
              EXPECT_EQ(content(disk, "/file"), "lost");
            }),
            std::set<std::string>{std::string(4, '\0')});
}

TEST(SimDisk, a_process_that_ends_loses_its_locks_and_nothing_that_it_wrote) {
  SimDisk disk(1);
  const int file = make_file(disk, "/file");
  append(disk, file, "written");
  ASSERT_EQ(disk.lock(file), 0);
  EXPECT_EQ(disk.lock(disk.open("/file", O_RDWR)), -1);
  EXPECT_EQ(errno, EAGAIN);
  disk.end_process();
  EXPECT_EQ(disk.lock(disk.open("/file", O_RDWR)), 0);
  EXPECT_EQ(content(disk, "/file"), "written");
}

TEST(SimDisk, goes_dark_in_the_call_that_was_chosen) {
  SimDisk disk(1);
  const int file = make_file(disk, "/file");
  disk.lose_power_in(1);
  append(disk, file, "a");
  EXPECT_EQ(disk.write(file, "b", 1), -1);
  EXPECT_EQ(errno, EIO);
  EXPECT_TRUE(disk.is_dark());
  EXPECT_EQ(disk.open("/file", O_RDONLY), -1);
  disk.power_cut();
  EXPECT_GE(make_file(disk, "/file"), 0);
}

TEST(SimDisk, is_full_until_room_is_made) {
  SimDisk disk(1);
  const int file = make_file(disk, "/file");
  disk.leave_room(3);
  EXPECT_EQ(disk.write(file, "12345", 5), 3);
  EXPECT_EQ(disk.write(file, "45", 2), -1);
  EXPECT_EQ(errno, ENOSPC);
  disk.leave_room(std::nullopt);
  append(disk, file, "45");
  EXPECT_EQ(content(disk, "/file"), "12345");
}

int bits_that_differ(const std::string& left, const std::string& right) {
  int bits = 0;
  for (std::size_t at = 0; at < left.size(); ++at)
    bits += __builtin_popcount(static_cast<unsigned char>(left[at] ^ right[at]));
  return bits;
}

TEST(SimDisk, rots_by_one_bit_and_not_at_the_end_of_what_somebody_writes) {
  SimDisk disk(1);
  const int file = make_file(disk, "/file");
  const std::string written(2'000, 'w');
  append(disk, file, written);
  ASSERT_EQ(disk.fsync(file), 0);
  EXPECT_FALSE(disk.rot("/")) << "the last sync added all of it";
  append(disk, file, written);
  ASSERT_EQ(disk.fsync(file), 0);
  ASSERT_EQ(disk.fsync(file), 0);
  EXPECT_TRUE(disk.rot("/"));
  EXPECT_EQ(bits_that_differ(content(disk, "/file"), written + written), 1);
  EXPECT_EQ(content(disk, "/file").substr(2'000), written);

  const int closed = make_file(disk, "/closed");
  append(disk, closed, written);
  ASSERT_EQ(disk.close(closed), 0);
  ASSERT_EQ(disk.unlink("/file"), 0);
  EXPECT_TRUE(disk.rot("/"));
  EXPECT_EQ(bits_that_differ(content(disk, "/closed"), written), 1);
}

}  // namespace
}  // namespace circula::sim
