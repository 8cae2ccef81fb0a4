#include "services/folders/bulk_sync.h"

#include <fcntl.h>
#include <unistd.h>

#include "ledger/storage/durable_file.h"

namespace circula::cli::folders {

Result<void> sync_all(const std::vector<std::string>& paths) {
  // syncfs() also waits for the writes of other programs, so a few files are faster one by one.
  constexpr std::size_t kSingleSyncsMax = 100;
  const bool are_many = paths.size() > kSingleSyncsMax;
  ledger::DiskCalls& disk = ledger::system_disk();
  for (const std::string& path : paths) {
    const ledger::Descriptor file(disk, disk.open(path, O_RDONLY));
    if (!file.is_open() || (are_many ? ::syncfs(file.number()) : disk.fsync(file.number())) != 0)
      return ledger::disk_error("cannot sync {}", path);
    if (are_many) break;
  }
  return {};
}

}  // namespace circula::cli::folders
