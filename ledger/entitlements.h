// Decides who may obtain data now, under a contract, a standalone licence or a sharing request. It runs the checks
// that execution runs for a delivery, so a connector cannot disagree with the rules. No rule depends on it.
//
// Thread rule: as in restrictions.h.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "ledger/families.h"
#include "ledger/format/genesis.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/milestone.h"
#include "ledger/trade/monthly_contracts.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

// Bounds the work of one request: each title can have 256 sources.
inline constexpr std::size_t kEntitlementQuestionsMax = 25;

struct Permission {
  Seconds end_s = 0;                            // exclusive, unless a record ends it earlier
  std::vector<std::uint32_t> milestones = {};   // that confer it; empty without a contract
  std::optional<std::uint64_t> units_max = {};  // of a metered month: what its budget covers
  std::uint64_t units = 0;                      // the seller's running total

  // A later contract of the same subscription. It then sets the end, and `milestones` can be empty.
  struct Renewal {
    ShortId contract{};
    std::uint64_t version = 0;
    std::vector<std::uint32_t> milestones;
  };
  std::optional<Renewal> renewal = {};
  Seconds updates_end_s = 0;  // of a renewed folder, whose last weeks have no milestone
};

struct Entitlement {
  std::string provider, recipient;
  std::string title;                // "pd-…", "as-…" or "en-…"
  std::uint32_t title_version = 0;  // 0 unless it is a product
  // Each is E_SCOPE_EXCEEDS exactly if the terms lack its modes.
  Result<Permission> files = Permission{}, api = Permission{};
};

struct KeyEntitlement {
  std::string oid;
  Seconds end_s = 0;
};

struct Entitlements {
  // E_NOT_FOUND; E_TERMS for a contract made outside an exchange; E_RULE_FAULT.
  std::vector<Result<Entitlement>> subjects;
  // E_KEY_UNKNOWN, E_KEY_REVOKED, E_KEY_EXPIRED; E_ROLE for an audit key.
  std::vector<Result<KeyEntitlement>> keys;
};

// Answers in the order of the questions. REQUIRES: each subject is a contract/, grant/ or share/.
[[nodiscard]] Result<Entitlements> find_entitlements(const Genesis& genesis, SubjectReader read,
                                                     std::uint64_t time_ms,
                                                     std::span<const SubjectKey> subjects,
                                                     std::span<const PublicKey> keys,
                                                     const MonthlyContracts& monthly = {});

}  // namespace circula::ledger
