// Who has signed what no record could decide: a recovery (recovery.h), and the upgrade from rules 1
// (membership.h). Judged by the keys and organisations that the executed ledger has.
// Threads: rules_officers() and check_agreed_rules() may be called from any. While a block executes they may see
// some of what it changes; so a node judges the step itself when everything before it is executed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "ledger/ledger.h"

namespace circula::ledger {

// The organisations whose officers have signed, by the state that `ledger` has. E_SIG; E_POLICY when a key is
// no officer's of an organisation that runs a node, or both are of the same one, unless may_recover_alone().
[[nodiscard]] Result<std::vector<std::string>> recovery_officers(const Ledger& ledger, std::uint64_t height,
                                                                 const Digest& parent,
                                                                 const proto::Configuration& configuration);

// Who signs a step to new rules: two thirds of the voters, and every regulator with a veto.
struct RulesOfficers {
  std::vector<std::string> voters;      // organisations that run one; so often as they run voters
  std::vector<std::string> regulators;  // with a veto, and active
  std::vector<std::string> agreed;      // organisations whose officers have signed, ascending

  [[nodiscard]] bool has_agreed(const std::string& organisation) const;
  [[nodiscard]] std::size_t voters_agreed() const;
  [[nodiscard]] std::size_t voters_needed() const;
  // E_QUORUM, E_POLICY: who is missing.
  [[nodiscard]] Result<void> are_enough() const;
};
// Keys that are no valid officer's count for nothing. E_SIG.
[[nodiscard]] Result<RulesOfficers> rules_officers(const Ledger& ledger, const proto::RulesInForce& rules);

// Whether the chain may go over to these rules in a block of this time, as officers have agreed: what
// rules_officers() finds; E_STATE, E_FORMAT, E_TOO_SOON, E_EXPIRED.
[[nodiscard]] Result<void> check_agreed_rules(const Ledger& ledger, const proto::RulesInForce& rules,
                                              std::uint64_t time_ms);

}  // namespace circula::ledger
