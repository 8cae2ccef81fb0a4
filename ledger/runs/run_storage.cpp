#include "ledger/runs/run_storage.h"

#include <algorithm>
#include <condition_variable>

#include "crypto/try.h"
#include "ledger/runs/merges.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kMergeStepBytes = 4 << 20;  // some milliseconds

// For lists and filters, which are a hundredth of the rows. Execution looks up in state/ alone.
std::size_t cache_bytes_of(Instance instance) {
  return instance == Instance::kState || instance == Instance::kScratch ? 48 << 20 : 16 << 20;
}

// Ascending by key, and of each key the last change. What WriteBehind writes is so already.
std::vector<runs::Change> in_order(const WriteBatch& batch) {
  std::vector<runs::Change> changes;
  changes.reserve(batch.size());
  for (std::size_t at = 0; at < batch.size(); ++at) changes.push_back(batch[at]);
  const auto precedes = [](const auto& left, const auto& right) {
    return runs::compare(left.key, right.key) < 0;
  };
  if (std::ranges::adjacent_find(changes, std::not_fn(precedes)) == changes.end()) return changes;
  std::ranges::reverse(changes);
  std::ranges::stable_sort(changes, precedes);
  changes.erase(std::unique(changes.begin(), changes.end(), std::not_fn(precedes)), changes.end());
  return changes;
}

// Rows lie in memory in the order in which they came: without this each would be waited for.
constexpr std::size_t kRowsFetchedAhead = 8;
void prefetch(const runs::Change& change) {
  constexpr std::size_t kLineBytes = 64;
  constexpr std::size_t kBytesMax = 8 * kLineBytes;
  __builtin_prefetch(change.key.data());
  const ByteView value = change.value.value_or(ByteView());
  for (std::size_t at = 0; at < std::min(value.size(), kBytesMax); at += kLineBytes)
    __builtin_prefetch(&value[at]);
}

Result<void> write_run(runs::RunList& list, const WriteBatch& batch) {
  const auto before = list.now();
  const std::uint64_t number = before->empty() ? 1 : before->back()->writes().last + 1;
  const auto writer = list.begin({number, number});
  if (!writer) return writer.error();
  const std::vector<runs::Change> changes = in_order(batch);
  for (std::size_t at = 0; at < changes.size(); ++at) {
    if (at + kRowsFetchedAhead < changes.size()) prefetch(changes[at + kRowsFetchedAhead]);
    if (auto added = (*writer)->add(changes[at]); !added) return added;
  }
  if (auto finished = (*writer)->finish(); !finished) return finished;
  return list.add({number, number});
}

}  // namespace

struct RunStorage::Core {
  Core(DirectoryLock lock, StoreOptions options)
      : directory(std::move(lock), std::move(options)),
        latch(directory.options().on_failure),
        list(*directory.options().disk, directory.options().directory,
             cache_bytes_of(directory.options().instance),
             runs::page_style_of(directory.options().instance)) {}

  [[nodiscard]] Result<std::optional<Bytes>> get(const runs::Runs& runs, ByteView key) const {
    if (latch.tripped()) return latch.cause();
    std::optional<Bytes> value;
    for (auto run = runs.rbegin(); run != runs.rend(); ++run) {
      const auto found = (*run)->find(key, value);
      if (!found) return directory.read_failed(found.error());
      if (*found) break;
    }
    return value;
  }

  // Returns the number of removals that it passed.
  [[nodiscard]] Result<std::uint64_t> scan(const runs::Runs& runs, const KeyRange& range, Direction direction,
                                           const RowVisitor& visit) const {
    if (latch.tripped()) return latch.cause();
    auto rows = runs::MergedRows::start(runs, range, direction);
    if (!rows) return directory.read_failed(rows.error());
    std::uint64_t removals = 0;
    while (!rows->at_end()) {
      const runs::Change& row = rows->row();
      removals += row.value ? 0 : 1;
      if (row.value && !visit(row.key, *row.value)) break;
      if (auto stepped = rows->step(); !stepped) return directory.read_failed(stepped.error());
    }
    return removals;
  }

  void fail(Error cause) { latch.trip(directory.noted(std::move(cause))); }

  const StoreDirectory directory;
  FailureLatch latch;
  runs::RunList list;
};

class RunStorage::View final : public Snapshot {
 public:
  explicit View(std::shared_ptr<Core> core) : core_(std::move(core)), runs_(core_->list.now()) {}

