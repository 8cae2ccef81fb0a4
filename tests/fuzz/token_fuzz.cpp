// A connector's tokens: as they arrive, and as "HEADER\nCLAIMS" with a valid signature, which any stranger can make.
#include <cstdlib>

#include "crypto/encoding.h"
#include "services/connector/token.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace circula::crypto;
  using namespace circula::cli::connector;
  static const bool kIsReady = init().has_value();
  static const SigningKey kKey = SigningKey::from_seed(std::array<std::uint8_t, SigningKey::kSeedBytes>{});
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  if (!kIsReady || verify_token(text, {})) std::abort();

  const std::size_t end = std::min(text.find('\n'), size);
  const std::string input =
      to_base64url(as_bytes(text.substr(0, end))) + "." + to_base64url(as_bytes(text.substr(end)));
  auto token = verify_token(input + "." + to_base64url(kKey.sign(input).view()), {});
  if (!token) return 0;
  (void)check_usable(*token, token->scope, 1'800'000'000);
  token->id = token->name = "";  // sign_token() writes neither
  const auto again = verify_token(sign_token(*token, {}, kKey).value(), {});
  if (!again || *again != *token || token->expires_s - token->issued_s > longest_lifetime(token->scope))
    std::abort();
  return 0;
}
