#include "client/proofs/current_checkpoint.h"

#include <algorithm>

#include "client/files/local_file.h"
#include "client/nodes/responses.h"
#include "client/proofs/current_voters.h"
#include "client/proofs/log_consistency.h"
#include "client/proofs/policy_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/subject_key.h"
#include "ledger/members/outage.h"
#include "ledger/proof/bundle_batch.h"
#include "ledger/proof/proof_json.h"
#include "ledger/values/calendar.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

constexpr std::uint64_t kAgeLimitMinMs = 10'000;  // the least that `outage_after_ms` can be

// Where a home remembers a chain. Accepting a recovery changes the name, and so starts a new memory.
class ChainMemory {
 public:
  static Result<ChainMemory> of(ClientContext& context) {
    CIRCULA_TRY(auto home, context.home());
    CIRCULA_TRY(const auto path, context.policy_path());
    CIRCULA_TRY(const auto policy, context.policy_text());
    std::string identity = chain_named_by(policy).value_or(home.settings.chain_id);
    for (const std::string& recovery : kept_recoveries(path)) {
      CIRCULA_TRY(const auto text, read_text(recovery));
      identity += text;
    }
    return ChainMemory(context, std::move(home),
                       crypto::to_hex(crypto::sha256(crypto::as_bytes(identity)).view().first(8)));
  }
  [[nodiscard]] Result<SeenCheckpoint> newest() const { return seen_->newest(home_, name_); }
  [[nodiscard]] Result<void> remember(const SeenCheckpoint& seen) const {
    return seen_->remember(home_, name_, seen);
  }

 private:
  ChainMemory(ClientContext& context, Home home, std::string name)
      : seen_(&context.seen_checkpoints()), home_(std::move(home)), name_(std::move(name)) {}

  SeenCheckpoints* seen_;
  Home home_;
  std::string name_;
};

LogRoot root_of(const ledger::BundleVerdict& proof) {
  return {proof.facts->checkpoint.checkpoint.size, proof.facts->checkpoint.checkpoint.root};
}
std::uint64_t state_size(const ledger::BundleVerdict& proof) { return proof.bundle->block.index() + 1; }
std::uint64_t state_time_ms(const ledger::BundleVerdict& proof) { return proof.bundle->block.entry.time_ms; }

Error not_current(const UserMessage& why) {
  return error(Code::E_UNAVAILABLE, why, std::string(kNotCurrentField));
}

Error older_than_seen(const ledger::BundleVerdict& proof, std::uint64_t seen_size) {
  return not_current(UserMessage("the node proves its state after {} entries, but {} were already verified",
                                 state_size(proof), seen_size));
}

Error other_history(const UserMessage& what) {
  return error(Code::E_TRUST, what, std::string(kHistoryField));
}

Error forked_from(std::uint64_t seen_size) {
  return other_history(
      UserMessage("the node's log does not extend the {} entries that were already verified", seen_size));
}

Result<FetchedBundle> fetch_bundle(NodeClient& client, const ledger::SubjectKey& subject,
                                   const ledger::BundleQuestion& question, const crypto::Policy& policy,
                                   Freshness freshness) {
  const auto verify = [&](const std::string& text) {
    return verify_current(client, ledger::verify_answer, text, policy, subject, question);
  };
  CIRCULA_TRY(auto fetched,
              fetch_checked(client, "/v1/proofs/" + subject + proof_query(question), verify, freshness));
  CIRCULA_TRY(auto verdict, std::move(fetched.verdict));
  return FetchedBundle{std::move(fetched.text), std::move(verdict)};
}

// Checks one bundle.
class CheckpointCheck {
 public:
  CheckpointCheck(NodeClient& client, const ChainMemory& memory, const crypto::Policy& policy,
                  const ledger::BundleVerdict& proof)
      : client_(client), memory_(memory), policy_(policy), proof_(proof) {}

