// How an envelope gets into the pool: from a client or a peer, through the verifiers.
#include <fmt/core.h>

#include <algorithm>

#include "ledger/ledger.h"
#include "node/replica/replica.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::EnvelopePtr;

bool is_registered(const ledger::Ledger& ledger, const crypto::PublicKey& key) {
  const auto subject = ledger.subject(ledger::key_key(key));
  return !subject || *subject;
}

}  // namespace

std::vector<crypto::VerifyJob> signatures_to_judge(const ledger::Ledger& ledger,
                                                   const ledger::Envelope& envelope) {
  std::vector<crypto::VerifyJob> jobs = envelope.signature_jobs();
  if (jobs.size() > 1)
    std::ranges::stable_partition(
        jobs, [&](const crypto::VerifyJob& job) { return is_registered(ledger, job.key); });
  return jobs;
}

bool is_forged(const ledger::Ledger& ledger, const ledger::Envelope& envelope) {
  return std::ranges::any_of(signatures_to_judge(ledger, envelope), [](const crypto::VerifyJob& job) {
    return !crypto::verify_batch({&job, 1}).front();
  });
}

EnvelopeVerdict judge_executed(const ledger::Ledger& ledger, const ledger::Envelope& envelope,
                               std::uint64_t time_ms) {
  const auto listed = ledger.is_listed(envelope);
  if (listed && *listed) return EnvelopeVerdict::kExecuted;
  const auto spent = ledger.is_spent(envelope, time_ms);
  return spent && *spent ? EnvelopeVerdict::kSpent : EnvelopeVerdict::kGood;
}

void Replica::submit(std::uint64_t token, const EnvelopePtr& envelope, Hurry hurry) {
  cosigning_.heard_client(hurry, now_ms_);
  // What is under way is not refused any more: it may have expired since, and be executed all the same.
  const Digest hash = envelope->body_hash();
  if (pool_.find(hash) != nullptr || log_.lists(hash) || was_executed(envelope->id())) {
    effects_.admissions.push_back({token, std::nullopt});
    return;
  }
  if (auto refusal = judge_submission(*envelope)) {
    effects_.admissions.push_back({token, std::move(refusal)});
    return;
  }
  verify_envelope(envelope, options_.self);
  verifying_.await(hash, token);
}

// Faults that no block could cure. Rules are never judged here.
std::optional<ledger::Error> Replica::judge_submission(const ledger::Envelope& envelope) const {
  if (has_left())
    return ledger::error(Code::E_UNAVAILABLE, "this node has left the chain; choose another node with --url");
  if (read_only_) return ledger::error(Code::E_DISK_FULL, "this node's free disk space is below the reserve");
  if (!verifying_.has_room())
    return ledger::error(Code::E_QUOTA, "too many envelopes are waiting for verification");
  return judge_orderable(envelope);
}

// What no block takes for a long time, or never, would only fill the pool.
std::optional<ledger::Error> Replica::judge_orderable(const ledger::Envelope& envelope) const {
  // The executed rules, because an upgrade that is only appended can still be truncated.
  const auto supported = envelope.check_suite(ledger::rules_of(members_->before(log_.executed_height() + 1)));
  if (!supported) return supported.error();
  const bool scripted = genesis_.message().clock() == ledger::proto::CLOCK_SCRIPTED;
  const std::uint64_t now_ms =
      scripted ? log_.executed_time_ms() : std::max(log_.executed_time_ms(), wall_.now_ms());
  // A leader whose clock is ahead of most can still order what has expired by it.
  const std::uint64_t block_ms =
      is_leader() && !scripted ? std::max(log_.executed_time_ms(), block_clock_ms()) : now_ms;
  const std::uint64_t ahead_ms = scripted ? ledger::kScriptedJumpMaxMs : ledger::kEarlyToleranceMs;
  const std::uint64_t lifetime_max_ms = genesis_.message().parameters().record_lifetime_max_ms();
  bool all_expired = true;
  for (const ledger::SignedRecord& record : envelope.records()) {
    const std::uint64_t created = record.fields.created_at_ms();
    const std::uint64_t expires = record.fields.expires_at_ms();
    if (expires <= created || expires - created > lifetime_max_ms) {
      return ledger::error(Code::E_TIME,
                           UserMessage("a record's lifetime must be 1 to {} ms", lifetime_max_ms),
                           "expires_at_ms");
    }
    if (created > now_ms + ahead_ms) {
      return ledger::error(
          Code::E_EARLY,
          UserMessage("the record's creation time, {} ms, is ahead of the current time, {} ms", created,
                      now_ms),
          "created_at_ms");
    }
    all_expired = all_expired && expires <= block_ms;
  }
  if (all_expired) {
    return ledger::error(Code::E_EXPIRED,
                         UserMessage("the record expired at {} ms; the current time is {} ms",
                                     envelope.earliest_expiry_ms(), block_ms),
                         "expires_at_ms");
  }
  return std::nullopt;
}

