#include "ledger/storage/earlier_store.h"

#include <fcntl.h>
#include <xxhash.h>

#include <algorithm>
#include <charconv>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/storage/leveldb_storage.h"
#include "ledger/storage/scratch_store.h"

namespace circula::ledger {
namespace {

struct EarlierRun {
  std::uint64_t first = 0, last = 0;  // writes, from 1
  std::string path;
};

// The oldest first, without those that a merge has replaced.
Result<std::vector<EarlierRun>> earlier_runs(const std::string& directory,
                                             const std::vector<std::string>& names) {
  std::vector<EarlierRun> found, runs;
  for (const std::string& name : names) {
    if (!name.ends_with(".run")) continue;
    EarlierRun& run = found.emplace_back(0, 0, directory + "/" + name);
    const char* const end = name.data() + name.size();
    std::from_chars(std::from_chars(name.data(), end, run.first).ptr + 1, end, run.last);
  }
  std::ranges::sort(found, {}, [](const EarlierRun& run) { return std::pair(run.first, ~run.last); });
  for (const EarlierRun& run : found) {
    const std::uint64_t next = runs.empty() ? 1 : runs.back().last + 1;
    if (run.last < next) continue;
    if (run.first != next)
      return error(Code::E_STORAGE_CORRUPT,
                   UserMessage("{} has no sorted run that begins with write {}", directory, next));
    runs.push_back(run);
  }
  return runs;
}

class EarlierRunReader {
 public:
  using Visit = std::function<Result<void>(const WriteBatch::Change&)>;

  EarlierRunReader(DiskCalls& disk, const EarlierRun& run)
      : disk_(disk), run_(run), file_(disk, disk.open(run.path, O_RDONLY)) {}

  [[nodiscard]] Result<void> each_row(const Visit& visit) {
    constexpr std::size_t kFooterBytes = 36;
    if (!file_.is_open() || disk_.file_size(run_.path, bytes_) != 0)
      return disk_error("cannot open {}", run_.path);
    const std::uint64_t offset = std::max(bytes_, kFooterBytes) - kFooterBytes;
    CIRCULA_TRY(const Bytes footer, read(offset, kFooterBytes));
    crypto::Reader in(footer);
    if (in.u64be() != run_.first || in.u64be() != run_.last) return damaged(offset);
    return visit_page(in.bytes(in.remaining()), /*levels_below=*/2, visit);
  }

 private:
  [[nodiscard]] Error damaged(std::uint64_t offset) const {
    return error(Code::E_STORAGE_CORRUPT, UserMessage("{} is damaged at byte {}", run_.path, offset));
  }

  [[nodiscard]] Result<Bytes> read(std::uint64_t offset, std::size_t count) const {
    if (offset > bytes_ || count > bytes_ - offset) return damaged(offset);
    Bytes bytes(count);
    if (pread_all(disk_, file_.number(), bytes.data(), count, offset) < 0)
      return disk_error("cannot read {}", run_.path);
    return bytes;
  }

  [[nodiscard]] Result<void> visit_page(ByteView place, int levels_below, const Visit& visit) const {
    constexpr std::size_t kMarkBytes = 6, kCountBytes = 4;
    constexpr std::uint32_t kRemovedBit = 1U << 31;
    crypto::Reader at(place);
    const std::uint64_t offset = at.u64be();
    CIRCULA_TRY(const Bytes page, read(offset, at.u32be()));
    if (page.size() < kCountBytes || XXH3_64bits(page.data(), page.size()) != at.u64be())
      return damaged(offset);
    const std::size_t marks_bytes = kMarkBytes * crypto::Reader(ByteView(page).last(kCountBytes)).u32be();
    if (marks_bytes > page.size() - kCountBytes) return damaged(offset);
    crypto::Reader marks(ByteView(page).last(marks_bytes + kCountBytes).first(marks_bytes)), rows(page);
    while (marks.remaining() > 0) {
      const std::uint32_t end = marks.u32be();
      const ByteView key = rows.bytes(marks.u16be());
      const std::size_t begin = page.size() - rows.remaining();
      const ByteView value = rows.bytes((end & ~kRemovedBit) - begin);
      if (!rows.ok()) return damaged(offset);
      CIRCULA_TRY(levels_below > 0
                      ? visit_page(value, levels_below - 1, visit)
                      : visit({key, (end & kRemovedBit) != 0 ? std::nullopt : std::optional(value)}));
    }
    return {};
  }

  DiskCalls& disk_;
  const EarlierRun& run_;
  const Descriptor file_;
  std::uint64_t bytes_ = 0;
};

}  // namespace

Result<std::unique_ptr<Storage>> open_earlier_store(StoreOptions options) {
  constexpr std::size_t kBatchBytes = 16 << 20;
  std::vector<std::string> names;
  if (options.disk->list(options.directory, names) != 0)
    return disk_error("cannot list directory {}", options.directory);
  CIRCULA_TRY(const auto runs, earlier_runs(options.directory, names));
  if (runs.empty() && std::ranges::contains(names, "CURRENT")) {
    CIRCULA_TRY(auto opened, LevelDbStorage::open(std::move(options)));
    return std::unique_ptr<Storage>(std::move(opened));
  }
  CIRCULA_TRY(const auto lock, StoreDirectory::take(options));
  std::unique_ptr<Storage> copy = std::make_unique<ScratchStore>(scratch_directory(), kBatchBytes);
  WriteBatch batch;
  const auto add = [&](const WriteBatch::Change& row) -> Result<void> {
    const std::string_view key = crypto::as_text(row.key);
    if (options.instance == Instance::kIndex && key != "p" && !key.starts_with('B')) return {};
    row.value ? batch.put(row.key, *row.value) : batch.remove(row.key);
    return batch.size_bytes() < kBatchBytes ? Result<void>() : copy->write(std::exchange(batch, {}));
  };
  for (const EarlierRun& run : runs) {
    CIRCULA_TRY(EarlierRunReader(*options.disk, run).each_row(add));
  }
  CIRCULA_TRY(copy->write(batch));
  return copy;
}

}  // namespace circula::ledger
