// The replica's thread, and the threads that carry out what it wants.
#include <unistd.h>

#include <filesystem>

#include "crypto/encoding.h"
#include "node/budget/envelope_work.h"
#include "node/chain/first_start.h"
#include "node/daemon.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"
#include "node/runtime/fault_log.h"

namespace circula::node {
namespace {

constexpr std::uint64_t kTickMs = 10;
constexpr std::uint64_t kHousekeepingMs = 100;
constexpr std::uint64_t kFinalWaitsMs = 50;  // until a final checkpoint gets a sync of its own
constexpr std::uint64_t kIdleFlushMs = 1'000;
constexpr std::uint64_t kBusyFlushMs = 10'000;   // larger tables need fewer merges
constexpr std::uint64_t kBusyGapMs = 250;        // between the blocks of a busy node
constexpr std::uint64_t kSlowExecutionMs = 100;  // worth a line in the log
constexpr std::uint64_t kSlowSyncMs = 1'000;
constexpr std::uint64_t kStuckLooks = 200;  // of the watching thread, ten a second
constexpr std::size_t kSmallFrameBytes = 4'096;
constexpr int kExitPasses = 6;  // started again, it may run
constexpr int kExitOutdated = 9;
constexpr int kExitDisk = 21;
constexpr int kExitDiverged = 40;

}  // namespace

int exit_code_of_state(const ledger::Error& failure) {
  return failure.code == ledger::Code::E_STORAGE_CORRUPT ? kExitPasses
                                                         : ledger::outcome_row(failure.code).exit_code;
}

void Daemon::on_frame(ReceivedFrame frame) {
  if (frame.kind == kSnapshotFrameKind) {
    auto message = std::make_shared<ReceivedFrame>(std::move(frame));
    history_->post([this, message] { on_snapshot_frame(message->peer, message->payload); });
    return;
  }
  if (frame.kind != kPeerFrameKind) return;
  // Many frames, or a large one, would keep the transport from the other peers.
  const bool is_quick = frame.came_alone && frame.payload.size() <= kSmallFrameBytes;
  if (!inbox_.put(std::move(frame))) return;
  const auto take = [this] { take_frames(); };
  is_quick ? replica_thread_->dispatch(take) : replica_thread_->post(take);
}

// Some at a time: a peer that sends a million small ones does not go before what disk, execution and clients
// have to say.
void Daemon::take_frames() {
  constexpr int kFramesATurn = 16;
  for (int taken = 0; taken < kFramesATurn; ++taken) {
    const std::optional<ReceivedFrame> next = inbox_.take();
    if (!next) return;
    replica_->on_peer_message(next->peer, next->payload);
  }
  replica_thread_->post([this] { take_frames(); });
}

void Daemon::step() {
  const std::uint64_t now = mono_ms();
  last_step_ms_.store(now, std::memory_order_relaxed);
  if (now >= next_tick_ms_) {
    replica_->tick(now, wall_ms());
    next_tick_ms_ = now + kTickMs;  // missed ticks are not made up for
  }
  if (save_final_at_ms_ && now >= *save_final_at_ms_) post_checkpoints();
  if (now >= last_housekeeping_ms_ + kHousekeepingMs) {
    last_housekeeping_ms_ = now;
    if (auto looked = reserve_->look(); looked && replica_->status().read_only == *looked) {
      log_disk();
      replica_->set_read_only(!*looked);
    }
    if (guests_->look(wall_ms())) connect();
    look_how_far_behind();
    submissions_.expire(now, [this](const Digest& envelope) { return replica_->waits_for(envelope); });
    for (const std::uint64_t token : latest_reads_.tick(now)) ask_for_latest(token);
    final_reads_.expire(now, replica_->finality().waiting_for());
  }
  ReplicaEffects effects = replica_->take_effects();
  while (!effects.empty()) {
    carry_out(std::move(effects));
    effects = replica_->take_effects();
  }
  publish_status();
  watch_health(now);
  // After the status is published, because the readers ask for it.
  latest_reads_.reached(replica_->executed_height(), replica_->finality().newest().height);
  current_until_ms_ = latest_reads_.current_until_ms();
}

void Daemon::ask_for_latest(std::uint64_t token) {
  if (!replica_->ask_for_latest(token)) latest_reads_.confirmed(token, std::nullopt);
}

// A disk that never answers keeps this voter from counting, and nobody replaces it: it looks alive. Looks are
// counted and not seconds, since a process that stood still has done nothing wrong.
void Daemon::end_if_stuck() {
  const std::uint64_t writing = writing_;
  const std::uint64_t step_ms = last_step_ms_;
  const bool same_write = writing != 0 && writing == watched_write_;
  const bool same_step = started_ && !stopping_ && step_ms == watched_step_ms_;
  stuck_looks_ = same_write || same_step ? stuck_looks_ + 1 : 0;
  watched_write_ = writing;
  watched_step_ms_ = step_ms;
  if (stuck_looks_ < kStuckLooks) return;
  // Whoever writes to a log on the same disk may hang as well.
  constexpr unsigned kLastWordsSeconds = 5;
  (void)alarm(kLastWordsSeconds);
  end_process(kExitPasses, same_write ? "the disk has not finished a write for 20 s"
                                      : "the node has made no progress for 20 s; its disk may be hanging");
}

void Daemon::carry_out(ReplicaEffects effects) {
  // Also and above all when it shows why this node stops.
  for (const proto::Evidence& evidence : effects.evidence) keep_evidence(evidence);
  if (effects.stop) end_process(kExitDiverged, UserMessage(*effects.stop));
  if (effects.outdated) end_process(kExitOutdated, UserMessage(*effects.outdated));
  if ((effects.save || effects.connect) && replica_->raft() != nullptr) {  // it may have been promoted
    if (auto recorded = record_first_start(config_, *genesis_); !recorded)
      end_process(kExitDisk, recorded.error().detail);
  }
  if (effects.save) {
    if (auto saved = store_->save_hard_state(*effects.save); !saved)
      end_process(kExitDisk, saved.error().detail);
  }
  if (effects.standing) {
    if (auto saved = store_->save_standing(*effects.standing); !saved)
      end_process(kExitDisk, saved.error().detail);
  }
  if (effects.agreed_rules) {
    if (auto saved = store_->save_agreed_rules(*effects.agreed_rules); !saved)
      end_process(kExitDisk, saved.error().detail);
  }
  for (const FinalCheckpoint& handover : effects.handovers) {
    if (auto saved = store_->save_handover(handover); !saved) end_process(kExitDisk, saved.error().detail);
  }
  if (effects.connect) {
    members_ = std::move(*effects.connect);
    removed_learners_ = std::move(effects.removed_learners);
    connect();
  }
  // Before the disk is woken: a block has the longer way to those of the others.
  std::vector<PeerTransport::Outgoing> frames;
  frames.reserve(effects.messages.size());
  for (const PeerOutput& output : effects.messages) frames.push_back({output.to, *output.frame});
  transport_->send_all(kPeerFrameKind, frames);
  if (!effects.writes.empty()) write_blocks(std::move(effects.writes));
  if (!effects.verify.empty()) verify(effects.verify);
  if (!effects.execute.empty()) execute(std::move(effects.execute));
  if (!effects.promises.empty()) {
    {
      const Lock lock(promises_mutex_);
      promises_waiting_.insert(promises_waiting_.end(), effects.promises.begin(), effects.promises.end());
    }
    post_checkpoints();
  }
  for (Admission& admission : effects.admissions) settle_admission(std::move(admission));
  for (const PayerCost& used : effects.costs) {
    budgets_.charge(used.payer, used.cost.stored_bytes,
                    used.cost.time + used.sm2_signatures * kSm2SignatureTime, mono_ms());
    if (may_have_evaded_sample(Pacing::excess(used.records, used.cost), budgets_.envelope_accesses()))
      budgets_.suspect(used.payer, mono_ms());
  }
  for (const Digest& envelope : effects.expired) {
    metrics_.submissions.expired(envelope);
    submissions_.expired(envelope);
  }
  for (const consensus::ReadOutcome& read : effects.reads)
    latest_reads_.confirmed(read.context, read.index ? std::optional(read.index->value) : std::nullopt);
  for (const std::string& alarm : effects.alarms) log_event(LogLevel::kError, "alarm", {{"text", alarm}});
  for (const consensus::LeadershipChange& change : effects.leadership_changes) log_leadership(change);
  if (effects.finalised) publish_final(*effects.finalised);
}

void Daemon::settle_admission(Admission admission) {
  const auto arrival = arrivals_.extract(admission.token);
  if (admission.refusal) {
    reject(*admission.refusal, {}, "");
    submissions_.refused(admission.token, std::move(*admission.refusal));
    return;
  }
  if (!arrival.empty()) {
    const auto& [envelope_id, time, charge] = arrival.mapped();
    quota_.take(charge.key, charge.records, mono_ms());
    if (!replica_->was_executed(envelope_id)) metrics_.submissions.admitted(envelope_id, time);
  }
  submissions_.admitted(admission.token);
}

void Daemon::log_leadership(const consensus::LeadershipChange& change) {
  // Each line names the term that it is about, also when several elections came at once.
  set_log_position(change.term.value, replica_->executed_height());
  if (change.end) {
    log_event(LogLevel::kInfo, "leadership_ends", {{"reason", leadership_end_name(*change.end)}});
  } else {
    metrics_.elections_won.Increment();
    log_event(LogLevel::kInfo, "leadership_begins");
  }
}

// While one batch is being synced the next one gathers: group commit.
void Daemon::write_blocks(std::vector<BlockWrite> writes) {
  {
    const Lock lock(writes_mutex_);
    for (BlockWrite& write : writes) writes_.push_back(std::move(write));
  }
  disk_->post([this] {
    std::vector<BlockWrite> batch;
    {
      const Lock lock(writes_mutex_);
      batch.swap(writes_);
    }
    if (batch.empty()) return;
    const std::uint64_t began_ms = mono_ms();
    writing_ = ++writes_begun_;
    for (const BlockWrite& write : batch) {
      for (const BlockPtr& block : write.blocks) {
        if (auto marked = mark_rules(ledger::system_disk(), config_.data_dir.string(), *block); !marked)
          end_process(ledger::outcome_row(marked.error().code).exit_code, marked.error().detail);
      }
    }
    const Instant sync_start = Instant::clock::now();
    if (auto written = store_->write(batch); !written) end_process(kExitDisk, written.error().detail);
    metrics_.chain_syncs.Observe(seconds_since(sync_start));
    writing_ = 0;
    if (const std::uint64_t took_ms = mono_ms() - began_ms; took_ms >= kSlowSyncMs)
      log_event(LogLevel::kWarn, "slow_sync", {{"ms", took_ms}, {"writes", batch.size()}});
    replica_thread_->dispatch([this, batch] {
      for (const BlockWrite& write : batch) replica_->on_durable(write.ticket);
    });
  });
}

void Daemon::post_checkpoints() {
  save_final_at_ms_.reset();
  promises_->post([this] { save_checkpoints(); });
}

// As with blocks: what gathered during one sync goes with the next, and the last promise covers all.
void Daemon::save_checkpoints() {
  std::vector<BlockCheckpoint> promises;
  std::optional<FinalCheckpoint> final_checkpoint;
  {
    const Lock lock(promises_mutex_);
    promises.swap(promises_waiting_);
    final_checkpoint.swap(final_waiting_);
  }
  if (promises.empty() && !final_checkpoint) return;
  const std::optional<BlockCheckpoint> last =
      promises.empty() ? std::nullopt : std::optional(promises.back());
  const Instant sync_start = Instant::clock::now();
  if (auto saved = store_->save_checkpoints(last, final_checkpoint); !saved)
    end_process(kExitDisk, saved.error().detail);
  metrics_.meta_syncs.Observe(seconds_since(sync_start));
  if (promises.empty()) return;
  replica_thread_->dispatch([this, promises] {
    for (const BlockCheckpoint& promise : promises) replica_->on_promised(promise);
  });
}

void Daemon::execute(std::vector<BlockPtr> blocks) {
  execution_->post([this, blocks = std::move(blocks)] {
    for (const BlockPtr& block : blocks) {
      if (stopping_) return;  // the next start executes it: whoever waits for this process does not
      const std::uint64_t began_ms = mono_ms();
      auto executed = execute_logged(*ledger_, *block, thread_cpu_time);
      if (!executed) end_process(exit_code_of_state(executed.error()), executed.error().detail);
      if (!executed->faults.empty()) read_rule_faults();
      auto due = ledger_->next_block_ms();
      if (!due) end_process(exit_code_of_state(due.error()), due.error().detail);
      if (const std::uint64_t took_ms = mono_ms() - began_ms; took_ms >= kSlowExecutionMs) {
        log_event(LogLevel::kWarn, "slow_execution",
                  {{"ms", took_ms}, {"block", executed->height}, {"records", executed->outcomes.size()}});
      }
      metrics_.blocks_executed.Increment();
      records_executed_ += executed->outcomes.size();
      log_size_ = executed->log_size;
      state_keys_ = ledger_->state_keys();
      auto shared = std::make_shared<ledger::ExecutedBlock>(std::move(*executed));  // for the copied capture
      replica_thread_->post([this, shared, next_due = *due] {
        replica_->on_executed(*shared, next_due);
        const std::uint64_t final_height = final_checkpoint().height;
        metrics_.submissions.ordered(*shared);
        metrics_.submissions.final_up_to(final_height);
        submissions_.ordered(shared->height, shared->outcomes);
        submissions_.final_up_to(final_height);
      });
      last_block_ms_ = mono_ms();
      flush_if_due();
    }
  });
}

// One piece at a time, and behind the blocks that have come meanwhile.
void Daemon::read_ahead() {
  if (stopping_) return;
  const auto has_read = ledger_->read_ahead();
  if (!has_read) end_process(exit_code_of_state(has_read.error()), has_read.error().detail);
  if (*has_read) execution_->post([this] { read_ahead(); });
}

// Blocks wait for the disk only when a whole flush has gathered behind the one that is being written.
void Daemon::flush_if_due() {
  const std::uint64_t time = mono_ms();
  const std::uint64_t interval_ms = time < last_block_ms_ + kBusyGapMs ? kBusyFlushMs : kIdleFlushMs;
  const bool is_time = time >= last_flush_ms_ + interval_ms && state_writes_ == 0;
  if (!is_time && ledger_->pending_bytes() < ledger::Ledger::kFlushBytes) return;
  last_flush_ms_ = time;
  if (auto aside = ledger_->set_aside(); !aside)
    end_process(exit_code_of_state(aside.error()), aside.error().detail);
  ++state_writes_;
  state_writer_->post([this] {
    if (auto written = ledger_->write_aside(); !written)
      end_process(exit_code_of_state(written.error()), written.error().detail);
    --state_writes_;
  });
}

void Daemon::verify(const std::vector<ledger::EnvelopePtr>& envelopes) {
  for (const std::size_t verifier : unverified_->put(envelopes, replica_->executed_time_ms()))
    verifiers_[verifier]->post([this, verifier] { verify_waiting(verifier); });
}

void Daemon::verify_waiting(std::size_t verifier) {
  for (auto waiting = unverified_->take(verifier); !waiting.empty(); waiting = unverified_->take(verifier)) {
    std::vector<std::tuple<Digest, EnvelopeVerdict, Payer>> verdicts;
    for (const auto& [envelope, time_ms] : waiting) {
      const EnvelopeVerdict verdict = is_forged(*ledger_, *envelope)
                                          ? EnvelopeVerdict::kForged
                                          : judge_executed(*ledger_, *envelope, time_ms);
      auto payer = payer_of(*envelope);
      verdicts.emplace_back(envelope->body_hash(), verdict, payer ? std::move(*payer) : Payer());
    }
    // After a failed read, a registered key would pass for unknown and a spent id for new.
    if (is_state_damaged()) continue;
    replica_thread_->dispatch([this, verdicts = std::move(verdicts)] {
      for (const auto& [hash, verdict, payer] : verdicts) replica_->on_verified(hash, verdict, payer);
    });
  }
}

void Daemon::publish_final(const FinalCheckpoint& checkpoint) {
  {
    const Lock lock(promises_mutex_);
    final_waiting_ = checkpoint;
  }
  // On a busy chain it goes with the sync of the next promise. Nobody waits for it: the others have it too.
  if (!save_final_at_ms_) save_final_at_ms_ = mono_ms() + kFinalWaitsMs;
  {
    const Lock lock(published_);
    final_ = checkpoint;
  }
  metrics_.submissions.final_up_to(checkpoint.height);
  submissions_.final_up_to(checkpoint.height);
  final_reads_.published(checkpoint);
}

void Daemon::wait_for_final(FinalReads::Reader reader) {
  reader.done = [this, done = std::move(reader.done)](const ledger::Result<FinalCheckpoint>& result) {
    answers_->post([done, result] { done(result); });
  };
  final_reads_.add(std::move(reader));
}

void Daemon::publish_status() {
  NodeStatus fresh = replica_->status();
  fresh.disk_free_bytes = reserve_->free_bytes();
  fresh.evidence = evidence_kept_;
  set_log_position(fresh.term, fresh.executed_height);
  const Lock lock(published_);
  status_ = std::move(fresh);
}

}  // namespace circula::node
