// What the interfaces (HTTP) ask of a node. The daemon implements it over its threads; tests over a ledger
// in memory.
//
// Every call may come from any thread and never blocks: an answer that must wait comes through its
// callback, once, on a thread of the node's choosing, which must not be held up.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "ledger/format/genesis.h"
#include "ledger/state/execution.h"
#include "ledger/state/subject_page.h"
#include "node/budget/budgets.h"
#include "node/finality/node_status.h"
#include "node/health/finding.h"

namespace circula::node {

class Backend {
 public:
  virtual ~Backend() = default;

  [[nodiscard]] virtual const ledger::Genesis& genesis() const = 0;
  [[nodiscard]] virtual const ledger::LogIndex& index() const = 0;
  [[nodiscard]] virtual NodeStatus status() const = 0;
  [[nodiscard]] virtual Health health() const = 0;
  [[nodiscard]] virtual FinalCheckpoint final_checkpoint() const = 0;
  [[nodiscard]] virtual std::vector<Rejection> rejections() const = 0;
  [[nodiscard]] virtual std::vector<HeldEvidence> evidence() const = 0;
  // As a file that convinces a third party (node/chain/evidence_file.h): E_NOT_FOUND, E_UNAVAILABLE, E_PROOF.
  [[nodiscard]] virtual ledger::Result<std::string> evidence_file(const std::string& id) const = 0;
  // Who votes, proven from genesis (node/chain/voters_file.h): E_UNAVAILABLE.
  [[nodiscard]] virtual ledger::Result<std::string> voters_file() const = 0;
  // Stored bytes of a committed block (canonical StoredBlock), or nothing.
  [[nodiscard]] virtual ledger::Result<std::optional<Bytes>> stored_block(std::uint64_t height) const = 0;
  [[nodiscard]] virtual std::string metrics() const = 0;  // Prometheus text format
  [[nodiscard]] virtual bool alive() const = 0;
  [[nodiscard]] virtual std::optional<UserMessage> not_ready() const = 0;  // why, or ready
  // Whether a read of state/ or index/ has failed. True before that read returns, and until they are rebuilt.
  [[nodiscard]] virtual bool is_state_damaged() const = 0;
  // What happened before this block is being filled in; 0: nothing is missing.
  [[nodiscard]] virtual std::uint64_t lacks_before() const = 0;

  virtual void submit(Bytes envelope, WaitFor wait, std::chrono::milliseconds timeout,
                      std::function<void(EnvelopeStatus)> done) = 0;
  // Officers have signed them. What speaks against it, or nothing: then status() says what the step waits for.
  virtual void agree_on_rules(ledger::proto::RulesInForce rules,
                              std::function<void(ledger::Result<void>)> done) = 0;
  // By envelope id or record id.
  virtual void status_of(const Digest& id, std::function<void(EnvelopeStatus)> done) = 0;
  // Runs on the calling thread, beside execution. `explains`: also derives the consequences.
  [[nodiscard]] virtual ledger::Result<std::vector<ledger::DryRun>> dry_run(
      const ledger::Envelope& envelope, bool explains, const ledger::MonthlyContracts& monthly) const = 0;
  [[nodiscard]] virtual Budgets& budgets() = 0;
  // Of the executed state, now, like index(): who may read what is decided by it.
  [[nodiscard]] virtual ledger::Result<std::optional<ledger::Subject>> subject(
      const ledger::SubjectKey& key) const = 0;
  // That state as of now, also while later blocks execute. Rules must read through it (ledger::Ledger::reader).
  [[nodiscard]] virtual ledger::SubjectReader reader() const = 0;
  // One page of that state, as of one height (ledger::Ledger::subjects).
  [[nodiscard]] virtual ledger::Result<ledger::Subjects> subjects(std::string_view prefix,
                                                                  std::string_view after,
                                                                  std::size_t limit) const = 0;
  // Waits until a final checkpoint covers the state that it answers from. Proving delays execution, so its time
  // is charged to `payer`. REQUIRES: there is a key.
  virtual void proven(std::vector<ledger::SubjectKey> keys, const Payer& payer,
                      std::chrono::milliseconds timeout,
                      std::function<void(ledger::Result<ProvenState>)> done) = 0;
  // Calls back when this node has executed whatever was acknowledged anywhere before the call. E_UNAVAILABLE
  // when no quorum can say what that is, or not in time.
  virtual void catch_up(std::chrono::milliseconds timeout,
                        std::function<void(ledger::Result<void>)> done) = 0;
  // Calls back when the final log is larger than `size`, or at the time-out, with the final size then.
  virtual void wait_for_entries(std::uint64_t size, std::chrono::milliseconds timeout,
                                std::function<void(std::uint64_t)> done) = 0;
};

}  // namespace circula::node
