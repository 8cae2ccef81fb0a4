// What the daemon answers to its interfaces (backend.h).
#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/registry.h>

#include <chrono>

#include "crypto/encoding.h"
#include "node/daemon.h"
#include "node/health/health_metrics.h"
#include "node/runtime/clock.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;

constexpr std::uint64_t kAliveMs = 5'000;      // the replica's thread has stepped since
constexpr std::uint64_t kReadyLagBlocks = 64;  // execution may be so far behind commit

// Why the node receives no further blocks. Nothing is committed without a leader, so its full disk hides nothing.
std::optional<ledger::Error> why_not_following(const NodeStatus& status) {
  if (status.role == "left")
    return error(Code::E_UNAVAILABLE, "this node has left the chain and can be shut down");
  if (status.read_only && status.role != "leader")
    return error(Code::E_DISK_FULL, "this node's free disk space is below the reserve");
  return std::nullopt;
}

}  // namespace

NodeStatus Daemon::status() const {
  const Lock lock(published_);
  NodeStatus copy = status_;
  copy.log_size = log_size_;
  copy.reconciled_restart = config_.reconciled_restart;
  for (NodeStatus::Peer& peer : copy.peers) {
    const auto link = links_.find(peer.node_id);
    if (link == links_.end()) continue;
    peer.address = link->second.address;
    peer.why_unreachable = link->second.why_unreachable;
  }
  return copy;
}

Health Daemon::health() const {
  const Lock lock(published_);
  return health_;
}

FinalCheckpoint Daemon::final_checkpoint() const {
  const Lock lock(published_);
  return final_;
}

std::vector<Rejection> Daemon::rejections() const {
  const Lock lock(published_);
  return {rejections_.begin(), rejections_.end()};
}

ledger::Result<std::optional<Bytes>> Daemon::stored_block(std::uint64_t height) const {
  const NodeStatus now = status();
  if (height > now.committed_height) return std::optional<Bytes>();
  const bool must_exist = height > 0 && height <= now.executed_height && lacks_before_ == 0;
  auto stored = store_->stored(height);
  if (!stored || *stored || !must_exist) return stored;
  damage_.report(ledger::Instance::kChain, missing_block(height));
  return missing_block(height);
}

bool Daemon::alive() const { return last_step_ms_.load(std::memory_order_relaxed) + kAliveMs >= mono_ms(); }

std::optional<UserMessage> Daemon::not_ready() const {
  const Lock lock(published_);
  const NodeStatus& now = status_;
  if (stopping_) return "stopping";
  if (const auto why = why_not_following(now)) return why->detail;
  if (now.is_isolated) return "this node has no contact with any voter";
  const bool pulls = now.role == "learner" || now.role == "guest";
  if (!pulls && now.leader == 0) return "no leader is known";
  if (now.is_far_behind || now.executed_height + kReadyLagBlocks < now.committed_height)
    return "execution is behind";
  if (const std::uint64_t height = lacks_before_; height != 0)
    return UserMessage("this node is backfilling the history before block {}", height);
  if (now.read_only) return "this node's free disk space is below the reserve";
  if (mono_ms() >= current_until_ms_) return "no working quorum has confirmed that this node is up to date";
  return std::nullopt;
}

