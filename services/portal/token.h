// Portal tokens: JWTs whose audience is one portal (docs/reference/portal.md, "Tokens").
#pragma once

#include "services/common/jwt.h"

namespace circula::cli::portal {

using ledger::Seconds;

inline constexpr Seconds kTokenLifetimeMax = 3600;

// Valid from now, for the longest lifetime.
[[nodiscard]] Result<std::string> sign_token(const std::string& origin, const ledger::KeyHandle& key);
// Checks only the signature. E_SESSION.
[[nodiscard]] Result<crypto::PublicKey> signer_of_token(std::string_view text);
// Its key need not be registered. E_SESSION.
[[nodiscard]] Result<service::Jwt> verify_token(std::string_view text, const std::string& origin,
                                                Seconds now_s);

}  // namespace circula::cli::portal
