// The subject reserved/<digest>. A reservation and a regulator's `end` apply to the data, because a department can
// replace both its title and its operation.
#pragma once

#include "ledger/assets/operated.h"
#include "ledger/assets/registered.h"

namespace circula::ledger {

// The digests whose reservations apply: this one, and the groups of its unrevoked titles. A recognised copy thus stays
// recognised when it is registered again. An empty digest has no reservation.
[[nodiscard]] std::set<std::string> digest_with_groups(Execution& execution, const std::string& digest);
[[nodiscard]] std::set<std::string> digest_with_groups(Execution& execution, const Registered& asset);

inline constexpr std::uint16_t kEffectReserved = 3206;

// For the asset's own digest or that of its group. Revoking the added titles releases unbarred data for other
// applicants, so that a false claim does not block the data's real owner.
[[nodiscard]] bool has_reserved_data(Execution& execution, const Registered& asset);
[[nodiscard]] bool has_barred_data(Execution& execution, const Registered& asset);

// A reservation would devalue the collateral, because a purchaser could not resell it: E_ENCUMBERED.
[[nodiscard]] Result<void> check_unpledged(Execution& execution, const Registered& asset,
                                           const std::string& field);
// For a record that reserves a title indirectly. The title is unpledged and unblocked, and a majority of its strongest right has signed.
[[nodiscard]] Result<void> require_reservation_consent(Execution& execution, const Registered& asset,
                                                       const std::string& field);

// E_PUBLIC_ASSET unless the data can get a title that is not a public resource. An adoption has no `application`.
[[nodiscard]] Result<void> check_private_title(Execution& execution, const std::string& digest,
                                               const Registered* application);

// E_POLICY unless every regulator that has barred the data, or a superior one, has signed.
[[nodiscard]] Result<void> reserve_data(Execution& execution, const Registered& asset,
                                        const std::string& operation_id);
// Returns whether a bar was added. REQUIRES: the asset has been added to an operation, and the author is a regulator.
bool bar_reserved_data(Execution& execution, const Registered& asset);

}  // namespace circula::ledger
