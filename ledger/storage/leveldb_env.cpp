#include "ledger/storage/leveldb_env.h"

#include <fcntl.h>

#include <cerrno>
#include <cstring>
#include <system_error>
#include <thread>

#include "ledger/storage/disk_pace.h"
#include "ledger/storage/durable_file.h"
#include "ledger/storage/log_scan.h"

namespace circula::ledger {

namespace {

using leveldb::Slice;
using leveldb::Status;

constexpr std::size_t kWriteBufferBytes = 65536;  // as LevelDB's own environment: tables come in small pieces
// Room is written twice. So it is made only behind a record so small that it would hold many of them.
constexpr std::size_t kLogRoomBytes = 65536;
constexpr std::size_t kSmallRecordBytesMax = kLogRoomBytes / 8;

// What a read or a look at the directory answers. LevelDB asks for NotFound where a file is missing.
Status read_status(const std::string& path) {
  const int number = errno;
  const std::string text = std::generic_category().message(number);
  return number == ENOENT ? Status::NotFound(path, text) : Status::IOError(path, text);
}

Status refused(const FailureLatch& latch) {
  return Status::IOError("storage stopped", latch.cause().detail.text());
}

// A step of writing failed: latches with the error in errno.
Status failed(FailureLatch& latch, const std::string& action, const std::string& path) {
  latch.trip(disk_error(action, path));
  return refused(latch);
}

Status sync_names(DiskCalls& disk, FailureLatch& latch, const std::string& directory) {
  if (latch.tripped()) return refused(latch);
  if (const auto synced = sync_directory(disk, directory); !synced) {
    latch.trip(synced.error());
    return refused(latch);
  }
  return Status::OK();
}

struct OpenFile {
  OpenFile(DiskCalls& disk, std::string path, int descriptor)
      : disk_(disk), path_(std::move(path)), file_(disk, descriptor) {}

  Status read(std::uint64_t offset, std::size_t size, Slice* result, char* scratch) const {
    const ssize_t got = pread_all(disk_, file_.number(), scratch, size, offset);
    *result = Slice(scratch, got < 0 ? 0 : static_cast<std::size_t>(got));
    if (got < 0) return read_status(path_);
    return Status::OK();
  }

  DiskCalls& disk_;
  const std::string path_;
  Descriptor file_;
};

class SequentialFile final : public leveldb::SequentialFile {
 public:
  SequentialFile(DiskCalls& disk, const std::string& path, int descriptor) : file_(disk, path, descriptor) {}

  Status Read(std::size_t size, Slice* result, char* scratch) override {
    Status status = file_.read(offset_, size, result, scratch);
    offset_ += result->size();
    return status;
  }
  Status Skip(std::uint64_t size) override {
    offset_ += size;
    return Status::OK();
  }

 private:
  OpenFile file_;
  std::uint64_t offset_ = 0;
};

class RandomAccessFile final : public leveldb::RandomAccessFile {
 public:
  RandomAccessFile(DiskCalls& disk, const std::string& path, int descriptor)
      : file_(disk, path, descriptor) {}

  Status Read(std::uint64_t offset, std::size_t size, Slice* result, char* scratch) const override {
    return file_.read(offset, size, result, scratch);
  }

 private:
  OpenFile file_;
};

class WritableFile final : public leveldb::WritableFile {
 public:
  WritableFile(DiskCalls& disk, std::atomic<std::uint64_t>& written, FailureLatch& latch,
               const std::string& path, int descriptor)
      : file_(disk, path, descriptor), written_(written), latch_(latch) {
    buffer_.reserve(kWriteBufferBytes);
  }

  ~WritableFile() override {
    if (!file_.file_.is_open()) return;
    // LevelDB drops files that it no longer needs without closing them; Close() latches what goes wrong.
    (void)Close();
  }

