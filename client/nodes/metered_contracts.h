// An organisation's metered contracts in one month, as reported by the node.
#pragma once

#include <map>
#include <span>

#include "client/nodes/names.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

struct MeteredContract {
  std::string id;
  std::uint32_t milestone = 0;
  ledger::proto::ContractStatus status = {};  // of the milestone, as stored
  std::string seller = {}, buyer = {};
  ledger::Seconds signed_at = 0;
  std::string product = {}, currency = {};
};

// The wall clock, unless the ledger's clock is scripted.
[[nodiscard]] Result<ledger::Seconds> billing_time(Names& names);

// --month: "2026-03", "this" or "last", by ledger time. E_USAGE.
[[nodiscard]] Result<ledger::Period> billing_month(Names& names, const std::string& text);

// The metered milestone of a listed contract that falls due in the month.
[[nodiscard]] Result<std::optional<MeteredContract>> metered_in(const boost::json::object& subject,
                                                                ledger::Period month);

using MeteredVisitor =
    std::function<Result<void>(const MeteredContract&, const boost::json::object& subject)>;

// Visits the contracts on all pages of a list in order, on a second thread, while the next page loads.
[[nodiscard]] Result<void> each_metered_contract(NodeClient& client, const std::string& target,
                                                 ledger::Period month, const MeteredVisitor& visit);

// The client must be signed in. Without `only_open`, the work grows with every contract that the organisation ever had.
[[nodiscard]] Result<std::vector<MeteredContract>> own_metered_contracts(NodeClient& client,
                                                                         const std::string& own,
                                                                         ledger::Period month,
                                                                         bool only_open);

// The month's usage subjects, by contract id. Omits those that do not exist. The client must be signed in.
[[nodiscard]] Result<std::map<std::string, boost::json::object>> monthly_usages(
    NodeClient& client, std::span<const MeteredContract> contracts);

}  // namespace circula::cli
