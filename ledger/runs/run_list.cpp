#include "ledger/runs/run_list.h"

#include <fcntl.h>
#include <leveldb/cache.h>

#include <algorithm>
#include <filesystem>

#include "ledger/storage/disk_pace.h"

namespace circula::ledger::runs {

RunList::RunList(DiskCalls& disk, std::string directory, std::size_t cache_bytes, PageStyle style)
    : disk_(disk),
      directory_(std::move(directory)),
      style_(style),
      cache_(leveldb::NewLRUCache(cache_bytes)) {}

RunList::~RunList() = default;

Result<void> RunList::load(bool is_compressed) {
  // A process that was killed may have left a name that is not durable yet.
  if (auto synced = sync_directory(disk_, directory_); !synced) return synced;
  std::vector<std::string> names, leftovers;
  if (disk_.list(directory_, names) != 0) return disk_error("cannot list directory {}", directory_);
  std::vector<Writes> found;
  for (const std::string& name : names) {
    if (const auto writes = writes_of(name)) found.push_back(*writes);
    if (name.ends_with(kUnfinished)) leftovers.push_back(name);
  }
  std::ranges::sort(found, [](Writes left, Writes right) {
    return left.first != right.first ? left.first < right.first : left.last > right.last;
  });
  Runs runs;
  std::uint64_t last = 0;
  for (const Writes writes : found) {
    if (writes.last <= last) {
      leftovers.push_back(file_name(writes));
      continue;
    }
    if (writes.first != last + 1)
      return error(Code::E_STORAGE_CORRUPT,
                   UserMessage("{} has no sorted run that begins with write {}", directory_, last + 1));
    auto run = Run::open(disk_, directory_, writes, *cache_, is_compressed);
    if (!run) return run.error();
    runs.push_back(std::move(*run));
    last = writes.last;
  }
  // A file that cannot be removed is only in the way.
  for (const std::string& name : leftovers) (void)disk_.unlink(directory_ + "/" + name);
  runs_ = std::make_shared<const Runs>(std::move(runs));
  return {};
}

std::shared_ptr<const Runs> RunList::now() const {
  const std::lock_guard lock(mutex_);
  return runs_;
}

Result<std::unique_ptr<RunWriter>> RunList::begin(Writes writes) {
  return RunWriter::create(disk_, directory_, writes, style_, written_);
}

Result<void> RunList::add(Writes writes) {
  auto added = Run::open(disk_, directory_, writes, *cache_, true);
  if (!added) return added.error();
  Runs replaced;
  {
    const std::lock_guard lock(mutex_);
    Runs runs = *runs_;
    const auto first = [](const RunPtr& run) { return run->writes().first; };
    const auto begin = std::ranges::lower_bound(runs, writes.first, {}, first);
    const auto end = std::ranges::upper_bound(runs, writes.last, {}, first);
    replaced.assign(begin, end);
    runs.insert(runs.erase(begin, end), std::move(*added));
    runs_ = std::make_shared<const Runs>(std::move(runs));
  }
  for (const RunPtr& run : replaced) {
    Descriptor to_cut = open_to_cut(*run);
    (void)disk_.unlink(run->path());
    const std::lock_guard lock(mutex_);
    replaced_.push_back({run, std::move(to_cut)});
  }
  return {};
}

// A file that has another name is somebody's copy.
Descriptor RunList::open_to_cut(const Run& run) const {
  std::error_code unknown;
  const bool is_cut =
      run.bytes() > kFreedBytesMax && std::filesystem::hard_link_count(run.path(), unknown) == 1;
  return {disk_, is_cut ? disk_.open(run.path(), O_WRONLY) : -1};
}

void RunList::close_replaced() {
  std::list<Replaced> unread;
  {
    const std::lock_guard lock(mutex_);
    for (auto next = replaced_.begin(); next != replaced_.end();) {
      if (const auto one = next++; one->run.use_count() == 1) unread.splice(unread.end(), replaced_, one);
    }
  }
  for (const auto& [run, to_cut] : unread) {
    // What cannot be cut off goes with the rest, when the file is closed.
    for (std::uint64_t left = run->bytes(); to_cut.is_open() && left > kFreedBytesMax;
         left -= kFreedBytesMax) {
      if (disk_.ftruncate(to_cut.number(), left - kFreedBytesMax) != 0) break;
    }
  }
}

Result<std::uint64_t> RunList::free_bytes() const {
  std::uint64_t free = 0;
  if (disk_.free_space(directory_, free) != 0)
    return disk_error("cannot determine the free space of {}", directory_);
  return free;
}

}  // namespace circula::ledger::runs
