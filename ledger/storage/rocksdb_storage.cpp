#include "ledger/storage/rocksdb_storage.h"

#include <rocksdb/convenience.h>
#include <rocksdb/db.h>
#include <rocksdb/perf_context.h>
#include <rocksdb/snapshot.h>
#include <rocksdb/sst_file_manager.h>
#include <rocksdb/sst_file_writer.h>

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/storage/rocksdb_env.h"
#include "ledger/storage/rocksdb_options.h"

namespace circula::ledger {
namespace {

rocksdb::Slice rocks_slice(ByteView bytes) {
  return bytes.empty() ? rocksdb::Slice() : crypto::as_text(bytes);
}
ByteView bytes_in(const rocksdb::Slice& slice) { return crypto::as_bytes(slice.ToStringView()); }

// Ascending by key, and of each key the last change. What WriteBehind writes is so already.
std::vector<WriteBatch::Change> in_order(const WriteBatch& batch) {
  std::vector<WriteBatch::Change> changes;
  changes.reserve(batch.size());
  for (std::size_t at = 0; at < batch.size(); ++at) changes.push_back(batch[at]);
  const auto is_before = [](const auto& left, const auto& right) {
    return crypto::as_text(left.key) < crypto::as_text(right.key);
  };
  if (std::ranges::adjacent_find(changes, std::not_fn(is_before)) == changes.end()) return changes;
  std::ranges::reverse(changes);
  std::ranges::stable_sort(changes, is_before);
  changes.erase(std::unique(changes.begin(), changes.end(), std::not_fn(is_before)), changes.end());
  return changes;
}

// Rows lie in memory in the order in which they came: without this each would be waited for.
constexpr std::size_t kRowsFetchedAhead = 8;
void prefetch(const WriteBatch::Change& change) {
  constexpr std::size_t kLineBytes = 64;
  constexpr std::size_t kBytesMax = 8 * kLineBytes;
  __builtin_prefetch(change.key.data());
  const ByteView value = change.value.value_or(ByteView());
  for (std::size_t at = 0; at < std::min(value.size(), kBytesMax); at += kLineBytes)
    __builtin_prefetch(&value[at]);
}

rocksdb::Status write_table(const rocksdb::Options& options, const std::string& path,
                            const WriteBatch& batch) {
  const std::vector<WriteBatch::Change> changes = in_order(batch);
  rocksdb::SstFileWriter table({}, options, nullptr, /*invalidate_page_cache=*/false);
  rocksdb::Status status = table.Open(path);
  for (std::size_t at = 0; status.ok() && at < changes.size(); ++at) {
    if (at + kRowsFetchedAhead < changes.size()) prefetch(changes[at + kRowsFetchedAhead]);
    const auto& [key, value] = changes[at];
    status = value ? table.Put(rocks_slice(key), rocks_slice(*value)) : table.Delete(rocks_slice(key));
  }
  return status.ok() ? table.Finish() : status;
}

// Shared by the storage and its snapshots.
class RocksDatabase {
 public:
  RocksDatabase(DirectoryLock lock, StoreOptions options)
      : directory_(std::move(lock), std::move(options)), latch_(store().on_failure) {}
  ~RocksDatabase() {
    if (db_) rocksdb::CancelAllBackgroundWork(db_.get());
    background_.finish();
  }

  [[nodiscard]] Result<void> open() {
    options_.env = env_.get();
    options_.listeners.push_back(std::make_shared<MergeFailures>(*this));
    options_.sst_file_manager.reset(rocksdb::NewSstFileManager(env_.get()));
    CIRCULA_TRY(const std::uint64_t bytes, directory_bytes(*store().disk, store().directory));
    CIRCULA_TRY(limit_merges(bytes));
    rocksdb::DB* opened = nullptr;
    const rocksdb::Status status = rocksdb::DB::Open(options_, store().directory, &opened);
    db_.reset(opened);
    if (!status.ok()) return error_of(status);
    return {};
  }

  [[nodiscard]] Result<std::optional<Bytes>> get(ByteView key, const rocksdb::Snapshot* at) const {
    if (latch_.tripped()) return latch_.cause();
    rocksdb::ReadOptions read;
    read.snapshot = at;
    rocksdb::PinnableSlice value;
    const rocksdb::Status status = db_->Get(read, db_->DefaultColumnFamily(), rocks_slice(key), &value);
    if (status.IsNotFound()) return std::optional<Bytes>();
    if (!status.ok()) return directory_.read_failed(error_of(status));
    return std::optional(Bytes(std::from_range, bytes_in(value)));
  }

