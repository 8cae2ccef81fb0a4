// JWTs that a client signs with its own ledger key. Each service has a type of its own, so that none accepts another's.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <string_view>

#include "client/home/home.h"
#include "client/result.h"
#include "ledger/format/key_handle.h"
#include "ledger/values/calendar.h"

namespace circula::cli::service {

using ledger::Seconds;

inline constexpr std::size_t kTokenBytesMax = 1024;
// How far a client's clock may be ahead.
inline constexpr Seconds kClockSkewSeconds = 60;

// Tokens use the wall clock, even on a scripted chain.
[[nodiscard]] Seconds wall_seconds();

// E_CHAIN.
[[nodiscard]] Result<crypto::Digest> chain_of(const Home& home);

struct Jwt {
  crypto::PublicKey key;
  boost::json::object claims;
  Seconds issued_s = 0, expires_s = 0;

  [[nodiscard]] bool is_for(const std::string& audience) const;
  // Rounded down. E_SESSION.
  [[nodiscard]] Result<Seconds> time(std::string_view claim) const;
};

[[nodiscard]] Result<std::string> sign_jwt(std::string_view type, const boost::json::object& claims,
                                           const ledger::KeyHandle& key);
enum class Expires : std::uint8_t { kAtExp, kNever };
// Checks the form and the signature, which do not change with time. E_SESSION, which never quotes the text.
[[nodiscard]] Result<Jwt> verify_jwt(std::string_view type, std::string_view text,
                                     Expires expires = Expires::kAtExp);
// E_SESSION.
[[nodiscard]] Result<void> check_period(Seconds issued_s, Seconds expires_s, Seconds now_s);

}  // namespace circula::cli::service
