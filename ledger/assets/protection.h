// The personal assets and lowered versions that a title depends on, since rules 3. They are collected at registration,
// so that a gate (ledger/security/) needs one read instead of a walk through the lineage.
//
// Invariants
//  1. personal data lists at least one asset, and other data lists none;
//  2. a title never becomes more personal than it was at registration;
//  3. earlier rules refuse personal data and lowered versions, so their titles need no subject.
#pragma once

#include "ledger/assets/product_lineage.h"
#include "ledger/assets/protection.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kProtectionFamily;

// Version 0 means an asset, or all versions of a product. The result is empty for ordinary data.
[[nodiscard]] proto::ProtectionState protection_of(Execution& execution, const ShortId& title,
                                                   std::uint32_t version = 0);

// Anonymised data ranks equally with data that was never personal.
[[nodiscard]] constexpr bool is_less_personal(proto::PersonalInformation one,
                                              proto::PersonalInformation other) {
  return one < other && other >= proto::PERSONAL_INFORMATION_DEIDENTIFIED;
}

// For the asset that the record creates. REQUIRES: check_sources().
void protect_asset(Execution& execution, const proto::AssetDescription& description);

// For a new product version: E_NO_BASIS, E_STATE, E_LIMIT.
[[nodiscard]] Result<void> protect_version(Execution& execution, const ShortId& product,
                                           std::uint32_t version,
                                           const proto::ProductDescription& description,
                                           const Lineage& lineage, const std::string& field);

}  // namespace circula::ledger