  [[nodiscard]] Result<void> scan(const KeyRange& range, Direction direction, const RowVisitor& visit,
                                  const rocksdb::Snapshot* at) {
    if (latch_.tripped()) return latch_.cause();
    if (!range.contains(range.begin)) return {};
    const rocksdb::Slice begin = rocks_slice(range.begin), end = rocks_slice(range.end);
    rocksdb::ReadOptions read;
    read.snapshot = at;
    read.iterate_lower_bound = &begin;
    if (!end.empty()) read.iterate_upper_bound = &end;
    const std::uint64_t& removals = rocksdb::get_perf_context()->internal_delete_skipped_count;
    const std::uint64_t removals_before = removals;
    const std::unique_ptr<rocksdb::Iterator> row(db_->NewIterator(read));
    const bool is_forward = direction == Direction::kForward;
    is_forward ? row->SeekToFirst() : row->SeekToLast();
    while (row->Valid() && visit(bytes_in(row->key()), bytes_in(row->value())))
      is_forward ? row->Next() : row->Prev();
    if (!row->status().ok()) return directory_.read_failed(error_of(row->status()));
    if (store().instance == Instance::kViews) note_passed(removals - removals_before);
    return {};
  }

  [[nodiscard]] Result<void> write(const WriteBatch& batch) {
    const std::lock_guard one_at_a_time(writing_);
    if (!latch_.tripped() && !batch.empty()) {
      if (auto ingested = ingest(batch); !ingested) fail(ingested.error());
    }
    if (latch_.tripped()) return latch_.cause();
    return {};
  }

  [[nodiscard]] rocksdb::DB* db() const { return db_.get(); }
  [[nodiscard]] const FailureLatch& latch() const { return latch_; }
  [[nodiscard]] std::uint64_t bytes_written() const { return files_.bytes_written(); }

 private:
  struct MergeFailures final : rocksdb::EventListener {
    explicit MergeFailures(RocksDatabase& of) : database(of) {}
    void OnBackgroundError(rocksdb::BackgroundErrorReason /*reason*/, rocksdb::Status* status) override {
      database.fail(database.error_of(*status));
    }
    RocksDatabase& database;
  };

  [[nodiscard]] const StoreOptions& store() const { return directory_.options(); }
  [[nodiscard]] Error error_of(const rocksdb::Status& status) const {
    return latch_.tripped() ? latch_.cause()
                            : directory_.library_error(status.ToString(), !status.IsIOError());
  }
  void fail(Error cause) { latch_.trip(directory_.noted(std::move(cause))); }

  [[nodiscard]] Result<void> ingest(const WriteBatch& batch) {
    constexpr std::uint64_t kPauseUs = 10'000;
    while (is_behind_with_merges()) background_.sleep_us(kPauseUs);
    CIRCULA_TRY(limit_merges(options_.sst_file_manager->GetTotalSize()));
    const std::string path = store().directory + kNextTable;
    rocksdb::Status status = write_table(options_, path, batch);
    rocksdb::IngestExternalFileOptions how;
    how.move_files = true;
    how.write_global_seqno = false;
    // While a snapshot exists, each table gets a sequence number. RocksDB 7 orders its tables by these alone.
    const rocksdb::ManagedSnapshot numbered(db_.get());
    if (status.ok()) status = db_->IngestExternalFile({path}, how);
    if (!status.ok()) return error_of(status);
    return {};
  }

  [[nodiscard]] std::vector<rocksdb::LiveFileMetaData> tables() const {
    std::vector<rocksdb::LiveFileMetaData> found;
    db_->GetLiveFilesMetaData(&found);
    return found;
  }

  [[nodiscard]] bool is_behind_with_merges() const {
    std::uint64_t running = 0;
    db_->GetIntProperty(rocksdb::DB::Properties::kNumRunningCompactions, &running);
    return running > 0 && std::ssize(tables()) >= kTablesMax;
  }

  // A merge needs as much space again as its tables. It gets a quarter of what is free, because three stores may merge
  // at once. The limit is set through the buffer, since reaching the maximum itself would stop the database.
  [[nodiscard]] Result<void> limit_merges(std::uint64_t used_bytes) const {
    constexpr std::uint64_t kNeverReached = std::uint64_t{1} << 63;
    std::uint64_t free_bytes = 0;
    if (store().disk->free_space(store().directory, free_bytes) != 0)
      return disk_error("cannot determine the free space of {}", store().directory);
    options_.sst_file_manager->SetMaxAllowedSpaceUsage(kNeverReached);
    options_.sst_file_manager->SetCompactionBufferSize(kNeverReached - used_bytes - free_bytes / 4);
    return {};
  }

