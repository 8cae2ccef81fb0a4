// What the options of an application say of data.
#pragma once

#include <string_view>

#include "cli/records/record_kind.h"

namespace circula::cli {

inline constexpr Field kClaimedStandards = {"--standards", "CODES",
                                            "Claim conformity to standards, such as \"GB/T 36344-2018\"",
                                            "standards", Form::kCodes};

inline constexpr Field kApiEndpoint = {
    "--endpoint", "URL", "Address of an API, instead of --content; the ledger stores only its digest"};

// A salted digest uses the salt in PATH.salt, which is created if missing.
[[nodiscard]] Result<boost::json::object> digest_data_file(Making& making, const std::string& path,
                                                           bool salted);
// Adds to the body the digest and size of --content or the digest of --endpoint, and the sources.
[[nodiscard]] Result<void> describe_data(Making& making);
// The same below a name in the body.
[[nodiscard]] Result<void> describe_data_in(Making& making, std::string_view name);

}  // namespace circula::cli
