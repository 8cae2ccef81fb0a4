// The ledger state behind a signing summary: names, currencies and key owners.
//
// State is verified only if a bundle proves it under the signer's own trust policy. The newest proof wins, whether
// it comes from the draft or from the node.
#pragma once

#include <optional>

#include "cli/summaries/summary.h"
#include "client/drafts/draft_file.h"
#include "client/nodes/node_client.h"
#include "crypto/policy.h"
#include "ledger/proof/bundle.h"

namespace circula::cli {

class NameProofs {
 public:
  // `client` is null when offline.
  NameProofs(std::optional<crypto::Policy> policy, NodeClient* client)
      : policy_(std::move(policy)), client_(client) {}

  void add(const DraftFile& draft);
  // Falls back to the node's unverified response.
  [[nodiscard]] SubjectState state(const std::string& subject);
  // The proofs that another signer needs to read the draft offline.
  [[nodiscard]] std::vector<std::string> proofs_for(const DraftFile& draft);
  // Reports the age of the oldest proof used, and the number of rejected ones. Empty if there are neither.
  [[nodiscard]] std::string notice() const;

 private:
  struct Known {
    SubjectState state;
    std::uint64_t height = 0;
    std::uint64_t time_ms = 0;
  };
  bool learn(const ledger::BundleVerdict& verdict);
  const std::string& fetch(const std::string& subject);

  std::optional<crypto::Policy> policy_;
  NodeClient* client_;
  bool node_has_proofs_ = true;
  std::map<std::string, Known> known_;
  std::map<std::string, std::string> fetched_;
  std::string origin_;
  std::optional<std::uint64_t> oldest_ms_;
  std::size_t rejected_ = 0;
};

}  // namespace circula::cli
