// The people of a deployment, and the approval policy that makes two of them sign for money.
//
// Invariant: the operator never has another person's private key. Only a pilot's home gets a finance key.
#pragma once

#include "cli/deploy/derived_files.h"
#include "cli/deploy/ledger_steps.h"
#include "cli/deploy/outside_check.h"

namespace circula::cli::deploy {

// Refuses the lines that contradict the chain, the home or an earlier description.
[[nodiscard]] Result<void> check_staff(const Deployment& deployment);
// Adds the described keys to the inventory. Returns whether it changed.
[[nodiscard]] Result<bool> remember_staff(Deployment& deployment);
// The list of people, and the record that registers each key that is not in the genesis.
void add_staff_files(const Deployment& deployment, DerivedFiles& files);

// What a new chain needs before its exchange can record deposits.
[[nodiscard]] std::vector<LedgerStep> first_staff_steps(const Deployment& deployment);
[[nodiscard]] Result<std::vector<LedgerStep>> staff_steps(NodeClient& client, const Deployment& deployment);
// How many people a deposit needs now. Nothing if the exchange is not its own settlement bank.
[[nodiscard]] Result<std::optional<Finding>> check_signatures(NodeClient& client,
                                                              const Deployment& deployment);

}  // namespace circula::cli::deploy
