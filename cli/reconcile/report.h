// The output of `circula reconcile`, as text and JSON. Scripts read the summary line and the names of the differences.
#pragma once

#include <boost/json.hpp>
#include <string>

#include "cli/reconcile/books.h"

namespace circula::cli::bank {

struct ComparedPeriod {
  DayRange days;
  std::string source;  // "option", "statement" or "lines"
};

class Report {
 public:
  explicit Report(const Books& books) : books_(books) {}

  void add_comparison(const Statement& statement, const Comparison& comparison, const ComparedPeriod& period);
  // `row` is 0 for a member that the file lacks.
  void add_member(std::size_t row, const std::string& oid, std::int64_t listed_minor,
                  std::int64_t ledger_minor);
  void add_skipped(const Statement& statement);
  void add_text(const std::string& text) { text_ += text; }

  // Prints the report. Returns E_FINDINGS if there is a difference other than "another reference".
  [[nodiscard]] Result<int> finish(const std::optional<ProvenAnswer>& proof);

 private:
  void add_period(const ComparedPeriod& period);
  void add_balances(const Statement& statement, const Comparison& comparison);
  void add_difference(const Difference& difference);
  void add_failure(const std::string& text, boost::json::object json);
  void add_movements(std::string_view field, const std::string& heading,
                     const std::vector<Posting>& movements);
  void add_warning(const std::string& text);
  [[nodiscard]] std::string money(std::int64_t minor) const;
  [[nodiscard]] std::string movement_text(const Posting& movement) const;

  const Books& books_;
  std::size_t agree_ = 0;
  std::size_t failures_ = 0;
  std::string text_;
  boost::json::array differences_;
  boost::json::object fields_;
};

}  // namespace circula::cli::bank