// `from`: who answers for it; this node for its clients.
void Replica::verify_envelope(const EnvelopePtr& envelope, NodeNumber from) {
  if (verifying_.add(envelope, from)) effects_.verify.push_back(envelope);
}

void Replica::on_verified(const Digest& envelope_hash, EnvelopeVerdict verdict, const Payer& payer) {
  const std::optional<VerifyQueue::Verified> verified = verifying_.take(envelope_hash);
  if (!verified) return;
  const auto& [envelope, from, tokens] = *verified;
  std::optional<ledger::Error> refusal;
  if (verdict == EnvelopeVerdict::kForged) {
    refusal = ledger::error(Code::E_SIG, "a signature does not verify for this chain", "signatures");
    if (from != options_.self) count_failure(from);
  } else {
    const bool needed = exchange_.needs(envelope_hash);
    exchange_.got(envelope_hash);
    // It may have been executed while its signatures were checked: no block takes it out of the pool then.
    // Whose index/ lacks the past does not see that a block has listed it.
    const bool spent = verdict == EnvelopeVerdict::kExecuted || was_executed(envelope->id()) ||
                       (lacks_past_ && verdict == EnvelopeVerdict::kSpent);
    if (!spent) refusal = add_to_pool(envelope, payer);
    if ((refusal || spent) && needed) keep_envelope(envelope);
    if (!refusal && !spent && !tokens.empty()) to_gossip_.push_back(envelope);
  }
  for (const std::uint64_t token : tokens) effects_.admissions.push_back({token, refusal});
  advance_held();
  build_blocks();
}

// Outside the pool, for a block that is held.
void Replica::keep_envelope(const EnvelopePtr& envelope) {
  held_.keep(envelope);
  // No honest leader's blocks hold so much.
  if (held_.any() && held_.kept_bytes() > HeldBlocks::kKeptBytesMax) leave_held();
}

// Also an envelope that a block lists, which may never be committed.
std::optional<ledger::Error> Replica::add_to_pool(const EnvelopePtr& envelope, const Payer& payer) {
  if (auto refusal = judge_orderable(*envelope)) return refusal;
  const auto added = pool_.add(envelope, payer);
  if (!added) return added.error();
  if (log_.lists(envelope->body_hash())) pool_.set_listed(envelope->body_hash(), true);
  return std::nullopt;
}

// Only envelopes that were pending here have a payer, so a node that catches up charges nobody for the past.
void Replica::account_for(const ledger::Block& block, std::span<const ledger::BodyCost> costs) {
  std::map<const RecordPool::Share*, std::size_t> places;  // in effects_.costs
  for (std::size_t at = 0; at < costs.size(); ++at) {
    const RecordPool::Share* share = pool_.share_of(block.bodies[at]->body_hash());
    if (share == nullptr) continue;
    const auto [place, is_new] = places.emplace(share, effects_.costs.size());
    PayerCost& sum =
        is_new ? effects_.costs.emplace_back(PayerCost{share->payer}) : effects_.costs[place->second];
    sum.cost.stored_bytes += costs[at].stored_bytes;
    sum.cost.time += costs[at].time;
    sum.sm2_signatures += block.bodies[at]->sm2_signatures();
    sum.records += block.bodies[at]->records().size();
  }
  for (const PayerCost& sum : std::span(effects_.costs).last(places.size()))
    pacing_.executed(sum.payer, sum.records, sum.cost, now_ms_);
}

void Replica::count_failure(NodeNumber peer) {
  if (!peers_[peer].score.failed(now_ms_)) return;
  effects_.alarms.push_back(
      fmt::format("node {} forwards invalid envelopes and is temporarily ignored", peer));
}

void Replica::take_envelope(const EnvelopePtr& envelope, NodeNumber from) {
  const Digest& hash = envelope->body_hash();
  if (find_envelope(hash) != nullptr) return;
  // An executed envelope is of use only when a later block lists it again: a leader that has forgotten it may
  // do so.
  const bool needed = exchange_.needs(hash);
  const std::optional<ledger::Error> refusal = judge_orderable(*envelope);
  if (!needed && (was_executed(envelope->id()) || refusal)) {
    exchange_.got(hash);  // nobody else has to be asked
    // Who keeps it drops it by the ledger's time, which stands still while nothing is ordered: a client could
    // have no room for new ones until somebody else writes.
    const auto still_lives = [this](const ledger::SignedRecord& record) {
      return record.fields.expires_at_ms() > log_.executed_time_ms();
    };
    if (is_leader() && refusal && refusal->code == Code::E_EXPIRED &&
        std::ranges::any_of(envelope->records(), still_lives))
      next_due_ms_ = 0;
    return;
  }
  if (!verifying_.has_room_for_needed()) return;
  if (!needed && (!verifying_.has_room_for(from) || !peers_[from].score.is_heard(now_ms_))) return;
  verify_envelope(envelope, from);
}

EnvelopePtr Replica::find_envelope(const Digest& hash) const {
  EnvelopePtr pooled = pool_.find(hash);
  return pooled != nullptr ? pooled : held_.kept(hash);
}

}  // namespace circula::node
