// One directory of a node belongs to one process and to one version of the program.
//
// The file VERSION says with which format (layout of the files) and rules (execution) the directory was
// written. A program opens what has the rules that it knows, up to its newest, and leaves VERSION as it is, so
// that an older one can still open it; anything else stops with E_FORMAT_VERSION and is never half-read. A
// directory begins with rules 1 and gets others before anything is executed by them. The file LOCK is locked while
// the directory is open; E_STORAGE_LOCKED is the answer to a second opener, also within the process. Neither
// file is ever removed.
//
// Crash: VERSION is written durably before anything else, so a directory with content and without VERSION is
// not one of ours.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/storage/durable_file.h"

namespace circula::ledger {

struct Versions {
  std::uint32_t format;
  std::uint32_t rules;
  bool operator==(const Versions&) const = default;
};

// The newest that this program knows. Derived stores have a format of their own (kDerivedFormat).
inline constexpr Versions kVersions{.format = 1, .rules = 5};

// Holds the directory until it is destroyed.
class DirectoryLock {
 public:
  [[nodiscard]] static Result<DirectoryLock> take(DiskCalls& disk, const std::string& directory);

 private:
  explicit DirectoryLock(Descriptor file) : file_(std::move(file)) {}
  Descriptor file_;
};

[[nodiscard]] Result<Versions> read_version(DiskCalls& disk, const std::string& directory);

// Creates the directory when it is missing, writes VERSION into an empty one, and compares it otherwise.
// Take the lock first: `take` creates the directory as well.
[[nodiscard]] Result<void> claim_directory(DiskCalls& disk, const std::string& directory, Versions ours);

// From now on only programs with these rules open the directory. Synced when it returns; nothing happens when
// it has them, or newer ones, already, or does not exist. A damaged VERSION is left to who opens the directory.
[[nodiscard]] Result<void> raise_rules(DiskCalls& disk, const std::string& directory, std::uint32_t rules);

}  // namespace circula::ledger
