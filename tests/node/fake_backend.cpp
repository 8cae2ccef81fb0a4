#include "tests/node/fake_backend.h"

#include <algorithm>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "ledger/officers.h"
#include "node/chain/voters_file.h"

namespace circula::node::testing {

using ledger::Code;
using std::chrono::steady_clock;

FakeBackend::FakeBackend(Chain& chain) : chain_(chain), waker_([this] { wake_waiting(); }) { finalise(); }

FakeBackend::~FakeBackend() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_all();
  waker_.join();
}

ledger::ExecutedBlock FakeBackend::run(const std::vector<ledger::EnvelopePtr>& bodies) {
  const std::lock_guard lock(mutex_);
  ledger::ExecutedBlock executed = chain_.execute(bodies);
  finalise_locked();
  return executed;
}

void FakeBackend::order_pool() {
  const std::lock_guard lock(mutex_);
  if (!pool_.empty()) (void)chain_.execute(std::exchange(pool_, {}));
  note_executed();
}

void FakeBackend::finalise() {
  const std::lock_guard lock(mutex_);
  finalise_locked();
}

void FakeBackend::note_executed() {
  const ledger::Position& position = chain_.ledger().position();
  executed_ = {position.height, position.time_ms, position.log.size(), chain_.ledger().rules().number()};
}

void FakeBackend::finalise_locked() {
  note_executed();
  const ledger::Position& position = chain_.ledger().position();
  checkpoint_ = {position.height, position.log.size(), position.log.root(), chain_.final_note(cosigners)};
  changed_.notify_all();
}

NodeStatus FakeBackend::status() const {
  const std::lock_guard lock(mutex_);
  NodeStatus status;
  status.node_id = 1;
  status.role = "leader";
  status.leader = 1;
  status.term = 1;
  status.voters = status.voters_up = 1;
  status.committed_height = status.executed_height = executed_.height;
  status.ledger_time_ms = executed_.time_ms;
  status.log_size = executed_.log_size;
  status.pool_envelopes = pool_.size();
  status.checkpoint = checkpoint_;
  status.why_not_leader = why_not_leader;
  status.why_not_final = why_not_final;
  status.rules = std::max(2U, executed_.rules);
  status.rules_in_force = executed_.rules;
  status.agreed_rules = agreed_rules_;
  status.peers = peers;
  return status;
}

FinalCheckpoint FakeBackend::final_checkpoint() const {
  const std::lock_guard lock(mutex_);
  return checkpoint_;
}

std::vector<Rejection> FakeBackend::rejections() const {
  const std::lock_guard lock(mutex_);
  return rejections_;
}

// A chain whose members have never changed.
class FirstMembers final : public ConfiguredChain {
 public:
  ledger::Result<std::vector<std::uint64_t>> configured_heights() const override {
    return std::vector<std::uint64_t>();
  }
  ledger::Result<ledger::BlockPtr> block(std::uint64_t) const override {
    return ledger::error(ledger::Code::E_NOT_FOUND, "no block has members");
  }
  ledger::Result<std::optional<FinalCheckpoint>> handover(std::uint64_t) const override {
    return std::optional<FinalCheckpoint>();
  }
};

ledger::Result<std::string> FakeBackend::voters_file() const {
  return make_voters_file(index(), FirstMembers(), final_checkpoint());
}

ledger::Result<std::optional<Bytes>> FakeBackend::stored_block(std::uint64_t height) const {
  const std::lock_guard lock(mutex_);
  ++blocks_read_;
  if (fails_reads) return ledger::error(Code::E_STORAGE_CORRUPT, "/srv/ledger/chain/1.ldb");
  if (height == 0 || height > chain_.blocks().size()) return std::optional<Bytes>();
  return std::optional(ledger::encode_block(chain_.blocks()[height - 1]));
}

EnvelopeStatus FakeBackend::status_locked(const Digest& id) const {
  EnvelopeStatus status;
  Digest envelope = id;
  if (const auto index = chain_.ledger().index().record(id); index && *index) {
    const auto row = chain_.ledger().index().entry(**index);
    envelope =
        std::get<ledger::RecordEntry>(*ledger::decode_entry(crypto::as_bytes((*row)->entry()))).envelope_id;
  }
  if (const auto row = chain_.ledger().index().envelope(envelope); row && *row) {
    const std::uint64_t end = (*row)->first_entry() + (*row)->records();
    status.envelope_id = envelope;
    status.status = end <= checkpoint_.size ? Status::kFinal : Status::kOrdered;
    status.height = (*row)->height();
    status.first_entry = (*row)->first_entry();
    status.records = (*row)->records();
    if (status.status == Status::kOrdered)
      status.waits_for = "1 of 1 cosignatures for block " + std::to_string(status.height);
    return status;
  }
  for (const ledger::EnvelopePtr& pooled : pool_) {
    if (pooled->id() != id) continue;
    status.envelope_id = id;
    status.status = Status::kPending;
    status.waits_for = "a block";
  }
  return status;
}

