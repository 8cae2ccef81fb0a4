#include "services/common/jwt.h"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/json.hpp>

#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/runtime/clock.h"

namespace circula::cli::service {
namespace {

std::string_view jwt_algorithm(crypto::Scheme scheme) {
  return scheme == crypto::Scheme::kSm2 ? "SM2" : "EdDSA";
}

// RFC 9864 replaces EdDSA with Ed25519.
bool names_algorithm(const std::string& name, std::string_view algorithm) {
  return name == algorithm || (name == "Ed25519" && algorithm == "EdDSA");
}

// A media type, whose prefix is optional (RFC 7515, 4.1.9).
bool names_type(std::string name, std::string_view type) {
  boost::to_lower(name);
  return name == type || name == "application/" + std::string(type);
}

std::string encoded_part(const boost::json::object& part) {
  return crypto::to_base64url(crypto::as_bytes(boost::json::serialize(part)));
}

Error malformed_token() {
  return error(Code::E_SESSION, "the token is not a well-formed JWT; check that it was copied completely");
}

Result<boost::json::object> decoded_part(std::string_view text) {
  const auto bytes = crypto::from_base64url(text);
  if (!bytes) return malformed_token();
  boost::system::error_code failed;
  boost::json::value value = boost::json::parse(crypto::as_text(*bytes), failed);
  if (failed || !value.is_object()) return malformed_token();
  return std::move(value.get_object());
}

}  // namespace

Seconds wall_seconds() { return static_cast<Seconds>(node::wall_ms() / 1000); }

Result<crypto::Digest> chain_of(const Home& home) {
  if (const auto chain_id = crypto::fixed_from_hex<crypto::Digest>(home.settings.chain_id)) return *chain_id;
  return error(Code::E_CHAIN, "this home has no chain id; set it with `circula context set --chain HEX`");
}

// RFC 7519 allows one audience or a list.
bool Jwt::is_for(const std::string& audience) const {
  return text_at(claims, "aud") == audience ||
         std::ranges::count(array_at(claims, "aud"), boost::json::value(audience)) != 0;
}

Result<Seconds> Jwt::time(std::string_view claim) const {
  const boost::json::value* value = claims.if_contains(claim);
  const double seconds = value != nullptr && value->is_number() ? value->to_number<double>() : -1;
  if (seconds >= 0 && seconds <= static_cast<double>(ledger::kTimeMax)) return static_cast<Seconds>(seconds);
  return error(Code::E_SESSION, UserMessage("the token's {} must be a number of seconds since 1970", claim));
}

Result<std::string> sign_jwt(std::string_view type, const boost::json::object& claims,
                             const ledger::KeyHandle& key) {
  const std::string input = encoded_part({{"alg", jwt_algorithm(key.scheme())},
                                          {"typ", type},
                                          {"kid", crypto::to_hex(key.public_key().view())}}) +
                            "." + encoded_part(claims);
  CIRCULA_TRY(const auto signature, key.sign(crypto::as_bytes(input)));
  return input + "." + crypto::to_base64url(signature.view());
}

Result<Jwt> verify_jwt(std::string_view type, std::string_view text, Expires expires) {
  if (text.size() > kTokenBytesMax)
    return error(Code::E_SESSION, UserMessage("the token is longer than {} bytes", kTokenBytesMax));
  if (std::ranges::count(text, '.') != 2) return malformed_token();
  const std::size_t first = text.find('.'), second = text.rfind('.');
  CIRCULA_TRY(const auto header, decoded_part(text.substr(0, first)));
  const auto signature = crypto::to_member_signature(crypto::from_base64url(text.substr(second + 1)));
  if (!signature) return malformed_token();
  const std::string_view algorithm = jwt_algorithm(signature->scheme());
  if (!names_algorithm(text_at(header, "alg"), algorithm) || !names_type(text_at(header, "typ"), type) ||
      header.contains("crit"))
    return error(Code::E_SESSION,
                 UserMessage("the token must have the alg {}, the typ {} and no crit", algorithm, type));
  const auto key = crypto::fixed_from_hex<crypto::PublicKey>(text_at(header, "kid"));
  if (!key) return error(Code::E_SESSION, "the token's kid must be a public key in lower-case hexadecimal");
  CIRCULA_TRY(auto claims, decoded_part(text.substr(first + 1, second - first - 1)));
  Jwt jwt{*key, std::move(claims)};
  CIRCULA_TRY(jwt.issued_s, jwt.time("iat"));
  CIRCULA_TRY(jwt.expires_s, expires == Expires::kNever ? ledger::kTimeMax : jwt.time("exp"));
  if (const auto start_s = jwt.time("nbf");
      (start_s ? *start_s : signed_at(jwt.claims, "nbf")) > jwt.issued_s)
    return error(Code::E_SESSION, "the token's nbf must not be after its iat");
  const crypto::VerifyJob job{*key, crypto::as_bytes(text.substr(0, second)), *signature};
  if (!crypto::verify_batch({&job, 1}).front())
    return error(Code::E_SESSION, "the token's signature is not valid");
  return jwt;
}

Result<void> check_period(Seconds issued_s, Seconds expires_s, Seconds now_s) {
  if (now_s >= expires_s)
    return error(Code::E_SESSION, UserMessage("the token expired at {}", ledger::format_time(expires_s)));
  if (issued_s > now_s + kClockSkewSeconds)
    return error(Code::E_SESSION,
                 "the token is dated in the future; correct the clock of the computer that made it");
  return {};
}

}  // namespace circula::cli::service
