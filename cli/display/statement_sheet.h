// A statement for people: the total first, what it is made of, and each line in words. It is made from the
// rows of one history, of an organisation's income or of an account, whether a node or a file proved them.
//
// Ids stay ids in the sheet, and whoever writes it for people brings their names. Pure functions; any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "ledger/format/json_view.h"
#include "ledger/proof/bundle.h"
#include "ledger/proof/statement_rows.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

struct SheetLine {
  std::uint64_t entry = 0;      // of the log
  std::uint64_t posted_ms = 0;  // 0: only the period is known
  ledger::Seconds sold = 0;     // of income: the time of the sale; the last second of a closed period
  bool late = false;            // the sale lies in an earlier month than the posting
  std::int64_t amount_minor = 0;
  std::int64_t balance_minor = 0;  // after this line
  std::string where;               // of income "paid", "reported" or "suspense"; of an account "in" or "out"
  std::string kind;                // what this total is made of: "sales", "refunds"
  std::string what;                // "share", "payout ordered"
  std::string product;             // pd-… or as-…
  std::string party;               // oid: the buyer, or the owner of the account on the other side
  std::string exchange;            // oid; of reported income empty
  std::string reference;           // ev-…, ct-…, po-…, or the beginning of a record's id
  std::string contract;            // ct-… or empty
  std::string agreement;           // ag-…@version
  UserMessage place;               // in the sale's cascade: "node 0.0 step 3"
};

// Lines of the same `where` and `kind`.
struct SheetTotal {
  std::string where;
  std::string kind;
  std::int64_t amount_minor = 0;
  std::size_t lines = 0;
};

// opening + lines = closing, and the totals sum to the lines.
struct StatementSheet {
  std::string account;   // "avail", "susp", "claw", "due", "bank", "fund"; empty: income
  std::string owner;     // oid
  std::string exchange;  // oid, of an account
  std::string currency;
  std::optional<ledger::Period> period;  // none: everything
  std::int64_t opening_minor = 0;
  std::int64_t closing_minor = 0;
  std::vector<SheetTotal> totals;  // those of one `where` stand together
  std::vector<SheetLine> lines;

  [[nodiscard]] std::int64_t change_minor() const { return closing_minor - opening_minor; }
  // Whether the account records debts, in either direction.
  [[nodiscard]] bool is_debt() const { return account == "claw" || account == "due"; }
};

// Whether the history of this subject is a statement: income/<oid>/<currency> or account/….
[[nodiscard]] bool has_sheet(std::string_view subject);

// Rows that follow each other; they may begin before the period, and give its opening. Everything sold gets the
// prefix of a product. E_PROOF names a row that does not fit.
// REQUIRES has_sheet(subject).
[[nodiscard]] ledger::Result<StatementSheet> make_sheet(std::string_view subject,
                                                        std::span<const ledger::StatementRow> rows,
                                                        const std::optional<ledger::Period>& period);

// What a good bundle says, without a node: nothing unless it proves a period or all of such a history.
[[nodiscard]] ledger::Result<std::optional<StatementSheet>> sheet_of(const ledger::Bundle& bundle,
                                                                     const ledger::BundleFacts& facts);

// How an organisation (its oid) or an object ("pd-…") is called in a sentence, or the id itself. What others
// wrote is quoted already (quoted_text.h).
using NameOf = std::function<std::string(const std::string& id)>;

// REQUIRES four digits, and a quarter from 1 to 4.
[[nodiscard]] ledger::Period quarter_of(const std::string& year, unsigned quarter);
// "2023-05", "2023-Q2", "2023-05-01 to 2023-05-14", or two times; "all time" without a period.
[[nodiscard]] std::string period_name(const std::optional<ledger::Period>& period);

}  // namespace circula::cli
