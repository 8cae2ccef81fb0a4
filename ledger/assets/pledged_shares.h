// A title's open pledges, and the signatures that their lenders add. Only record 13 PLEDGE changes the list.
#pragma once

#include "ledger/assets/pledged_shares.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

// Reads nothing before rules 3.
[[nodiscard]] proto::PledgedState open_pledges(Execution& execution, const ShortId& title);
[[nodiscard]] std::uint32_t pledged_ppm(Execution& execution, const ShortId& title, proto::RightKind right,
                                        const std::string& holder);
// The pledges, of any right, whose holders have a share of `right`.
[[nodiscard]] std::vector<proto::PledgedShare> pledges_by_holders_of(Execution& execution,
                                                                     const ShortId& title,
                                                                     proto::RightKind right);

// For an action that all holders of the right must sign: so must the lenders of their pledges on the title.
[[nodiscard]] Result<void> require_pledge_lenders(Execution& execution, const ShortId& title,
                                                  proto::RightKind right, std::string_view field);
// For an action of a majority: the lenders of the holders that have signed must also sign.
[[nodiscard]] Result<void> require_signers_lenders(Execution& execution, const ShortId& title,
                                                   std::string_view field);

}  // namespace circula::ledger
