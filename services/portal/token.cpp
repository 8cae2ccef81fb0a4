#include "services/portal/token.h"

#include "crypto/try.h"

namespace circula::cli::portal {
namespace {

constexpr std::string_view kPortalTokenType = "circula-portal+jwt";

}  // namespace

Result<std::string> sign_token(const std::string& origin, const ledger::KeyHandle& key) {
  const Seconds now_s = service::wall_seconds();
  return service::sign_jwt(kPortalTokenType,
                           {{"aud", origin}, {"iat", now_s}, {"exp", now_s + kTokenLifetimeMax}}, key);
}

Result<crypto::PublicKey> signer_of_token(std::string_view text) {
  CIRCULA_TRY(const auto jwt, service::verify_jwt(kPortalTokenType, text));
  return jwt.key;
}

Result<service::Jwt> verify_token(std::string_view text, const std::string& origin, Seconds now_s) {
  CIRCULA_TRY(const auto jwt, service::verify_jwt(kPortalTokenType, text));
  if (!jwt.is_for(origin)) return error(Code::E_SESSION, UserMessage("the token's aud must be {}", origin));
  if (jwt.expires_s - jwt.issued_s > kTokenLifetimeMax)
    return error(Code::E_SESSION,
                 UserMessage("a portal token can last at most {} seconds", kTokenLifetimeMax));
  CIRCULA_TRY(service::check_period(jwt.issued_s, jwt.expires_s, now_s));
  return jwt;
}

}  // namespace circula::cli::portal
