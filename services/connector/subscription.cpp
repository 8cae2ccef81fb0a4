#include "services/connector/subscription.h"

#include "client/nodes/subjects.h"
#include "client/proofs/proven_fields.h"
#include "ledger/assets/product.pb.h"
#include "ledger/entitlements.h"

namespace circula::cli::connector {
namespace {

namespace proto = ledger::proto;
using Action = PeriodStep::Action;

// A version with a withheld title has no proof, but its subscribers are still owed the data.
Result<bool> is_sold_by_month(NodeClient& client, const Deal& deal) {
  const ledger::SubjectKey key = ledger::product_key(deal.title, deal.title_version);
  auto version = proven_fields<proto::ProductVersionState>(client, key);
  if (!version && version.error().code == Code::E_WITHHELD) {
    CIRCULA_TRY(version, read_subject<proto::ProductVersionState>(client, key));
  }
  if (!version) return version.error();
  return *version && (*version)->description().unit() == proto::PRODUCT_UNIT_MONTH;
}

bool awaits_redelivery(const proto::MilestoneState& milestone) {
  return milestone.rejected() && milestone.status() == proto::CONTRACT_STATUS_DELIVERING;
}

ledger::Seconds cure_seconds(const Deal& deal) { return deal.contract.cure_days() * ledger::kSecondsPerDay; }

// Otherwise a buyer could pay for the last period alone, and read the earlier ones with it.
bool may_start_period(const Deal& deal, const folders::Chain& chain, std::uint32_t n) {
  if (deal.delivered_file(1) == nullptr || std::ranges::any_of(deal.contract.milestones(), awaits_redelivery))
    return false;
  for (std::uint32_t earlier = 2; earlier < n; ++earlier) {
    const auto status = deal.milestone(earlier)->status();
    const bool is_paid =
        status >= proto::CONTRACT_STATUS_DELIVERING && status != proto::CONTRACT_STATUS_TERMINATED;
    if (!is_paid && last_revision_of_period(deal, chain, earlier) != 0) return false;
  }
  return true;
}

}  // namespace

Result<folders::FolderPtr> folder_of_contract(folders::FolderStore& store, const Deal& deal,
                                              const std::string& title) {
  CIRCULA_TRY(auto own, store.folder({deal.id}));
  return own->chain.newest() != 0 ? own : store.folder({title, deal.title_version});
}

std::uint32_t delivered_revision(const Deal& deal, const folders::Chain& chain, std::uint32_t n) {
  const auto delivery = deal.deliveries.find(n);
  return delivery == deal.deliveries.end() ? 0
                                           : chain.number_of(delivery->second.complete.content().digest());
}

Result<void> check_recorded_revisions(const Deal& deal, const folders::Chain& chain) {
  for (const auto& [n, delivery] : deal.deliveries) {
    if (delivery.is_folder() && deal.delivered_file(n) != nullptr && delivered_revision(deal, chain, n) == 0)
      return error(Code::E_DIGEST,
                   UserMessage("the store lacks the revision that was delivered for milestone {} "
                               "of {}; restore it from a backup",
                               n, deal.id));
  }
  return {};
}

Result<bool> Subscriptions::includes(NodeClient& client, const Deal& deal, const folders::Folder& folder) {
  const bool began_otherwise =
      deal.milestone(1)->delivered_at_s() != 0 && delivered_revision(deal, folder.chain, 1) == 0;
  if (folder.id.version == 0 || folder.chain.newest() == 0 || deal.milestone(2) == nullptr || began_otherwise)
    return false;
  {
    const node::Lock lock(mutex_);
    if (const auto known = is_monthly_.find(folder.id); known != is_monthly_.end()) return known->second;
  }
  CIRCULA_TRY(const bool is_monthly, is_sold_by_month(client, deal));
  const node::Lock lock(mutex_);
  return is_monthly_[folder.id] = is_monthly;
}

ledger::Seconds period_end(const Deal& deal, std::uint32_t n) { return ledger::period_end(deal.contract, n); }

std::uint32_t last_revision_of_period(const Deal& deal, const folders::Chain& chain, std::uint32_t n) {
  std::uint32_t covered = delivered_revision(deal, chain, 1);
  if (covered == 0) return 0;
  // The ledger does not require due dates to ascend.
  for (std::uint32_t earlier = 2; earlier < n; ++earlier)
    covered = std::max(covered, chain.last_before(period_end(deal, earlier)));
  const std::uint32_t last = chain.served_up_to(chain.last_before(period_end(deal, n)));
  return last > covered ? last : 0;
}

std::uint32_t last_renewed_revision(const Deal& deal, const folders::Chain& chain, ledger::Seconds end_s) {
  if (end_s == 0 || deal.delivered_file(1) == nullptr) return 0;
  for (std::uint32_t n = 1; const proto::MilestoneState* milestone = deal.milestone(n); ++n) {
    const bool awaits_start = n > 1 && milestone->status() < proto::CONTRACT_STATUS_DELIVERING &&
                              last_revision_of_period(deal, chain, n) != 0;
    if (awaits_start || awaits_redelivery(*milestone) || milestone->suspended()) return 0;
  }
  return chain.served_up_to(chain.last_before(end_s));
}

PeriodStep next_period_step(const Deal& deal, const folders::Chain& chain, std::uint32_t n,
                            ledger::Seconds now_s) {
  const proto::MilestoneState& milestone = *deal.milestone(n);
  if (milestone.rejected()) {
    // A period is completed after its end, so its time to cure starts at the rejection.
    const bool is_corrected =
        chain.newest_served() > delivered_revision(deal, chain, n) &&
        chain.newest_served() > chain.last_before(milestone.cure_until_s() - cure_seconds(deal));
    return is_corrected ? PeriodStep{Action::kComplete, chain.newest_served()}
                        : PeriodStep{Action::kAwaitRevision};
  }
  const std::uint32_t last = last_revision_of_period(deal, chain, n);
  const bool has_ended = now_s >= period_end(deal, n);
  if (milestone.status() == proto::CONTRACT_STATUS_DELIVERING) {
    // Even if a redelivered snapshot has overtaken the period since it started.
    const std::uint32_t reached = std::max(last, delivered_revision(deal, chain, 1));
    // The buyer must not pay for a period whose revisions were all withdrawn.
    if (chain.withdrawn.contains(reached) || (last == 0 && chain.last_before(period_end(deal, n)) > reached))
      return {Action::kAwaitRevision};
    return has_ended && reached != 0 ? PeriodStep{Action::kComplete, reached} : PeriodStep{};
  }
  if (!may_start_period(deal, chain, n)) return {};
  if (last == 0) return {has_ended ? Action::kWait : Action::kAwaitRevision};
  return {has_ended ? Action::kComplete : Action::kStart, last};
}

Readable readable_revisions(const Deal& deal, const folders::Chain& chain,
                            std::span<const std::uint32_t> delivered, bool is_subscription) {
  std::set<std::uint32_t> reached;
  for (const std::uint32_t n : delivered) reached.insert(delivered_revision(deal, chain, n));
  for (std::uint32_t n = 2; is_subscription && deal.milestone(n) != nullptr; ++n) {
    const proto::MilestoneState& period = *deal.milestone(n);
    if (period.status() == proto::CONTRACT_STATUS_DELIVERING && !period.suspended() && !period.rejected())
      reached.insert(last_revision_of_period(deal, chain, n));
  }
  reached.erase(0);
  if (reached.empty()) return {};
  if (!is_subscription) return {*reached.begin(), *reached.rbegin(), reached};
  const std::uint32_t snapshot = delivered_revision(deal, chain, 1);
  return {snapshot == 0 ? *reached.begin() : std::min(snapshot, *reached.begin()), *reached.rbegin()};
}

}  // namespace circula::cli::connector