  // `floor` was remembered before the request. Other threads and commands may have seen more since.
  Result<void> run(const SeenCheckpoint& floor) {
    const LogRoot log = root_of(proof_);
    CIRCULA_TRY(auto seen, memory_.newest());
    if (seen.size > log.size) seen = floor;
    bool is_changed = log.size != seen.size || log.root != seen.root || !seen.has_outages;
    if (is_changed) {
      CIRCULA_TRY(seen, successor_of(seen));
    }
    if (client_.context().allows_stale()) return {};
    if (state_size(proof_) < floor.size) return older_than_seen(proof_, floor.size);
    const std::uint64_t time_ms = state_time_ms(proof_);
    if (!seen.age_limit_ms && node::wall_ms() > time_ms + kAgeLimitMinMs) {
      CIRCULA_TRY(seen.age_limit_ms, age_limit_ms(seen));
      is_changed = true;
    }
    if (const std::uint64_t limit_ms = seen.age_limit_ms.value_or(0);
        limit_ms != 0 && node::wall_ms() > time_ms + limit_ms)
      return not_current(UserMessage(
          "the node proves its state as of {}, which is over {} seconds old by this computer's clock",
          ledger::format_time_ms(time_ms), limit_ms / 1000));
    return is_changed ? memory_.remember(seen) : Result<void>();
  }

 private:
  // The checkpoint of the proof, if it can follow `seen`.
  Result<SeenCheckpoint> successor_of(const SeenCheckpoint& seen) {
    const LogRoot log = root_of(proof_);
    SeenCheckpoint next{log.size, log.root, state_time_ms(proof_)};
    CIRCULA_TRY(const auto voters, setting("voters", ledger::AskHistory{}));
    for (const ledger::HistoryRow& change : voters.answer) {
      CIRCULA_TRY(const auto effect, ledger::decode_effect(change.effect));
      CIRCULA_TRY(const auto set,
                  ledger::parse_canonical<ledger::proto::VotersSet>(crypto::as_bytes(effect.fields)));
      if (set.configuration().has_recovery()) next.recovery_index = change.log_index;
      next.has_outages = has_feature(set.configuration().rules().number(), ledger::Feature::kOutageGrace);
    }
    if (seen.size == 0) return next;
    if (next.recovery_index > seen.recovery_index)
      return other_history(
          UserMessage("the chain was restarted at entry {}, so later records may be lost; {} entries were "
                      "already verified",
                      next.recovery_index, seen.size));
    if (log.size < seen.size) return next;  // outdated, which the caller decides on
    CIRCULA_TRY(const bool is_consistent, extends(client_, log, {seen.size, seen.root}));
    if (!is_consistent) return forked_from(seen.size);
    return next;
  }

  Result<std::uint64_t> age_limit_ms(const SeenCheckpoint& seen) {
    if (seen.has_outages != true) return 0;
    CIRCULA_TRY(const auto chain, setting_fields<ledger::proto::ChainState>("chain"));
    if (chain.clock() != ledger::proto::CLOCK_WALL) return 0;
    CIRCULA_TRY(const auto parameters, setting_fields<ledger::proto::Parameters>("parameters"));
    return ledger::outage_gap_ms(parameters);
  }

  // A subject under config/ that exists from genesis, proven on the same log and no earlier than the proof.
  Result<ledger::BundleFacts> setting(std::string_view name, const ledger::BundleQuestion& question) {
    const ledger::SubjectKey key = ledger::config_key(name);
    if (proof_.bundle->subject == key && proof_.bundle->question == question) return *proof_.facts;
    CIRCULA_TRY(auto fetched, fetch_bundle(client_, key, question, policy_, Freshness::kCurrent));
    const ledger::BundleVerdict& verdict = fetched.verdict;
    CIRCULA_TRY(verdict.result());
    const LogRoot log = root_of(proof_);
    if (state_size(verdict) < log.size) return older_than_seen(verdict, log.size);
    CIRCULA_TRY(const bool is_consistent, extends(client_, root_of(verdict), log));
    if (!is_consistent || !verdict.facts->value) return forked_from(log.size);
    return *verdict.facts;
  }

