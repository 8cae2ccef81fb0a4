// The outcome of a dispute is a price, agreed or ruled. It becomes the milestone's bill before settlement, and a refund
// of the difference after it.
#pragma once

#include "ledger/disputes/docket.h"

namespace circula::ledger {

// The milestone's hold, or its settlement less refunds: the upper bound of any price.
[[nodiscard]] std::int64_t disputable_minor(Execution& execution, const LiveContract& contract,
                                            std::uint32_t n);
// The same, or E_NOT_FUNDED if it is 0.
[[nodiscard]] Result<std::int64_t> require_disputable(Execution& execution, LiveContract& contract,
                                                      std::uint32_t n, const std::string& field);
[[nodiscard]] Result<void> check_disputed_price(std::int64_t price_minor, std::int64_t most_minor,
                                                const std::string& currency, const std::string& field);

// The forum is an active arbitrator, and independent of both sides.
[[nodiscard]] Result<void> check_forum_can_rule(Execution& execution, const proto::DisputeState& dispute);
// Whether the forum is late or cannot rule, so that a regulator can replace it.
[[nodiscard]] bool has_forum_failed(Execution& execution, const proto::DisputeState& dispute);
// An active regulator of the exchange that is not a side.
[[nodiscard]] bool is_dispute_regulator(Execution& execution, const std::string& oid,
                                        const proto::DisputeState& dispute);
// Whether this regulator can rule now.
[[nodiscard]] bool can_rule_instead(Execution& execution, const std::string& oid,
                                    const proto::DisputeState& dispute);

[[nodiscard]] Result<void> agree_on_price(Execution& execution, const proto::DisputeAgree& body);
[[nodiscard]] Result<void> rule_on_dispute(Execution& execution, const proto::DisputeRule& body);

}  // namespace circula::ledger
