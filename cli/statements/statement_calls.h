// The calls behind the income of a statement: from each revenue event to its bill, its count and its tariff.
#pragma once

#include <boost/json/array.hpp>

#include "cli/statements/proven_statement.h"
#include "ledger/market/tariff.pb.h"
#include "ledger/trade/bill.pb.h"

namespace circula::cli {

struct MeteredIncome {
  std::string event;  // ev-…
  std::string product;
  std::string bill_key;  // bill/ct-…/<n>
  ledger::proto::BillState bill;
  ledger::proto::Tariff tariff = {};
  std::int64_t income_minor = 0;  // the statement's lines of this event
};

// Reads three histories per revenue event, and verifies them if there is a policy. Omits events without a count.
[[nodiscard]] Result<std::vector<MeteredIncome>> metered_income(NodeClient& client,
                                                                const ProvenStatement& statement,
                                                                const crypto::Policy* policy);

[[nodiscard]] boost::json::array metered_income_json(std::span<const MeteredIncome> events);
[[nodiscard]] std::string metered_income_text(std::span<const MeteredIncome> events, const NameOf& name_of);

}  // namespace circula::cli
