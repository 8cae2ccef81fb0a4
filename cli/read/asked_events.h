// The events of a subject that a user asks for, by --as-of, or by --from and --to: as a node shows them, and
// compared with a proof that none is missing or altered.
#pragma once

#include <boost/json/array.hpp>
#include <string>
#include <vector>

#include "cli/shell/command.h"
#include "client/nodes/names.h"
#include "crypto/policy.h"
#include "ledger/state/log_index.h"

namespace circula::cli {

struct AskedEvents {
  boost::json::array rows;  // of /v1/history
  std::string proven_by;    // empty: not proven
  std::string proof;        // the same for people
  Result<void> checked;     // why they were not proven, although somebody named a policy

  // As the ledger's own readers of histories take them: E_FORMAT.
  [[nodiscard]] Result<std::vector<ledger::HistoryRow>> history() const;
};

// `path` is that below /v1/history. E_PROOF when the node shows others than it proves; E_NOT_FOUND without
// such a subject. What no proof can cover, since it is too long or other voters signed, is shown with the
// reason.
[[nodiscard]] Result<AskedEvents> asked_events(NodeClient& client, Names& names, const std::string& path,
                                               const Arguments& arguments,
                                               const std::optional<crypto::Policy>& policy);

}  // namespace circula::cli
