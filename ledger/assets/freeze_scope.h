// The scope of regulatory orders (reg_order.h): the guards that enforce a freeze, and the time at which a title was last
// released from one.
//
// An order covers a title if it names the title or its data. With `with_products`, it also covers titles derived from it.
#pragma once

#include "ledger/assets/reg_order.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

// Registered before kRegOrderFamily, because a freeze takes precedence over the guards of older families.
extern const Family kFreezeGuardFamily;
extern const Family kUnfrozenFamily;

// Refuses a new asset or product version with more upstream titles than the guards search.
[[nodiscard]] Result<void> check_freezes_reach(Execution& execution, const std::set<std::string>& inputs,
                                               const std::string& field);

// Stores the time at which a freeze on a title or on data is lifted.
void record_lifting(Execution& execution, const proto::RegFreeze& freeze);
// The latest stored lifting of a freeze that covered the title or version, or 0.
[[nodiscard]] std::int64_t last_lifting(Execution& execution, const Target& target);

// The titles from which the target inherits freezes: a version's ancestors, then source assets, breadth first.
// From rules 3, a product as a title has the ancestors of all its versions.
[[nodiscard]] std::vector<ShortId> upstream_titles(Execution& execution, const Target& target);

struct StandingOrder {
  ShortId id;
  std::string regulator;
};
// The freezes and recalls that cover the target, including inherited ones.
[[nodiscard]] std::vector<StandingOrder> standing_orders(Execution& execution, const Target& target);
// For display: those that cover a title or its newest version. Before rules 3, only versions inherit freezes.
[[nodiscard]] std::vector<StandingOrder> covering_orders(Execution& execution, const ShortId& title);

}  // namespace circula::ledger
