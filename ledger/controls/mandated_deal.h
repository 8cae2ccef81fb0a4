// The deal that an ORDER, CONTRACT, DELIVERY or ACCEPTANCE record refers to or would create, as a mandate sees it.
#pragma once

#include "ledger/format/envelope.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

struct MandatedDeal {
  ShortId id{};
  std::string order = {};  // the purchase order of a contract at an exchange
  std::string buyer = {};
  std::string seller = {};  // empty while any holder of right O can accept the order
  std::string product = {};
  std::string currency = {};
  std::int64_t total_minor = 0;   // for an amendment, the larger of both totals
  std::int64_t charge_minor = 0;  // the new commitment, which counts towards the total limit
  std::string forum = {};         // of a contract at an exchange
  std::string approver = {};      // the exchange, if the record changes a contract on behalf of its payees
};

// Empty if the record identifies no deal. Amounts come from the body, which the record's own rule validates later.
// REQUIRES: the record is of one of the four types.
[[nodiscard]] std::optional<MandatedDeal> mandated_deal(Execution& execution, const proto::Record& record);

}  // namespace circula::ledger
