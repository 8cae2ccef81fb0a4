// The seller's milestones that a change to the store affects. The node's lists are unverified, so these only inform.
#pragma once

#include "services/connector/store.h"

namespace circula::cli::connector {

struct AffectedMilestone {
  std::string contract;
  std::uint32_t milestone = 0;
  std::string buyer;
};
using AffectedMilestones = std::vector<AffectedMilestone>;

// Those that would receive the file at once if it were published for `id`.
[[nodiscard]] Result<AffectedMilestones> milestones_awaiting(NodeClient& client, const Store& store,
                                                             const std::string& id, const Publication& file);
// Those whose delivered file is among `withdrawn`, and is no longer served.
[[nodiscard]] Result<AffectedMilestones> milestones_deprived(NodeClient& client, const Store& store,
                                                             const PublicationsById& withdrawn);

}  // namespace circula::cli::connector
