// Writes the file of a run (run_format.h), with one section in memory at a time.
//
// Crash: the file has its name only when all of it is durable, and finish() returns when the name is. After an
// error the writer must not be used any more. Threads: one at a time.
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "ledger/runs/page_codec.h"
#include "ledger/runs/run_format.h"
#include "ledger/storage/durable_file.h"

namespace circula::ledger::runs {

class RunWriter {
 public:
  // `written` counts the bytes, and must outlive it.
  [[nodiscard]] static Result<std::unique_ptr<RunWriter>> create(DiskCalls& disk,
                                                                 const std::string& directory, Writes writes,
                                                                 PageStyle style,
                                                                 std::atomic<std::uint64_t>& written);
  ~RunWriter();  // removes an unfinished file

  // REQUIRES: ascending keys.
  [[nodiscard]] Result<void> add(const Change& row);
  [[nodiscard]] Result<void> finish();

 private:
  RunWriter(DiskCalls& disk, std::string path, Writes writes, PageStyle style, Descriptor file,
            std::atomic<std::uint64_t>& written)
      : disk_(disk),
        path_(std::move(path)),
        writes_(writes),
        style_(style),
        file_(std::move(file)),
        written_(written) {}
  [[nodiscard]] std::string unfinished_path() const { return path_ + std::string(kUnfinished); }
  [[nodiscard]] ByteView last_key() const { return keys_[keys_.size() - 1].key; }
  // Behind the pages of the section; appends its place to `places`.
  void close_page(PageBuilder& page, Bytes& places);
  void close_rows();
  void close_section();
  [[nodiscard]] Result<void> write_out(bool syncs);

  DiskCalls& disk_;
  const std::string path_;
  const Writes writes_;
  const PageStyle style_;
  Descriptor file_;
  std::atomic<std::uint64_t>& written_;
  PageBuilder rows_, list_, top_;
  WriteBatch keys_;           // of the section
  Bytes pages_;               // not written yet
  std::uint64_t offset_ = 0;  // of them
  std::uint64_t synced_ = 0;
  bool has_name_ = false;
};

}  // namespace circula::ledger::runs