EnvelopeStatus FakeBackend::take_locked(Bytes bytes) {
  EnvelopeStatus status;
  status.status = Status::kRefused;
  status.refusal = refuses;
  if (refuses) return status;
  auto envelope = ledger::Envelope::decode(std::move(bytes), chain_.genesis().chain_id());
  if (!envelope) {
    status.refusal = envelope.error();
    rejections_.push_back(
        {chain_.time_ms(), envelope.error().code, envelope.error().detail, envelope.error().field, {}, {}});
    return status;
  }
  const std::vector<bool> verified = crypto::verify_batch((*envelope)->signature_jobs());
  if (!std::all_of(verified.begin(), verified.end(), [](bool good) { return good; })) {
    status.refusal =
        ledger::error(Code::E_SIG, "a signature does not verify for this chain", "signatures[0]");
    rejections_.push_back({chain_.time_ms(), Code::E_SIG, "a signature does not verify for this chain",
                           "signatures[0]", (*envelope)->id(),
                           crypto::to_hex((*envelope)->keys().front().view())});
    return status;
  }
  if (status_locked((*envelope)->id()).status == Status::kUnknown) {
    if (goes == Goes::kPool) pool_.push_back(*envelope);
    if (goes != Goes::kPool) (void)chain_.execute({*envelope});
    note_executed();
    if (goes == Goes::kFinal) finalise_locked();
  }
  return status_locked((*envelope)->id());
}

void FakeBackend::submit(Bytes envelope, WaitFor, std::chrono::milliseconds,
                         std::function<void(EnvelopeStatus)> done) {
  std::unique_lock lock(mutex_);
  const EnvelopeStatus status = take_locked(std::move(envelope));
  lock.unlock();
  done(status);
}

void FakeBackend::agree_on_rules(ledger::proto::RulesInForce rules,
                                 std::function<void(ledger::Result<void>)> done) {
  std::unique_lock lock(mutex_);
  const auto agreed =
      ledger::check_agreed_rules(chain_.ledger(), rules, std::max(chain_.time_ms(), rules.from_ms()));
  if (agreed) agreed_rules_ = {std::move(rules), "the scheduled time"};
  lock.unlock();
  done(agreed);
}

void FakeBackend::status_of(const Digest& id, std::function<void(EnvelopeStatus)> done) {
  std::unique_lock lock(mutex_);
  const EnvelopeStatus status = status_locked(id);
  lock.unlock();
  done(status);
}

ledger::Result<std::vector<ledger::DryRun>> FakeBackend::dry_run(
    const ledger::Envelope& envelope, bool explains, const ledger::MonthlyContracts& monthly) const {
  ++dry_runs_begun;
  blocks_dry_runs.wait(true);
  const std::lock_guard lock(mutex_);
  return chain_.ledger().dry_run(envelope.records(), chain_.time_ms(), {}, explains, monthly);
}

std::size_t FakeBackend::blocks_read() const {
  const std::lock_guard lock(mutex_);
  return blocks_read_;
}

void FakeBackend::await_waiting() const {
  for (std::unique_lock lock(mutex_); waiting_.empty(); lock.lock()) {
    lock.unlock();
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

void FakeBackend::proven(std::vector<ledger::SubjectKey> keys, const Payer& /*payer*/,
                         std::chrono::milliseconds /*timeout*/,
                         std::function<void(ledger::Result<ProvenState>)> done) {
  std::unique_lock lock(mutex_);
  ProvenState state{{}, checkpoint_};
  for (const ledger::SubjectKey& key : keys) {
    auto answer = chain_.ledger().prove(key);
    if (!answer) return done(answer.error());
    state.answers.push_back(std::move(*answer));
  }
  lock.unlock();
  if (state.checkpoint.height < state.answers.front().height) {
    return done(ledger::error(Code::E_FINALITY_STALLED, "no checkpoint covers the block yet"));
  }
  done(std::move(state));
}

void FakeBackend::wait_for_entries(std::uint64_t size, std::chrono::milliseconds timeout,
                                   std::function<void(std::uint64_t)> done) {
  const std::lock_guard lock(mutex_);
  waiting_.push_back({size, steady_clock::now() + timeout, std::move(done)});
  changed_.notify_all();
}

void FakeBackend::wake_waiting() {
  std::unique_lock lock(mutex_);
  while (!stopping_) {
    const auto due = std::find_if(waiting_.begin(), waiting_.end(), [this](const Waiting& one) {
      return checkpoint_.size > one.size || steady_clock::now() >= one.deadline;
    });
    if (due == waiting_.end()) {
      changed_.wait_for(lock, std::chrono::milliseconds(5));
      continue;
    }
    const auto done = std::move(due->done);
    waiting_.erase(due);
    const std::uint64_t size = checkpoint_.size;
    lock.unlock();
    done(size);
    lock.lock();
  }
}

}  // namespace circula::node::testing
