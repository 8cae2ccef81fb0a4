#include "ledger/storage/rocksdb_env.h"

#include <fcntl.h>

#include <filesystem>

#include "crypto/encoding.h"
#include "ledger/storage/disk_pace.h"
#include "ledger/storage/durable_file.h"

namespace circula::ledger {
namespace {

// A full disk is a plain I/O error, because RocksDB would resume by itself after NoSpace.
rocksdb::Status for_rocksdb(const leveldb::Status& status) {
  if (status.ok()) return {};
  if (status.IsNotFound()) return rocksdb::Status::NotFound(status.ToString());
  if (status.IsCorruption()) return rocksdb::Status::Corruption(status.ToString());
  return rocksdb::Status::IOError(status.ToString());
}

struct RocksSequentialFile final : rocksdb::SequentialFile {
  using Inner = leveldb::SequentialFile;

  rocksdb::Status Read(std::size_t size, rocksdb::Slice* result, char* scratch) override {
    leveldb::Slice read;
    const leveldb::Status status = file->Read(size, &read, scratch);
    *result = {read.data(), read.size()};
    return for_rocksdb(status);
  }
  rocksdb::Status Skip(std::uint64_t size) override { return for_rocksdb(file->Skip(size)); }

  std::unique_ptr<Inner> file;
};

struct RocksRandomAccessFile final : rocksdb::RandomAccessFile {
  using Inner = leveldb::RandomAccessFile;

  rocksdb::Status Read(std::uint64_t offset, std::size_t size, rocksdb::Slice* result,
                       char* scratch) const override {
    leveldb::Slice read;
    const leveldb::Status status = file->Read(offset, size, &read, scratch);
    *result = {read.data(), read.size()};
    return for_rocksdb(status);
  }

  std::unique_ptr<Inner> file;
};

// RocksDB 7 aborts if a read fails while it inspects a file for ingestion, so that file is read beforehand.
struct FileInMemory final : rocksdb::RandomAccessFile {
  explicit FileInMemory(crypto::Bytes bytes) : content(std::move(bytes)) {}

  rocksdb::Status Read(std::uint64_t offset, std::size_t size, rocksdb::Slice* result,
                       char* scratch) const override {
    *result = {scratch, crypto::as_text(content).copy(scratch, size, std::min(offset, content.size()))};
    return {};
  }

  crypto::Bytes content;
};

struct RocksWritableFile final : rocksdb::WritableFile {
  using Inner = leveldb::WritableFile;
  using WritableFile::Append;

  rocksdb::Status Append(const rocksdb::Slice& data) override {
    bytes += data.size();
    return for_rocksdb(file->Append({data.data(), data.size()}));
  }
  rocksdb::Status Flush() override { return for_rocksdb(file->Flush()); }
  rocksdb::Status Sync() override { return for_rocksdb(file->Sync()); }
  rocksdb::Status Close() override { return for_rocksdb(file->Close()); }
  std::uint64_t GetFileSize() override { return bytes; }

  std::unique_ptr<Inner> file;
  std::uint64_t bytes = 0;
};

// LevelDbEnv syncs each new name at once.
struct SyncedDirectory final : rocksdb::Directory {
  rocksdb::Status Fsync() override { return {}; }
  rocksdb::Status Close() override { return {}; }
};

class RocksDbEnv final : public rocksdb::EnvWrapper {
 public:
  using Status = rocksdb::Status;
  using Path = const std::string&;

  RocksDbEnv(LevelDbEnv& files, DiskCalls& disk) : EnvWrapper(Default()), files_(files), disk_(disk) {}

  Status NewSequentialFile(Path path, std::unique_ptr<rocksdb::SequentialFile>* file,
                           const rocksdb::EnvOptions& /*options*/) override {
    return open<RocksSequentialFile>(&LevelDbEnv::NewSequentialFile, path, *file);
  }
  Status NewRandomAccessFile(Path path, std::unique_ptr<rocksdb::RandomAccessFile>* file,
                             const rocksdb::EnvOptions& /*options*/) override {
    if (!path.ends_with(kNextTable))
      return open<RocksRandomAccessFile>(&LevelDbEnv::NewRandomAccessFile, path, *file);
    auto content = read_file(disk_, path, SIZE_MAX);
    if (!content) return Status::IOError(content.error().detail.text());
    *file = std::make_unique<FileInMemory>(std::move(*content));
    return {};
  }
  // Nothing reads the OPTIONS file, and writing it would be most of the work of opening.
  Status NewWritableFile(Path path, std::unique_ptr<rocksdb::WritableFile>* file,
                         const rocksdb::EnvOptions& /*options*/) override {
    if (std::filesystem::path(path).filename().native().starts_with("OPTIONS-"))
      return Status::NotSupported();
    return open<RocksWritableFile>(&LevelDbEnv::NewWritableFile, path, *file);
  }
  Status ReopenWritableFile(Path /*path*/, std::unique_ptr<rocksdb::WritableFile>* /*file*/,
                            const rocksdb::EnvOptions& /*options*/) override {
    return Status::NotSupported();
  }
  Status NewDirectory(Path /*path*/, std::unique_ptr<rocksdb::Directory>* directory) override {
    *directory = std::make_unique<SyncedDirectory>();
    return {};
  }

