// LevelDB's environment, hardened: the one place where its files meet POSIX.
//
//  1. A new file is durable in its directory before its first byte is written, and a rename (which is how
//     CURRENT changes) before anything that follows. LevelDB's own environment syncs the directory for the
//     MANIFEST only: a new .log may be gone after a power cut with all that was acknowledged in it. And it
//     does so after it has written the edit that names a new table: a cut between the two can keep the edit
//     and lose the name, and the database does not open ("missing files").
//  2. The first failed create, write, sync, close or rename trips the latch; from then on every call that
//     would touch a file fails with that error, and nothing buffered is written any more. No sync is
//     repeated.
//  3. Files are read with pread: of a mapped file a read error or a truncation is a SIGBUS.
//  4. Written bytes are counted.
//  5. One background thread, of this instance alone, so that compaction of one instance does not delay
//     another; or what the owner gives in its place (background_work.h).
//  6. Small records of a .log are written over room that is on the disk already: their sync then has no new size
//     to write. The room is gone, durably, when the log is closed; after a crash torn_tail.h cuts it.
//
// LevelDB's own directory lock does nothing here: DirectoryLock holds the same file since before the scan for
// torn tails.
//
// Threads: as leveldb::Env asks, all functions from any thread. Destroy the database first.
#pragma once

#include <leveldb/env.h>

#include <atomic>
#include <memory>

#include "ledger/storage/background_work.h"
#include "ledger/storage/disk_calls.h"
#include "ledger/storage/failure_latch.h"

namespace circula::ledger {

class SilentLogger final : public leveldb::Logger {
 public:
  void Logv(const char*, std::va_list) override {}
};

class LevelDbEnv final : public leveldb::Env {
 public:
  // `background` must outlive it; none: a thread of its own.
  LevelDbEnv(DiskCalls& disk, FailureLatch& latch, BackgroundWork* background);
  LevelDbEnv(const LevelDbEnv&) = delete;
  LevelDbEnv& operator=(const LevelDbEnv&) = delete;

  [[nodiscard]] std::uint64_t bytes_written() const { return written_; }

  leveldb::Status NewSequentialFile(const std::string& path, leveldb::SequentialFile** file) override;
  leveldb::Status NewRandomAccessFile(const std::string& path, leveldb::RandomAccessFile** file) override;
  leveldb::Status NewWritableFile(const std::string& path, leveldb::WritableFile** file) override;
  leveldb::Status NewLogger(const std::string& path, leveldb::Logger** logger) override;
  bool FileExists(const std::string& path) override;
  leveldb::Status GetChildren(const std::string& directory, std::vector<std::string>* names) override;
  leveldb::Status RemoveFile(const std::string& path) override;
  leveldb::Status CreateDir(const std::string& directory) override;
  leveldb::Status RemoveDir(const std::string& directory) override;
  leveldb::Status GetFileSize(const std::string& path, std::uint64_t* size) override;
  leveldb::Status RenameFile(const std::string& from, const std::string& to) override;
  leveldb::Status LockFile(const std::string& path, leveldb::FileLock** lock) override;
  leveldb::Status UnlockFile(leveldb::FileLock* lock) override;
  void Schedule(void (*function)(void*), void* argument) override;
  void StartThread(void (*function)(void*), void* argument) override;
  leveldb::Status GetTestDirectory(std::string* path) override;
  std::uint64_t NowMicros() override;
  void SleepForMicroseconds(int duration_us) override;

 private:
  DiskCalls& disk_;
  FailureLatch& latch_;
  std::atomic<std::uint64_t> written_{0};
  BackgroundThreads thread_;
  BackgroundWork& background_;
};

}  // namespace circula::ledger
