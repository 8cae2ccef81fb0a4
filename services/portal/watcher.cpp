#include "services/portal/watcher.h"

#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "client/proofs/current_voters.h"
#include "ledger/members/identity.pb.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"
#include "services/portal/account_log.h"
#include "services/portal/applications.h"
#include "services/portal/buyer_news.h"
#include "services/portal/devices.h"
#include "services/portal/erasure.h"
#include "services/portal/loss_news.h"
#include "services/portal/mailed_codes.h"
#include "services/portal/notice_queue.h"
#include "services/portal/notices.h"
#include "services/portal/saved_sales.h"
#include "services/portal/visitor_enquiries.h"

namespace circula::cli::portal {
namespace {

constexpr std::uint64_t kPollMs = 2000, kHousekeepingMs = 5000, kSweepRestMsMin = 5000;
// Sweeps take at most a quarter of the time, because the node charges them to the operator's budget.
constexpr std::uint64_t kSweepRestFactor = 3;

}  // namespace

Watcher::Watcher(Site& site, const NodeClient& model)
    : site_(site),
      nodes_(model, std::chrono::seconds(20), 0),
      policy_source_(model.for_service(std::chrono::seconds(5))),
      worker_(
          "watcher", [this] { tick(); }, std::chrono::milliseconds(100)) {}

Result<void> Watcher::poll() {
  CIRCULA_TRY(site_.nodes.get("/v1/readers"));  // for readiness
  CIRCULA_TRY(const auto clock, api::as<api::LedgerTime>(site_.nodes.get("/v1/clock")));
  // The time of an idle chain does not advance.
  ledger_ms_ =
      std::max(static_cast<std::int64_t>(clock.ledger_time_ms()), clock.clock() == "scripted" ? 0 : now_ms());
  // Two, because the node's lists include a block only once it is final.
  if (const std::string height = std::to_string(clock.height()); std::exchange(height_, height) != height)
    sweeps_owed_ = 2;
  CIRCULA_TRY(tasks_.read_head(ledger_ms_));
  CIRCULA_TRY(duties_.read_head(ledger_ms_));
  follow_feed();
  if (node::mono_ms() < next_housekeeping_ms_) return {};
  next_housekeeping_ms_ = node::mono_ms() + kHousekeepingMs;
  return keep_house();
}

// After a month end or an outage, it reads for a quarter of the time. Tasks must be announced even if it fails.
void Watcher::follow_feed() {
  const std::uint64_t until_ms = node::mono_ms() + kPollMs / kSweepRestFactor;
  Result<bool> has_more = true;
  while (has_more && *has_more && node::mono_ms() < until_ms) has_more = announce_news(site_, nodes_);
  has_read_feed_ = has_more && !*has_more;
  if (!has_more)
    node::log_event(node::LogLevel::kWarn, "ledger_not_followed",
                    {{"reason", has_more.error().detail.text()}});
}

Result<void> Watcher::keep_house() {
  CIRCULA_TRY(const auto own, nodes_.get("/v1/subjects/org/" + site_.oid));
  CIRCULA_TRY(const auto organisation, decode_subject<ledger::proto::OrgState>(own));
  site_.is_exchange = std::ranges::count(organisation.kinds(), ledger::proto::ORG_KIND_EXCHANGE) != 0;
  poll_voters(policy_source_);  // the portal hands its policy to new members
  CIRCULA_TRY(settle_applications(site_, nodes_));
  CIRCULA_TRY(settle_some_accounts(site_, nodes_));
  CIRCULA_TRY(announce_restart(site_, nodes_));
  CIRCULA_TRY(announce_restore(site_));
  CIRCULA_TRY(announce_missing_files(site_, nodes_));
  return finish_erasures();
}

// `portal erase` leaves them if it cannot read the ledger. maintain_store() removes the files.
Result<void> Watcher::finish_erasures() {
  std::vector<std::string> ids;
  CIRCULA_TRY(site_.store.write([&](Sql& sql) -> Result<void> {
    ids = sql.texts("SELECT DISTINCT id FROM erasing");
    return {};
  }));
  for (const std::string& id : ids) {
    CIRCULA_TRY(finish_erasure(site_.store, id,
                               [&] { return policy_source_.for_service(std::chrono::seconds(20)); }));
  }
  return {};
}

void Watcher::maintain_store() {
  if (node::mono_ms() < next_maintenance_ms_) return;
  auto done = site_.store.write([&](Sql& sql) -> Result<void> {
    // Every member's request starts with this table.
    (void)sql.number("SELECT count(*) FROM applications WHERE id = ''");
    drop_undeliverable(sql, site_.config);
    forget_expired_codes(sql);
    forget_unused_devices(sql);
    forget_old_attempts(sql);
    forget_old_sales(sql);
    forget_old_enquiries(sql);
    return {};
  });
  // Members can still read from a full disk.
  is_store_usable_ = done || done.error().code == Code::E_DISK_FULL;
  if (is_store_usable_) done = site_.store.purge(Store::Waits::kNo);
  if (!done)
    node::log_event(node::LogLevel::kError, "store_failed", {{"reason", done.error().detail.text()}});
  next_maintenance_ms_ = node::mono_ms() + kHousekeepingMs;
}

// Tasks are polled, because time alone creates some, which no change feed reports.
Result<void> Watcher::sweep() {
  if (sweeping_ == nullptr) {
    if (node::mono_ms() < next_sweep_ms_) return {};
    sweep_began_ms_ = now_ms();
    sweep_busy_ms_ = 0;
    if (sweeps_owed_ > 0 || reminded_hour_ != ledger_ms_ / kHourMs || tasks_.has_due_reminder(ledger_ms_) ||
        duties_.has_due_reminder(ledger_ms_))
      sweeping_ = &tasks_;
    sweeps_owed_ = std::max(sweeps_owed_ - 1, 0);
  }
  while (sweeping_ != nullptr) {
    const std::uint64_t began_ms = node::mono_ms();
    if (began_ms >= next_poll_ms_) return {};
    CIRCULA_TRY(const bool has_ended, sweeping_->sweep(ledger_ms_));
    sweep_busy_ms_ += node::mono_ms() - began_ms;
    if (has_ended && sweeping_ == &duties_ &&
        std::exchange(reminded_hour_, ledger_ms_ / kHourMs) != ledger_ms_ / kHourMs) {
      sweeping_ = &reminders_;
    } else if (has_ended) {
      sweeping_ = sweeping_ == &tasks_ ? &duties_ : nullptr;
    }
    if (sweeping_ == nullptr) ++sweeps_;
  }
  followed_until_ms_ = sweep_began_ms_;
  next_sweep_ms_ = node::mono_ms() + std::max(kSweepRestMsMin, kSweepRestFactor * sweep_busy_ms_);
  // Now their counts are current.
  return site_.store.write([&](Sql& sql) -> Result<void> {
    queue_summaries(sql, ledger_ms_);
    if (has_read_feed_) announce_statements(sql, ledger_ms_);
    if (sql.run("UPDATE portal SET is_restored = 0 WHERE is_restored") != 0)
      notify(sql, site_.oid,
             {[] {
                return tr(
                    "To do: the portal was restored from a backup. Contact the members whose accounts it has "
                    "lost.");
              },
              "#/losses"});
    return {};
  });
}

void Watcher::tick() {
  maintain_store();
  const bool polls = node::mono_ms() >= next_poll_ms_;
  if (is_failing_ && !polls) return;
  Result<void> done = polls ? poll() : Result<void>();
  if (polls) next_poll_ms_ = node::mono_ms() + kPollMs;
  if (done) done = sweep();
  is_failing_ = !done;
  if (!done)
    node::log_event(node::LogLevel::kWarn, "ledger_not_followed", {{"reason", done.error().detail.text()}});
}

}  // namespace circula::cli::portal
