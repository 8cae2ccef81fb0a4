// A store of the product without threads: its background work runs in the caller's thread when the call that asked
// for it has returned (the "baton"). Equal calls on equal disks give equal files.
//
// LevelDB's is done until none is left, so a write never waits for it: it fills the write buffer once at the most.
// RocksDB gets one job after each write, because a merge that lacks space schedules itself again.
//
// Threads: one.
#pragma once

#include <deque>
#include <memory>

#include "ledger/storage/open_store.h"

namespace circula::sim {

class Baton final : public ledger::BackgroundWork {
 public:
  void schedule(Job job) override { jobs_.push_back(job); }
  std::uint64_t now_us() override { return now_us_; }
  void sleep_us(std::uint64_t duration_us) override { now_us_ += duration_us; }
  void finish() override { drain(SIZE_MAX); }
  void drain(std::size_t jobs_max);

 private:
  std::deque<Job> jobs_;
  std::uint64_t now_us_ = 0;
};

class SimStorage final : public ledger::Storage {
 public:
  // `options` but for the background work.
  [[nodiscard]] static ledger::Result<std::unique_ptr<SimStorage>> open(ledger::StoreOptions options);
  ~SimStorage() override { baton_->drain(jobs_at_once_); }
  SimStorage(const SimStorage&) = delete;
  SimStorage& operator=(const SimStorage&) = delete;

  [[nodiscard]] ledger::Result<std::optional<ledger::Bytes>> get(ledger::ByteView key) const override {
    return storage_->get(key);
  }
  [[nodiscard]] ledger::Result<void> scan(const ledger::KeyRange& range, ledger::Direction direction,
                                          const ledger::RowVisitor& visit) const override {
    return storage_->scan(range, direction, visit);
  }
  [[nodiscard]] ledger::Result<void> write(const ledger::WriteBatch& batch) override;
  [[nodiscard]] ledger::Result<std::unique_ptr<ledger::Snapshot>> snapshot() const override {
    return storage_->snapshot();
  }
  [[nodiscard]] bool failed() const override { return storage_->failed(); }

 private:
  SimStorage(std::unique_ptr<Baton> baton, std::unique_ptr<ledger::DiskStorage> storage,
             std::size_t jobs_at_once)
      : baton_(std::move(baton)), storage_(std::move(storage)), jobs_at_once_(jobs_at_once) {}

  std::unique_ptr<Baton> baton_;
  std::unique_ptr<ledger::DiskStorage> storage_;
  std::size_t jobs_at_once_;
};

}  // namespace circula::sim
