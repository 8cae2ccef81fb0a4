// policy renew: the trust policy after the voters have changed, without trusting a node.
#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>

#include "cli/client/node_client.h"
#include "cli/proofs/known_genesis.h"
#include "cli/proofs/policy_of_then.h"
#include "cli/shell/command.h"
#include "cli/shell/language.h"
#include "cli/shell/local_file.h"
#include "crypto/encoding.h"
#include "ledger/proof/trust_policy.h"
#include "node/chain/voters_file.h"

namespace circula::cli {
namespace {

// How much of the log a renewed policy was proven by, in its first line: a node that proves less is behind,
// or wants to bring back voters who have left.
constexpr std::string_view kAsOf = "# as of log size ";

std::uint64_t log_size_of(const std::string& policy) {
  if (!policy.starts_with(kAsOf)) return 0;
  const auto size = crypto::u64_from_decimal(
      std::string_view(policy).substr(kAsOf.size(), policy.find('\n') - kAsOf.size()));
  return size ? *size : 0;
}

std::string rules_of(const ledger::Genesis& genesis, const ledger::proto::Configuration& voters) {
  return ledger::make_policy(genesis.message().origin(), voters,
                             genesis.message().parameters().finality_extra())
      .format();
}

// Writes the policy in the place of the one that is there. That must be of the same voters or of earlier
// ones, and is kept beside it: files of then are checked with it.
Result<void> replace_policy(const std::string& path, const ledger::Genesis& genesis,
                            const node::ProvenVoters& proven, const std::string& renewed) {
  auto there = read_text(path, crypto::Policy::kMaxBytes);
  if (!there) return there.error();
  const auto policy = crypto::Policy::parse(*there);
  if (!policy) return error(Code::E_FILE, path + ": " + policy.error().detail);
  const std::string rules = policy->format();
  const bool leads_here = std::ranges::any_of(
      proven.voters, [&](const auto& voters) { return rules_of(genesis, voters) == rules; });
  if (!leads_here || log_size_of(*there) > proven.log_size)
    return error(Code::E_PROOF,
                 fmt::format("{} does not match the voter history that the node proves: the node is behind, "
                             "or the policy was edited. Try another node, or write to another file with -o",
                             path));
  if (rules != rules_of(genesis, proven.voters.back())) {
    const std::string kept = kept_policy_path(path, proven.log_size);
    if (auto written = write_text_once(kept, *there); !written) return written.error();
  }
  if (auto same = check_unchanged(path, *there); !same) return same.error();
  return write_text(path, renewed);
}

Result<int> renew(Shell& shell, const Arguments& arguments) {
  auto genesis = known_genesis(shell, arguments);
  if (!genesis) return genesis.error();
  auto recoveries = read_recoveries(*genesis, arguments);
  if (!recoveries) return recoveries.error();
  auto path = arguments.has("output") ? Result<std::string>(arguments.text("output")) : shell.policy_path();
  if (!path) return path.error();
  auto client = NodeClient::make(shell);
  if (!client) return client.error();
  auto file = client->get_text("/v1/voters");
  if (!file) return file.error();
  auto proven = node::verify_voters_file(*genesis, *file, *recoveries);
  if (!proven) return proven.error();
  const ledger::proto::Configuration& now = proven->voters.back();
  const std::string renewed =
      std::string(kAsOf) + std::to_string(proven->log_size) + "\n" + ledger::policy_file(*genesis, now);
  auto written = !arguments.has("output") && exists(*path) ? replace_policy(*path, *genesis, *proven, renewed)
                                                           : write_text(*path, renewed);
  if (!written) return written.error();
  boost::json::array voters;
  std::string text = *path + "\n";
  for (const ledger::proto::Member& member : now.members()) {
    if (!ledger::votes(member)) continue;
    voters.push_back(boost::json::object{{"node", member.node_id()}, {"oid", member.oid()}});
    text += tr("  node {}", member.node_id()) + "  " + member.oid() + "\n";
  }
  text += tr("These voters are proven from genesis up to a final log of {} entries.\n", proven->log_size);
  for (const std::uint64_t height : proven->in_need)
    text += tr(
        "{} The voter change at block {} was signed by a majority only, because no quorum was available.\n",
        shell.terminal().attention(), height);
  shell.answer(
      "policy",
      {{"policy", *path}, {"log_size", std::to_string(proven->log_size)}, {"voters", std::move(voters)}},
      text);
  return 0;
}

constexpr Option kRenewOptions[] = {
    {"--genesis", "FILE", "Use this genesis (default: the context's)"},
    {"--recovery", "FILE", "Trust this recovery file, which the node operators accepted", Take::kList},
    {"-o,--output", "FILE", "Write the policy to FILE (default: the policy in use)"},
};

const Command kPolicyCommands[] = {
    {"policy renew", "Update the trust policy after a membership change", kRenewOptions, &renew,
     "--ctx regulator",
     "The node proves every voter change since genesis, so you need not trust it. The previous policy is "
     "kept as FILE.until-SIZE, to verify files signed by earlier voters."},
};

}  // namespace

std::span<const Command> policy_commands() { return kPolicyCommands; }

}  // namespace circula::cli
