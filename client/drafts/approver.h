// Finds a signer that the rules require by role, such as "a national regulator". A dry run does not name it, so the
// organisations with that role are tried in turn.
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <optional>

#include "client/nodes/key_directory.h"
#include "client/nodes/names.h"
#include "client/nodes/responses.h"

namespace circula::cli {

// The error with which the ledger would refuse the record of a dry run. A dry run continues past a missing
// signature, so it can report E_OK for such a record.
[[nodiscard]] std::optional<ledger::Error> predicted_refusal(api::DryRunRecordsItem dry_run);

// The oids of the active organisations of one kind, such as "regulator".
[[nodiscard]] Result<std::vector<std::string>> active_with_role(NodeClient& client, std::string_view role);

struct ApproverSearch {
  Names& names;
  KeyDirectory& directory;
  std::string own_oid;
  std::function<bool(const crypto::PublicKey&)> is_signer;
  std::function<Result<boost::json::object>(const crypto::PublicKey&)> dry_run_with;  // as a further signer
};

// The key of the only organisation that qualifies. If several do, it lists them in a note and returns none.
[[nodiscard]] std::optional<crypto::PublicKey> find_approver(api::DryRunRecordsItem dry_run,
                                                             const ApproverSearch& search);

}  // namespace circula::cli
