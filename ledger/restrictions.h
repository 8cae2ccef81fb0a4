// Finds restrictions that a subject's own fields do not show, such as a freeze order on a product's source. It runs
// the guards and checks that execution runs for a sale, so a display cannot disagree with the rules.
//
// Thread rule: any thread on which the reader may be called. The reader must see one height (Ledger::reader()).
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "ledger/families.h"
#include "ledger/format/genesis.h"
#include "ledger/hazards/hazard.h"
#include "ledger/state/log_index.h"

namespace circula::ledger {

struct Restriction {
  SubjectKey subject;
  Error refusal;                   // from the first check that fails, or E_RULE_FAULT
  std::optional<VetoCause> cause;  // if that check is a guard that gives one
};

// Returns one entry per restricted asset, product (its newest version) or listing (the listed version).
// E_NOT_FOUND for an unknown subject, E_REQUEST for any other kind, or the reader's error.
[[nodiscard]] Result<std::vector<Restriction>> find_restrictions(const Genesis& genesis, SubjectReader read,
                                                                 std::uint64_t time_ms,
                                                                 std::span<const SubjectKey> subjects,
                                                                 const RuleBook& book = rule_book());

// The hazard that stops sales under the agreement until a title's new holders confirm its payees, if there is one.
[[nodiscard]] Result<std::optional<Hazard>> find_unconfirmed_payees(const Genesis& genesis,
                                                                    SubjectReader read, const LogIndex& index,
                                                                    std::uint64_t time_ms,
                                                                    const ShortId& agreement);

// The ids of all regulatory orders in force on an asset or product: its own, those on its data, and those that any of
// its versions inherits from a source. A restriction names only the first.
[[nodiscard]] Result<std::vector<ShortId>> find_freezes(const Genesis& genesis, SubjectReader read,
                                                        std::uint64_t time_ms, const SubjectKey& title);

}  // namespace circula::ledger
