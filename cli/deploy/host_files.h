// The contents of each host's directory, and of the files for institutions and Prometheus. The units, proxies and
// scripts come from scripts/packaging.
#pragma once

#include "cli/deploy/derived_files.h"
#include "cli/deploy/inventory.h"

namespace circula::cli::deploy {

// Under each public name, for a request that has the monitoring token.
inline constexpr std::string_view kMetricsPath = "/.well-known/circula/metrics",
                                  kBackupTimePath = "/.well-known/circula/backup";
[[nodiscard]] inline std::string monitoring_token(const Inventory& inventory) {
  return inventory.derived_secret("monitoring");
}

// REQUIRES: provision() has run.
[[nodiscard]] Result<DerivedFiles> derived_files(const Deployment& deployment);

}  // namespace circula::cli::deploy
