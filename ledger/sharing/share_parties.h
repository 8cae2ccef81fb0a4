// Authorisation of the operations on a sharing request.
//
// A dry run is disclosed to each organisation whose signature it requires, so these functions establish an
// organisation's standing before they require its signature.
#pragma once

#include "ledger/sharing/share.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

enum class ShareAuthor : std::uint8_t {
  kReceiver,
  kProvider,
  kDecider,     // the provider, or a regulator of both departments
  kSupervisor,  // the provider, or a regulator of either department
  kAnyParty,    // those, or the receiver
};

// The credential's issuer keeps its role, even if the provider moves to another region.
[[nodiscard]] bool oversees_share_provider(Execution& execution, const std::string& oid,
                                           const proto::ShareState& share);

// A department signs with a cdo key. A regulator that is one of the two departments has only that role.
[[nodiscard]] Result<void> require_share_author(Execution& execution, const proto::ShareState& share,
                                                ShareAuthor allowed);

// The signature of one of the provider's regulators.
[[nodiscard]] Result<void> require_share_regulator(Execution& execution, const proto::ShareState& share);

// Whether the author may override an act of `earlier`, which is empty, the provider or a regulator: E_SCOPE.
[[nodiscard]] Result<void> check_share_precedence(Execution& execution, const proto::ShareState& share,
                                                  const std::string& earlier);

// As check_share_precedence(), but refuses only the provider and subordinate regulators, so that one side's regulator
// cannot exclude the other's.
[[nodiscard]] Result<void> check_share_rank(Execution& execution, const proto::ShareState& share,
                                            const std::string& earlier);

}  // namespace circula::ledger
