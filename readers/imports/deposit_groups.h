// Finds the unread columns that divide deposits into a few groups, and applies the saved answers about them. No word list
// knows every bank's way to mark a failed transfer.
#pragma once

#include "readers/imports/bank_layout.h"
#include "readers/imports/deposit_selection.h"

namespace circula::cli::importing {

// Whether only a person can tell what this cell of the status column means.
[[nodiscard]] bool is_unknown_status(const std::string& text, const tables::Options& options);

class DepositGroups {
 public:
  // Adds to `layout` the columns whose values a person has judged, which exempts them from the word lists.
  DepositGroups(tables::Sheet& sheet, tables::Layout& layout, const tables::Options& options,
                const std::vector<BankLayout>& saved);

  [[nodiscard]] bool excludes(const tables::Row& row) const;
  // Whether each of the row's statuses is empty, or known to mean success. review() asks only about deposits.
  [[nodiscard]] bool confirms(const tables::Row& row) const;

  // Notes the subtotals in `sheet.reading`. `faulty` are the rows that have a problem. If nobody can be asked, throws
  // Refusal instead of returning a question.
  [[nodiscard]] LayoutReview review(const std::vector<Transfer>& transfers,
                                    const std::set<std::size_t>& faulty, bool can_ask);

 private:
  struct UnreadColumn {
    std::size_t index;
    std::string heading;
    bool is_status, is_type;
    bool is_read = false;  // the status column itself, of which only the unknown terms need an answer
  };
  struct Group;

  [[nodiscard]] std::optional<bool> answer(const UnreadColumn& column, const std::string& value) const;
  [[nodiscard]] std::vector<Group> groups(const UnreadColumn& column, const std::vector<Transfer>& transfers,
                                          const std::set<std::size_t>& faulty, std::string_view reason) const;
  [[nodiscard]] std::string value_in(const UnreadColumn& column, const tables::Row& row) const;
  [[nodiscard]] bool may_be_status(const UnreadColumn& column, const std::vector<Group>& groups,
                                   bool divides) const;

  tables::Sheet& sheet_;
  const tables::Options& options_;
  BankLayout layout_;
  std::vector<UnreadColumn> columns_;
};

}  // namespace circula::cli::importing
