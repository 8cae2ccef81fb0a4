#include "cli/connector/token.h"

#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>

#include "cli/client/node_client.h"
#include "cli/connector/deal.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/runtime/clock.h"

namespace circula::cli::connector {
namespace {

constexpr std::string_view kTokenType = "circula-access+jwt";
constexpr std::string_view kScopeNames[] = {"access", "link", "revoke"};

std::string_view scope_name(Scope scope) { return kScopeNames[static_cast<std::size_t>(scope)]; }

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

Result<Seconds> time_claim(const boost::json::object& claims, std::string_view name) {
  const boost::json::value* value = claims.if_contains(name);
  if (value != nullptr && value->is_int64() && value->get_int64() >= 0 &&
      value->get_int64() <= ledger::kTimeMax)
    return value->get_int64();
  return error(Code::E_SESSION,
               fmt::format("the token's {} must be a whole number of seconds since 1970", name));
}

// RFC 7519 allows one audience or a list.
bool names_audience(const boost::json::object& claims, const std::string& chain) {
  return text_at(claims, "aud") == chain ||
         std::ranges::count(array_at(claims, "aud"), boost::json::value(chain)) != 0;
}

Result<Token> token_of_claims(const boost::json::object& claims) {
  Token token{text_at(claims, "sub")};
  if (!deal_key(token.subject))
    return error(Code::E_SESSION,
                 "the token's sub must be the full id of a contract, licence or sharing request");
  const auto* const scope = std::ranges::find(kScopeNames, text_at(claims, "scope"));
  if (scope == std::end(kScopeNames))
    return error(Code::E_SESSION, "the token's scope must be access, link or revoke");
  token.scope = static_cast<Scope>(scope - kScopeNames);
  CIRCULA_TRY(token.issued_s, time_claim(claims, "iat"));
  CIRCULA_TRY(token.expires_s, time_claim(claims, "exp"));
  if (token.expires_s - token.issued_s > longest_lifetime(token.scope))
    return error(Code::E_SESSION, fmt::format("a token of the scope {} can last at most {} seconds", *scope,
                                              longest_lifetime(token.scope)));
  if (claims.contains("nbf") && signed_at(claims, "nbf") > token.issued_s)
    return error(Code::E_SESSION, "the token's nbf must not be after its iat");
  if (token.scope != Scope::kRevoke) return token;
  CIRCULA_TRY(token.before_s, time_claim(claims, "before"));
  return token;
}

}  // namespace

Seconds longest_lifetime(Scope scope) {
  constexpr Seconds kLifetimes[] = {366 * ledger::kSecondsPerDay, ledger::kSecondsPerDay, 300};
  return kLifetimes[static_cast<std::size_t>(scope)];
}

Seconds wall_seconds() { return static_cast<Seconds>(node::wall_ms() / 1000); }

Result<crypto::Digest> chain_of(const Home& home) {
  if (const auto chain_id = crypto::fixed_from_hex<crypto::Digest>(home.settings.chain_id)) return *chain_id;
  return error(Code::E_CHAIN, "this home has no chain id; set it with `circula context set --chain HEX`");
}

Result<std::string> sign_token(const Token& token, const crypto::Digest& chain_id,
                               const ledger::KeyHandle& key) {
  boost::json::object claims{{"aud", crypto::to_hex(chain_id.view())},
                             {"sub", token.subject},
                             {"scope", scope_name(token.scope)},
                             {"iat", token.issued_s},
                             {"exp", token.expires_s}};
  if (token.scope == Scope::kRevoke) claims["before"] = token.before_s;
  const std::string input =
      encoded_part(
          {{"alg", "EdDSA"}, {"typ", kTokenType}, {"kid", crypto::to_hex(key.public_key().view())}}) +
      "." + encoded_part(claims);
  CIRCULA_TRY(const auto signature, key.sign(crypto::as_bytes(input)));
  return input + "." + crypto::to_base64url(signature.view());
}

Result<Token> verify_token(std::string_view text, const crypto::Digest& chain_id) {
  if (text.size() > kTokenBytesMax)
    return error(Code::E_SESSION, fmt::format("the token is longer than {} bytes", kTokenBytesMax));
  if (std::ranges::count(text, '.') != 2) return malformed_token();
  const std::size_t first = text.find('.'), second = text.rfind('.');
  CIRCULA_TRY(const auto header, decoded_part(text.substr(0, first)));
  if (text_at(header, "alg") != "EdDSA" || text_at(header, "typ") != kTokenType || header.contains("crit"))
    return error(Code::E_SESSION,
                 "the token must have the alg EdDSA, the typ circula-access+jwt and no crit");
  const auto key = crypto::fixed_from_hex<crypto::PublicKey>(text_at(header, "kid"));
  if (!key) return error(Code::E_SESSION, "the token's kid must be a public key in lower-case hexadecimal");
  const auto signature =
      crypto::to_fixed<crypto::Signature>(crypto::from_base64url(text.substr(second + 1)), "signature");
  if (!signature) return malformed_token();
  CIRCULA_TRY(const auto claims, decoded_part(text.substr(first + 1, second - first - 1)));
  if (!names_audience(claims, crypto::to_hex(chain_id.view())))
    return error(Code::E_SESSION, "the token is for another chain");
  CIRCULA_TRY(auto token, token_of_claims(claims));
  const crypto::VerifyJob job{*key, crypto::as_bytes(text.substr(0, second)), *signature};
  if (!crypto::verify_batch({&job, 1}).front())
    return error(Code::E_SESSION, "the token's signature is not valid");
  token.key = *key;
  return token;
}

Result<void> check_usable(const Token& token, Scope scope, Seconds now_s) {
  if (token.scope != scope)
    return error(Code::E_SESSION, fmt::format("this request requires a token of the scope {}, not {}",
                                              scope_name(scope), scope_name(token.scope)));
  if (now_s >= token.expires_s)
    return error(Code::E_SESSION,
                 fmt::format("the token expired at {}", ledger::format_time(token.expires_s)));
  if (std::max(token.issued_s, token.before_s) > now_s + kClockSkewSeconds)
    return error(Code::E_SESSION,
                 "the token is dated in the future; correct the clock of the computer that made it");
  return {};
}

}  // namespace circula::cli::connector
