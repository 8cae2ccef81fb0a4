#include "services/folders/contents.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/common/jwt.h"

namespace circula::cli::folders {
namespace {

using ledger::disk_error;
using ledger::system_disk;

constexpr std::uint64_t kLocalReadBytes = std::uint64_t{256} * 1024;

}  // namespace

std::string Content::read_local(std::uint64_t begin, std::uint64_t end, int flags) const {
  std::string piece(std::min(kLocalReadBytes, end - begin), '\0');
  const iovec buffer{piece.data(), piece.size()};
  const ssize_t bytes = ::preadv2(descriptor_->number(), &buffer, 1, static_cast<off_t>(begin), flags);
  piece.resize(static_cast<std::size_t>(std::max<ssize_t>(bytes, 0)));
  return piece;
}

std::string Content::read_cached(std::uint64_t begin, std::uint64_t end) const {
  return is_remote() ? "" : read_local(begin, end, RWF_NOWAIT);
}

Result<std::string> Content::read(std::uint64_t begin, std::uint64_t end) const {
  if (is_remote()) return bucket_->read(name_, begin, end);
  if (std::string piece = read_local(begin, end, 0); !piece.empty()) return piece;
  return error(Code::E_DIGEST, "a stored file cannot be read to its end; check the disk");
}

Result<ledger::Descriptor> Contents::lock() const {
  CIRCULA_TRY(ledger::create_directory(system_disk(), directory_));
  ledger::Descriptor lock(system_disk(), system_disk().open(directory_, O_RDONLY));
  if (!lock.is_open() || ::flock(lock.number(), LOCK_EX) != 0)
    return disk_error("cannot lock {}", directory_);
  return lock;
}

std::optional<std::uint64_t> Contents::size_at(const std::string& path) {
  if (std::uint64_t size = 0; !path.ends_with(kRemoteSuffix) && !path.ends_with(kStaleSuffix))
    return system_disk().file_size(path, size) == 0 ? std::optional(size) : std::nullopt;
  const auto text = read_text(path, 32);
  const auto size = crypto::u64_from_decimal(text ? *text : "");
  return size ? std::optional(*size) : std::nullopt;
}

std::optional<std::uint64_t> Contents::size_of(const crypto::Digest& sha256) {
  const std::string path = files_.path_of(sha256);
  if (const auto size = size_at(path); size && files_.open({sha256, *size})) return size;
  return size_at(path + std::string(kRemoteSuffix));
}

Result<Content> Contents::open(const StoredFile& file) {
  auto local = files_.open(file);
  if (local) return Content(std::move(*local));
  if (size_at(files_.path_of(file.sha256) + std::string(kRemoteSuffix)) != file.size_bytes)
    return local.error();
  return Content(bucket_, prefix_ + crypto::to_hex(file.sha256.view()));
}

Result<void> Contents::adopt(const std::string& staging, const std::set<crypto::Digest>& files) {
  const auto staged = [&](const crypto::Digest& sha256) {
    return staging + "/" + crypto::to_hex(sha256.view());
  };
  // In separate passes, so that one commit of the journal serves all the files.
  for (const bool is_syncing : {false, true}) {
    for (const crypto::Digest& sha256 : files) {
      const ledger::Descriptor file(system_disk(), system_disk().open(staged(sha256), O_RDONLY));
      if (!file.is_open() ||
          (is_syncing ? system_disk().fsync(file.number()) : service::seal(file.number())) != 0)
        return disk_error("cannot write {}", staged(sha256));
    }
  }
  for (const crypto::Digest& sha256 : files) {
    if (system_disk().rename(staged(sha256), files_.path_of(sha256)) != 0)
      return disk_error("cannot rename {}", staged(sha256));
  }
  return ledger::sync_directory(system_disk(), directory_);
}

Result<std::uint64_t> Contents::keep_only(const std::set<crypto::Digest>& files) {
  CIRCULA_TRY(const auto names, files_.names());
  std::uint64_t freed = 0;
  for (const std::string& name : names) {
    const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(name.substr(0, name.find('.')));
    const bool is_remote = name.ends_with(kRemoteSuffix);
    if (!sha256 || files.contains(*sha256) || (!is_remote && name.find('.') != std::string::npos)) continue;
    const std::string path = directory_ + "/" + name;
    freed += size_at(path).value_or(0);
    if ((is_remote ? system_disk().rename(path, files_.path_of(*sha256) + std::string(kStaleSuffix))
                   : system_disk().unlink(path)) != 0)
      return disk_error("cannot remove {}", path);
  }
  CIRCULA_TRY(ledger::sync_directory(system_disk(), directory_));
  return freed;
}

Result<void> Contents::move_to_bucket(const crypto::Digest& sha256) {
  const std::string path = files_.path_of(sha256), stale = path + std::string(kStaleSuffix);
  const std::uint64_t size = size_at(path).value_or(0);
  // A damaged file stays, so that its next download reports it.
  const auto file = files_.open({sha256, size});
  if (size == 0 || !file) return {};
  CIRCULA_TRY(ledger::write_file_durably(system_disk(), stale, crypto::as_bytes(std::to_string(size))));
  CIRCULA_TRY(bucket_.put(prefix_ + crypto::to_hex(sha256.view()), file->number(), size));
  CIRCULA_TRY([[maybe_unused]] const auto locked, lock());
  if (!exists(path)) return {};  // pruned meanwhile
  if (system_disk().rename(stale, path + std::string(kRemoteSuffix)) != 0)
    return disk_error("cannot rename {}", stale);
  CIRCULA_TRY(ledger::sync_directory(system_disk(), directory_));
  return files_.remove(crypto::to_hex(sha256.view()));
}

Result<void> Contents::offload(const std::function<bool()>& must_pause) {
  struct stat status {};
  if (::stat(directory_.c_str(), &status) != 0 || status.st_mtim.tv_sec == offloaded_s_) return {};
  const bool has_settled = status.st_mtim.tv_sec + 1 < service::wall_seconds();
  CIRCULA_TRY(const auto names, files_.names());
  for (const std::string& name : names) {
    const std::string hex = name.substr(0, name.find('.'));
    const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(hex);
    if (!sha256 || (name != hex && !name.ends_with(kStaleSuffix))) continue;
    if (must_pause()) return {};
    if (name == hex) {
      CIRCULA_TRY(move_to_bucket(*sha256));
    } else if (const auto size = size_at(directory_ + "/" + name)) {
      if (!exists(files_.path_of(*sha256) + std::string(kRemoteSuffix))) {
        CIRCULA_TRY(bucket_.remove(prefix_ + hex, *size));
      }
      CIRCULA_TRY(files_.remove(name));
    }
  }
  if (has_settled) offloaded_s_ = status.st_mtim.tv_sec;
  return {};
}

}  // namespace circula::cli::folders