  template <class Fields>
  Result<Fields> setting_fields(std::string_view name) {
    CIRCULA_TRY(const auto facts, setting(name, ledger::AskState{}));
    return ledger::parse_canonical<Fields>(crypto::as_bytes(facts.value->fields));
  }

  NodeClient& client_;
  const ChainMemory& memory_;
  const crypto::Policy& policy_;
  const ledger::BundleVerdict& proof_;
};

}  // namespace

Result<FetchedBundle> current_bundle(NodeClient& client, const ledger::SubjectKey& subject,
                                     const ledger::BundleQuestion& question, const crypto::Policy& policy) {
  CIRCULA_TRY(const auto memory, ChainMemory::of(client.context()));
  // The first node gets two attempts: another command may have seen more since a quorum last confirmed it.
  for (std::size_t attempt = 0;; ++attempt) {
    CIRCULA_TRY(const auto floor, memory.newest());
    CIRCULA_TRY(auto fetched, fetch_bundle(client, subject, question, policy,
                                           attempt == 0 ? Freshness::kCurrent : Freshness::kLatest));
    if (!fetched.verdict.good()) return fetched;
    const auto checked = CheckpointCheck(client, memory, policy, fetched.verdict).run(floor);
    if (checked) return fetched;
    if (checked.error().field != kNotCurrentField || attempt == client.node_count()) return checked.error();
    if (attempt > 0) client.next_node();
  }
}

Result<FetchedBundle> current_bundle(NodeClient& client, const ledger::SubjectKey& subject,
                                     const ledger::BundleQuestion& question,
                                     const std::optional<crypto::Policy>& policy) {
  if (policy) return current_bundle(client, subject, question, *policy);
  CIRCULA_TRY(auto text, client.get_text("/v1/proofs/" + subject + proof_query(question)));
  return FetchedBundle{std::move(text), {}};
}

Result<std::vector<FetchedBundle>> current_bundles(NodeClient& client,
                                                   std::span<const ledger::SubjectKey> subjects,
                                                   const ledger::BundleQuestion& question,
                                                   const crypto::Policy& policy) {
  constexpr std::size_t kTargetBytesMax = 6'000;
  const std::string query = proof_query(question);
  std::string target = "/v1/proofs" + query + (query.empty() ? "?" : "&") + "subjects=";
  std::size_t count = 0;
  for (; count < std::min(subjects.size(), ledger::kBatchBundlesMax) && target.size() < kTargetBytesMax;
       ++count)
    target += (count == 0 ? "" : ",") + subjects[count];
  CIRCULA_TRY(const auto memory, ChainMemory::of(client.context()));
  CIRCULA_TRY(const auto floor, memory.newest());
  std::vector<FetchedBundle> bundles;
  const auto response = api::as<api::Bundles>(client.get(target));
  if (!response) return bundles;
  for (const boost::json::object& item : response->bundles()) {
    if (bundles.size() == count) break;
    std::string text = ledger::proof_text(item);
    auto verified =
        verify_current(client, ledger::verify_answer, text, policy, subjects[bundles.size()], question);
    if (!verified || !verified->good()) break;
    ledger::BundleVerdict& verdict = *verified;
    const ledger::Bundle* before = bundles.empty() ? nullptr : &*bundles.back().verdict.bundle;
    if (before == nullptr || before->checkpoint != verdict.bundle->checkpoint ||
        before->block.index() != verdict.bundle->block.index()) {
      const auto checked = CheckpointCheck(client, memory, policy, verdict).run(floor);
      if (!checked && checked.error().field == kHistoryField) return checked.error();
      if (!checked) break;
    }
    bundles.push_back({std::move(text), std::move(verdict)});
  }
  return bundles;
}