  Result<std::optional<Bytes>> get(ByteView key) const override { return core_->get(*runs_, key); }
  Result<void> scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const override {
    CIRCULA_TRY(core_->scan(*runs_, range, direction, visit));
    return {};
  }

 private:
  const std::shared_ptr<Core> core_;
  const std::shared_ptr<const runs::Runs> runs_;
};

// Has the steps of merges done in the background, one job a step, until none is left.
class RunStorage::Merging {
 public:
  Merging(Core& core, const StoreOptions& options)
      : core_(core),
        merges_(core.list, options.work_bytes != 0 ? options.work_bytes : kMergeStepBytes),
        thread_(options.background == nullptr ? std::make_unique<BackgroundThread>("merges") : nullptr),
        background_(options.background == nullptr ? *thread_ : *options.background) {}

  ~Merging() {
    std::unique_lock lock(mutex_);
    stops_ = true;
    idle_.wait(lock, [this] { return !is_scheduled_; });
  }

  void wake() {
    const std::lock_guard lock(mutex_);
    has_news_ = true;
    if (!std::exchange(is_scheduled_, true)) schedule();
  }

  void note_passed(std::uint64_t removals) {
    if (merges_.note_passed(removals)) wake();
  }

  // False: there was nothing to do.
  bool step() {
    if (core_.latch.tripped()) return false;
    const auto stepped = merges_.step();
    if (!stepped) core_.fail(stepped.error());
    return stepped && *stepped;
  }

 private:
  void schedule() {
    background_.schedule({[](void* self) { static_cast<Merging*>(self)->work(); }, this});
  }

  void work() {
    std::unique_lock lock(mutex_);
    has_news_ = false;
    if (!stops_) {
      lock.unlock();
      const bool has_worked = step();
      lock.lock();
      if (has_worked || has_news_) return schedule();
    }
    is_scheduled_ = false;
    idle_.notify_all();
  }

  Core& core_;
  runs::Merges merges_;
  std::mutex mutex_;  // guards the three flags
  std::condition_variable idle_;
  bool is_scheduled_ = false;
  bool has_news_ = false;  // a run has come since the step began
  bool stops_ = false;
  const std::unique_ptr<BackgroundThread> thread_;  // ends before what it uses
  BackgroundWork& background_;
};

Result<std::unique_ptr<RunStorage>> RunStorage::open(StoreOptions options, std::uint32_t format) {
  options.versions.format = format;
  auto lock = StoreDirectory::take(options);
  if (!lock) return lock.error();
  const auto core = std::make_shared<Core>(std::move(*lock), std::move(options));
  if (auto loaded = core->list.load(format > 1); !loaded) return loaded.error();
  return std::unique_ptr<RunStorage>(new RunStorage(core));
}

RunStorage::RunStorage(std::shared_ptr<Core> core)
    : core_(std::move(core)), merging_(std::make_unique<Merging>(*core_, core_->directory.options())) {}

RunStorage::~RunStorage() = default;

Result<std::optional<Bytes>> RunStorage::get(ByteView key) const {
  return core_->get(*core_->list.now(), key);
}

Result<void> RunStorage::scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const {
  CIRCULA_TRY(const auto removals, core_->scan(*core_->list.now(), range, direction, visit));
  // Reading must not change the other stores, which audits and backups open too.
  if (core_->directory.options().instance == Instance::kViews) merging_->note_passed(removals);
  return {};
}

Result<void> RunStorage::write(const WriteBatch& batch) {
  const std::lock_guard one_at_a_time(writing_);
  while (core_->list.now()->size() >= kRunsMax && merging_->step()) continue;
  if (core_->latch.tripped()) return core_->latch.cause();
  if (batch.empty()) return {};
  if (auto written = write_run(core_->list, batch); !written) {
    core_->fail(written.error());
    return core_->latch.cause();
  }
  merging_->wake();
  return {};
}

Result<std::unique_ptr<Snapshot>> RunStorage::snapshot() const {
  if (core_->latch.tripped()) return core_->latch.cause();
  return std::unique_ptr<Snapshot>(std::make_unique<View>(core_));
}

bool RunStorage::failed() const { return core_->latch.tripped(); }

std::uint64_t RunStorage::bytes_written() const { return core_->list.bytes_written(); }

}  // namespace circula::ledger