  Status FileExists(Path path) override { return files_.FileExists(path) ? Status() : Status::NotFound(); }
  Status GetFileSize(Path path, std::uint64_t* size) override {
    return for_rocksdb(files_.GetFileSize(path, size));
  }
  Status GetChildren(Path directory, std::vector<std::string>* names) override {
    return for_rocksdb(files_.GetChildren(directory, names));
  }
  Status GetChildrenFileAttributes(Path directory, std::vector<FileAttributes>* found) override {
    // NOLINTNEXTLINE(bugprone-parent-virtual-call): the wrapper's would bypass the functions above
    return Env::GetChildrenFileAttributes(directory, found);
  }
  Status AreFilesSame(Path /*first*/, Path /*second*/, bool* /*same*/) override {
    return Status::NotSupported();
  }
  Status RenameFile(Path from, Path to) override { return for_rocksdb(files_.RenameFile(from, to)); }
  // Only ingestion links, and it then deletes the first name.
  Status LinkFile(Path from, Path to) override { return RenameFile(from, to); }

  // Frees a large table in steps, unless it has another name, which is somebody's copy.
  Status DeleteFile(Path path) override {
    std::uint64_t bytes = 0;
    std::error_code unknown;
    const bool is_cut = disk_.file_size(path, bytes) == 0 && bytes > kFreedBytesMax &&
                        std::filesystem::hard_link_count(path, unknown) == 1;
    const Descriptor file(disk_, is_cut ? disk_.open(path, O_WRONLY) : -1);
    const leveldb::Status removed = files_.RemoveFile(path);
    while (removed.ok() && file.is_open() && bytes > kFreedBytesMax) {
      bytes -= kFreedBytesMax;
      if (disk_.ftruncate(file.number(), bytes) != 0) break;  // closing frees the rest
    }
    return for_rocksdb(removed);
  }

  // DirectoryLock has created the directory, and holds it.
  Status CreateDirIfMissing(Path /*directory*/) override { return {}; }
  Status LockFile(Path /*path*/, rocksdb::FileLock** lock) override {
    *lock = &lock_;
    return {};
  }
  Status UnlockFile(rocksdb::FileLock* /*lock*/) override { return {}; }

  // Jobs go to the store's own threads, where a cancelled one ends at once.
  void Schedule(void (*function)(void*), void* argument, Priority /*priority*/, void* /*tag*/,
                void (* /*cancel*/)(void*)) override {
    files_.Schedule(function, argument);
  }
  int UnSchedule(void* /*tag*/, Priority /*priority*/) override { return 0; }
  void IncBackgroundThreadsIfNeeded(int /*count*/, Priority /*priority*/) override {}
  void SleepForMicroseconds(int duration_us) override { files_.SleepForMicroseconds(duration_us); }

 private:
  template <class File>
  Status open(leveldb::Status (LevelDbEnv::*open_inner)(Path, typename File::Inner**), Path path,
              auto& result) {
    typename File::Inner* inner = nullptr;
    if (const leveldb::Status status = (files_.*open_inner)(path, &inner); !status.ok())
      return for_rocksdb(status);
    auto opened = std::make_unique<File>();
    opened->file.reset(inner);
    result = std::move(opened);
    return {};
  }

  LevelDbEnv& files_;
  DiskCalls& disk_;
  rocksdb::FileLock lock_;
};

}  // namespace

std::unique_ptr<rocksdb::Env> rocksdb_env(LevelDbEnv& files, DiskCalls& disk) {
  return std::make_unique<RocksDbEnv>(files, disk);
}

}  // namespace circula::ledger