  Status Append(const Slice& data) override {
    if (latch_.tripped()) return refused(latch_);
    if (unsynced_bytes_ >= kUnsyncedBytesMax &&
        (file_.path_.ends_with(".ldb") || file_.path_.ends_with(".sst"))) {
      if (Status status = Sync(); !status.ok()) return status;
    }
    if (buffer_.size() + data.size() <= kWriteBufferBytes) {
      buffer_.append(data.data(), data.size());
      return Status::OK();
    }
    if (Status status = Flush(); !status.ok()) return status;
    if (data.size() <= kWriteBufferBytes) {
      buffer_.append(data.data(), data.size());
      return Status::OK();
    }
    return write(data.data(), data.size());
  }

  Status Flush() override {
    Status status = write(buffer_.data(), buffer_.size());
    buffer_.clear();
    return status;
  }

  Status Sync() override {
    if (Status status = Flush(); !status.ok()) return status;
    if (room_end_ <= bytes_ && unsynced_bytes_ <= kSmallRecordBytesMax && file_.path_.ends_with(".log")) {
      if (Status status = make_room(); !status.ok()) return status;
    }
    return sync();
  }

  Status Close() override {
    Status status = Flush();
    if (status.ok() && room_end_ > bytes_) status = drop_room();
    if (file_.file_.close() != 0 && status.ok()) status = failed(latch_, "cannot close {}", file_.path_);
    return status;
  }

 private:
  // Each of these checks the latch again, because another thread can trip it between two of them.
  Status write(const char* data, std::size_t size) {
    if (latch_.tripped()) return refused(latch_);
    if (write_all(file_.disk_, file_.file_.number(), data, size) != 0) {
      return failed(latch_, "cannot write {}", file_.path_);
    }
    written_ += size;
    bytes_ += size;
    unsynced_bytes_ += size;
    return Status::OK();
  }

  Status sync() {
    if (latch_.tripped()) return refused(latch_);
    if (file_.disk_.fdatasync(file_.file_.number()) != 0)
      return failed(latch_, "cannot sync {}", file_.path_);
    unsynced_bytes_ = 0;
    return Status::OK();
  }

  // A short write makes less of it.
  Status make_room() {
    if (latch_.tripped()) return refused(latch_);
    const crypto::Bytes room(kLogRoomBytes, kLogRoomByte);
    const ssize_t made = file_.disk_.pwrite(file_.file_.number(), room.data(), room.size(), bytes_);
    if (made < 0) return failed(latch_, "cannot write {}", file_.path_);
    written_ += static_cast<std::uint64_t>(made);
    room_end_ = bytes_ + static_cast<std::uint64_t>(made);
    return Status::OK();
  }

  // Synced before the next log has a byte: version 0.1.0 would take room in an older log for corruption.
  Status drop_room() {
    if (latch_.tripped()) return refused(latch_);
    if (file_.disk_.ftruncate(file_.file_.number(), bytes_) != 0)
      return failed(latch_, "cannot truncate {}", file_.path_);
    return sync();
  }

