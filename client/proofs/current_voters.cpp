#include "client/proofs/current_voters.h"

#include <algorithm>
#include <thread>

#include "client/proofs/policy_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/genesis_file.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

// An edited policy can accept every checkpoint without ever listing all its signers.
constexpr std::uint64_t kVotersRecheckMs = 10'000;
// A node serves the same proof of the voters for 5 seconds.
constexpr int kVotersRefetchesMax = 6;

// A file that the user named for one command is never changed.
Result<void> adopt_voters(NodeClient& client, const Home& home, const std::string& path,
                          const VoterHistory& history, const RequiredWitnesses& witnesses) {
  ClientContext& context = client.context();
  const bool is_saved = path == home.resolve(home.settings.policy) && replace_policy(path, history);
  context.report_new_voters(path, is_saved, history.proven.in_need);
  return is_saved ? Result<void>() : context.override_policy(history.policy_text(witnesses));
}

Result<void> follow_voters(NodeClient& client, const crypto::Policy& policy, std::string_view checkpoint) {
  ClientContext& context = client.context();
  CIRCULA_TRY(const auto home, context.home());
  CIRCULA_TRY(const auto path, context.policy_path());
  CIRCULA_TRY(const auto text, context.policy_text());
  CIRCULA_TRY(const auto history, fetch_voter_history(client, home, path, checkpoint));
  Error outdated = error(Code::E_UNAVAILABLE, "the node's checkpoint is from before a change of voters");
  if (history.ends_before(text)) return outdated;
  if (!history.includes(policy)) return {};
  const RequiredWitnesses witnesses = required_witnesses(policy);
  const auto& voters = history.proven.voters;
  if (history.policy_of(voters.back(), witnesses).format() != policy.format()) {
    CIRCULA_TRY(adopt_voters(client, home, path, history, witnesses));
  }
  const auto have_signed = [&](const auto& some) {
    return history.policy_of(some, {}).accept(checkpoint).has_value();
  };
  if (have_signed(voters.back())) return {};
  if (std::ranges::any_of(voters, have_signed)) return outdated;
  if (history.proven.log_size < node::size_of_note(std::string(checkpoint)))
    return error(Code::E_UNAVAILABLE, "the node cannot prove the voters of its checkpoint yet");
  return {};
}

}  // namespace

Result<VoterHistory> fetch_voter_history(NodeClient& client, const Home& home, const std::string& path,
                                         std::string_view checkpoint) {
  CIRCULA_TRY(auto genesis, fetch_genesis(client, home));
  CIRCULA_TRY(const auto recoveries, read_recovery_files(genesis, kept_recoveries(path)));
  VoterHistory history{std::move(genesis), {}};
  for (int refetches = 0;; ++refetches) {
    CIRCULA_TRY(const auto voters, client.get_text("/v1/voters"));
    CIRCULA_TRY(history.proven, node::verify_voters_file(history.genesis, voters, recoveries));
    if (refetches == kVotersRefetchesMax ||
        history.proven.log_size >= node::size_of_note(std::string(checkpoint)) ||
        history.policy_of(history.proven.voters.back(), {}).accept(checkpoint))
      return history;
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

Result<ledger::Genesis> fetch_genesis(NodeClient& client, const Home& home) {
  CIRCULA_TRY(const auto text, client.get_text("/v1/genesis"));
  CIRCULA_TRY(const auto file, ledger::read_genesis_file(text));
  CIRCULA_TRY(auto genesis, ledger::Genesis::decode(file.genesis));
  const std::string chain_id = crypto::to_hex(genesis.chain_id().view());
  if (!home.settings.chain_id.empty() && home.settings.chain_id != chain_id)
    return error(Code::E_CHAIN, UserMessage("the node is on chain {}, but this home is on chain {}", chain_id,
                                            home.settings.chain_id));
  return genesis;
}

void poll_voters(NodeClient& client) {
  const auto policy = client.context().trust_policy();
  const auto text = client.get_text("/v1/policy");
  const auto reported = ledger::read_policy(text ? *text : "");
  if (policy && reported &&
      with_witnesses(*reported, required_witnesses(*policy)).format() != policy->format())
    (void)follow_voters(client, *policy, {});
}

Result<crypto::Policy> current_policy(NodeClient& client, std::string_view checkpoint) {
  thread_local std::uint64_t next_check_ms = 0;
  CIRCULA_TRY(auto policy, client.context().trust_policy());
  const bool is_accepted = policy.accept(checkpoint).has_value();
  if (is_accepted) {
    if (ledger::unlisted_signatures(policy, checkpoint) == 0 || node::mono_ms() < next_check_ms)
      return policy;
    next_check_ms = node::mono_ms() + kVotersRecheckMs;
  }
  const auto followed = follow_voters(client, policy, checkpoint);
  if (followed) return client.context().trust_policy();
  if (!is_accepted && ledger::outcome_row(followed.error().code).retryable) return followed.error();
  return policy;
}

}  // namespace circula::cli
