// The user's choices for reading a table (docs/reference/tables.md).
#pragma once

#include <map>
#include <set>
#include <string>

#include "client/result.h"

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

inline constexpr std::pair<const char*, std::string Options::*> kTextOptions[] = {
    {"sheet", &Options::sheet},
    {"encoding", &Options::encoding},
    {"hidden-rows", &Options::hidden_rows},
    {"date-order", &Options::date_order},
    {"decimal-mark", &Options::decimal_mark}};

// These return E_USAGE for an invalid setting.
[[nodiscard]] Result<void> check_utf8(std::string_view text);
[[nodiscard]] Result<void> check_options(const Options& options);
[[nodiscard]] Result<void> check_choice(std::string option, const std::string& value);
[[nodiscard]] Error invalid_option(std::string_view option, const UserMessage& expected,
                                   const std::string& found);

}  // namespace circula::cli::tables
