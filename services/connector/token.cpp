#include "services/connector/token.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/organisation_code.h"
#include "services/connector/deal.h"

namespace circula::cli::connector {
namespace {

constexpr std::string_view kTokenType = "circula-access+jwt";
constexpr std::string_view kScopeNames[] = {"access", "link", "revoke", "publish", "keys"};

std::string_view scope_name(Scope scope) { return kScopeNames[static_cast<std::size_t>(scope)]; }

Result<Token> token_of_claims(const service::Jwt& jwt) {
  const boost::json::object& claims = jwt.claims;
  Token token{text_at(claims, "sub")};
  const auto* const scope = std::ranges::find(kScopeNames, text_at(claims, "scope"));
  if (scope == std::end(kScopeNames))
    return error(Code::E_SESSION, "the token's scope must be access, link, revoke, publish or keys");
  token.scope = static_cast<Scope>(scope - kScopeNames);
  if (token.scope == Scope::kPublish) {
    token.host = text_at(claims, "host");
    if (!ledger::parse_object_id(ledger::ObjectKind::kProduct, token.subject) &&
        !ledger::check_oid(token.subject))
      return error(Code::E_SESSION, "the token's sub must be the full id of a product, or the seller's code");
  } else if (!deal_key(token.subject)) {
    return error(Code::E_SESSION,
                 "the token's sub must be the full id of a contract, licence or sharing request");
  }
  token.id = text_at(claims, "jti");
  token.name = text_at(claims, "name");
  token.issued_s = jwt.issued_s;
  token.expires_s = jwt.expires_s;
  if (token.expires_s - token.issued_s > longest_lifetime(token.scope))
    return error(Code::E_SESSION, UserMessage("a token of the scope {} can last at most {} seconds", *scope,
                                              longest_lifetime(token.scope)));
  if (token.scope != Scope::kRevoke) return token;
  CIRCULA_TRY(token.before_s, jwt.time("before"));
  return token;
}

}  // namespace

Seconds longest_lifetime(Scope scope) {
  constexpr Seconds kLifetimes[] = {366 * ledger::kSecondsPerDay, ledger::kSecondsPerDay, 300, 3600, 300};
  return kLifetimes[static_cast<std::size_t>(scope)];
}

Result<std::string> sign_token(const Token& token, const crypto::Digest& chain_id,
                               const ledger::KeyHandle& key) {
  boost::json::object claims{{"aud", crypto::to_hex(chain_id.view())},
                             {"sub", token.subject},
                             {"scope", scope_name(token.scope)},
                             {"iat", token.issued_s},
                             {"exp", token.expires_s}};
  if (token.scope == Scope::kRevoke) claims["before"] = token.before_s;
  if (token.scope == Scope::kPublish) claims["host"] = token.host;
  return service::sign_jwt(kTokenType, claims, key);
}

Result<Token> verify_token(std::string_view text, const crypto::Digest& chain_id) {
  CIRCULA_TRY(const auto jwt, service::verify_jwt(kTokenType, text));
  if (!jwt.is_for(crypto::to_hex(chain_id.view())))
    return error(Code::E_SESSION, "the token is for another chain");
  CIRCULA_TRY(auto token, token_of_claims(jwt));
  token.key = jwt.key;
  return token;
}

Result<void> check_usable(const Token& token, Scope scope, Seconds now_s) {
  if (token.scope != scope)
    return error(Code::E_SESSION, UserMessage("this request requires a token of the scope {}, not {}",
                                              scope_name(scope), scope_name(token.scope)));
  return service::check_period(std::max(token.issued_s, token.before_s), token.expires_s, now_s);
}

}  // namespace circula::cli::connector
