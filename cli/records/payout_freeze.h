// Warns the settlement bank about an open payout from an account that a regulator has since frozen.
#pragma once

#include <string>

#include "cli/records/worded_body.h"

namespace circula::cli {

// `payout` holds the fields of the payout subject. Empty if it has ended or its account is not frozen.
[[nodiscard]] std::string payout_freeze_warning(const WordedBody& payout);

}  // namespace circula::cli
