// The trust policy of a chain: which checkpoints count as final, as the one file that a reader gets out of
// band.
//
//   log      <origin> with the log key of each voter: any one suffices
//   witness  node-<id> with the cosigning key of the voter, named <origin>/node/<id> in its lines
//   group    finality: finality_quorum of the witnesses; the quorum
//
// Thread rule: values.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "crypto/policy.h"
#include "ledger/format/genesis.h"
#include "ledger/proof/verdict.h"

namespace circula::ledger {

// The name in the signature lines of a voter's cosignatures.
[[nodiscard]] std::string cosigner_name(std::string_view origin, std::uint32_t node_id);

[[nodiscard]] crypto::Policy make_policy(std::string_view origin, const proto::Configuration& configuration,
                                         std::uint32_t finality_extra);
[[nodiscard]] crypto::Policy make_policy(const Genesis& genesis);
// policy.txt: the policy of genesis under two lines of comment that name the chain.
[[nodiscard]] std::string policy_file(const Genesis& genesis);
// With the voters of a later time.
[[nodiscard]] std::string policy_file(const Genesis& genesis, const proto::Configuration& voters);
[[nodiscard]] Result<crypto::Policy> read_policy(std::string_view text);  // E_TRUST

// The note with the lines of keys that the policy knows, each once, for files without slack. E_TRUST when
// the rest does not satisfy the policy.
[[nodiscard]] Result<std::string> strip_note(const crypto::Policy& policy, std::string_view signed_note);
// The number of signature lines whose keys the policy does not list; 0 for a malformed note.
[[nodiscard]] std::size_t unlisted_signatures(const crypto::Policy& policy, std::string_view signed_note);
// The last two steps of verifying a proof file: "checkpoint" (every signature of a listed key is valid and appears
// once; others are ignored, as c2sp.org/signed-note requires) and "quorum". Returns nothing if either fails.
[[nodiscard]] std::optional<crypto::AcceptedCheckpoint> verify_final_note(const crypto::Policy& policy,
                                                                          std::string_view signed_note,
                                                                          Verdict& verdict);

}  // namespace circula::ledger
