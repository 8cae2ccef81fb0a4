// Beginning with a snapshot, filling in what came before it, and helping others to do the same.
#include <csignal>
#include <filesystem>

#include "node/chain/snapshot_join.h"
#include "node/chain/snapshot_pace.h"
#include "node/daemon.h"
#include "node/finality/peer_message.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;
using Clock = std::chrono::steady_clock;

constexpr std::chrono::seconds kAnswerPatience{10};  // then the next node is asked
constexpr std::chrono::milliseconds kAskAgain{300};  // after everybody who is there could not help
constexpr std::chrono::seconds kProgressInterval{2};
constexpr std::uint64_t kEntriesPerBlock = 100;  // in a busy hour
constexpr std::uint64_t kPastPatienceMs = 10'000;
constexpr std::uint64_t kPastSlowMs = 2'000;  // the next one is asked, too
constexpr std::uint64_t kPastPauseMs = 300;

std::optional<proto::SnapshotMessage> read_message(const crypto::Bytes& payload) {
  proto::SnapshotMessage message;
  if (!is_cheap_to_read(payload, *proto::SnapshotMessage::descriptor())) return std::nullopt;
  if (!message.ParseFromArray(payload.data(), static_cast<int>(payload.size()))) return std::nullopt;
  return message;
}

crypto::Bytes to_bytes(const proto::SnapshotMessage& message) {
  crypto::Bytes bytes(message.ByteSizeLong());
  message.SerializeToArray(bytes.data(), static_cast<int>(bytes.size()));
  return bytes;
}

// Who is there, and what they answer, between the transport's thread and the one that waits.
class Donors {
 public:
  void on_up(PeerId peer) {
    with_lock([&]() CIRCULA_REQUIRES(mutex_) { up_.insert(peer); });
  }
  void on_down(PeerId peer) {
    with_lock([&]() CIRCULA_REQUIRES(mutex_) { up_.erase(peer); });
  }
  void on_frame(const ReceivedFrame& frame) {
    if (frame.kind != kSnapshotFrameKind) return;
    with_lock([&]() CIRCULA_REQUIRES(mutex_) {
      if (frame.peer == asked_) answer_ = read_message(frame.payload);
    });
  }
  // The next one after `peer` that is up, or 0 when nobody comes up in time.
  PeerId next(PeerId peer) {
    Lock lock(mutex_);
    const Clock::time_point until = Clock::now() + kAskAgain;
    while (up_.empty() && lock.wait_until(changed_, until)) continue;
    if (up_.empty()) return 0;
    const auto found = up_.upper_bound(peer);
    return found == up_.end() ? *up_.begin() : *found;
  }
  // What `peer` answers to what `send` sends it; nothing when it is silent or gone.
  std::optional<proto::SnapshotMessage> ask(PeerId peer, const std::function<bool()>& send) {
    with_lock([&]() CIRCULA_REQUIRES(mutex_) {
      asked_ = peer;
      answer_.reset();
    });
    if (!send()) return std::nullopt;
    Lock lock(mutex_);
    const Clock::time_point until = Clock::now() + kAnswerPatience;
    while (!answer_ && up_.contains(peer) && lock.wait_until(changed_, until)) continue;
    asked_ = 0;
    return std::exchange(answer_, std::nullopt);
  }

 private:
  void with_lock(const std::function<void()>& change) {
    {
      const Lock lock(mutex_);
      change();
    }
    changed_.notify_all();
  }

  Mutex mutex_;
  std::set<PeerId> up_ CIRCULA_GUARDED_BY(mutex_);
  PeerId asked_ CIRCULA_GUARDED_BY(mutex_) = 0;
  std::optional<proto::SnapshotMessage> answer_ CIRCULA_GUARDED_BY(mutex_);
  std::condition_variable changed_;
};

}  // namespace

bool told_to_stop() {
  sigset_t pending;
  sigpending(&pending);
  return sigismember(&pending, SIGTERM) == 1 || sigismember(&pending, SIGINT) == 1;
}

