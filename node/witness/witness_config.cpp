#include "node/witness/witness_config.h"

#include <algorithm>

#include "crypto/try.h"
#include "node/http/http_client.h"
#include "node/http/redacted_url.h"

namespace circula::node {

ledger::Result<crypto::VerifierKey> parse_witness_key(std::string_view text) {
  auto key = crypto::VerifierKey::parse(text);
  if (!key) return ledger::error(ledger::Code::E_CONFIG, key.error().detail);
  if (key->type != crypto::SignatureType::kCosignature)
    return ledger::error(
        ledger::Code::E_CONFIG,
        UserMessage(
            "the key of {} has type 0x01; ask the witness's operator for its cosignature key, of type 0x04",
            key->name));
  if (key->name == kAllWitnesses || key->name.find(',') != std::string::npos)
    return ledger::error(
        ledger::Code::E_CONFIG,
        UserMessage("invalid witness name \"{}\": it must not be \"all\" or contain a comma", key->name));
  return std::move(*key);
}

ledger::Result<WitnessConfig> parse_witness(std::string_view key, const std::string& url) {
  CIRCULA_TRY(auto parsed, parse_witness_key(key));
  const std::size_t path = std::min(url.find('/', std::string_view("https://").size()), url.size());
  WitnessConfig witness{std::move(parsed), url.substr(0, path), url.substr(path)};
  if (witness.prefix.ends_with('/')) witness.prefix.pop_back();
  const bool is_path =
      std::ranges::all_of(witness.prefix, [](char c) { return c > ' ' && c <= '~' && c != '?' && c != '#'; });
  if (!is_path || !HttpClient::make({.url = witness.server}))
    return ledger::error(
        ledger::Code::E_CONFIG,
        UserMessage(
            "invalid witness URL \"{}\"; expected https://HOST[:PORT][/PATH], without credentials or a query",
            redacted_url(url)));
  return witness;
}

}  // namespace circula::node
