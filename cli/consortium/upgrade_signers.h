// The officers who can approve an upgrade of the rules, and the subset whose keys are on this machine.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/consortium/cluster.h"
#include "cli/consortium/council.h"
#include "cli/consortium/upgrade_draft.h"

namespace circula::cli {

// The cluster that `circula up` created around this home, if any.
[[nodiscard]] std::optional<Cluster> cluster_around(const Home& home);

struct UpgradeSigners {
  using Officers = UpgradeDraft::Officers;

  Council council;
  Officers officers;  // valid keys of the voters' operators and the regulators with a veto
  std::map<PublicKey, std::string> key_files;  // in the home or its cluster

  [[nodiscard]] static Result<UpgradeSigners> find(Names& names, const Home& home);

  // One key for each further organisation that must sign, so that two thirds of the voters, all regulators with a veto
  // and all of `wanted` approve. Prefers local keys. E_ROLE, E_QUORUM.
  [[nodiscard]] Result<Officers> choose(Names& names, const Signatures& present,
                                        const std::vector<std::string>& wanted) const;
};

}  // namespace circula::cli
