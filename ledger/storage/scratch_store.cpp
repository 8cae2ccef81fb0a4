#include "ledger/storage/scratch_store.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstdlib>
#include <map>
#include <mutex>

#include "crypto/try.h"
#include "ledger/storage/rocksdb_storage.h"

namespace circula::ledger {
namespace {

// Presents a directory as empty, and keeps the names of new files to itself.
class UnnamedFiles final : public DiskCalls {
 public:
  explicit UnnamedFiles(std::string directory) : directory_(std::move(directory)) {}

  int open(const std::string& path, int flags) override {
    if ((flags & O_DIRECTORY) != 0) return DiskCalls::open(path, flags);
    const std::lock_guard lock(mutex_);
    if ((flags & O_CREAT) != 0 && !files_.contains(path)) {
      std::string name = directory_ + "/circula-XXXXXX";
      Descriptor created(system_disk(), mkostemp(name.data(), O_CLOEXEC));
      if (!created.is_open() || DiskCalls::unlink(name) != 0) return -1;
      files_.emplace(path, std::move(created));
    }
    const auto file = files_.find(path);
    return file == files_.end() ? no_such_file() : fcntl(file->second.number(), F_DUPFD_CLOEXEC, 0);
  }
  int rename(const std::string& from, const std::string& to) override {
    const std::lock_guard lock(mutex_);
    auto file = files_.extract(from);
    if (file.empty()) return no_such_file();
    files_.erase(to);
    files_.emplace(to, std::move(file.mapped()));
    return 0;
  }
  int unlink(const std::string& path) override {
    const std::lock_guard lock(mutex_);
    return files_.erase(path) == 0 ? no_such_file() : 0;
  }
  int file_size(const std::string& path, std::uint64_t& size_bytes) override {
    struct stat status {};
    if (path != directory_) {
      const std::lock_guard lock(mutex_);
      const auto file = files_.find(path);
      if (file == files_.end()) return no_such_file();
      if (fstat(file->second.number(), &status) != 0) return -1;
    }
    size_bytes = static_cast<std::uint64_t>(status.st_size);
    return 0;
  }
  int list(const std::string&, std::vector<std::string>& names) override {
    const std::lock_guard lock(mutex_);
    names.clear();
    for (const auto& file : files_) names.push_back(file.first.substr(directory_.size() + 1));
    return 0;
  }
  int fsync(int) override { return 0; }
  int fdatasync(int) override { return 0; }

 private:
  static int no_such_file() {
    errno = ENOENT;
    return -1;
  }

  const std::string directory_;
  std::mutex mutex_;
  std::map<std::string, Descriptor> files_;
};

}  // namespace

std::string scratch_directory() {
  const char* named = std::getenv("TMPDIR");
  return named != nullptr && *named != '\0' ? named : "/var/tmp";
}

ScratchStore::ScratchStore(std::string directory, std::size_t memory_bytes)
    : directory_(std::move(directory)),
      memory_bytes_(memory_bytes),
      files_(std::make_unique<UnnamedFiles>(directory_)) {}

Result<std::optional<Bytes>> ScratchStore::get(ByteView key) const { return current_.load()->get(key); }

Result<void> ScratchStore::scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const {
  return current_.load()->scan(range, direction, visit);
}

Result<std::unique_ptr<Snapshot>> ScratchStore::snapshot() const { return current_.load()->snapshot(); }

Result<void> ScratchStore::write(const WriteBatch& batch) {
  written_bytes_ += batch.size_bytes();
  if (written_bytes_ > memory_bytes_ && !disk_ && !lacks_disk_) {
    CIRCULA_TRY(move_to_disk());
  }
  return current_.load()->write(batch);
}

// memory_ keeps its rows, because another thread may still be reading them.
Result<void> ScratchStore::move_to_disk() {
  StoreOptions options;
  options.instance = Instance::kScratch;
  options.directory = directory_;
  options.disk = files_.get();
  options.on_failure = options.on_read_failure = [this](const Error& cause) { failure_.trip(cause); };
  auto opened = open_rocksdb(std::move(options));
  lacks_disk_ = !opened;
  if (!opened) return {};
  WriteBatch rows;
  const auto copy = [&rows](ByteView key, ByteView value) {
    rows.put(key, value);
    return true;
  };
  CIRCULA_TRY(memory_.scan(KeyRange::all(), Direction::kForward, copy));
  CIRCULA_TRY((*opened)->write(rows));
  disk_ = std::move(*opened);
  current_ = disk_.get();
  return {};
}

}  // namespace circula::ledger
