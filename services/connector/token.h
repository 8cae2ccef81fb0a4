// Access tokens: JWTs that a recipient signs with its own key (docs/reference/connector.md, "Tokens").
#pragma once

#include <string>
#include <string_view>

#include "services/common/jwt.h"

namespace circula::cli::connector {

using ledger::Seconds;
using service::chain_of;
using service::wall_seconds;

enum class Scope : std::uint8_t { kAccess, kLink, kRevoke, kPublish, kKeys };
[[nodiscard]] Seconds longest_lifetime(Scope scope);

struct Token {
  std::string subject;  // "ct-…", "gr-…" or "sh-…"; of Scope::kPublish, "pd-…" or the seller's code
  Scope scope = Scope::kAccess;
  Seconds issued_s = 0, expires_s = 0;
  Seconds before_s = 0;  // only of Scope::kRevoke
  crypto::PublicKey key{};
  std::string host = {};           // only of Scope::kPublish: the connector's origin
  std::string id = {}, name = {};  // only of a named API key
  friend bool operator==(const Token&, const Token&) = default;
};

// Ignores `token.key`.
[[nodiscard]] Result<std::string> sign_token(const Token& token, const crypto::Digest& chain_id,
                                             const ledger::KeyHandle& key);
// Checks the form, the chain and the signature, none of which changes with time. E_SESSION, which never quotes the text.
[[nodiscard]] Result<Token> verify_token(std::string_view text, const crypto::Digest& chain_id);
// E_SESSION.
[[nodiscard]] Result<void> check_usable(const Token& token, Scope scope, Seconds now_s);

}  // namespace circula::cli::connector
