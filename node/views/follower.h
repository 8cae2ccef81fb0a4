// Follows the final ledger for the views of a node (view.h), on a thread of its own: at first it lists the
// state, then it reads each final entry, and hands the subjects that changed to every view that follows their
// kind.
//
// Rows, in the store views/ of the node's directory
//   'b' || ...  cards of listings and catalogue entries (cards.h)
//   'c'         the cursor: how far it has read, in which chain, for which views
//   'd' || ...  totals of deals (deal_totals.h)
//   'e' || ...  subjects that end or have stalled (node/api/reminder_view.h)
//   'f' || ...  tasks that follow from past changes (node/api/follow_up_view.h)
//   'h' || ...  former holdings (disposals_view.h)
//   'l' || ...  the licences that each organisation holds (node/api/held_licences.h)
//   'm' || ...  the market in monthly figures (market_rows.h)
//   'n' || ...  names that people look for (node/api/followed_names.h)
//   'o' || ...  organisations by their present and former names (organisation_names_view.h)
//   'p' || ...  each exchange's sales and refunds (sale_postings.h)
//   'r' || ...  what names an organisation or an object (related_lists.h)
//   's' || ...  coverage of standards and Chief Data Officers (coverage_rows.h)
//   'u' || ...  unused data (unused_rows.h)
//   'w' || ...  contracts that are sold by the month (node/api/subscription_view.h)
//
// Invariants
//  1. rows and cursor are written in one batch, so they always fit each other. That happens every few
//     seconds: what a crash takes is read again;
//  2. the cursor names the block up to which it has read, and with it all blocks before. When this node's
//     chain has another one there, or the views are others, or the store is missing or damaged, everything is
//     made again;
//  3. while a node that began with a snapshot, or skipped ahead, lacks earlier entries, the cursor stands. It
//     reads them when they are all there, since each may name a subject that has changed.
// A recovery that cuts the log drops only what no surviving node has executed, and so nothing that was read
// here.
//
// Threads: read() and stop() from any, all else on the follower's own. Readers run beside each other, but never beside
// View::note(). Crash: nothing is lost that is not made again.
#pragma once

#include <atomic>
#include <bitset>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <shared_mutex>
#include <string>
#include <vector>

#include "ledger/values/rule_fault.h"
#include "node/runtime/worker.h"
#include "node/views/view.h"
#include "node/views/view_store.h"

namespace circula::node::views {

struct FollowedLedger {
  std::function<const ledger::LogIndex&()> index;
  std::function<ledger::Result<std::optional<ledger::Subject>>(const ledger::SubjectKey&)> subject;
  // Entries below it are final, and executed here. None while earlier ones are missing, and after a failed read
  // of the ledger.
  std::function<std::optional<std::uint64_t>()> final_size;
};

// The rows of all views, which do not change until release(). Meanwhile the views cannot advance, and readers that need
// newer rows wait. So release them before rendering subjects or running rules.
class HeldViews {
 public:
  // NOLINTNEXTLINE(google-explicit-constructor): most readers only need the rows
  operator const ledger::WriteBehind&() const { return ledger::must(rows_); }
  void release() {
    rows_ = nullptr;
    lock_.unlock();
  }
  // Whether their store has failed, so that a read may have missed rows. Also valid after release().
  [[nodiscard]] bool has_failed() const { return *failures_ != failures_before_; }

 private:
  friend class Follower;
  HeldViews() = default;

  std::shared_lock<std::shared_mutex> lock_;
  const ledger::WriteBehind* rows_ = nullptr;
  const std::atomic<std::uint64_t>* failures_ = nullptr;
  std::uint64_t failures_before_ = 0;
};

class Follower {
 public:
  // With an empty directory the rows are kept in memory. REQUIRES: the ledger outlives this, or stop().
  Follower(FollowedLedger ledger, std::vector<std::unique_ptr<View>> views, std::string directory,
           ledger::FailureListener on_damage = {});
  ~Follower();

  // Blocks until the rows have all that is final now. E_UNAVAILABLE: that would take longer than a turn.
  // REQUIRES: the thread does not hold them already.
  [[nodiscard]] ledger::Result<HeldViews> read();

  // E_NO_VIEWS, as from read(), if it was given none. It then leaves its directory alone.
  [[nodiscard]] ledger::Result<void> check_has_views() const;

  // Writes what is not on the disk yet. REQUIRES: nobody reads any more.
  void stop();

 private:
  struct Cursor {
    std::uint64_t next = 0;       // entry
    std::uint8_t kind = 0;        // number in subject_kinds() of the one that is being listed
    std::uint64_t listed_to = 0;  // subjects that begin with this entry or a later one were not listed
    ledger::SubjectKey after;     // the last that was listed of the kind
  };

  using Kinds = std::bitset<UINT8_MAX + 1>;  // by their numbers

  [[nodiscard]] Kinds kinds_by(bool (View::*follows)(ledger::SubjectKind) const) const;
  [[nodiscard]] ledger::Result<HeldViews> hold(std::uint64_t end);
  [[nodiscard]] bool has_read(std::uint64_t end) const;
  [[nodiscard]] ledger::Result<void> follow();
  [[nodiscard]] ledger::Error close_after(const ledger::Error& failure);
  void go_on();
  void on_store_failure(const ledger::Error& failure);
  [[nodiscard]] ledger::Result<void> read_on(std::uint64_t end);
  [[nodiscard]] ledger::Result<void> open(std::uint64_t end);
  [[nodiscard]] ledger::Result<void> begin(std::uint64_t end);
  [[nodiscard]] ledger::Result<ledger::Bytes> place_before(std::uint64_t entry) const;
  [[nodiscard]] ledger::Result<bool> take_cursor(ledger::ByteView stored);
  [[nodiscard]] ledger::Result<void> save_cursor();
  [[nodiscard]] ledger::Result<void> list_some();
  [[nodiscard]] ledger::Result<void> read_some(std::uint64_t end);
  [[nodiscard]] ledger::Result<void> note(const ledger::SubjectKey& key, bool is_new,
                                          const std::vector<ledger::HistoryRow>* new_effects);
  [[nodiscard]] ledger::Result<void> flush();

  const FollowedLedger ledger_;
  const std::vector<std::unique_ptr<View>> views_;
  const Kinds followed_ = kinds_by(&View::follows), followed_new_ = kinds_by(&View::follows_new);
  const std::string directory_;
  const ledger::FailureListener on_damage_;
  std::atomic<std::uint64_t> failures_{0};  // of the store
  std::atomic<bool> is_damaged_{false};
  std::atomic<bool> is_behind_{false};  // there was more to read than the last turn took
  // The follower's thread locks it to change the views, their rows or the next three members.
  std::shared_mutex mutex_;
  std::uint64_t failures_handled_ = 0;
  std::unique_ptr<ViewStore> store_;  // none: not opened yet, or closed after a fault
  Cursor cursor_;
  std::chrono::steady_clock::time_point flushed_{};
  std::atomic<bool> stopping_{false};
  Worker worker_;  // the last: it ends before what it uses
};

}  // namespace circula::node::views
