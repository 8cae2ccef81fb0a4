#include "node/api/operator_token.h"

#include <algorithm>
#include <array>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"

namespace circula::node::api {
namespace {

constexpr std::string_view kOpenRoutes[] = {"/metrics", "/v1/peers"};

}  // namespace

std::filesystem::path operator_token_path(const std::filesystem::path& data_dir) {
  return data_dir / "operator.token";
}

ledger::Result<std::string> renew_operator_token(const std::filesystem::path& data_dir) {
  std::array<std::uint8_t, 32> secret{};
  crypto::random_bytes(secret);
  std::string token = crypto::to_hex(secret);
  CIRCULA_TRY(ledger::write_file_durably(ledger::system_disk(), operator_token_path(data_dir),
                                         crypto::as_bytes(token)));
  return token;
}

void require_operator_token(Route& route, const std::string& token) {
  if (route.visibility.value != Visibility::operator_ || std::ranges::count(kOpenRoutes, route.pattern) != 0)
    return;
  route.errors.push_back(ledger::Code::E_SESSION);
  // Digests are compared, so that the time of a comparison reveals nothing about the token.
  route.handler = [expected = crypto::sha256(token), handler = std::move(route.handler)](Request request,
                                                                                         Respond respond) {
    const std::string_view given = request.bearer_token().value_or("");
    if (!given.empty() && crypto::sha256(given) == expected)
      return handler(std::move(request), std::move(respond));
    respond(Response::problem(
        ledger::error(
            ledger::Code::E_SESSION,
            "this path requires the bearer token in operator.token in the node's data directory; run "
            "commands as the node's user, with --config node.toml"),
        request.trace));
  };
}

}  // namespace circula::node::api
