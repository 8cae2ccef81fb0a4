#include "services/folders/file_copy.h"

#include <fcntl.h>

#include "crypto/hash.h"
#include "crypto/try.h"

namespace circula::cli::folders {

Result<Content> open_content(const std::string& path) {
  ledger::DiskCalls& disk = ledger::system_disk();
  ledger::Descriptor file(disk, disk.open(path, O_RDONLY | O_NONBLOCK));
  if (!file.is_open()) return error(Code::E_FILE, ledger::disk_error("cannot open {}", path).detail);
  return Content(std::move(file));
}

Result<void> copy_checked(const Content& content, const StoredFile& expected, const std::string& to) {
  ledger::DiskCalls& disk = ledger::system_disk();
  ledger::Descriptor copy(disk, disk.open(to, O_WRONLY | O_CREAT | O_TRUNC));
  if (!copy.is_open()) return ledger::disk_error("cannot create {}", to);
  crypto::Sha256 hash;
  for (std::uint64_t done = 0; done < expected.size_bytes;) {
    CIRCULA_TRY(const auto piece, content.read(done, expected.size_bytes));
    if (ledger::write_all(disk, copy.number(), piece.data(), piece.size()) != 0)
      return ledger::disk_error("cannot write {}", to);
    hash.update(piece);
    done += piece.size();
  }
  ::sync_file_range(copy.number(), 0, 0, SYNC_FILE_RANGE_WRITE);  // so that the later syncs overlap
  if (copy.close() != 0) return ledger::disk_error("cannot write {}", to);
  if (hash.finish() == expected.sha256) return {};
  return error(Code::E_DIGEST, "the file does not match its digest");
}

}  // namespace circula::cli::folders
