#include "ledger/storage/disk_storage.h"

#include <cerrno>
#include <system_error>

#include "crypto/encoding.h"

namespace circula::ledger {
namespace {

constexpr const char* kCorruptFile = "/CORRUPT";

}  // namespace

std::string StoreOptions::quarantine_directory() const {
  return quarantine.empty() ? parent_directory(directory) + "/quarantine" : quarantine;
}

Result<std::uint64_t> directory_bytes(DiskCalls& disk, const std::string& directory) {
  std::vector<std::string> names;
  if (disk.list(directory, names) != 0 && errno != ENOENT)
    return disk_error("cannot list directory {}", directory);
  std::uint64_t bytes = 0;
  for (const std::string& name : names) {
    std::uint64_t size = 0;
    if (disk.file_size(directory + "/" + name, size) == 0) bytes += size;
  }
  return bytes;
}

Result<DirectoryLock> StoreDirectory::take(const StoreOptions& options) {
  DiskCalls& disk = *options.disk;
  auto lock = DirectoryLock::take(disk, options.directory);
  if (!lock) return lock;
  if (auto claimed = claim_directory(disk, options.directory, options.versions); !claimed) {
    const bool can_be_rebuilt = options.notes_corruption && claimed.error().code == Code::E_FORMAT_VERSION &&
                                !file_exists(disk, options.directory + "/VERSION");
    return can_be_rebuilt
               ? error(Code::E_STORAGE_CORRUPT, UserMessage("{} has no VERSION file", options.directory))
               : claimed.error();
  }
  if (file_exists(disk, options.directory + kCorruptFile)) {
    return error(Code::E_STORAGE_CORRUPT,
                 UserMessage("corruption was detected in {}; see the file CORRUPT in that directory",
                             options.directory));
  }
  return lock;
}

Error StoreDirectory::library_error(const std::string& status, bool is_corruption) const {
  // A status carries errno only as text.
  for (const int number : {ENFILE, EMFILE}) {
    if (!status.contains(std::generic_category().message(number))) continue;
    errno = number;
    return disk_error("cannot open a file in {}", options_.directory);
  }
  return error(is_corruption ? Code::E_STORAGE_CORRUPT : Code::E_STORAGE_FAILED,
               UserMessage("{}: {}", options_.directory, status));
}

Error StoreDirectory::noted(Error met) const {
  if (options_.notes_corruption && met.code == Code::E_STORAGE_CORRUPT && !is_noted_.exchange(true))
    (void)write_file_durably(*options_.disk, options_.directory + kCorruptFile,
                             crypto::as_bytes(met.detail.text()));
  return met;
}

Error StoreDirectory::read_failed(Error met) const {
  Error failure = noted(std::move(met));
  if (options_.on_read_failure) options_.on_read_failure(failure);
  return failure;
}

}  // namespace circula::ledger
