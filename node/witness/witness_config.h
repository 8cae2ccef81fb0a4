// One entry of the `witnesses` setting.
#pragma once

#include <string>
#include <string_view>

#include "crypto/note.h"
#include "ledger/values/outcome.h"

namespace circula::node {

inline constexpr std::size_t kWitnessesMax = 8;
// In a request, selects all of a node's witnesses.
inline constexpr std::string_view kAllWitnesses = "all";

struct WitnessConfig {
  crypto::VerifierKey key;  // its name identifies the witness in requests, metrics and the log
  std::string server;       // "https://witness.example.org:8443"
  std::string prefix;       // the path, without a final slash

  friend bool operator==(const WitnessConfig&, const WitnessConfig&) = default;
};

// Both return E_CONFIG.
[[nodiscard]] ledger::Result<crypto::VerifierKey> parse_witness_key(std::string_view text);
[[nodiscard]] ledger::Result<WitnessConfig> parse_witness(std::string_view key, const std::string& url);

}  // namespace circula::node
