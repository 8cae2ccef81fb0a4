// What the commands that submit a step for each of many contracts share.
#pragma once

#include "cli/shell/shell.h"
#include "client/drafts/contract_batch.h"

namespace circula::cli {

inline constexpr Option kBatchDryRun = {"--dry-run", "", "Show the result without submitting anything",
                                        Take::kFlag};
inline constexpr Option kBatchKey = {"--key", "KEY",
                                     "Use this key from the home as the author (name or public key)"};
inline constexpr Option kBatchSigner = {
    "--signer", "KEY", "Also sign with this key from the home: @org:usage or a public key", Take::kList};

struct ContractBatch {
  RecordInput record;  // with a placeholder body
  std::string schema;
  std::string summary = {};
  boost::json::object facts = {};
  std::string question = {};  // asked on a terminal, if the records cannot be taken back
  std::vector<ContractStep> steps = {};
};

// Sends the steps that pass a dry run, and prints the answer. Returns the exit code.
[[nodiscard]] Result<int> run_contract_batch(Shell& shell, Names& names, const Arguments& arguments,
                                             ContractBatch batch);

}  // namespace circula::cli
