#include "ledger/runs/run.h"

#include <fcntl.h>
#include <leveldb/cache.h>

#include "ledger/runs/page_codec.h"

namespace circula::ledger::runs {
namespace {

constexpr std::size_t kCachedPageOverheadBytes = 200;  // of the cache's entry and the pointers to the page

// The n-th place in a row of the top page or of a list. What is no place leads to no page.
Place place_in(const Change& row, std::size_t number = 0) {
  crypto::Reader in(row.value.value_or(ByteView()));
  (void)in.bytes(number * Place::kBytes);
  return Place::read(in);
}

}  // namespace

Run::Run(DiskCalls& disk, std::string path, Writes writes, Descriptor file, leveldb::Cache& cache)
    : disk_(disk),
      path_(std::move(path)),
      writes_(writes),
      file_(std::move(file)),
      cache_(cache),
      cache_id_(cache.NewId()) {}

Result<RunPtr> Run::open(DiskCalls& disk, const std::string& directory, Writes writes, leveldb::Cache& cache,
                         bool is_compressed) {
  std::string path = directory + "/" + file_name(writes);
  Descriptor file(disk, disk.open(path, O_RDONLY));
  if (!file.is_open()) return disk_error("cannot open {}", path);
  const std::shared_ptr<Run> run(new Run(disk, std::move(path), writes, std::move(file), cache));
  run->is_compressed_ = is_compressed;
  if (auto read = run->read_top(); !read) return read.error();
  return RunPtr(run);
}

Result<void> Run::read_top() {
  if (disk_.file_size(path_, bytes_) != 0) return disk_error("cannot determine the size of {}", path_);
  if (bytes_ < kFooterBytes) return corrupt("the sorted run is too short");
  const auto footer = read_bytes(bytes_ - kFooterBytes, kFooterBytes);
  if (!footer) return footer.error();
  crypto::Reader in(*footer);
  if (Writes{in.u64be(), in.u64be()} != writes_) return corrupt("the footer does not match the file name");
  auto top = read(Place::read(in));
  if (!top) return top.error();
  top_ = std::move(*top);
  return {};
}

Result<Bytes> Run::read_bytes(std::uint64_t offset, std::size_t count) const {
  if (offset > bytes_ || count > bytes_ - offset) return corrupt("a page lies beyond the end of the file");
  Bytes bytes(count);
  const ssize_t got = pread_all(disk_, file_.number(), bytes.data(), count, offset);
  if (got < 0) return disk_error("cannot read {}", path_);
  if (static_cast<std::size_t>(got) != count) return corrupt("the file is truncated");
  return bytes;
}

Result<Run::PagePtr> Run::read(const Place& place) const {
  auto bytes = read_bytes(place.offset, place.bytes);
  if (!bytes) return bytes.error();
  std::optional<Page> page;
  if (checksum_of(*bytes) == place.checksum)
    page = is_compressed_ ? decompress_page(*bytes).and_then(Page::parse) : Page::parse(std::move(*bytes));
  if (!page) return corrupt(UserMessage("damaged page at byte {}", place.offset));
  return std::make_shared<const Page>(std::move(*page));
}

Result<Run::PagePtr> Run::cached(const Place& place) const {
  const std::array<std::uint64_t, 2> name{cache_id_, place.offset};
  const leveldb::Slice key(reinterpret_cast<const char*>(name.data()), sizeof name);
  if (leveldb::Cache::Handle* held = cache_.Lookup(key)) {
    PagePtr page = *static_cast<const PagePtr*>(cache_.Value(held));
    cache_.Release(held);
    return page;
  }
  auto page = read(place);
  if (!page) return page;
  const auto forget = [](const leveldb::Slice&, void* kept) { delete static_cast<PagePtr*>(kept); };
  cache_.Release(cache_.Insert(key, new PagePtr(*page), (*page)->bytes() + kCachedPageOverheadBytes, forget));
  return page;
}

Error Run::corrupt(const UserMessage& what) const {
  return error(Code::E_STORAGE_CORRUPT, UserMessage("{}: {}", path_, what));
}

Result<bool> Run::may_have(ByteView key) const {
  const std::size_t section = top_->lower_bound(key);
  if (section == top_->size()) return false;
  const auto filter = cached(place_in((*top_)[section], 1));
  if (!filter) return filter.error();
  if ((*filter)->size() != 1) return corrupt("a section has no filter");
  return may_hold((**filter)[0].value.value_or(ByteView()), key);
}

Result<bool> Run::find(ByteView key, std::optional<Bytes>& value) const {
  if (auto may = may_have(key); !may || !*may) return may;
  Cursor cursor(*this, Direction::kForward);
  if (auto found = cursor.start({Bytes(key.begin(), key.end()), {}}); !found) return found.error();
  const Change& row = cursor.row();
  if (compare(row.key, key) != 0) return false;
  value = row.value ? std::optional(Bytes(row.value->begin(), row.value->end())) : std::nullopt;
  return true;
}

// Backwards it finds the first row behind the range, and steps back from there.
Result<void> Run::Cursor::start(const KeyRange& range) {
  const Page& top = *run_->top_;
  const ByteView key = is_forward_ ? range.begin : range.end;
  const std::size_t section = is_forward_ || !key.empty() ? top.lower_bound(key) : top.size();
  levels_[0] = {run_->top_, section};
  if (section == top.size()) {
    at_end_ = is_forward_ || section == 0;
    if (at_end_) return {};
    --levels_[0].at;
    return descend(0, std::nullopt);
  }
  if (auto found = descend(0, key); !found) return found;
  return is_forward_ ? Result<void>() : step();
}

Result<void> Run::Cursor::step() {
  for (std::size_t level = levels_.size(); level-- > 0;) {
    auto& [page, at] = levels_[level];
    if (is_forward_ ? at + 1 == page->size() : at == 0) continue;
    is_forward_ ? ++at : --at;
    return descend(level, std::nullopt);
  }
  at_end_ = true;
  return {};
}

// Only a page that is sought by a key goes through the cache: a long scan must not drive out what execution reads.
Result<void> Run::Cursor::descend(std::size_t from, std::optional<ByteView> key) {
  for (std::size_t level = from + 1; level < levels_.size(); ++level) {
    const Level& above = levels_[level - 1];
    const Place place = place_in((*above.page)[above.at]);
    auto page = key ? run_->cached(place) : run_->read(place);
    if (!page) return page.error();
    const std::size_t size = (*page)->size();
    const std::size_t at = key ? (*page)->lower_bound(*key) : is_forward_ ? 0 : size - 1;
    if (at >= size) return run_->corrupt(UserMessage("missing rows at byte {}", place.offset));
    levels_[level] = {std::move(*page), at};
  }
  row_ = (*levels_.back().page)[levels_.back().at];
  return {};
}

}  // namespace circula::ledger::runs
