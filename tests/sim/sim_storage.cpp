#include "tests/sim/sim_storage.h"

#include "ledger/storage/leveldb_storage.h"

namespace circula::sim {

void Baton::drain(std::size_t jobs_max) {
  for (; jobs_max > 0 && !jobs_.empty(); --jobs_max) {
    const Job job = jobs_.front();
    jobs_.pop_front();
    job.function(job.argument);
  }
}

ledger::Result<std::unique_ptr<SimStorage>> SimStorage::open(ledger::StoreOptions options) {
  auto baton = std::make_unique<Baton>();
  options.background = baton.get();
  auto opened = ledger::open_store(std::move(options));
  if (!opened) return opened.error();
  const std::size_t jobs = dynamic_cast<ledger::LevelDbStorage*>(opened->get()) != nullptr ? SIZE_MAX : 1;
  baton->drain(jobs);
  return std::unique_ptr<SimStorage>(new SimStorage(std::move(baton), std::move(*opened), jobs));
}

ledger::Result<void> SimStorage::write(const ledger::WriteBatch& batch) {
  auto written = storage_->write(batch);
  baton_->drain(jobs_at_once_);
  return written;
}

}  // namespace circula::sim
