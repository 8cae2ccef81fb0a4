// Compares a statement with the ledger's postings over one period. docs/guides/reconciliation.md specifies the matching.
//
// Invariants:
// 1. Every line and every movement of the period agrees, is a difference, or is a timing item.
// 2. If the closing balances differ, there is a difference other than "another reference".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "readers/statements/statement.h"

namespace circula::cli::bank {

struct Posting {
  std::uint64_t entry = 0;
  std::string id;  // of the deposit, payout or record; corrections have the id of their deposit
  Day posted = 0;
  Day day = 0;  // the value date of a deposit and its corrections; otherwise `posted`
  std::int64_t amount_minor = 0;
  std::string reference;  // digest of the bank's reference, in hex
  bool is_correction = false;
  std::string description;
};

// The balance at the start of first_posting_day(), and all postings since then.
struct LedgerAccount {
  std::int64_t opening_minor = 0;
  std::vector<Posting> postings;
};
[[nodiscard]] Day first_posting_day(const DayRange& period);

struct Difference {
  enum class Kind : std::uint8_t { kMissingInLedger, kMissingAtBank, kOtherAmount, kOtherReference };
  Kind kind{};
  std::optional<Line> line;
  std::optional<Posting> movement;  // including its corrections
};

struct Comparison {
  std::size_t agree = 0;                // lines
  std::size_t lines_outside = 0;        // of the period
  std::vector<Difference> differences;  // by date
  std::vector<Posting> timing;     // movements that the bank booked on the other side of a period boundary
  std::vector<Posting> unchecked;  // unmatched movements outside the period, but in its months
  std::optional<Balances> bank;
  Balances ledger;

  [[nodiscard]] bool opening_differs() const { return bank && bank->opening_minor != ledger.opening_minor; }
};

[[nodiscard]] Comparison compare(const Statement& statement, const LedgerAccount& account,
                                 const DayRange& period);

}  // namespace circula::cli::bank
