// The user's choices for reading a statement. All but the currency and the skipped rows form a profile, a JSON file
// that the web UI reads too (docs/guides/reconciliation.md).
#pragma once

#include <boost/json/fwd.hpp>
#include <map>
#include <set>
#include <string>

#include "cli/shell/command.h"

namespace circula::cli::bank {

struct ReadOptions {
  std::string currency = "CNY";
  std::map<std::string, std::string> columns;   // by role: a heading, "#3", or "" to ignore the role
  std::map<std::string, std::string> meanings;  // by cell text: a direction, a status or a currency code
  std::string date_order;
  std::string decimal_mark;
  std::string debit_sign;
  std::string account;
  std::string sheet;
  std::set<std::size_t> skip_rows;

  // The meaning of a cell in the vocabulary's "directions", "statuses" or "currencies"; empty if unknown.
  [[nodiscard]] std::string meaning(std::string_view table, std::string_view text) const;
};

// These return E_USAGE for an invalid setting. Command-line options override those of --profile.
[[nodiscard]] Result<ReadOptions> parse_profile(const boost::json::value& profile);
[[nodiscard]] Result<ReadOptions> read_options(const Arguments& arguments);

[[nodiscard]] boost::json::object profile_json(const ReadOptions& options);

}  // namespace circula::cli::bank
