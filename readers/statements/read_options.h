// The user's choices for reading a statement. All but the currency and the skipped rows form a profile, a JSON file
// that the web UI reads too (docs/guides/reconciliation.md).
#pragma once

#include <boost/json/fwd.hpp>
#include <string>

#include "readers/tables/options.h"

namespace circula::cli::bank {

struct ReadOptions : tables::Options {
  std::string currency = "CNY";
  std::string debit_sign;
  std::string account;
};

// These return E_USAGE for an invalid setting.
[[nodiscard]] Result<ReadOptions> parse_profile(const boost::json::value& profile);
[[nodiscard]] Result<ReadOptions> validated(ReadOptions options);

[[nodiscard]] boost::json::object profile_json(const ReadOptions& options);

}  // namespace circula::cli::bank
