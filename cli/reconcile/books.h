// The ledger's side of a reconciliation: an exchange's accounts in one currency, read from a node.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "cli/shell/shell.h"
#include "client/nodes/names.h"
#include "client/proofs/proven_answer.h"
#include "readers/statements/comparison.h"

namespace circula::cli::bank {

struct Books {
  Shell& shell;
  NodeClient& client;
  Names& names;
  std::string exchange;
  std::string currency;
  std::string member;  // if set, its available balance is compared instead of the bank account
};

struct ProvenAccount {
  LedgerAccount account;
  std::optional<ProvenAnswer> proof;  // none without a trust policy
};

// The account as compare() needs it for this period.
[[nodiscard]] Result<ProvenAccount> read_account(const Books& books, const DayRange& period);
// Available balances by organisation: at the end of the period, or now.
[[nodiscard]] Result<std::map<std::string, std::int64_t>> read_member_balances(
    const Books& books, const std::optional<DayRange>& period);

}  // namespace circula::cli::bank