// Of a node that came by an invite and has no block yet, or is far behind: nobody waits for it, so it does
// nothing else meanwhile.
Result<void> Daemon::begin_with_snapshot(const SnapshotJoin::Place& place,
                                         const ChainStore::Recovered& present) {
  if (!invite_ && !skips_ahead_) return {};
  members_ = MemberLog(present.members).connected(false);
  Donors donors;
  PeerTransport::Callbacks callbacks;
  callbacks.on_up = [&](PeerId peer) { donors.on_up(peer); };
  callbacks.on_down = [&](PeerId peer) { donors.on_down(peer); };
  callbacks.on_frame = [&](const ReceivedFrame& frame) { donors.on_frame(frame); };
  auto transport = PeerTransport::start(transport_options(), std::move(callbacks));
  if (!transport) return transport.error();
  transport_ = std::move(*transport);
  connect();

  // Of what made it skip, half: it went on meanwhile.
  const SnapshotJoin::Least worth_it =
      skips_ahead_ ? SnapshotJoin::Least{present.tip.height + 1,
                                         present.finality.final_checkpoint.size +
                                             config_.snapshot_blocks_min * kEntriesPerBlock / 2}
                   : SnapshotJoin::Least{std::max<std::uint64_t>(1, config_.snapshot_blocks_min)};
  SnapshotJoin join(place, worth_it);
  PeerId donor = 0;
  Result<void> outcome;
  Clock::time_point told{};
  SnapshotPace pace(Clock::now());
  while (outcome && join.state() == SnapshotJoin::State::kAsking) {
    if (skips_ahead_ && pace.is_hopeless(Clock::now())) break;
    if (told_to_stop()) outcome = error(Code::E_UNAVAILABLE, "interrupted while installing a snapshot");
    if (Clock::now() >= told + kProgressInterval) {
      const bool is_late = invite_ && !skips_ahead_ && wall_ms() >= invite_->expires_at_ms();
      const std::string progress = donor != 0 ? join.progress()
                                   : is_late  ? "no peer accepts this node: the invite has expired"
                                              : "no peer is connected yet";
      log_event(LogLevel::kInfo, "snapshot", {{"from", donor}, {"progress", progress}});
      told = Clock::now();
      // Below its reserve the disk is left to others.
      if (auto looked = reserve_->look(); looked && !*looked)
        outcome = error(Code::E_DISK_FULL, "this node's free disk space is below the reserve");
    }
    if (donor == 0) donor = donors.next(donor);
    if (donor == 0 || !outcome) continue;
    const auto answer = donors.ask(
        donor, [&] { return transport_->send(donor, kSnapshotFrameKind, to_bytes(join.question())); });
    const Clock::time_point came = Clock::now();
    const Result<bool> helped = answer ? join.on_answer(*answer) : Result<bool>(false);
    pace.on_own_work(Clock::now() - came);
    if (!helped) outcome = helped.error();
    pace.on_answer(Clock::now(), join.parts_done(),
                   helped && *helped && answer->has_rows() ? answer->ByteSizeLong() : 0);
    if (!helped || (*helped && !pace.is_slow(Clock::now()))) continue;
    join.change_donor();
    pace.on_other_donor(Clock::now());
    const PeerId next = donors.next(donor);
    if (next <= donor) std::this_thread::sleep_for(kAskAgain);  // everybody has been asked
    donor = next;
  }
  transport_.reset();
  // There is no room for a second state: it would only be fetched in vain again.
  if (!outcome && outcome.error().code == Code::E_DISK_FULL) on_far_behind_ = nullptr;
  return outcome;
}

Result<void> Daemon::start_history() {
  service_.emplace(SnapshotService::Source{
      *genesis_, ledger_->index(), *store_, [this] { return final_checkpoint(); },
      [this] {
        execution_->post([this] {
          auto taken = std::make_shared<Result<ledger::StateSnapshot>>(ledger::take_snapshot(*ledger_));
          history_->post([this, taken] { service_->on_taken(std::move(*taken), mono_ms()); });
        });
      }});
  auto base = store_->base();
  if (!base) return base.error();
  if (*base != 0) {
    if (auto begun = begin_past(*base); !begun) return begun;
  } else {
    remove_past();  // a crash may have left it
  }
  // Last: it uses all of that.
  history_ = std::make_unique<Worker>(
      "history",
      [this] {
        if (started_) key_recoveries_.poll(*this, mono_ms());
        service_->drop_if_unused(mono_ms());
        if (auto filled = fill_past(); !filled) end_over(filled.error());
      },
      std::chrono::milliseconds(100));
  return {};
}

void Daemon::remove_past() {
  // Of no use, and no harm. Cut short it leaves what a start takes for corrupt, and removes.
  (void)remove_store(ledger::system_disk(), past_directory().string());
  std::error_code failed;
  std::filesystem::remove_all(config_.data_dir / "ahead", failed);
}

