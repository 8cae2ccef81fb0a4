#include "services/folders/uploads.h"

#include <fcntl.h>
#include <sys/stat.h>

#include "client/files/local_file.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/folders/file_copy.h"

namespace circula::cli::folders {
namespace {

constexpr Seconds kUnfinishedSeconds = 7 * ledger::kSecondsPerDay;
// A registration takes weeks.
constexpr Seconds kUnusedSeconds = 90 * ledger::kSecondsPerDay;
constexpr std::size_t kProgressMax = 64;

// What the rest of a file adds to the quota.
std::uint64_t growth(std::uint64_t offset, std::uint64_t end) {
  return counted_bytes(end) - (offset == 0 ? 0 : counted_bytes(offset));
}

}  // namespace

std::string Uploads::path_of(const crypto::Digest& sha256) const {
  return directory_ + "/" + crypto::to_hex(sha256.view());
}

std::optional<std::uint64_t> Uploads::complete_size(const crypto::Digest& sha256) {
  if (const auto stored = store_.contents().size_of(sha256)) return stored;
  return sha256 == crypto::empty_root() ? 0 : Contents::size_at(path_of(sha256));
}

// After a kill, all bytes may be there without having been checked.
std::uint64_t Uploads::resume_offset(const StoredFile& file) const {
  return std::min(Contents::size_at(path_of(file.sha256) + ".part").value_or(0), file.size_bytes - 1);
}

Result<Usage> Uploads::usage() {
  std::error_code missing;
  const auto changed = std::filesystem::last_write_time(store_.directory() + "/files", missing);
  if (std::exchange(counted_files_, changed) != changed) usage_.reset();
  if (usage_) return *usage_;
  CIRCULA_TRY(const auto unused_bytes, store_.used_bytes("uploads"));
  CIRCULA_TRY(const auto total_bytes, store_.used_bytes());
  return usage_.emplace(Usage{total_bytes, unused_bytes});
}

Result<void> Uploads::check_room(std::uint64_t more_bytes) {
  CIRCULA_TRY(const Usage used, usage_ ? *usage_ : usage());
  if (used.total_bytes + more_bytes <= quota_.total_bytes) return {};
  return error(
      Code::E_LIMIT,
      UserMessage("this needs {} more bytes, but revisions use {} and uploads {} of your quota of {} bytes; "
                  "prune or withdraw revisions, or ask the exchange for a larger quota",
                  more_bytes, used.total_bytes - used.unused_bytes, used.unused_bytes, quota_.total_bytes));
}

// An upload may await its product's registration, so none is deleted in vain.
Result<void> Uploads::make_room(std::uint64_t more_bytes, const std::vector<StoredFile>& wanted) {
  namespace fs = std::filesystem;
  CIRCULA_TRY(const Usage used, usage());
  if (used.total_bytes + more_bytes <= quota_.total_bytes) return {};
  std::set<std::string> kept;
  for (const StoredFile& file : wanted) kept.insert(crypto::to_hex(file.sha256.view()));
  std::multimap<fs::file_time_type, fs::path> others;
  std::error_code failed;
  for (const fs::directory_entry& upload : fs::directory_iterator(directory_, failed)) {
    if (!kept.contains(upload.path().stem())) others.emplace(upload.last_write_time(failed), upload.path());
  }
  std::uint64_t needed = used.total_bytes + more_bytes;
  auto end = others.begin();
  for (; end != others.end() && needed > quota_.total_bytes; ++end)
    needed -= counted_bytes(Contents::size_at(end->second).value_or(0));
  for (auto other = others.begin(); other != end && needed <= quota_.total_bytes; ++other) {
    ledger::system_disk().unlink(other->second);
    usage_.reset();
  }
  return check_room(more_bytes);
}

Result<void> Uploads::check_size(const StoredFile& file) const {
  if (file.size_bytes == 0) return error(Code::E_DIGEST, "the file does not match its digest");
  if (file.size_bytes <= quota_.file_bytes) return {};
  return error(Code::E_LIMIT, UserMessage("a file has {} bytes, but this host accepts at most {}; split it",
                                          file.size_bytes, quota_.file_bytes));
}

Result<std::map<crypto::Digest, std::uint64_t>> Uploads::plan(const std::vector<StoredFile>& files) {
  std::map<crypto::Digest, std::uint64_t> missing;
  std::uint64_t more_bytes = 0;
  for (const StoredFile& file : files) {
    if (missing.contains(file.sha256) || complete_size(file.sha256)) continue;
    CIRCULA_TRY(check_size(file));
    more_bytes += growth(missing[file.sha256] = resume_offset(file), file.size_bytes);
  }
  if (missing.empty()) return missing;
  CIRCULA_TRY(make_room(more_bytes, files));
  return missing;
}

Result<Uploads::Progress> Uploads::take_progress(const crypto::Digest& sha256, std::uint64_t offset) {
  if (auto known = progress_.extract(sha256); known && known.mapped().offset == offset) return known.mapped();
  Progress progress;
  CIRCULA_TRY(const auto content, open_content(path_of(sha256) + ".part"));
  while (progress.offset < offset) {
    CIRCULA_TRY(const auto piece, content.read(progress.offset, offset));
    progress.hash.update(piece);
    progress.offset += piece.size();
  }
  return progress;
}

Result<std::uint64_t> Uploads::append(const StoredFile& file, std::uint64_t offset, crypto::ByteView part) {
  if (complete_size(file.sha256) == file.size_bytes) return file.size_bytes;
  CIRCULA_TRY(check_size(file));
  if (const std::uint64_t expected = resume_offset(file); offset != expected)
    return error(Code::E_CONFLICT, UserMessage("the upload resumes at offset {}, not {}", expected, offset));
  if (part.empty() || part.size() > std::min<std::uint64_t>(kPartBytesMax, file.size_bytes - offset))
    return error(Code::E_REQUEST,
                 UserMessage("a part must have 1 to {} bytes, and end within the file", kPartBytesMax));
  CIRCULA_TRY(check_room(growth(offset, file.size_bytes)));
  usage_->total_bytes += growth(offset, offset + part.size());
  usage_->unused_bytes += growth(offset, offset + part.size());

  ledger::DiskCalls& disk = ledger::system_disk();
  const std::string path = path_of(file.sha256) + ".part";
  CIRCULA_TRY(ledger::create_directory(disk, directory_));
  const ledger::Descriptor partial(disk, disk.open(path, O_WRONLY | O_CREAT | O_APPEND));
  if (!partial.is_open()) return ledger::disk_error("cannot create {}", path);
  CIRCULA_TRY(auto progress, take_progress(file.sha256, offset));
  if (disk.ftruncate(partial.number(), offset) != 0 ||
      ledger::write_all(disk, partial.number(), part.data(), part.size()) != 0 ||
      disk.fsync(partial.number()) != 0) {
    Error failure = ledger::disk_error("cannot write {}", path);
    disk.ftruncate(partial.number(), offset);
    return failure;
  }
  progress.hash.update(part);
  const std::uint64_t end = progress.offset += part.size();
  if (end < file.size_bytes) {
    if (progress_.size() == kProgressMax) progress_.erase(progress_.begin());
    progress_.emplace(file.sha256, progress);
  } else if (progress.hash.finish() != file.sha256) {
    disk.unlink(path);
    usage_.reset();
    return error(Code::E_DIGEST,
                 "the uploaded file does not match its digest, and was discarded; upload it again");
  } else if (disk.rename(path, path_of(file.sha256)) != 0) {
    return ledger::disk_error("cannot rename {}", path);
  }
  CIRCULA_TRY(ledger::sync_directory(disk, directory_));
  return end;
}

Result<void> Uploads::publish(const std::string& signed_statement, std::string_view sums) {
  CIRCULA_TRY(const auto statement, parse_statement(signed_statement));
  CIRCULA_TRY(auto files, files_of(statement, sums));
  CIRCULA_TRY(const auto current, store_.folder(statement.folder));
  // A repeated request only repairs the files.
  const bool is_repeated = current->chain.number_of(statement.digest.text()) != 0;
  if (is_repeated && !current->keeps(statement.n)) return {};
  CIRCULA_TRY(is_repeated ? Result<void>() : check_new_paths(files));
  // Lists and statements count too, but uploads never block a publication.
  CIRCULA_TRY(const Usage used, usage());
  CIRCULA_TRY(used.total_bytes - used.unused_bytes > quota_.total_bytes ? check_room(0) : Result<void>());
  usage_.reset();
  CIRCULA_TRY([[maybe_unused]] const auto locked, store_.contents().lock());
  std::set<crypto::Digest> uploaded;
  for (Entry& file : files) {
    auto size = store_.contents().size_of(file.sha256);
    if (!size) {
      if (uploaded.insert(file.sha256).second && file.sha256 == crypto::empty_root()) {
        CIRCULA_TRY(write_text(path_of(file.sha256), ""));
      }
      size = Contents::size_at(path_of(file.sha256));
    }
    if (!size)
      return error(Code::E_NOT_FOUND, UserMessage("{} has not been uploaded", quoted_text(file.path)));
    file.size_bytes = *size;
  }
  if (total_bytes(files) != statement.size_bytes)
    return ledger::proof_error(
        UserMessage("the list of files does not match the statement of revision {}", statement.n));
  CIRCULA_TRY(store_.contents().adopt(directory_, uploaded));
  if (is_repeated) return store_.repair(statement, std::move(files));
  return store_.add(signed_statement, std::move(files));
}

Result<void> Uploads::sweep(Seconds wall_s) {
  std::vector<std::string> names;
  if (ledger::system_disk().list(directory_, names) != 0 && errno != ENOENT)
    return ledger::disk_error("cannot list {}", directory_);
  for (const std::string& name : names) {
    const std::string path = directory_ + "/" + name;
    struct stat status {};
    if (::stat(path.c_str(), &status) == 0 &&
        status.st_mtim.tv_sec + (name.ends_with(".part") ? kUnfinishedSeconds : kUnusedSeconds) < wall_s)
      ledger::system_disk().unlink(path);
  }
  usage_.reset();
  return {};
}

}  // namespace circula::cli::folders
