// A payee's sales that are accepted but not settled. Only the number of each agreement's open contracts can be proven,
// because a contract's proof would disclose its buyer.
#pragma once

#include <boost/json/object.hpp>

#include "cli/shell/command.h"
#include "client/nodes/names.h"
#include "crypto/policy.h"

namespace circula::cli {

struct UnsettledSales {
  boost::json::object json;  // the node's response; empty if it gave none
  std::string text;          // empty if there is nothing to report
};

// E_PROOF if the node lists another number of contracts than it proves. A node that gives no list is no error, because
// the statement of income does not depend on it.
[[nodiscard]] Result<UnsettledSales> unsettled_sales(Names& names, const std::string& payee,
                                                     const crypto::Policy* policy);

}  // namespace circula::cli
