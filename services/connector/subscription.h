// Which revisions of a folder a contract's milestones deliver, and which its buyer may read (docs/reference/folders.md,
// "Subscriptions").
#pragma once

#include "services/connector/deal.h"
#include "services/folders/folder_store.h"

namespace circula::cli::connector {

// The contract's own folder if it has one, otherwise that of its product version.
[[nodiscard]] Result<folders::FolderPtr> folder_of_contract(folders::FolderStore& store, const Deal& deal,
                                                            const std::string& title);

// Of the milestone's latest delivery, even if it was rejected. 0 if that is no revision of the chain.
[[nodiscard]] std::uint32_t delivered_revision(const Deal& deal, const folders::Chain& chain,
                                               std::uint32_t n);
// E_DIGEST if a standing delivery of a folder is not in the chain.
[[nodiscard]] Result<void> check_recorded_revisions(const Deal& deal, const folders::Chain& chain);

// Remembers which product versions are sold by the month, which never changes. Thread rule: any thread.
class Subscriptions {
 public:
  // Whether the contract subscribes to the folder that folder_of_contract() has returned.
  [[nodiscard]] Result<bool> includes(NodeClient& client, const Deal& deal, const folders::Folder& folder);

 private:
  node::Mutex mutex_;
  std::map<folders::FolderId, bool> is_monthly_ CIRCULA_GUARDED_BY(mutex_);
};

// These take a subscription, and a milestone from 2 on.
[[nodiscard]] ledger::Seconds period_end(const Deal& deal, std::uint32_t n);
// So far; 0 if it has none.
[[nodiscard]] std::uint32_t last_revision_of_period(const Deal& deal, const folders::Chain& chain,
                                                    std::uint32_t n);

// A renewal is paid beyond its last period. Returns the last revision before `end_s`, or 0 while a milestone is rejected
// or suspended, or a funded period's revisions await its start.
[[nodiscard]] std::uint32_t last_renewed_revision(const Deal& deal, const folders::Chain& chain,
                                                  ledger::Seconds end_s);

struct PeriodStep {
  enum class Action : std::uint8_t { kWait, kAwaitRevision, kStart, kComplete };
  Action action = Action::kWait;
  std::uint32_t revision = 0;  // that the action delivers
  friend bool operator==(const PeriodStep&, const PeriodStep&) = default;
};
// REQUIRES: the period is funded, and not delivered.
[[nodiscard]] PeriodStep next_period_step(const Deal& deal, const folders::Chain& chain, std::uint32_t n,
                                          ledger::Seconds now_s);

struct Readable {
  std::uint32_t first = 0, newest = 0;  // 0 if there is none
  std::set<std::uint32_t> only = {};    // if empty, all between them

  [[nodiscard]] bool spans(std::uint32_t n) const { return first <= n && n <= newest; }
  [[nodiscard]] bool contains(std::uint32_t n) const {
    return spans(n) && (only.empty() || only.contains(n));
  }
};
// `delivered` lists the milestones that entitle the buyer now.
[[nodiscard]] Readable readable_revisions(const Deal& deal, const folders::Chain& chain,
                                          std::span<const std::uint32_t> delivered, bool is_subscription);

}  // namespace circula::cli::connector
