// The seller's milestones that a change to the store affects. The node's lists are unverified.
#pragma once

#include "services/connector/store.h"
#include "services/folders/folder_store.h"

namespace circula::cli::connector {

struct AffectedMilestone {
  std::string contract;
  std::uint32_t milestone = 0;
  std::string buyer;
};
using AffectedMilestones = std::vector<AffectedMilestone>;

// Null if they could not be listed.
[[nodiscard]] boost::json::value milestones_view(const Result<AffectedMilestones>& milestones);

// Those that would receive the file at once if it were published for `id`.
[[nodiscard]] Result<AffectedMilestones> milestones_awaiting(NodeClient& client, const Store& store,
                                                             const std::string& id, const Publication& file);
// E_HAZARD if a publication for this version of a product would miss contracts for an earlier one that still await a
// funded delivery.
[[nodiscard]] Result<void> check_no_stranded_buyers(NodeClient& client, const std::string& product,
                                                    std::uint32_t version);
// Those whose delivered file is among `withdrawn`, and is no longer served.
[[nodiscard]] Result<AffectedMilestones> milestones_deprived(NodeClient& client, const Store& store,
                                                             const PublicationsById& withdrawn);

// The kept revisions that have this path or, without one, this number. E_NOT_FOUND, E_USAGE.
[[nodiscard]] Result<std::set<std::uint32_t>> revisions_to_withdraw(const folders::FolderStore& store,
                                                                    const folders::Folder& folder,
                                                                    const std::string& path, std::uint64_t n);
// The milestones that have delivered one of these revisions, or whose subscription has served it.
[[nodiscard]] Result<AffectedMilestones> milestones_reached(NodeClient& client, const std::string& seller,
                                                            const folders::Folder& folder,
                                                            const std::set<std::uint32_t>& revisions);
// Returns the contracts with a running licence that would lose their newest revision. E_STATE if a milestone that is not
// yet accepted needs a revision before `before`; E_NOT_FOUND, E_USAGE.
[[nodiscard]] Result<std::vector<std::string>> check_pruning(NodeClient& client, folders::FolderStore& store,
                                                             const std::string& seller,
                                                             const folders::FolderId& id,
                                                             std::uint32_t before, ledger::Seconds now_s);

}  // namespace circula::cli::connector
