#include "ledger/runs/run_list.h"

#include <leveldb/cache.h>

#include <algorithm>
#include <iterator>

namespace circula::ledger::runs {

RunList::RunList(DiskCalls& disk, std::string directory, std::size_t cache_bytes)
    : disk_(disk), directory_(std::move(directory)), cache_(leveldb::NewLRUCache(cache_bytes)) {}

RunList::~RunList() = default;

Result<void> RunList::load() {
  // A process that was killed may have left a name that is not durable yet.
  if (auto synced = sync_directory(disk_, directory_); !synced) return synced;
  std::vector<std::string> names, leftovers;
  if (disk_.list(directory_, names) != 0) return disk_error("list", directory_);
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
                   directory_ + " has no run that begins with write " + std::to_string(last + 1));
    auto run = Run::open(disk_, directory_, writes, *cache_);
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
  return RunWriter::create(disk_, directory_, writes, written_);
}

Result<void> RunList::add(Writes writes) {
  auto added = Run::open(disk_, directory_, writes, *cache_);
  if (!added) return added.error();
  Runs replaced;
  {
    const std::lock_guard lock(mutex_);
    Runs runs = *runs_;
    const auto first = [](const RunPtr& run) { return run->writes().first; };
    const auto begin = std::ranges::lower_bound(runs, writes.first, {}, first);
    const auto end = std::ranges::upper_bound(runs, writes.last, {}, first);
    replaced.assign(begin, end);
    replaced_.insert(replaced_.end(), begin, end);
    runs.insert(runs.erase(begin, end), std::move(*added));
    runs_ = std::make_shared<const Runs>(std::move(runs));
  }
  for (const RunPtr& run : replaced) (void)disk_.unlink(run->path());
  return {};
}

void RunList::close_replaced() {
  Runs unread;  // closed after the lock is given back
  const std::lock_guard lock(mutex_);
  const auto rest = std::ranges::partition(replaced_, [](const RunPtr& run) { return run.use_count() > 1; });
  std::ranges::move(rest, std::back_inserter(unread));
  replaced_.erase(rest.begin(), rest.end());
}

Result<std::uint64_t> RunList::free_bytes() const {
  std::uint64_t free = 0;
  if (disk_.free_space(directory_, free) != 0) return disk_error("ask for the free space of", directory_);
  return free;
}

}  // namespace circula::ledger::runs
