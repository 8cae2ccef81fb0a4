// Rows of GET /v1/movements: the postings of an exchange's bank account, with the value date and the bank's reference
// from the records that caused them.
#pragma once

#include <boost/json/fwd.hpp>
#include <span>

#include "node/api/backend.h"

namespace circula::node::api {

// REQUIRES rows of the history of an account/bank/… subject.
[[nodiscard]] ledger::Result<boost::json::array> bank_movements(const Backend& backend,
                                                                std::span<const ledger::HistoryRow> rows);

}  // namespace circula::node::api
