// Fetches histories from a node. With a trust policy, it verifies each proof and keeps it for a document. Without one,
// everything is as the node reports it.
#pragma once

#include "cli/proofs/title_story.h"
#include "cli/shell/command.h"
#include "client/proofs/proven_answer.h"

namespace circula::cli {

// The question for --as-of. A state at a date follows from all earlier events, so it starts with the first event.
[[nodiscard]] Result<ledger::BundleQuestion> history_question(const Arguments& arguments);

class NodeHistories final : public HistorySource {
 public:
  NodeHistories(NodeClient& client, std::optional<crypto::Policy> policy, ledger::BundleQuestion question)
      : client_(client), policy_(std::move(policy)), question_(question) {}

  [[nodiscard]] Result<ledger::EntryProofs> entries(const EntriesQuestion& question) override;

  // The request for the unverified rows that answer the question.
  [[nodiscard]] std::string rows_target(const ledger::SubjectKey& subject) const;
  [[nodiscard]] NodeClient& client() const { return client_; }
  // The first proof, which dates the whole answer. Unset without a policy.
  [[nodiscard]] const std::optional<ProvenAnswer>& heading() const { return heading_; }
  [[nodiscard]] std::vector<std::string> take_proofs() { return std::move(proofs_); }

 private:
  [[nodiscard]] Result<SubjectHistory> read(const ledger::SubjectKey& subject) override;
  [[nodiscard]] Result<SubjectHistory> read_unverified(const ledger::SubjectKey& subject);

  NodeClient& client_;
  std::optional<crypto::Policy> policy_;
  ledger::BundleQuestion question_;
  std::optional<ProvenAnswer> heading_;
  std::vector<std::string> proofs_;
};

// Signs in if the home has a key. E_PROOF if the node hides the terms of one of the reader's own transfers.
[[nodiscard]] Result<TitleStory> story_from_node(NodeHistories& source, const ledger::SubjectKey& subject);

}  // namespace circula::cli
