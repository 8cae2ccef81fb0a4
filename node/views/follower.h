// Follows the final ledger for the views of a node (view.h), on a thread of its own: at first it lists the
// state, then it reads each final entry, and hands the subjects that changed to every view that follows their
// kind.
//
// Rows, in the store views/ of the node's directory
//   'b' || ...  cards of listings and catalogue entries (browse_rows.h)
//   'c'         the cursor: how far it has read, in which chain, for which views
//   'h' || ...  former holdings (disposals_view.h)
//   'm' || ...  the market in monthly figures (market_rows.h)
//   'n' || ...  names that people look for (node/api/followed_names.h)
//   'r' || ...  what names an organisation or an object (related_lists.h)
//   's' || ...  coverage of standards and Chief Data Officers (coverage_rows.h)
//   't' || ...  assets and products by owner and title (titled_view.h)
//   'u' || ...  unused data (unused_rows.h)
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
// Threads: ask() and stop() from any, all else on the follower's own. Crash: nothing is lost that is not made
// again.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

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

class Follower {
 public:
  // With an empty directory the rows are kept in memory. REQUIRES: the ledger outlives this, or stop().
  Follower(FollowedLedger ledger, std::vector<std::unique_ptr<View>> views, std::string directory,
           ledger::FailureListener on_damage = {});
  ~Follower();

  // Calls back once, with the rows when they have all that is final now. E_UNAVAILABLE: it is still reading;
  // E_QUOTA: too many wait.
  using Answer = std::function<void(const ledger::Result<const ledger::WriteBehind*>& rows)>;
  void ask(Answer answer);

  // E_NO_VIEWS, as from ask(), if it was given none. It then leaves its directory alone.
  [[nodiscard]] ledger::Result<void> check_has_views() const;

  // Whether the store has failed and is about to be opened again or rebuilt.
  [[nodiscard]] bool has_failed() const { return has_failed_; }

  // Answers who has asked, and writes what is not on the disk yet.
  void stop();

 private:
  struct Cursor {
    std::uint64_t next = 0;       // entry
    std::uint8_t kind = 0;        // number in subject_kinds() of the one that is being listed
    std::uint64_t listed_to = 0;  // subjects that begin with this entry or a later one were not listed
    ledger::SubjectKey after;     // the last that was listed of the kind
  };

  [[nodiscard]] ledger::Result<const ledger::WriteBehind*> follow();
  void go_on();
  void on_store_failure(const ledger::Error& failure);
  [[nodiscard]] ledger::Result<void> read_on(std::uint64_t end);
  [[nodiscard]] ledger::Result<void> open(std::uint64_t end);
  [[nodiscard]] ledger::Result<void> begin(std::uint64_t end);
  [[nodiscard]] ledger::Result<ledger::Bytes> place_before(std::uint64_t entry) const;
  [[nodiscard]] ledger::Result<bool> take_cursor(ledger::ByteView stored);
  [[nodiscard]] ledger::Result<void> save_cursor();
  [[nodiscard]] bool is_followed(ledger::SubjectKind kind) const;
  [[nodiscard]] ledger::Result<void> list_some();
  [[nodiscard]] ledger::Result<void> read_some(std::uint64_t end);
  [[nodiscard]] ledger::Result<void> note(const ledger::SubjectKey& key, bool is_new);
  [[nodiscard]] ledger::Result<void> flush();

  const FollowedLedger ledger_;
  const std::vector<std::unique_ptr<View>> views_;
  const std::string directory_;
  const ledger::FailureListener on_damage_;
  std::atomic<bool> has_failed_{false}, is_damaged_{false};
  std::unique_ptr<ViewStore> store_;  // none: not opened yet, or closed after a fault
  Cursor cursor_;
  bool is_behind_ = false;  // there was more to read than one turn takes
  std::chrono::steady_clock::time_point flushed_{};
  std::atomic<bool> stopping_{false};
  Worker worker_;  // the last: it ends before what it uses
};

}  // namespace circula::node::views
