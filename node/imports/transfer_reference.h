// The text that accompanies a payout's bank transfer, and identifies the payout in a bank statement.
//
// A reference is "PO" and the first 16 characters of the payout's id in capitals. It fits a bank's purpose field of 20
// characters, and no spreadsheet reads it as a number. A payee can search for two ids with the same 80 bits, so a
// reference identifies a payout only if exactly one key has its prefix.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ledger/values/object_id.h"

namespace circula::node::imports {

[[nodiscard]] std::string transfer_reference(const ledger::ObjectId& payout);

struct QuotedPayout {
  std::string reference;
  std::string key_prefix;  // of the payout's subject, for Backend::subjects()
  friend bool operator==(const QuotedPayout&, const QuotedPayout&) = default;
};

// The distinct references in a UTF-8 text, in order. Case, full-width characters, spaces and hyphens are ignored, so a
// whole payout id is found too. A purchase order number can look the same, so the payout may not exist.
[[nodiscard]] std::vector<QuotedPayout> quoted_payouts(std::string_view text);

}  // namespace circula::node::imports
