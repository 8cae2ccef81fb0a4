// A short chain with everything that its audit looks at.
#pragma once

#include <string>
#include <vector>

#include "ledger/audit/audit.h"
#include "ledger/format/genesis_file.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger::testing {

// Of the chain so far, by its own rules, with all that a node stores about it. Flushes nothing, so that the
// chain can still rewind().
[[nodiscard]] Result<AuditReport> audit_of(TestChain& chain);
// Of its first blocks only, without a checkpoint or a node's stores.
[[nodiscard]] Result<AuditReport> audit_of(TestChain& chain, std::size_t blocks, AuditOptions options);
// All findings with their texts, a line each; none: "".
[[nodiscard]] std::string findings_in(TestChain& chain);

struct AuditSample {
  TestChain chain;
  GenesisFile genesis;
  std::vector<Bytes> blocks;
  std::string note;

  explicit AuditSample(unsigned count = 5, const TestChain::Options& options = {.voters = 4});

  // A node's directory as the node leaves it.
  void store(const std::string& directory) const;
  [[nodiscard]] Result<AuditReport> audit(const AuditOptions& options = {});
  // The rules of the findings, each once, joined; "none", or the code of an error.
  [[nodiscard]] std::string findings(const AuditOptions& options = {});
  [[nodiscard]] RecordSpec rename(const std::string& organisation, unsigned n);
};

}  // namespace circula::ledger::testing
