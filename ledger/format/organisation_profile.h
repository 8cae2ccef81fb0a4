// What an organisation says of itself, in a genesis and in record 1 ORG.
#pragma once

#include <string>

#include "ledger/format/organisation.pb.h"
#include "ledger/values/outcome.h"

namespace circula::ledger {

inline constexpr std::size_t kProfileNameBytesMax = 120;

// What a profile's fields alone decide: E_FORMAT, E_PI_FIELD.
[[nodiscard]] Result<void> check_profile(std::uint32_t rules, const proto::OrgProfile& profile,
                                         const std::string& field);

}  // namespace circula::ledger
