// One step of a rules upgrade while it collects signatures. The step from rules 1 is a plan, and every later step is
// a resolution; this class hides the difference.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/shell/shell.h"
#include "client/drafts/draft_file.h"
#include "client/drafts/rules_plan.h"
#include "client/nodes/node_client.h"

namespace circula::cli {

struct UpgradeVersions {
  std::uint32_t from;
  std::uint32_t to;

  [[nodiscard]] bool is_resolution() const;
};

class UpgradeDraft {
 public:
  using Officers = std::map<PublicKey, std::string>;  // keys and their organisations

  // A resolution names its signers; a plan accepts any. REQUIRES: from < to <= kNewestRules, and a signer.
  UpgradeDraft(const Digest& chain_id, UpgradeVersions versions, std::uint64_t from_ms,
               const Officers& signers, std::uint64_t created_at_ms, std::uint64_t expires_at_ms);
  // E_DRAFT unless the file contains this upgrade and nothing else, because the caller goes on to sign it.
  [[nodiscard]] static Result<UpgradeDraft> read(const std::string& path, const Digest& chain_id,
                                                 UpgradeVersions versions);
  [[nodiscard]] std::string text() const;

  [[nodiscard]] const ledger::proto::RulesInForce& rules() const { return plan_.rules; }
  [[nodiscard]] const std::optional<DraftFile>& resolution() const { return resolution_; }
  [[nodiscard]] const Signatures& signatures() const {
    return resolution_ ? resolution_->signatures : plan_.signatures;
  }
  // The last ledger time at which the chain accepts the draft.
  [[nodiscard]] std::uint64_t deadline_ms(std::uint64_t lead_ms, std::uint64_t lifetime_ms) const;

  [[nodiscard]] Result<void> sign(const ledger::KeyHandle& key);
  [[nodiscard]] Result<void> submit(Shell& shell, NodeClient& client, const Home& home) const;

 private:
  UpgradeDraft() = default;
  [[nodiscard]] Result<void> parse(std::string_view text);

  RulesPlan plan_;  // has no signatures if there is a resolution
  std::optional<DraftFile> resolution_;
  std::uint64_t expires_at_ms_ = 0;  // of the resolution's record
};

}  // namespace circula::cli
