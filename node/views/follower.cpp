#include "node/views/follower.h"

#include <algorithm>
#include <future>
#include <map>
#include <mutex>
#include <utility>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/runtime/event_log.h"

namespace circula::node::views {
namespace {

using ledger::Bytes;
using ledger::ByteView;
using ledger::Code;
using ledger::error;
using ledger::Result;
using ledger::SubjectKey;
using Clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kEvery{200};  // then most rows that it reads are still in memory
constexpr std::chrono::milliseconds kTurn{500};   // then those who wait are answered
constexpr std::chrono::seconds kFlushEvery{10};   // what a crash takes is soon read again
constexpr std::size_t kFlushBytes = 32 << 20;
constexpr std::size_t kKeysAtOnce = 1'000;
constexpr std::uint64_t kEntriesAtOnce = 1'000;

const Bytes& cursor_key() {
  static const Bytes key{'c'};
  return key;
}

ledger::Error backfilling_error() {
  return error(Code::E_UNAVAILABLE, "this node is still backfilling earlier entries");
}

ledger::Error building_error() {
  return error(Code::E_UNAVAILABLE, "this node is still building its views; retry later");
}

}  // namespace

Follower::Follower(FollowedLedger ledger, std::vector<std::unique_ptr<View>> views, std::string directory,
                   ledger::FailureListener on_damage)
    : ledger_(std::move(ledger)),
      views_(std::move(views)),
      directory_(std::move(directory)),
      on_damage_(std::move(on_damage)),
      worker_(
          "views", [this] { go_on(); }, views_.empty() ? std::chrono::milliseconds() : kEvery) {}

Follower::~Follower() { stop(); }

void Follower::stop() {
  if (stopping_.exchange(true)) return;
  worker_.post([this] {
    if (store_) (void)flush();
  });
  worker_.stop();
}

// Views are optional, because they secure nothing. A node without them cannot forward a query, since a
// session is valid only on the node that opened it.
Result<void> Follower::check_has_views() const {
  if (views_.empty()) return error(Code::E_NO_VIEWS, "this node runs without views");
  return {};
}

Result<HeldViews> Follower::read() {
  CIRCULA_TRY(check_has_views());
  const auto end = ledger_.final_size();
  if (!end) return backfilling_error();
  if (is_behind_) return building_error();
  if (auto held = hold(*end)) return held;
  // On the follower's thread, because a reader's processor time is charged to its client.
  const auto promise = std::make_shared<std::promise<Result<void>>>();
  auto followed = promise->get_future();
  worker_.post([this, promise] { promise->set_value(is_behind_ ? building_error() : follow()); });
  CIRCULA_TRY(followed.get());
  return hold(*end);
}

Result<HeldViews> Follower::hold(std::uint64_t end) {
  HeldViews held;
  held.lock_ = std::shared_lock(mutex_);
  held.failures_ = &failures_;
  held.failures_before_ = failures_handled_;
  if (held.has_failed() || !has_read(end)) return building_error();
  held.rows_ = &store_->rows();
  return held;
}

bool Follower::has_read(std::uint64_t end) const {
  return store_ && cursor_.kind >= ledger::subject_kinds().size() && cursor_.next >= end;
}

void Follower::go_on() {
  if (stopping_ || views_.empty()) return;
  is_behind_ = follow() && is_behind_;
  if (is_behind_) worker_.post([] {});
}

void Follower::on_store_failure(const ledger::Error& failure) {
  if (failure.code != Code::E_DISK_FULL && failure.code != Code::E_UNAVAILABLE) {
    is_damaged_ = true;
    if (on_damage_) on_damage_(failure);
  }
  ++failures_;
}

Result<void> Follower::follow() {
  if (const std::uint64_t failures = failures_; failures != failures_handled_) {
    const std::unique_lock lock(mutex_);
    store_.reset();
    failures_handled_ = failures;
  }
  const auto end = ledger_.final_size();
  if (!end) return backfilling_error();
  std::unique_lock lock(mutex_, std::defer_lock);
  if (!has_read(*end)) {
    lock.lock();
    if (const auto read = read_on(*end); !read) return close_after(read.error());
    lock.unlock();
  }
  is_behind_ = !has_read(*end);
  if (Clock::now() < flushed_ + kFlushEvery && store_->rows().pending_bytes() < kFlushBytes) return {};
  const auto flushed = flush();
  if (flushed) return {};
  lock.lock();
  return close_after(flushed.error());
}

// The store is opened again, and what was not written is read again. REQUIRES: mutex_ is locked.
ledger::Error Follower::close_after(const ledger::Error& failure) {
  log_event(LogLevel::kWarn, "views_fail", {{"reason", failure.detail.text()}});
  store_.reset();
  return error(Code::E_UNAVAILABLE, "this node cannot update its views; its log has the details");
}

Result<void> Follower::read_on(std::uint64_t end) {
  const auto deadline = Clock::now() + kTurn;
  if (!store_) {
    CIRCULA_TRY(open(end));
  }
  while (!has_read(end)) {
    const std::uint64_t first = cursor_.next;
    CIRCULA_TRY(cursor_.kind < ledger::subject_kinds().size() ? list_some() : read_some(end));
    CIRCULA_TRY(save_cursor());
    // Only a whole portion ends a turn: when little is left, whoever asks is answered, however slow the machine.
    const bool was_whole = !cursor_.after.empty() || cursor_.next - first == kEntriesAtOnce;
    if (was_whole && Clock::now() >= deadline) break;
  }
  return {};
}

Result<void> Follower::open(std::uint64_t end) {
  const auto on_failure = [this](const ledger::Error& failure) { on_store_failure(failure); };
  auto opened = is_damaged_.exchange(false)
                    ? ViewStore::make_again(directory_, "the store is damaged", on_failure)
                    : ViewStore::open(directory_, on_failure);
  if (!opened) return opened.error();
  store_ = std::move(*opened);
  flushed_ = Clock::now();
  const auto stored = store_->rows().get(cursor_key());
  if (!stored) return stored.error();
  if (!*stored) return begin(end);
  const auto fits = take_cursor(**stored);
  if (!fits) return fits.error();
  if (*fits) return {};
  store_.reset();
  auto made = ViewStore::make_again(directory_, "the view version or the chain has changed", on_failure);
  if (!made) return made.error();
  store_ = std::move(*made);
  return begin(end);
}

// What comes while the state is listed is read again.
Result<void> Follower::begin(std::uint64_t end) {
  cursor_ = {};
  cursor_.next = end;
  return save_cursor();
}

// The block that has the entry before this one, and the views: rows of other ones are of no use.
Result<Bytes> Follower::place_before(std::uint64_t entry) const {
  Bytes place;
  if (entry > 0) {
    const auto last = ledger_.index().entry(entry - 1);
    if (!last) return last.error();
    const auto block = *last ? ledger_.index().block((*last)->height())
                             : Result<std::optional<ledger::proto::IndexedBlock>>(std::nullopt);
    if (!block) return block.error();
    if (*block) crypto::put_bytes(place, (*block)->block_hash());
  }
  for (const auto& view : views_) {
    crypto::put_bytes(place, view->version());
    crypto::put_u8(place, 0);
  }
  return place;
}

Result<void> Follower::save_cursor() {
  const auto place = place_before(cursor_.next);
  if (!place) return place.error();
  Bytes stored;
  crypto::put_u64be(stored, cursor_.next);
  crypto::put_u32be(stored, static_cast<std::uint32_t>(place->size()));
  crypto::put_bytes(stored, *place);
  crypto::put_u8(stored, cursor_.kind);
  crypto::put_u64be(stored, cursor_.listed_to);
  crypto::put_bytes(stored, cursor_.after);
  store_->rows().publish(cursor_key(), stored);
  return {};
}

// False when its rows are of another chain or for other views.
Result<bool> Follower::take_cursor(ByteView stored) {
  crypto::Reader in(stored);
  cursor_.next = in.u64be();
  const ByteView place = in.bytes(in.u32be());
  cursor_.kind = in.u8();
  cursor_.listed_to = in.u64be();
  cursor_.after = crypto::as_text(in.bytes(in.remaining()));
  const auto expected = place_before(cursor_.next);
  if (!expected) return expected.error();
  return in.ok() && cursor_.next > 0 && std::ranges::equal(place, *expected);
}

Follower::Kinds Follower::kinds_by(bool (View::*follows)(ledger::SubjectKind) const) const {
  Kinds kinds;
  for (const ledger::SubjectKindRow& row : ledger::subject_kinds())
    kinds[std::to_underlying(row.kind)] =
        std::ranges::any_of(views_, [&](const auto& view) { return std::invoke(follows, view, row.kind); });
  return kinds;
}

Result<void> Follower::list_some() {
  const ledger::SubjectKindRow& kind = ledger::subject_kinds()[cursor_.kind];
  if (followed_[std::to_underlying(kind.kind)]) {
    const auto keys = ledger_.index().subjects(std::string(kind.prefix) + "/", cursor_.after, kKeysAtOnce);
    if (!keys) return keys.error();
    for (const SubjectKey& key : *keys) {
      if (auto noted = note(key, false, nullptr); !noted) return noted;
    }
    if (keys->size() == kKeysAtOnce) {
      cursor_.after = keys->back();
      return {};
    }
  }
  cursor_.after.clear();
  ++cursor_.kind;
  return {};
}

Result<void> Follower::read_some(std::uint64_t end) {
  const std::uint64_t stop = std::min(end, cursor_.next + kEntriesAtOnce);
  std::map<SubjectKey, std::vector<ledger::HistoryRow>> changed;
  const auto visit = [&](std::uint64_t number, const ledger::proto::IndexedEntry& entry) {
    for (const ledger::proto::IndexedEffect& effect : entry.effects()) {
      const auto kind = ledger::find_kind(effect.subject());
      if (!kind || !followed_[std::to_underlying(*kind)]) continue;
      const ByteView bytes = crypto::as_bytes(effect.effect());
      const auto decoded = ledger::decode_effect(bytes);
      changed[effect.subject()].push_back(
          {decoded ? decoded->seq : 1, number, Bytes(bytes.begin(), bytes.end())});
    }
    return true;
  };
  if (auto read = ledger_.index().entries(cursor_.next, visit, stop); !read) return read;
  for (const auto& [key, effects] : changed) {
    if (effects.back().seq == 0 && !followed_new_[std::to_underlying(ledger::kind_of(key))]) continue;
    CIRCULA_TRY(
        note(key, effects.front().seq == 0 && effects.front().log_index >= cursor_.listed_to, &effects));
  }
  cursor_.next = stop;
  return {};
}

Result<void> Follower::note(const SubjectKey& key, bool is_new,
                            const std::vector<ledger::HistoryRow>* new_effects) {
  CIRCULA_TRY(const auto subject, ledger_.subject(key));
  if (!subject) return {};
  if (cursor_.kind < ledger::subject_kinds().size())
    cursor_.listed_to = std::max(cursor_.listed_to, subject->newest_entry + 1);
  const Change change{key, *subject, ledger_.index(), is_new, new_effects};
  for (const auto& view : views_) {
    if (!view->follows(subject->kind)) continue;
    Result<void> noted;
    // The same subject would fault again, so the view goes without it.
    if (const auto fault = ledger::contain("view", [&] { noted = view->note(change, store_->rows()); }))
      log_event(LogLevel::kError, "view_skipped",
                {{"view", view->version()}, {"subject", key}, {"reason", *fault}});
    CIRCULA_TRY(std::move(noted));
  }
  return {};
}

Result<void> Follower::flush() {
  // A view may have taken a failed read for an absent subject. Unwritten rows are derived again.
  if (!ledger_.final_size()) return {};
  flushed_ = Clock::now();
  return store_->rows().flush();
}

}  // namespace circula::node::views
