// Tells the transactions of a bank's table from its totals, balances and notes, for `reconcile` and for
// `import deposits`.
#pragma once

#include <functional>

#include "readers/tables/layout.h"

namespace circula::cli::tables {

struct BankRow {
  std::string reason = {};        // why it is skipped; empty for a transaction or a stated balance
  std::string label = {};         // "opening" or "closing" for a stated balance
  const Cell* balance = nullptr;  // likewise
  bool is_summary = false;        // it belongs to a second table: a row of headings and a row of totals
};

[[nodiscard]] bool is_balance_label(const std::string& label);

class BankRows {
 public:
  struct Reader {
    // Returns whether it has found labels in a row, such as "Account: 123".
    std::function<bool(const Row&)> read_labels = {};
    // A reader that refuses a wrong total needs less evidence that a row is one.
    bool refuses_wrong_totals = false;
  };

  // `layout` has the vocabulary's roles.
  BankRows(const Sheet& sheet, const Layout& layout, std::vector<Column> references, Reader reader);

  // REQUIRES the rows in ascending order.
  [[nodiscard]] BankRow classify(const Row& row);

 private:
  [[nodiscard]] const Cell* figure(const Row& row, std::initializer_list<std::string_view> roles) const;
  [[nodiscard]] bool has_amount_text(const Row& row) const;
  [[nodiscard]] std::string label_of(const Row& row) const;
  [[nodiscard]] std::string undated_reason(const Row& row, bool has_reference) const;

  const Sheet& sheet_;
  const Layout& layout_;
  std::vector<Column> references_;
  Reader reader_;
  std::size_t summary_end_ = 0;
};

}  // namespace circula::cli::tables
