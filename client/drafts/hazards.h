// Refuses to go on with a hazard that the user has not named (docs/reference/hazards.md).
#pragma once

#include "client/drafts/draft_file.h"
#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"

namespace circula::cli {

// E_HAZARD, unless the context accepts the hazard of this name.
[[nodiscard]] Result<void> check_accepted(ClientContext& context, const std::string& name,
                                          const UserMessage& detail);
// The same for each hazard in one record's dry run.
[[nodiscard]] Result<void> check_hazards(ClientContext& context, api::DryRunRecordsItem dry_run);
// The same for each record of a draft. A signer may be offline, or not entitled to the dry run, so its failure is no error.
[[nodiscard]] Result<void> check_hazards(NodeClient& client, const DraftFile& draft);

}  // namespace circula::cli
