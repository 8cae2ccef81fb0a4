// The lines by which a trust policy requires outside witnesses as well as the voters:
//
//   witness outside:NAME KEY
//   group witnesses THRESHOLD outside:NAME...
//   group witnessed 2 finality witnesses
//   quorum witnessed
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "crypto/policy.h"

namespace circula::cli {

inline constexpr std::string_view kWitnessGroup = "witnesses";

struct RequiredWitnesses {
  std::vector<crypto::VerifierKey> keys;  // empty: none are required
  std::size_t threshold = 0;
};

[[nodiscard]] RequiredWitnesses required_witnesses(const crypto::Policy& policy);
// Replaces the policy's outside witnesses. Without keys, returns the policy unchanged.
[[nodiscard]] crypto::Policy with_witnesses(crypto::Policy policy, const RequiredWitnesses& required);
// The query parameters that ask a node for these cosignatures.
[[nodiscard]] std::string witness_query(const RequiredWitnesses& required);

// When the checkpoint became final, by the voters' clocks. Outside witnesses are ignored, so that a document has the
// same text under a policy without them.
[[nodiscard]] std::uint64_t final_at_s(const crypto::AcceptedCheckpoint& checkpoint);

}  // namespace circula::cli
