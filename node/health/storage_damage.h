// The damage that a node has found in its stores: the source of the log event, the metric and the findings.
//
// Each damaged store has a marker file of its name, which contains the error and carries the finding across
// restarts. Markers of derived stores expire after 24 hours; those of chain/ and meta/ stay until a scrub succeeds.
//
// Thread rule: any thread. Crash rule: if a marker cannot be written, the finding lasts until the process ends.
#pragma once

#include <prometheus/registry.h>

#include <array>
#include <filesystem>
#include <optional>

#include "ledger/storage/disk_storage.h"
#include "node/runtime/mutex.h"

namespace circula::node {

class StorageDamage {
 public:
  explicit StorageDamage(std::filesystem::path marker_directory);

  void report(ledger::Instance instance, const ledger::Error& failure);
  // Errors reported for chain/ and meta/ since the process started.
  [[nodiscard]] std::uint64_t chain_errors() const;
  // After a successful scrub. Has no effect if chain_errors() has grown since the scrub began.
  void clear_chain(std::uint64_t errors_before_scrub);

  [[nodiscard]] bool is_chain_damaged() const;
  [[nodiscard]] bool was_store_rebuilt() const;
  void add_metrics(prometheus::Registry& registry) const;

 private:
  struct Store {
    ledger::Instance instance;
    const char* name;
    bool is_derived;
    std::uint64_t errors = 0;
    std::optional<std::filesystem::file_time_type> marked_at = {};
  };

  const std::filesystem::path directory_;
  mutable Mutex mutex_;
  std::array<Store, 5> stores_ CIRCULA_GUARDED_BY(mutex_){{{ledger::Instance::kChain, "chain", false},
                                                           {ledger::Instance::kMeta, "meta", false},
                                                           {ledger::Instance::kState, "state", true},
                                                           {ledger::Instance::kIndex, "index", true},
                                                           {ledger::Instance::kViews, "views", true}}};
  std::uint64_t chain_errors_ CIRCULA_GUARDED_BY(mutex_) = 0;
};

}  // namespace circula::node