std::string Daemon::metrics() const {
  const NodeStatus now = status();
  prometheus::Registry registry;
  const auto gauge = [&](const char* name, const char* help, double value) {
    prometheus::BuildGauge().Name(name).Help(help).Register(registry).Add({}).Set(value);
  };
  gauge("circula_is_leader", "1 on the leader.", now.role == "leader" ? 1 : 0);
  gauge("circula_has_leader", "1 when a leader is known.", now.leader != 0 ? 1 : 0);
  gauge("circula_in_doubt", "1 while this voter's word does not count.", now.in_doubt ? 1 : 0);
  gauge("circula_term", "Raft term.", static_cast<double>(now.term));
  gauge("circula_committed_height", "Newest committed block.", static_cast<double>(now.committed_height));
  gauge("circula_executed_height", "Newest executed block.", static_cast<double>(now.executed_height));
  gauge("circula_final_height", "Newest final block.", static_cast<double>(now.checkpoint.height));
  gauge("circula_log_size", "Entries under the newest final checkpoint.",
        static_cast<double>(now.checkpoint.size));
  gauge("circula_records_executed", "Records executed since the start.",
        static_cast<double>(records_executed_));
  gauge("circula_pool_envelopes", "Envelopes that wait for a block.",
        static_cast<double>(now.pool_envelopes));
  gauge("circula_pool_bytes", "Bytes of those.", static_cast<double>(now.pool_bytes));
  gauge("circula_pool_oldest_seconds", "How long the oldest of them has waited.",
        static_cast<double>(now.pool_waits_ms) / 1'000);
  gauge("circula_voters_up", "Voters heard of lately.", now.voters_up);
  gauge("circula_read_only", "1 while the disk is at its reserve.", now.read_only ? 1 : 0);
  gauge("circula_disk_free_bytes", "Free bytes under the data directory.",
        static_cast<double>(now.disk_free_bytes));
  gauge("circula_evidence_kept", "Pieces of evidence that are kept.", static_cast<double>(evidence_kept_));
  gauge("circula_execution_queue", "Tasks that wait for execution.",
        static_cast<double>(execution_->depth()));
  gauge("circula_replica_queue", "Events that wait for the replica.",
        static_cast<double>(replica_thread_->depth()));
  const TransportCounters peers = transport_->counters();
  gauge("circula_peer_bytes_in", "Bytes received from peers.", static_cast<double>(peers.bytes_in));
  gauge("circula_peer_bytes_out", "Bytes sent to peers.", static_cast<double>(peers.bytes_out));
  const std::uint64_t refusals =
      peers.refused_unknown_key + peers.refused_wrong_chain + peers.handshakes_failed;
  gauge("circula_peer_refusals", "Connections of strangers that were refused.",
        static_cast<double>(refusals));
  const auto counter = [&](const char* name, const char* help, std::uint64_t value,
                           const prometheus::Labels& labels = {}) {
    counter_family(registry, name, help).Add(labels).Increment(static_cast<double>(value));
  };
  counter("circula_records_executed_total", "Executed records.", records_executed_);
  counter("circula_peer_received_bytes_total", "Bytes received from peers.", peers.bytes_in);
  counter("circula_peer_sent_bytes_total", "Bytes sent to peers.", peers.bytes_out);
  counter("circula_peer_refusals_total", "Peer connections refused during the handshake.", refusals);
  auto& refused = prometheus::BuildGauge()
                      .Name("circula_rejections")
                      .Help("Envelopes refused at admission, by code.")
                      .Register(registry);
  {
    const Lock lock(published_);
    for (const auto& [code, count] : rejected_by_code_) {
      refused.Add({{"code", code}}).Set(static_cast<double>(count));
      counter("circula_rejections_total", "Envelopes rejected at admission.", count, {{"code", code}});
    }
  }
  if (scrub_)
    gauge("circula_scrub_height", "Last block that the scrub has verified.",
          static_cast<double>(scrub_->height()));
  auto& used = prometheus::BuildGauge()
                   .Name("circula_budget_used_ratio")
                   .Help("Largest fraction of its budget that an active organisation has used.")
                   .Register(registry);
  prometheus::Gauge& bytes = used.Add({{"limit", "bytes_per_day"}});
  prometheus::Gauge& time = used.Add({{"limit", "seconds_per_hour"}});
  for (const Budgets::Used& one : budgets_.used(mono_ms())) {
    bytes.Set(std::max(bytes.Value(), one.bytes));
    time.Set(std::max(time.Value(), one.time));
  }
  damage_.add_metrics(registry);
  add_health_metrics(now, health(), registry);
  return metrics_text(registry) + metrics_text(metrics_.registry);
}

void Daemon::agree_on_rules(ledger::proto::RulesInForce rules,
                            std::function<void(ledger::Result<void>)> done) {
  replica_thread_->post([this, rules = std::move(rules), done = std::move(done)] {
    const auto agreed = replica_->agree_on_rules(rules);
    if (agreed) carry_out(replica_->take_effects());  // synced, and on its way to the others
    publish_status();                                 // who is answered asks for it
    answers_->post([done, agreed] { done(agreed); });
  });
}

// What index/ knows of an envelope, or of a record's: kUnknown when that is nothing.
ledger::Result<EnvelopeStatus> Daemon::executed_status(const Digest& id) const {
  EnvelopeStatus status;
  status.envelope_id = id;
  auto row = index().envelope(id);
  if (!row) return row.error();
  if (!*row) {
    // A record's id leads to its entry, and that to its envelope.
    const auto entry_index = index().record(id);
    if (!entry_index) return entry_index.error();
    if (!*entry_index) return status;
    const auto entry = index().entry(**entry_index);
    if (!entry) return entry.error();
    const auto decoded = *entry ? ledger::decode_entry(crypto::as_bytes((*entry)->entry()))
                                : ledger::Result<ledger::Entry>(error(Code::E_NOT_FOUND, "no such entry"));
    const auto* record = decoded ? std::get_if<ledger::RecordEntry>(&*decoded) : nullptr;
    if (record == nullptr) return status;
    status.envelope_id = record->envelope_id;
    row = index().envelope(record->envelope_id);
    if (!row) return row.error();
    if (!*row) return status;
  }
  status.height = (*row)->height();
  status.first_entry = (*row)->first_entry();
  status.records = (*row)->records();
  status.status = status.height <= final_checkpoint().height ? Status::kFinal : Status::kOrdered;
  return status;
}

void Daemon::status_of(const Digest& id, std::function<void(EnvelopeStatus)> done) {
  const auto answer = [done](const ledger::Result<EnvelopeStatus>& found) {
    EnvelopeStatus refused;
    refused.status = Status::kRefused;
    if (!found) refused.refusal = found.error();
    done(found ? *found : refused);
  };
  auto found = executed_status(id);
  if (!found || found->status == Status::kFinal) return answer(found);
  replica_thread_->post([this, answer, found = std::move(found)]() mutable {
    const Digest envelope_id = found->envelope_id;
    if (found->status == Status::kUnknown && replica_->is_pending(envelope_id))
      found->status = Status::kPending;
    // Executed since it was looked up: it has left the pool, and stands in index/ by now.
    if (found->status == Status::kUnknown) found = executed_status(envelope_id);
    if (found && found->status != Status::kUnknown)
      found->waits_for = replica_->waits_for(found->envelope_id);
    answers_->post([answer, found] { answer(found); });
  });
}

std::uint64_t Daemon::present_ms(const ledger::Envelope& envelope) const {
  const bool scripted = genesis_->message().clock() == ledger::proto::CLOCK_SCRIPTED;
  return std::max(ledger_->time_ms(), scripted ? envelope.latest_created_at_ms() : wall_ms());
}

ledger::Result<std::vector<ledger::DryRun>> Daemon::dry_run(const ledger::Envelope& envelope, bool explains,
                                                            const ledger::MonthlyContracts& monthly) const {
  const std::uint64_t time_ms = present_ms(envelope);
  return explains ? ledger_->explain(envelope, time_ms, monthly) : ledger_->dry_run(envelope, time_ms);
}

ledger::Result<std::optional<ledger::Subject>> Daemon::subject(const ledger::SubjectKey& key) const {
  return ledger_->subject(key);
}

ledger::Result<ledger::Subjects> Daemon::subjects(std::string_view prefix, std::string_view after,
                                                  std::size_t limit) const {
  return ledger_->subjects(prefix, after, limit);
}

void Daemon::proven(std::vector<ledger::SubjectKey> keys, const Payer& payer,
                    std::chrono::milliseconds timeout,
                    std::function<void(ledger::Result<ProvenState>)> done) {
  const std::uint64_t deadline_ms = mono_ms() + static_cast<std::uint64_t>(timeout.count());
  execution_->post([this, keys = std::move(keys), payer, deadline_ms, done = std::move(done)]() mutable {
    const auto began = thread_cpu_time();
    auto shared = std::make_shared<std::vector<ledger::StateAnswer>>();  // for the copied capture
    for (const ledger::SubjectKey& key : keys) {
      auto answer = ledger_->prove(key);
      if (!answer) return done(answer.error());
      shared->push_back(std::move(*answer));
    }
    budgets_.charge(payer, 0, thread_cpu_time() - began, mono_ms());
    replica_thread_->post([this, shared, deadline_ms, done = std::move(done)]() mutable {
      FinalReads::Reader reader;
      reader.height = shared->front().height;
      reader.deadline_ms = deadline_ms;
      reader.done = [shared, done = std::move(done)](const ledger::Result<FinalCheckpoint>& reached) {
        reached ? done(ProvenState{std::move(*shared), *reached}) : done(reached.error());
      };
      wait_for_final(std::move(reader));
    });
  });
}

void Daemon::catch_up(std::chrono::milliseconds timeout, std::function<void(ledger::Result<void>)> done) {
  const auto answer = [this, done = std::move(done)](const ledger::Result<void>& result) {
    answers_->post([done, result] { done(result); });
  };
  if (const auto why = why_not_following(status())) return answer(*why);
  replica_thread_->post([this, answer, timeout_ms = static_cast<std::uint64_t>(timeout.count())] {
    if (const std::uint64_t token = latest_reads_.add(mono_ms(), timeout_ms, answer)) ask_for_latest(token);
  });
}

void Daemon::wait_for_entries(std::uint64_t size, std::chrono::milliseconds timeout,
                              std::function<void(std::uint64_t)> done) {
  const std::uint64_t deadline_ms = mono_ms() + static_cast<std::uint64_t>(timeout.count());
  replica_thread_->post([this, size, deadline_ms, done = std::move(done)]() mutable {
    FinalReads::Reader reader;
    reader.size = size + 1;
    reader.deadline_ms = deadline_ms;
    reader.done = [this, done = std::move(done)](const ledger::Result<FinalCheckpoint>& reached) {
      done(reached ? reached->size : final_checkpoint().size);
    };
    wait_for_final(std::move(reader));
  });
}

}  // namespace circula::node
