// A store of the product without threads: its background work runs in the caller's thread when the call that asked
// for it has returned (the "baton"). Equal calls on equal disks give equal files.
//
// LevelDB's is done until none is left, so a write never waits for it: it fills the write buffer once at the most.
// Runs get a few steps after each write, so that writes and crashes come in the middle of merges.
//
// Threads: one.
#pragma once

#include <deque>
#include <memory>

#include "ledger/runs/open_store.h"

namespace circula::sim {

class Baton final : public ledger::BackgroundWork {
 public:
  void schedule(Job job) override { jobs_.push_back(job); }
  std::uint64_t now_us() override { return now_us_; }
  void sleep_us(std::uint64_t duration_us) override { now_us_ += duration_us; }
  void drain(std::size_t jobs_max = SIZE_MAX);

 private:
  std::deque<Job> jobs_;
  std::uint64_t now_us_ = 0;
};

class SimStorage final : public ledger::Storage {
 public:
  // `options` but for the background work.
  [[nodiscard]] static ledger::Result<std::unique_ptr<SimStorage>> open(ledger::StoreOptions options);
  ~SimStorage() override { baton_->drain(); }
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
  [[nodiscard]] bool is_runs() const;

 private:
  SimStorage(std::unique_ptr<Baton> baton, std::unique_ptr<ledger::DiskStorage> storage)
      : baton_(std::move(baton)), storage_(std::move(storage)) {}

  std::unique_ptr<Baton> baton_;
  std::unique_ptr<ledger::DiskStorage> storage_;
};

}  // namespace circula::sim