  // Only a merge of all tables drops removals, and until then a list passes each row that has left it. So that merge
  // begins once scans have wasted about as much time as it takes.
  void note_passed(std::uint64_t removals) {
    constexpr std::uint64_t kPassedMin = 1'000;  // fewer do not delay a scan
    constexpr std::uint64_t kMergedBytesPerRemoval = 256;
    if (removals < kPassedMin) return;
    std::uint64_t bytes = 0;
    db_->GetIntProperty(rocksdb::DB::Properties::kLiveSstFilesSize, &bytes);
    if ((wasted_bytes_ += removals * kMergedBytesPerRemoval) < bytes) return;
    wasted_bytes_ = 0;
    background_.schedule({[](void* self) { static_cast<RocksDatabase*>(self)->merge_all(); }, this});
  }

  // RocksDB refuses it beside another merge or without space, and reports a failure to the listener.
  void merge_all() const {
    std::vector<std::string> names;
    for (const rocksdb::LiveFileMetaData& table : tables()) names.push_back(table.name);
    rocksdb::CompactionOptions how;
    how.compression = rocksdb::kDisableCompressionOption;  // as in options_
    (void)db_->CompactFiles(how, names, /*output_level=*/0);
  }

  const StoreDirectory directory_;
  FailureLatch latch_;
  // One more than merges, to delete tables meanwhile.
  BackgroundThreads threads_{"merges", store().background == nullptr ? kMergesAtOnce + 1 : 0};
  BackgroundWork& background_ = store().background == nullptr ? threads_ : *store().background;
  LevelDbEnv files_{*store().disk, latch_, &background_};
  const std::unique_ptr<rocksdb::Env> env_ = rocksdb_env(files_, *store().disk);
  rocksdb::Options options_ = rocksdb_options(store().instance);
  std::mutex writing_;
  std::atomic<std::uint64_t> wasted_bytes_{0};
  std::unique_ptr<rocksdb::DB> db_;  // the last: it closes before what it uses
};

class RocksSnapshot final : public Snapshot {
 public:
  explicit RocksSnapshot(std::shared_ptr<RocksDatabase> database)
      : database_(std::move(database)), at_(database_->db()) {}

  Result<std::optional<Bytes>> get(ByteView key) const override {
    return database_->get(key, at_.snapshot());
  }
  Result<void> scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const override {
    return database_->scan(range, direction, visit, at_.snapshot());
  }

 private:
  const std::shared_ptr<RocksDatabase> database_;
  mutable rocksdb::ManagedSnapshot at_;
};

class RocksDbStorage final : public DiskStorage {
 public:
  RocksDbStorage(std::shared_ptr<RocksDatabase> database, std::vector<TornTail> torn_tails)
      : database_(std::move(database)), torn_tails_(std::move(torn_tails)) {}

  Result<std::optional<Bytes>> get(ByteView key) const override { return database_->get(key, nullptr); }
  Result<void> scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const override {
    return database_->scan(range, direction, visit, nullptr);
  }
  Result<void> write(const WriteBatch& batch) override { return database_->write(batch); }
  Result<std::unique_ptr<Snapshot>> snapshot() const override {
    if (failed()) return database_->latch().cause();
    return std::unique_ptr<Snapshot>(std::make_unique<RocksSnapshot>(database_));
  }
  bool failed() const override { return database_->latch().tripped(); }
  std::vector<TornTail> torn_tails() const override { return torn_tails_; }
  std::uint64_t bytes_written() const override { return database_->bytes_written(); }

 private:
  const std::shared_ptr<RocksDatabase> database_;
  const std::vector<TornTail> torn_tails_;
};

}  // namespace

Result<std::unique_ptr<DiskStorage>> open_rocksdb(StoreOptions options) {
  options.versions.format = kDerivedFormat;
  CIRCULA_TRY(auto lock, StoreDirectory::take(options));
  // A process that was killed may have left a name that is not durable yet.
  CIRCULA_TRY(sync_directory(*options.disk, options.directory));
  CIRCULA_TRY(auto cut, cut_torn_tails(*options.disk, options.directory, options.quarantine_directory(),
                                       Engine::kRocksDb));
  auto database = std::make_shared<RocksDatabase>(std::move(lock), std::move(options));
  CIRCULA_TRY(database->open());
  return std::unique_ptr<DiskStorage>(std::make_unique<RocksDbStorage>(std::move(database), std::move(cut)));
}

}  // namespace circula::ledger
