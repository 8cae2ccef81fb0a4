// Submits one step for each of many contracts.
//
// It keeps no outbox and no receipts: the ledger accepts a final count or a settlement only once, and repeating a
// running total changes nothing. After an interruption, the user runs the command again.
#pragma once

#include <boost/json/object.hpp>

#include "client/drafts/drafting.h"
#include "client/nodes/metered_contracts.h"

namespace circula::cli {

struct ContractStep {
  MeteredContract contract;
  std::string figure = {};         // for the terminal
  boost::json::object facts = {};  // for --json
  std::vector<Bytes> bodies = {};  // at most 2; none if the ledger is up to date
  std::optional<Error> refusal = {};
  // Makes the records fail if the contract has another version. Each of them must have one effect on it.
  std::optional<std::uint64_t> expected_version = {};
  bool is_due = false;  // the contract waits for this step, and nothing blocks it
};

[[nodiscard]] inline bool is_pending_step(const ContractStep& step) {
  return !step.refusal && !step.bodies.empty();
}

// The record of a count, with a placeholder body.
[[nodiscard]] RecordInput count_record();
// Appends a running total or, with the digest of the log, a final count.
[[nodiscard]] Result<void> add_count(ContractStep& step, std::uint64_t units,
                                     const std::optional<Digest>& log = {});

// kBoth submits the steps that pass a dry run, and does not wait for the dry runs of later ones. After the first
// envelope, which shows that the signers suffice, due steps skip the dry run until one of them is refused.
enum class BatchPass : std::uint8_t { kDryRun, kSubmit, kBoth };

// Sends the pending steps, and notes each refusal in its step.
[[nodiscard]] Result<void> send_steps(Names& names, DraftingOptions options, const RecordInput& record,
                                      std::span<ContractStep> all, BatchPass pass);
// Sends the steps that pass a dry run, with the author's signature alone.
[[nodiscard]] Result<void> submit_steps(Names& names, const RecordInput& record,
                                        std::span<ContractStep> steps,
                                        const std::optional<PublicKey>& author = {},
                                        DraftingOptions options = {});

}  // namespace circula::cli
