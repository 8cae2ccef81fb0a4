// A bank statement for one account and currency, whatever file it came from.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "readers/tables/cell_date.h"
#include "readers/tables/reading.h"

namespace circula::cli::bank {

using tables::Day;
using tables::DayRange;

// Extends `range` to include `day`.
void widen(std::optional<DayRange>& range, Day day);

struct Line {
  std::size_t row = 0;  // in camt, the number of the entry
  Day day = 0;
  std::int64_t amount_minor = 0;        // credits are positive
  std::vector<std::string> references;  // the ledger may have any of them
};

// A balance that does not follow from the previous balance and the lines between them.
struct BalanceGap {
  std::size_t row = 0;
  std::int64_t stated_minor = 0;
  std::int64_t computed_minor = 0;
};

struct Balances {
  std::int64_t opening_minor = 0;
  std::int64_t closing_minor = 0;
};

struct MemberBalance {
  std::size_t row = 0;
  std::string member;
  std::int64_t balance_minor = 0;
};

struct Statement {
  std::vector<Line> lines;         // booked and not zero
  std::optional<DayRange> period;  // if the file states one; it includes every line
  std::optional<Balances> balances;
  std::vector<BalanceGap> gaps;
  tables::Reading reading;
  bool is_ledger_export = false;       // dated by posting date instead of value date
  std::vector<MemberBalance> members;  // instead of lines, for an exchange's list of balances
};

// A line, a balance (with the amount 0), or a line and the balance after it.
struct Item {
  Line line;
  std::optional<std::int64_t> balance_minor;
};
// Sets lines, balances and gaps from items in chronological order. Throws Refusal.
void set_items(Statement& statement, const std::vector<Item>& items);

// Returns the word_key() of the account to read, out of those that the file names. Throws Refusal.
[[nodiscard]] std::string choose_account(const std::vector<std::string>& named, const std::string& wanted);

}  // namespace circula::cli::bank