// Whoever lacks more entries than the state has subjects gets that sooner than it executes them. One that has
// their blocks already finds no newer snapshot, and goes on.
void Daemon::look_how_far_behind() {
  if (!on_far_behind_ || lacks_before_ != 0 || !reserve_->writable() || mono_ms() < may_skip_from_ms_) return;
  const std::uint64_t final_size = replica_->finality().known_final_size();
  const std::uint64_t worth_it =
      std::max<std::uint64_t>(state_keys_, config_.snapshot_blocks_min * kEntriesPerBlock);
  if (final_size < log_size_ + worth_it || replica_->has_left()) return;
  log_event(LogLevel::kWarn, "far_behind", {{"entries", final_size - log_size_}});
  std::exchange(on_far_behind_, nullptr)();
}

Result<void> Daemon::begin_past(std::uint64_t base) {
  ledger::StoreOptions options =
      store_options(ledger::system_disk(), past_directory().string(), ledger::Instance::kState);
  auto state = open_storage("past", options);
  if (!state && state.error().code == Code::E_STORAGE_CORRUPT) {
    remove_past();  // it is executed again
    state = open_storage("past", std::move(options));
  }
  if (!state) return state.error();
  past_state_ = std::move(*state);
  if (auto marked = mark_rules(ledger::system_disk(), config_.data_dir.string(), ledger_->rules().number());
      !marked)
    return marked;
  auto fill =
      PastFill::begin({*genesis_, *store_, *storage_.index, *past_state_, config_.subject_cache_bytes});
  if (!fill) return fill.error();
  past_.emplace(std::move(*fill));
  lacks_before_ = base;
  return {};
}

void Daemon::end_over(const ledger::Error& failure) {
  past_.reset();
  past_state_.reset();
  remove_past();  // the next start does it anew
  end_process(ledger::outcome_row(failure.code).exit_code, UserMessage("{}: {}", "history", failure.detail));
}

void Daemon::on_snapshot_frame(PeerId from, const crypto::Bytes& payload) {
  if (is_removed_learner(from)) return;
  const auto message = stopping_ || !started_ ? std::nullopt : read_message(payload);
  if (!message) return;
  if (const auto answer = service_->answer(from, *message, mono_ms())) {
    (void)transport_->send(from, kSnapshotFrameKind, to_bytes(*answer));
    return;
  }
  if (!past_ || !past_->wants_blocks() || from != past_asked_.peer) return;
  const auto helped = past_->on_answer(*message);
  if (!helped) end_over(helped.error());
  const bool quick = mono_ms() + kPastPatienceMs < past_asked_.again_ms + kPastSlowMs;
  past_asked_.answered = *helped && quick;
  past_asked_.again_ms = *helped ? 0 : mono_ms() + kPastPauseMs;
}

// A little at a time, between questions of others.
Result<void> Daemon::fill_past() {
  if (!past_ || !started_ || stopping_ || status().read_only) return {};
  if (past_->wants_blocks()) {
    if (mono_ms() < past_asked_.again_ms) return {};
    if (!past_asked_.answered) past_asked_.peer = next_peer_up(past_asked_.peer);
    if (past_asked_.peer == 0) return {};
    past_asked_ = {past_asked_.peer, false, mono_ms() + kPastPatienceMs};
    (void)transport_->send(past_asked_.peer, kSnapshotFrameKind, to_bytes(past_->question()));
    return {};
  }
  if (!past_complete_) {
    auto log = store_->complete();
    if (!log) return log.error();
    past_complete_ = true;
    replica_thread_->post([this, whole = std::make_shared<consensus::Log>(std::move(*log))] {
      replica_->complete_history(std::move(*whole));
    });
  }
  auto done = past_->execute_some();
  if (!done) return done.error();
  if (!*done) {
    history_->post([] {});  // goes on after what came meanwhile
    return {};
  }
  if (auto forgotten = store_->forget_base(); !forgotten) return forgotten;
  log_event(LogLevel::kInfo, "history_complete", {{"blocks", past_->base()}});
  past_.reset();
  past_state_.reset();
  lacks_before_ = 0;
  remove_past();
  replica_thread_->post([this] { replica_->on_past_executed(); });
  return {};
}

PeerId Daemon::next_peer_up(PeerId after) const {
  std::set<PeerId> up;
  for (const PeerStatus& peer : transport_->peers()) {
    if (peer.up && !is_removed_learner(peer.address.id)) up.insert(peer.address.id);
  }
  const auto next = up.upper_bound(after);
  if (next != up.end()) return *next;
  return up.empty() ? PeerId{0} : *up.begin();
}

}  // namespace circula::node
