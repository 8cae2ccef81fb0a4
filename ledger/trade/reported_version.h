// The product version that a reported deal sells. From rules 3 it is pinned, so that a later version can neither
// release the deal from a freeze nor subject it to one.
#pragma once

#include "ledger/state/registry.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/reported_version.pb.h"

namespace circula::ledger {

extern const Family kReportedVersionFamily;

inline constexpr std::uint16_t kEffectVersionReported = 1710;

// Checks the lineage and royalties of the product's newest version, and pins it for the new contract:
// E_NOT_CERTIFIED, E_LICENCE_INACTIVE, E_ROYALTY_BELOW. Does nothing for an asset, or before rules 3.
[[nodiscard]] Result<void> pin_reported_version(Execution& execution, const proto::ContractReport& report);

// Runs the settlement guards on the pinned version or, without one, on the newest. A pinned deal that follows its
// agreement's versions must also pay its royalties under the one in force at acceptance: E_ROYALTY_BELOW.
[[nodiscard]] Result<void> permit_reported_settlement(Execution& execution, const ShortId& id,
                                                      const proto::ContractState& contract,
                                                      std::int64_t accepted_at_s, const std::string& field);

// The deal's pinned version, or else the newest.
[[nodiscard]] Target reported_target(Execution& execution, const ShortId& id,
                                     const proto::ContractState& contract);

}  // namespace circula::ledger