Result<ProvenAnswer> current_checkpoint(NodeClient& client) {
  CIRCULA_TRY(const auto policy, client.context().trust_policy());
  return proven_answer(client, ledger::config_key("voters"), ledger::AskHistory{}, policy);
}

Result<void> check_checkpoint(NodeClient& client, std::string_view note) {
  const auto signed_note = crypto::Note::parse(note);
  const auto checkpoint = crypto::Checkpoint::parse(signed_note ? signed_note->text : "");
  if (!checkpoint) return error(Code::E_PROOF, checkpoint.error().detail);
  CIRCULA_TRY(const auto memory, ChainMemory::of(client.context()));
  CIRCULA_TRY(auto seen, memory.newest());
  // Only a bundle can start the memory, because it dates the recoveries.
  if (seen.size == 0 && current_checkpoint(client)) {
    CIRCULA_TRY(seen, memory.newest());
  }
  if (seen.size == 0) return {};
  const LogRoot log{checkpoint->size, checkpoint->root}, known{seen.size, seen.root};
  if (log.size > known.size) {
    CIRCULA_TRY(const bool is_consistent, extends(client, log, known));
    if (!is_consistent) return forked_from(known.size);
    return memory.remember({log.size, log.root, seen.time_ms, seen.recovery_index});
  }
  auto is_consistent = extends(client, known, log);
  // Another command may have seen more through another node.
  if (!is_consistent && is_consistent.error().code == Code::E_NOT_FOUND) {
    CIRCULA_TRY(client.choose_current_node());
    is_consistent = extends(client, known, log);
  }
  if (!is_consistent && ledger::outcome_row(is_consistent.error().code).retryable &&
      is_consistent.error().code != Code::E_NOT_FOUND)
    return is_consistent.error();
  return is_consistent && *is_consistent ? Result<void>() : forked_from(known.size);
}

Result<ledger::Receipt> proven_receipt(NodeClient& client, std::string_view text) {
  CIRCULA_TRY(const auto policy, client.context().trust_policy());
  CIRCULA_TRY(auto verdict, verify_current(client, ledger::verify_receipt, text, policy));
  CIRCULA_TRY(verdict.result());
  CIRCULA_TRY(check_checkpoint(client, checkpoint_in(verdict)));
  return std::move(*verdict.receipt);
}

Result<void> check_receipt_of(NodeClient& client, std::string_view text, std::string_view id) {
  CIRCULA_TRY(const auto receipt, proven_receipt(client, text));
  const crypto::Digest record = crypto::leaf_hash(receipt.record);
  const crypto::Digest envelope =
      crypto::sha256(ledger::envelope_signing_bytes(receipt.chain_id, std::vector{record}));
  if (crypto::to_hex(record.view()).starts_with(id) || crypto::to_hex(envelope.view()).starts_with(id))
    return {};
  return error(Code::E_PROOF, UserMessage("the node returned the receipt of a different record, {}",
                                          crypto::to_hex(record.view())));
}

Error with_last_proven_time(ClientContext& context, Error failure) {
  const auto policy = context.trust_policy();
  const auto memory = ChainMemory::of(context);
  auto client = NodeClient::make(context);
  if (!policy || !memory || !client) return failure;
  const auto seen = memory->newest();
  std::uint64_t time_ms = seen ? seen->time_ms : 0;
  const auto text = client->get_text("/v1/proofs/config/chain?timeout_ms=1", Freshness::kAny);
  if (const auto proof = ledger::verify_bundle(text ? *text : "", *policy); proof.good())
    time_ms = std::max(time_ms, state_time_ms(proof));
  if (time_ms != 0)
    failure.detail = failure.detail.followed_by(
        UserMessage("the last state that can be proven is as of {}", ledger::format_time_ms(time_ms)));
  return failure;
}

}  // namespace circula::cli
