#include "cli/records/payout_freeze.h"

#include <fmt/core.h>

#include "cli/client/node_client.h"
#include "ledger/money/frozen.h"

namespace circula::cli {

std::string payout_freeze_warning(const WordedBody& payout) {
  if (text_at(payout.fields(), "status") != "ordered") return {};
  const ledger::Venue venue{text_at(payout.fields(), "exchange"), text_at(payout.fields(), "currency")};
  const WordedBody frozen = payout.told("frozen/" + text_at(payout.fields(), "payee"));
  for (std::size_t at = 0; at < array_at(frozen.fields(), "accounts").size(); ++at) {
    const WordedBody order = frozen.item("accounts", at);
    ledger::proto::FrozenAccounts accounts;
    accounts.set_exchange(text_at(order.fields(), "exchange"));
    accounts.set_currency(text_at(order.fields(), "currency"));
    if (!ledger::covers(accounts, venue)) continue;
    return fmt::format(
        "the payee's account is FROZEN by regulatory order {} of {}; consult the regulator before "
        "transferring the money",
        order.code("reg_order"), order.organisation("regulator"));
  }
  return {};
}

}  // namespace circula::cli
