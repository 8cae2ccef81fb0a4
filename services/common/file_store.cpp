#include "services/common/file_store.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <sys/stat.h>
#include <unistd.h>
#include <algorithm>
#include <fstream>

#include "client/files/data_digest_file.h"
#include "client/nodes/subject_path.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"
#include "ledger/values/text.h"

namespace circula::cli::service {
namespace {

using ledger::disk_error;
using ledger::system_disk;

// The modification time of every stored file, 2000-01-01, so that any later write shows.
constexpr timespec kStoredTime = {946'684'800, 0};

}  // namespace

Result<void> check_file_name(std::string_view name) {
  if (!name.empty() && !name.starts_with('.') && name.find_first_of("/\\") == std::string_view::npos &&
      ledger::check_plain_text(name, kFileNameBytesMax, {}))
    return {};
  return error(Code::E_FORMAT,
               UserMessage("{} cannot be the name of a file; use 1 to {} bytes of UTF-8 without a "
                           "slash, a backslash, a control character or a leading dot",
                           quoted_text(name), kFileNameBytesMax));
}

std::string attachment_named(std::string_view name) {
  std::string plain(name);
  std::ranges::replace_if(
      plain, [](char c) { return c == '"' || c == '%'; }, '_');
  return fmt::format("attachment; filename=\"{}\"; filename*=UTF-8''{}", plain, percent_encoded(name));
}

Result<void> check_own_store(const std::string& directory) {
  if (struct stat status{}; ::stat(directory.c_str(), &status) != 0 || status.st_uid == ::geteuid())
    return {};
  return error(
      Code::E_FILE,
      UserMessage("the store {} belongs to another user; run this command as that user, with `sudo -u`",
                  directory));
}

int seal(int descriptor) {
  const timespec times[] = {kStoredTime, kStoredTime};
  return ::fchmod(descriptor, S_IRUSR) != 0 ? -1 : ::futimens(descriptor, times);
}

bool is_sealed(const struct stat& status) {
  return status.st_mtim.tv_sec == kStoredTime.tv_sec && status.st_mtim.tv_nsec == 0;
}

std::string FileStore::path_of(const crypto::Digest& sha256) const {
  return directory_ + "/" + crypto::to_hex(sha256.view());
}

// Hashes what it writes, because a source can change meanwhile.
Result<StoredFile> FileStore::add_parts(const std::function<Result<crypto::ByteView>()>& next_part) {
  CIRCULA_TRY(ledger::create_directory(system_disk(), directory_));
  const std::string incoming = directory_ + "/incoming";
  for (const std::string& leftover : {incoming, incoming + ".new"}) system_disk().unlink(leftover);
  StoredFile file;
  const auto written = ledger::replace_file_durably(system_disk(), incoming, [&](int copy) -> Result<void> {
    crypto::Sha256 hash;
    for (;;) {
      CIRCULA_TRY(const auto part, next_part());
      if (part.empty()) break;
      if (ledger::write_all(system_disk(), copy, part.data(), part.size()) != 0)
        return disk_error("cannot write {}", incoming);
      hash.update(part);
      file.size_bytes += part.size();
    }
    file.sha256 = hash.finish();
    if (seal(copy) != 0) return disk_error("cannot write {}", incoming);
    return {};
  });
  if (!written) {
    system_disk().unlink(incoming + ".new");
    return written.error();
  }
  if (system_disk().rename(incoming, path_of(file.sha256)) != 0)
    return disk_error("cannot rename {}", incoming);
  CIRCULA_TRY(ledger::sync_directory(system_disk(), directory_));
  return file;
}

Result<StoredFile> FileStore::add(crypto::ByteView content) {
  return add_parts([&]() -> Result<crypto::ByteView> { return std::exchange(content, {}); });
}

Result<StoredFile> FileStore::copy_in(const std::string& path) {
  std::ifstream source(path, std::ios::binary);
  if (!source) return error(Code::E_FILE, disk_error("cannot open {}", path).detail);
  std::string part(std::size_t{1} << 20, '\0');
  return add_parts([&]() -> Result<crypto::ByteView> {
    source.read(part.data(), std::ssize(part));
    if (source.bad()) return error(Code::E_FILE, UserMessage("I/O error while reading {}", path));
    return crypto::as_bytes(std::string_view(part.data(), static_cast<std::size_t>(source.gcount())));
  });
}

Result<ledger::Descriptor> FileStore::open(const StoredFile& file) {
  const std::string path = path_of(file.sha256);
  Error damaged = error(Code::E_DIGEST, UserMessage("{} is missing or has changed", path));
  ledger::Descriptor opened(system_disk(), system_disk().open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK));
  if (!opened.is_open())
    return errno == ENOENT || errno == ELOOP ? damaged : disk_error("cannot open {}", path);
  struct stat status {};
  if (::fstat(opened.number(), &status) != 0 || !S_ISREG(status.st_mode) ||
      static_cast<std::uint64_t>(status.st_size) != file.size_bytes)
    return damaged;
  if (is_sealed(status)) return opened;

  const node::Lock lock(mutex_);
  Rehashed& rehashed = rehashed_[file.sha256];
  if (const std::pair changed(status.st_ctim.tv_sec, status.st_ctim.tv_nsec); rehashed.changed != changed) {
    CIRCULA_TRY(const auto found, plain_digest(path));
    rehashed = {changed, found == file.sha256};
  }
  if (!rehashed.is_intact) return damaged;
  return opened;
}

Result<std::vector<std::string>> FileStore::names() const {
  std::vector<std::string> all;
  if (system_disk().list(directory_, all) != 0 && errno != ENOENT)
    return disk_error("cannot list {}", directory_);
  return all;
}

Result<void> FileStore::remove(const std::string& name) {
  const std::string path = directory_ + "/" + name;
  if (system_disk().unlink(path) == 0) return ledger::sync_directory(system_disk(), directory_);
  return errno == ENOENT ? Result<void>() : disk_error("cannot remove {}", path);
}

}  // namespace circula::cli::service