  OpenFile file_;
  std::atomic<std::uint64_t>& written_;
  FailureLatch& latch_;
  std::string buffer_;
  std::uint64_t bytes_ = 0;  // without the room
  std::uint64_t unsynced_bytes_ = 0;
  std::uint64_t room_end_ = 0;
};

class HeldLock final : public leveldb::FileLock {};

}  // namespace

LevelDbEnv::LevelDbEnv(DiskCalls& disk, FailureLatch& latch, BackgroundWork* background)
    : disk_(disk),
      latch_(latch),
      thread_("leveldb", background == nullptr ? 1 : 0),
      background_(background == nullptr ? thread_ : *background) {}

Status LevelDbEnv::NewSequentialFile(const std::string& path, leveldb::SequentialFile** file) {
  *file = nullptr;
  if (latch_.tripped()) return refused(latch_);
  const int descriptor = disk_.open(path, O_RDONLY);
  if (descriptor < 0) return read_status(path);
  *file = new SequentialFile(disk_, path, descriptor);
  return Status::OK();
}

Status LevelDbEnv::NewRandomAccessFile(const std::string& path, leveldb::RandomAccessFile** file) {
  *file = nullptr;
  if (latch_.tripped()) return refused(latch_);
  const int descriptor = disk_.open(path, O_RDONLY);
  // Get() would pass NotFound on, as if the key did not exist.
  if (descriptor < 0 && errno == ENOENT) return Status::Corruption(path, "the table is missing");
  if (descriptor < 0) return read_status(path);
  *file = new RandomAccessFile(disk_, path, descriptor);
  return Status::OK();
}

Status LevelDbEnv::NewWritableFile(const std::string& path, leveldb::WritableFile** file) {
  *file = nullptr;
  if (latch_.tripped()) return refused(latch_);
  const int descriptor = disk_.open(path, O_WRONLY | O_CREAT | O_TRUNC);
  if (descriptor < 0) return failed(latch_, "cannot create {}", path);
  auto opened = std::make_unique<WritableFile>(disk_, written_, latch_, path, descriptor);
  if (Status status = sync_names(disk_, latch_, parent_directory(path)); !status.ok()) return status;
  *file = opened.release();
  return Status::OK();
}

Status LevelDbEnv::NewLogger(const std::string&, leveldb::Logger** logger) {
  *logger = new SilentLogger();
  return Status::OK();
}

bool LevelDbEnv::FileExists(const std::string& path) { return file_exists(disk_, path); }

Status LevelDbEnv::GetChildren(const std::string& directory, std::vector<std::string>* names) {
  return disk_.list(directory, *names) == 0 ? Status::OK() : read_status(directory);
}

// A file that cannot be removed is only in the way: LevelDB tries again at its next start.
Status LevelDbEnv::RemoveFile(const std::string& path) {
  if (latch_.tripped()) return refused(latch_);
  return disk_.unlink(path) == 0 ? Status::OK() : read_status(path);
}

Status LevelDbEnv::CreateDir(const std::string& directory) {
  if (latch_.tripped()) return refused(latch_);
  if (const auto created = create_directory(disk_, directory); !created) {
    latch_.trip(created.error());
    return refused(latch_);
  }
  return Status::OK();
}

Status LevelDbEnv::RemoveDir(const std::string& directory) {
  return disk_.rmdir(directory) == 0 ? Status::OK() : read_status(directory);
}

Status LevelDbEnv::GetFileSize(const std::string& path, std::uint64_t* size) {
  *size = 0;
  return disk_.file_size(path, *size) == 0 ? Status::OK() : read_status(path);
}

Status LevelDbEnv::RenameFile(const std::string& from, const std::string& to) {
  if (latch_.tripped()) return refused(latch_);
  if (disk_.rename(from, to) != 0) return failed(latch_, "cannot rename {}", from);
  return sync_names(disk_, latch_, parent_directory(to));
}

Status LevelDbEnv::LockFile(const std::string&, leveldb::FileLock** lock) {
  *lock = new HeldLock();
  return Status::OK();
}

Status LevelDbEnv::UnlockFile(leveldb::FileLock* lock) {
  delete lock;
  return Status::OK();
}

void LevelDbEnv::Schedule(void (*function)(void*), void* argument) {
  background_.schedule({function, argument});
}

void LevelDbEnv::StartThread(void (*function)(void*), void* argument) {
  std::thread(function, argument).detach();
}

Status LevelDbEnv::GetTestDirectory(std::string*) { return Status::NotSupported("no test directory"); }

std::uint64_t LevelDbEnv::NowMicros() { return background_.now_us(); }

void LevelDbEnv::SleepForMicroseconds(int duration_us) {
  background_.sleep_us(static_cast<std::uint64_t>(duration_us));
}

}  // namespace circula::ledger
