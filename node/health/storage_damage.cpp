#include "node/health/storage_damage.h"

#include <prometheus/counter.h>

#include <algorithm>

#include "node/runtime/event_log.h"

namespace circula::node {
namespace {

using MarkerClock = std::filesystem::file_time_type::clock;

constexpr std::chrono::hours kRebuiltFindingLifetime{24};
constexpr std::chrono::minutes kMarkerRewriteInterval{1};  // readers must not cause a sync per request

}  // namespace

StorageDamage::StorageDamage(std::filesystem::path marker_directory)
    : directory_(std::move(marker_directory)) {
  for (Store& store : stores_) {
    std::error_code absent;
    const auto written = std::filesystem::last_write_time(directory_ / store.name, absent);
    if (!absent) store.marked_at = written;
  }
}

void StorageDamage::report(ledger::Instance instance, const ledger::Error& failure) {
  std::filesystem::path marker;
  {
    const Lock lock(mutex_);
    Store& store = *std::ranges::find(stores_, instance, &Store::instance);
    log_event(LogLevel::kError, "storage_damaged",
              {{"store", store.name}, {"reason", failure.detail.text()}});
    ++store.errors;
    if (!store.is_derived) ++chain_errors_;
    if (store.marked_at && MarkerClock::now() < *store.marked_at + kMarkerRewriteInterval) return;
    store.marked_at = MarkerClock::now();
    marker = directory_ / store.name;
  }
  ledger::DiskCalls& disk = ledger::system_disk();
  if (ledger::create_directory(disk, directory_.string()))
    (void)ledger::write_file_durably(disk, marker.string(), crypto::as_bytes(failure.detail.text()));
}

std::uint64_t StorageDamage::chain_errors() const {
  const Lock lock(mutex_);
  return chain_errors_;
}

void StorageDamage::clear_chain(std::uint64_t errors_before_scrub) {
  const Lock lock(mutex_);
  if (chain_errors_ != errors_before_scrub) return;
  for (Store& store : stores_) {
    if (store.is_derived || !store.marked_at) continue;
    store.marked_at.reset();
    std::error_code ignored;  // the first scrub after a restart tries again
    std::filesystem::remove(directory_ / store.name, ignored);
  }
}

bool StorageDamage::is_chain_damaged() const {
  const Lock lock(mutex_);
  return std::ranges::any_of(stores_,
                             [](const Store& store) { return !store.is_derived && store.marked_at; });
}

bool StorageDamage::was_store_rebuilt() const {
  const Lock lock(mutex_);
  return std::ranges::any_of(stores_, [](const Store& store) {
    return store.is_derived && store.marked_at &&
           MarkerClock::now() < *store.marked_at + kRebuiltFindingLifetime;
  });
}

void StorageDamage::add_metrics(prometheus::Registry& registry) const {
  auto& errors = prometheus::BuildCounter()
                     .Name("circula_storage_errors_total")
                     .Help("Operations that met damage in a store.")
                     .Register(registry);
  const Lock lock(mutex_);
  for (const Store& store : stores_)
    errors.Add({{"store", store.name}}).Increment(static_cast<double>(store.errors));
}

}  // namespace circula::node
