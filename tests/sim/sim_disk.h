// A disk in memory that forgets, lies and fills up as a seed says: the system calls of
// ledger/storage/disk_calls.h without any file.
//
// Invariants
//  1. What was synced survives power_cut(): bytes by the sync of their file, names by that of their
//  directory.
//  2. Of everything else each piece has a fate of its own, in no order between files: a name that was made,
//     changed or removed is so or is not; a file's new bytes are there, or missing, or sector by sector
//     there, zero, garbled or cut off with all behind them; a truncation happened or did not.
//  3. After a sync that failed the bytes look written and are lost, and the next sync of them answers 0. They
//     may be gone as soon as the process ends.
//  4. Files have no holes, as those of the storage have none. What is written over may also stay as it was, as a
//     whole or sector by sector; until the next sync all bytes behind it count as new.
//
// A process that ends takes its descriptors and locks with it; what it has written stays.
//
// Threads: one.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "ledger/storage/disk_calls.h"
#include "tests/sim/random.h"

namespace circula::sim {

class SimDisk : public ledger::DiskCalls {
 public:
  // Chances of each call, in ppm.
  struct Faults {
    std::uint64_t read_fails_ppm = 0;
    std::uint64_t write_fails_ppm = 0;
    std::uint64_t sync_fails_ppm = 0;
    std::uint64_t short_write_ppm = 0;
  };

  explicit SimDisk(std::uint64_t seed);
  SimDisk(const SimDisk&) = delete;
  SimDisk& operator=(const SimDisk&) = delete;
  ~SimDisk() override;

  Faults faults;
  // Somebody else's data leave so much room now; none: more than anybody needs.
  void leave_room(std::optional<std::uint64_t> free_bytes);

  // The machine stops in the n-th call from now that changes something (0: the next one), or at once. From
  // then on every call fails, until power_cut() or end_process().
  void lose_power_in(std::uint64_t calls) { calls_until_dark_ = calls; }
  void keep_power() { calls_until_dark_.reset(); }
  void go_dark() { dark_ = true; }
  [[nodiscard]] bool is_dark() const { return dark_; }
  [[nodiscard]] std::uint64_t changes() const { return changes_; }  // calls that changed something
  [[nodiscard]] std::size_t open_files() const { return open_.size(); }
  [[nodiscard]] std::uint64_t used_bytes() const;

  // After all users of the disk are gone.
  void power_cut();
  void end_process();

  // One bit flips in a file of the directory; in one that grows not in what the last sync added, since at the
  // end of a log rot looks like a torn write, and in none with less than a sector to hit: a node has few of
  // those bytes among its gigabytes. False when there is no other.
  bool rot(const std::string& directory);
  // All that is written, as an operator copies it.
  void copy_from(const SimDisk& other);

  int open(const std::string& path, int flags) override;
  int close(int descriptor) override;
  ssize_t write(int descriptor, const void* data, std::size_t size) override;
  ssize_t pwrite(int descriptor, const void* data, std::size_t size, std::uint64_t offset) override;
  ssize_t pread(int descriptor, void* data, std::size_t size, std::uint64_t offset) override;
  int fsync(int descriptor) override;
  int fdatasync(int descriptor) override { return fsync(descriptor); }
  int ftruncate(int descriptor, std::uint64_t size) override;
  int lock(int descriptor) override;
  int rename(const std::string& from, const std::string& to) override;
  int unlink(const std::string& path) override;
  int mkdir(const std::string& path) override;
  int rmdir(const std::string& path) override;
  int file_size(const std::string& path, std::uint64_t& size_bytes) override;
  int free_space(const std::string& path, std::uint64_t& free_bytes) override;
  int list(const std::string& directory, std::vector<std::string>& names) override;

 private:
  struct Node;  // a file or a directory
  using NodePtr = std::shared_ptr<Node>;
  struct Place {  // a name in a directory
    NodePtr directory;
    std::string name;
  };
  struct Renaming {  // a name that was made has no `from`, one that was removed no `to`
    NodePtr node;
    Place from;
    Place to;
  };
  struct Descriptor {
    NodePtr node;
    bool writes = false;
    bool locks = false;
    std::uint64_t offset = 0;  // of the next write
  };

  [[nodiscard]] bool goes_dark();  // before each call that changes something
  [[nodiscard]] Place place_of(const std::string& path) const;
  [[nodiscard]] NodePtr find(const std::string& path) const;
  void change_name(Renaming change);
  static void happen(const Renaming& change);
  static void each_file(Node& node, const std::function<void(Node& file)>& visit);
  static void lose(Node& file);
  void settle(Node& file);
  void settle_tail(Node& file);
  static void settle_names(Node& directory);
  [[nodiscard]] std::uint64_t room() const;

  Random random_;
  NodePtr root_;
  std::vector<Renaming> unsynced_names_;  // in the order in which they were made
  std::map<int, Descriptor> open_;
  int next_descriptor_ = 3;
  std::optional<std::uint64_t> capacity_bytes_;
  std::optional<std::uint64_t> calls_until_dark_;
  std::uint64_t changes_ = 0;
  bool dark_ = false;
};

}  // namespace circula::sim
