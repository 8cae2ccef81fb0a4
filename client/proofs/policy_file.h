// Renews the file of a trust policy from a proof of the voters. Two kinds of file are kept beside it:
//   FILE.until-SIZE        an earlier policy, for checkpoints of at most SIZE entries
//   FILE.recovery-HEIGHT   a recovery that the user has accepted, which every later proof of the voters passes through
//
// Thread rule: any thread and process.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>

#include "client/nodes/witness_policy.h"
#include "node/chain/voters_file.h"

namespace circula::cli {

inline constexpr std::string_view kEarlierPolicy = ".until-", kAcceptedRecovery = ".recovery-";

// The paths of one kind, by their numbers.
[[nodiscard]] std::map<std::uint64_t, std::string> kept_beside(const std::string& path,
                                                               std::string_view kind);

[[nodiscard]] ledger::Result<ledger::AcceptedRecoveries> read_recovery_files(
    const ledger::Genesis& genesis, std::span<const std::string> paths);
[[nodiscard]] std::vector<std::string> kept_recoveries(const std::string& path);
[[nodiscard]] ledger::Result<void> keep_recoveries(const std::string& path,
                                                   std::span<const std::string> files);

// The comments at the top of a policy file, which name its chain.
[[nodiscard]] std::string policy_header(const std::string& text);
[[nodiscard]] std::optional<std::string> chain_named_by(const std::string& text);

struct VoterHistory {
  ledger::Genesis genesis;
  node::ProvenVoters proven;

  [[nodiscard]] crypto::Policy policy_of(const ledger::proto::Configuration& voters,
                                         const RequiredWitnesses& witnesses) const;
  // The file for the current voters.
  [[nodiscard]] std::string policy_text(const RequiredWitnesses& witnesses) const;
  // Whether the policy was renewed from a longer log of this chain. The node is then behind, or tries to bring back
  // former voters.
  [[nodiscard]] bool ends_before(const std::string& text) const;
  // Whether the policy is that of the current or earlier voters, unedited.
  [[nodiscard]] bool includes(const crypto::Policy& policy) const;
};

// Replaces the policy that the history continues, and keeps it if the voters differ. E_PROOF for any other; E_FILE.
// `may_be_shorter`: the user accepts a recovery, which can shorten the log.
[[nodiscard]] ledger::Result<void> replace_policy(const std::string& path, const VoterHistory& history,
                                                  bool may_be_shorter = false);

}  // namespace circula::cli
