#include "tests/sim/sim_storage.h"

#include "ledger/runs/run_storage.h"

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
  baton->drain();
  return std::unique_ptr<SimStorage>(new SimStorage(std::move(baton), std::move(*opened)));
}

ledger::Result<void> SimStorage::write(const ledger::WriteBatch& batch) {
  auto written = storage_->write(batch);
  constexpr std::size_t kStepsOfMerges = 2;
  baton_->drain(is_runs() ? kStepsOfMerges : SIZE_MAX);
  return written;
}

bool SimStorage::is_runs() const { return dynamic_cast<ledger::RunStorage*>(storage_.get()) != nullptr; }

}  // namespace circula::sim
