// Admits clients' envelopes: the checks that precede the replica's. They are node policy, and never apply to gossip or
// to blocks.
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/budget/envelope_work.h"
#include "node/daemon.h"
#include "node/personal_data_screen.h"
#include "node/runtime/clock.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;

constexpr std::size_t kRejectionsMax = 1'000;  // newest refusals that are kept for people

EnvelopeStatus refused_status(const Digest& envelope_id, ledger::Error why) {
  EnvelopeStatus refused;
  refused.envelope_id = envelope_id;
  refused.status = Status::kRefused;
  refused.refusal = std::move(why);
  return refused;
}

ledger::Error forged() {
  return error(Code::E_SIG, "a signature does not verify for this chain", "signatures");
}

bool may_be_heavy(const ledger::Envelope& envelope, const Budgets& budgets) {
  return envelope.records().size() > kUncheckedRecordsMax && budgets.envelope_accesses() != 0;
}

}  // namespace

void Daemon::reject(const ledger::Error& why, const Digest& envelope_id, const std::string& key) {
  const Lock lock(published_);
  ++rejected_by_code_[std::string(ledger::name(why.code))];
  rejections_.push_back({wall_ms(), why.code, why.detail, why.field, envelope_id, key});
  if (rejections_.size() > kRejectionsMax) rejections_.pop_front();
}

void Daemon::refuse(const Submission& submission, const ledger::Error& why) {
  const ledger::Envelope& envelope = *submission.envelope;
  reject(why, envelope.id(), crypto::to_hex(envelope.keys().front().view()));
  submission.done(refused_status(envelope.id(), why));
}

ledger::Result<Payer> Daemon::payer_of(const ledger::Envelope& envelope) const {
  return payer_of_envelope([this](const ledger::SubjectKey& key) { return ledger_->subject(key); }, envelope,
                           present_ms(envelope));
}

// The first registered key pays for the rate of records.
ledger::Result<Daemon::Charge> Daemon::check_rate(const ledger::Envelope& envelope) {
  for (const crypto::PublicKey& key : envelope.keys()) {
    CIRCULA_TRY(const auto subject, ledger_->subject(ledger::key_key(key)));
    if (!subject) continue;
    const Charge charge{key, envelope.records().size()};
    if (!quota_.has_room(key, charge.records, mono_ms()))
      return error(Code::E_QUOTA, "this key exceeds the limit of 5,000 records per second");
    return charge;
  }
  return error(Code::E_KEY_UNKNOWN, "none of the signing keys is registered", "signatures");
}

void Daemon::submit(Bytes bytes, WaitFor wait, std::chrono::milliseconds timeout,
                    std::function<void(EnvelopeStatus)> done) {
  const Instant start = Instant::clock::now();
  auto decoded = ledger::Envelope::decode(std::move(bytes), genesis_->chain_id());
  if (!decoded) {
    reject(decoded.error(), {}, "");
    return done(refused_status({}, decoded.error()));
  }
  const ledger::EnvelopePtr envelope = *decoded;
  Submission submission{envelope,
                        {envelope->id(), start, {}},
                        wait,
                        mono_ms() + static_cast<std::uint64_t>(timeout.count()),
                        std::move(done)};
  if (auto listed = ledger_->is_listed(*envelope); listed && *listed) {
    // The id does not cover the signatures, and the response contains details that only signers may read.
    if (is_forged(*ledger_, *envelope)) return refuse(submission, forged());
    return status_of(envelope->id(), std::move(submission.done));  // spent: the same answer for ever
  }
  const auto charge = check_rate(*envelope);
  if (!charge) return refuse(submission, charge.error());
  submission.arrival.charge = *charge;
  const auto payer = payer_of(*envelope);
  if (!payer) return refuse(submission, payer.error());
  // Anybody can name a key, but only its holder may learn the organisation's usage, or cause work in its name.
  if (const auto room = budgets_.check(*payer, envelope->bytes().size(), mono_ms()); !room)
    return refuse(submission, is_forged(*ledger_, *envelope) ? forged() : room.error());
  if (!may_be_heavy(*envelope, budgets_) && !may_contain_personal_data(*envelope))
    return hand_to_replica(std::move(submission));
  if (is_forged(*ledger_, *envelope)) return refuse(submission, forged());
  screen(std::move(submission), *payer);
}

ledger::Result<void> Daemon::check_by_dry_run(const ledger::Envelope& envelope, const Payer& payer) {
  const bool is_personal = may_contain_personal_data(envelope);
  if (may_be_heavy(envelope, budgets_)) {
    // The screen for personal data runs every record, so a sample would not bound its work.
    const WorkLimit limit{budgets_.envelope_accesses(),
                          is_personal || budgets_.is_suspected(payer, mono_ms())};
    if (auto light = check_envelope_work(*ledger_, envelope, present_ms(envelope), limit); !light) {
      budgets_.suspect(payer, mono_ms());
      return light;
    }
  }
  return is_personal ? screen_personal_data(*ledger_, envelope, present_ms(envelope))
                     : ledger::Result<void>();
}

void Daemon::screen(Submission submission, const Payer& payer) {
  const auto shared = std::make_shared<Submission>(std::move(submission));
  FairQueue::Task task;
  task.run = [this, shared, payer] {
    const auto began = thread_cpu_time();
    const auto passed = check_by_dry_run(*shared->envelope, payer);
    budgets_.charge(payer, 0, thread_cpu_time() - began, mono_ms());
    passed ? hand_to_replica(std::move(*shared)) : refuse(*shared, passed.error());
  };
  task.reject = [this, shared] {
    refuse(*shared, error(Code::E_QUOTA, "too many envelopes are waiting for verification"));
  };
  work_checks_.post(payer.name, std::move(task));
}

void Daemon::hand_to_replica(Submission submission) {
  submission.done = [this, done = std::move(submission.done)](const EnvelopeStatus& status) {
    answers_->post([done, status] { done(status); });
  };
  replica_thread_->post([this, submission = std::move(submission)] {
    const auto& [envelope, arrival, wait, deadline_ms, done] = submission;
    // Executed since submit() looked it up: nobody would tell a reader any more.
    if (replica_->was_executed(envelope->id())) return status_of(envelope->id(), done);
    const std::uint64_t token = submissions_.add(envelope->id(), wait, deadline_ms, done);
    if (token == 0)
      return done(
          refused_status(envelope->id(), error(Code::E_QUOTA, "too many clients are waiting; retry later")));
    arrivals_.emplace(token, arrival);
    replica_->submit(token, envelope, wait == WaitFor::kFinal ? Hurry::kForFinality : Hurry::kNone);
  });
}

}  // namespace circula::node
