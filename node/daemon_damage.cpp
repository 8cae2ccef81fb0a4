// Storage damage in a running node (docs/operations/monitoring.md, "Storage damage").
#include "node/daemon.h"
#include "node/runtime/clock.h"

namespace circula::node {
namespace {

constexpr std::uint64_t kRebuildDelayMs = 100;  // lets the failed request receive its response

}  // namespace

void Daemon::on_read_failure(ledger::Instance store, const ledger::Error& failure) {
  if (store == ledger::Instance::kChain || store == ledger::Instance::kMeta) {
    // Running out of file descriptors is not damage.
    if (failure.code != ledger::Code::E_UNAVAILABLE) damage_.report(store, failure);
    return;
  }
  // An I/O error does not mark the store as corrupt, so a restart would not rebuild it.
  if (failure.code != ledger::Code::E_STORAGE_CORRUPT)
    end_process(exit_code_of_state(failure), failure.detail);
  damage_.report(store, failure);
  std::uint64_t unset = 0;
  rebuild_at_ms_.compare_exchange_strong(unset, mono_ms() + kRebuildDelayMs);
}

void Daemon::rebuild_if_due() {
  if (on_state_damaged_ && is_state_damaged() && mono_ms() >= rebuild_at_ms_)
    std::exchange(on_state_damaged_, nullptr)();
}

void Daemon::start_scrub() {
  if (config_.scrub_bytes_per_second == 0) return;
  scrub_.emplace(*storage_.chain, *storage_.meta, damage_, config_.scrub_bytes_per_second);
  const auto step = [this] {
    if (stopping_ || lacks_before_ != 0) return;
    scrub_->step(std::min(final_checkpoint().height, status().executed_height));
  };
  scrub_thread_ = std::make_unique<Worker>("scrub", step, std::chrono::seconds(1));
}

}  // namespace circula::node
