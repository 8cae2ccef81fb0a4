// The user's choices for reading a table (docs/reference/tables.md).
#pragma once

#include <map>
#include <set>
#include <string>

#include "cli/shell/command.h"

namespace circula::cli::tables {

struct Options {
  std::map<std::string, std::string> columns;   // by role: a heading, "#3", or "" to ignore the role
  std::map<std::string, std::string> meanings;  // by text: a direction, a status, a currency code or "ignore"
  std::string sheet;
  std::string encoding;
  std::string hidden_rows;
  std::string date_order;
  std::string decimal_mark;
  std::set<std::size_t> skip_rows;

  // The meaning of a cell in the vocabulary's "directions", "statuses" or "currencies"; empty if unknown.
  [[nodiscard]] std::string meaning(std::string_view table, std::string_view text) const;
  [[nodiscard]] bool ignores(std::string_view text) const;
};

// These return E_USAGE for an invalid setting. read_options() overrides all settings but `columns`, whose names
// depend on the command.
[[nodiscard]] Result<void> read_options(const Arguments& arguments, Options& options);
[[nodiscard]] Result<void> read_pairs(const Arguments& arguments, std::string_view option,
                                      std::map<std::string, std::string>& pairs);
[[nodiscard]] Result<void> check_options(const Options& options);
[[nodiscard]] Result<void> check_choice(std::string option, const std::string& value);
[[nodiscard]] Error invalid_option(std::string_view option, const UserMessage& expected,
                                   const std::string& found);

}  // namespace circula::cli::tables
