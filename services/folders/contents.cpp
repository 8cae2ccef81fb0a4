#include "services/folders/contents.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "node/runtime/clock.h"
#include "services/common/jwt.h"
#include "services/folders/bulk_sync.h"

namespace circula::cli::folders {
namespace {

using ledger::disk_error;
using ledger::system_disk;

constexpr std::uint64_t kLocalReadBytes = std::uint64_t{256} * 1024;

// It need not be durable: the next read finds the loss again.
void create_marker(const std::string& path) {
  const ledger::Descriptor marker(system_disk(), system_disk().open(path, O_WRONLY | O_CREAT));
}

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
  if (is_remote()) {
    auto piece = bucket_->read(name_, begin, end);
    if (!piece && piece.error().code == Code::E_DIGEST) create_marker(lost_marker_);
    return piece;
  }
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
  return exists(lost_marker(sha256)) ? std::nullopt : size_at(path + std::string(kRemoteSuffix));
}

Result<Content> Contents::open(const StoredFile& file) {
  auto local = files_.open(file);
  if (local) return Content(std::move(*local));
  if (size_at(files_.path_of(file.sha256) + std::string(kRemoteSuffix)) != file.size_bytes)
    return local.error();
  return Content(bucket_, prefix_ + crypto::to_hex(file.sha256.view()), lost_marker(file.sha256));
}

std::string Contents::lost_marker(const crypto::Digest& sha256) const {
  return files_.path_of(sha256) + std::string(kLostSuffix);
}

Result<Content> Contents::open_intact(const StoredFile& file) {
  auto content = open(file);
  if (!content || !content->is_remote() || !exists(lost_marker(file.sha256))) return content;
  return error(Code::E_DIGEST, UserMessage("the bucket has lost {}; restore it, or publish the folder again",
                                           prefix_ + crypto::to_hex(file.sha256.view())));
}

// A new modification time makes every reader hash a local file again.
void Contents::mark_damaged(const crypto::Digest& sha256) const {
  if (::utimensat(AT_FDCWD, files_.path_of(sha256).c_str(), nullptr, 0) != 0 && errno == ENOENT)
    create_marker(lost_marker(sha256));
}

Result<void> Contents::read_back(const StoredFile& file) {
  const std::string name = prefix_ + crypto::to_hex(file.sha256.view());
  crypto::Sha256 hash;
  for (std::uint64_t done = 0; done < file.size_bytes;) {
    auto piece = bucket_.read(name, done, file.size_bytes);
    if (!piece && piece.error().code != Code::E_DIGEST) return piece.error();
    if (!piece) break;
    hash.update(*piece);
    done += piece->size();
  }
  if (hash.finish() == file.sha256) return {};
  return error(Code::E_DIGEST,
               UserMessage("the bucket does not return {} as it was stored; check s3.url", name));
}

Result<void> Contents::adopt(const std::string& staging, const std::set<crypto::Digest>& files) {
  const auto staged = [&](const crypto::Digest& sha256) {
    return staging + "/" + crypto::to_hex(sha256.view());
  };
  std::vector<std::string> paths;
  for (const crypto::Digest& sha256 : files) {
    const std::string& path = paths.emplace_back(staged(sha256));
    const ledger::Descriptor file(system_disk(), system_disk().open(path, O_RDONLY));
    if (!file.is_open() || service::seal(file.number()) != 0) return disk_error("cannot write {}", path);
  }
  CIRCULA_TRY(sync_all(paths));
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
    if (!sha256 || files.contains(*sha256) ||
        (name.find('.') != std::string::npos && !is_remote && !name.ends_with(kLostSuffix)))
      continue;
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
  CIRCULA_TRY(read_back({sha256, size}));
  CIRCULA_TRY([[maybe_unused]] const auto locked, lock());
  if (!exists(path)) return {};  // pruned meanwhile
  if (system_disk().rename(stale, path + std::string(kRemoteSuffix)) != 0)
    return disk_error("cannot rename {}", stale);
  system_disk().unlink(lost_marker(sha256));
  CIRCULA_TRY(ledger::sync_directory(system_disk(), directory_));
  return files_.remove(crypto::to_hex(sha256.view()));
}

// Files reach the bucket in the background, so publishing works during the bucket's outage, and an existing
// store needs no migration.
Result<void> Contents::offload(const std::function<bool()>& must_pause) {
  struct stat status {};
  if (::stat(directory_.c_str(), &status) != 0 || status.st_mtim.tv_sec == offloaded_s_) return {};
  const bool has_settled = status.st_mtim.tv_sec + 1 < service::wall_seconds();
  CIRCULA_TRY(const auto names, files_.names());
  for (const std::string& name : names) {
    const std::string hex = name.substr(0, name.find('.'));
    const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(hex);
    if (name.ends_with(kLostSuffix) && !survey_) survey_ = Survey{};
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

Result<void> Contents::survey_losses(const std::function<bool()>& must_pause) {
  const std::uint64_t began_ms = node::mono_ms();
  if (!survey_ || began_ms < survey_->next_ms) return {};
  CIRCULA_TRY(auto names, files_.names());
  if (std::ranges::none_of(names, [](const std::string& name) { return name.ends_with(kLostSuffix); })) {
    survey_.reset();
    return {};
  }
  std::ranges::sort(names);
  for (const std::string& name : names) {
    const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(name.substr(0, name.find('.')));
    if (name <= survey_->after || !sha256 || !name.ends_with(kRemoteSuffix)) continue;
    if (must_pause()) return {};
    const StoredFile file{*sha256, size_at(directory_ + "/" + name).value_or(0)};
    Result<void> found;
    if (exists(lost_marker(*sha256))) {
      if ((found = read_back(file))) system_disk().unlink(lost_marker(*sha256));
    } else if (const auto content = open(file); content && survey_->is_first_pass && file.size_bytes != 0) {
      if (const auto last = content->read(file.size_bytes - 1, file.size_bytes); !last) found = last.error();
    }
    if (!found && found.error().code != Code::E_DIGEST) return found;
    survey_->after = name;
  }
  // A hundredth of the time, because each request costs money.
  survey_ = Survey{"", node::mono_ms() + std::max<std::uint64_t>((node::mono_ms() - began_ms) * 100, 10'000),
                   false};
  return {};
}

}  // namespace circula::cli::folders
