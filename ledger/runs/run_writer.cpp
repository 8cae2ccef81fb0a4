#include "ledger/runs/run_writer.h"

#include <fcntl.h>

#include <cassert>

#include "ledger/storage/disk_pace.h"

namespace circula::ledger::runs {
namespace {

constexpr std::size_t kSectionBytes = 128 << 10;  // has a row in memory as long as the run is open

}  // namespace

Result<std::unique_ptr<RunWriter>> RunWriter::create(DiskCalls& disk, const std::string& directory,
                                                     Writes writes, PageStyle style,
                                                     std::atomic<std::uint64_t>& written) {
  std::string path = directory + "/" + file_name(writes);
  const std::string unfinished = path + std::string(kUnfinished);
  Descriptor file(disk, disk.open(unfinished, O_WRONLY | O_CREAT | O_TRUNC));
  if (!file.is_open()) return disk_error("cannot create {}", unfinished);
  return std::unique_ptr<RunWriter>(
      new RunWriter(disk, std::move(path), writes, style, std::move(file), written));
}

RunWriter::~RunWriter() {
  if (!has_name_) (void)disk_.unlink(unfinished_path());
}

Result<void> RunWriter::add(const Change& row) {
  assert(row.key.size() <= kKeyBytesMax && (!row.value || row.value->size() <= kValueBytesMax));
  rows_.add(row);
  keys_.remove(row.key);
  if (rows_.bytes() < style_.bytes) return {};
  close_rows();
  if (pages_.size() < kSectionBytes) return {};
  close_section();
  return write_out(offset_ >= synced_ + kUnsyncedBytesMax);
}

Result<void> RunWriter::finish() {
  if (!rows_.empty()) close_rows();
  if (!list_.empty()) close_section();
  Bytes footer;
  crypto::put_u64be(footer, writes_.first);
  crypto::put_u64be(footer, writes_.last);
  close_page(top_, footer);
  crypto::put_bytes(pages_, footer);
  if (auto written = write_out(true); !written) return written;
  if (file_.close() != 0) return disk_error("cannot close {}", unfinished_path());
  if (disk_.rename(unfinished_path(), path_) != 0) return disk_error("cannot rename {}", unfinished_path());
  has_name_ = true;
  return sync_directory(disk_, parent_directory(path_));
}

void RunWriter::close_page(PageBuilder& page, Bytes& places) {
  const std::size_t begin = pages_.size();
  compress_page(page.finish(), style_.level, pages_);
  page.clear();
  const ByteView bytes = ByteView(pages_).subspan(begin);
  Place{offset_ + begin, static_cast<std::uint32_t>(bytes.size()), checksum_of(bytes)}.put(places);
}

void RunWriter::close_rows() {
  Bytes place;
  close_page(rows_, place);
  list_.add({last_key(), place});
}

void RunWriter::close_section() {
  PageBuilder filter;
  filter.add({{}, crypto::as_bytes(filter_of(keys_))});
  Bytes places;
  close_page(list_, places);
  close_page(filter, places);
  top_.add({last_key(), places});
  keys_.clear();
}

Result<void> RunWriter::write_out(bool syncs) {
  if (write_all(disk_, file_.number(), pages_.data(), pages_.size()) != 0)
    return disk_error("cannot write {}", unfinished_path());
  written_ += pages_.size();
  offset_ += pages_.size();
  pages_.clear();
  if (!syncs) return {};
  if (disk_.fdatasync(file_.number()) != 0) return disk_error("cannot sync {}", unfinished_path());
  synced_ = offset_;
  return {};
}

}  // namespace circula::ledger::runs
