// policy renew, policy witness: updating the voters and the outside witnesses of a trust policy.
#include <algorithm>
#include <boost/json.hpp>
#include <sstream>

#include "cli/client/node_client.h"
#include "cli/client/witness_policy.h"
#include "cli/proofs/known_genesis.h"
#include "cli/proofs/policy_of_then.h"
#include "cli/shell/command.h"
#include "cli/shell/language.h"
#include "cli/shell/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/proof/trust_policy.h"
#include "node/chain/voters_file.h"
#include "node/witness/witness_config.h"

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

std::string rules_of(const ledger::Genesis& genesis, const ledger::proto::Configuration& voters,
                     const RequiredWitnesses& witnesses) {
  const ledger::proto::Genesis& message = genesis.message();
  return with_witnesses(ledger::make_policy(message.origin(), voters, message.parameters().finality_extra()),
                        witnesses)
      .format();
}

// The comments at the top of a policy file, which name its chain.
std::string policy_header(const std::string& text) {
  std::istringstream lines(text);
  std::string header;
  for (std::string line; std::getline(lines, line) && line.starts_with('#');) header += line + "\n";
  return header;
}

// Renewal keeps the witnesses of the file that it replaces, or else those of the policy in use.
RequiredWitnesses witnesses_to_keep(Shell& shell, const std::string& path) {
  const auto text = file_bytes(path) ? read_text(path, crypto::Policy::kMaxBytes) : std::string();
  for (const auto& policy : {ledger::read_policy(text ? *text : ""), shell.trust_policy()}) {
    if (policy && !required_witnesses(*policy).keys.empty()) return required_witnesses(*policy);
  }
  return {};
}

std::string witnesses_text(const RequiredWitnesses& witnesses) {
  if (witnesses.keys.empty()) return {};
  std::string text = tr("Proofs also require {} of these outside witnesses:\n", witnesses.threshold);
  for (const crypto::VerifierKey& key : witnesses.keys) text += "  " + key.name + "\n";
  return text;
}

// Writes the policy in the place of the one that is there. That must be of the same voters or of earlier
// ones, and is kept beside it: files of then are checked with it.
Result<void> replace_policy(const std::string& path, const ledger::Genesis& genesis,
                            const node::ProvenVoters& proven, const std::string& renewed) {
  auto there = read_text(path, crypto::Policy::kMaxBytes);
  if (!there) return there.error();
  const auto policy = crypto::Policy::parse(*there);
  if (!policy) return error(Code::E_FILE, UserMessage("{}: {}", path, policy.error().detail));
  const std::string rules = policy->format();
  const RequiredWitnesses witnesses = required_witnesses(*policy);
  const bool leads_here = std::ranges::any_of(
      proven.voters, [&](const auto& voters) { return rules_of(genesis, voters, witnesses) == rules; });
  if (!leads_here || log_size_of(*there) > proven.log_size)
    return error(Code::E_PROOF,
                 UserMessage("{} does not match the voter history that the node proves: the node is behind, "
                             "or the policy was edited. Try another node, or write to another file with -o",
                             path));
  if (rules != rules_of(genesis, proven.voters.back(), witnesses)) {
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
  const RequiredWitnesses witnesses = witnesses_to_keep(shell, *path);
  const std::string renewed = std::string(kAsOf) + std::to_string(proven->log_size) + "\n" +
                              policy_header(ledger::policy_file(*genesis, now)) +
                              rules_of(*genesis, now, witnesses);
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
      text + witnesses_text(witnesses));
  return 0;
}

Result<RequiredWitnesses> witnesses_in(const Arguments& arguments) {
  RequiredWitnesses witnesses;
  for (const std::string& text : arguments.list("KEY")) {
    auto key = node::parse_witness_key(text);
    if (!key) return error(Code::E_USAGE, key.error().detail, text);
    witnesses.keys.push_back(std::move(*key));
  }
  CIRCULA_TRY(const auto threshold, arguments.number("quorum", witnesses.keys.size()));
  const std::size_t most = std::min(witnesses.keys.size(), node::kWitnessesMax);
  if (threshold == 0 || threshold > most)
    return error(
        Code::E_USAGE,
        UserMessage("a quorum of {} is impossible; set --quorum to a number from 1 to {}", threshold, most));
  witnesses.threshold = threshold;
  return witnesses;
}

Result<int> require_witnesses(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto witnesses, witnesses_in(arguments));
  CIRCULA_TRY(const auto chosen, chosen_policy(shell));
  CIRCULA_TRY(const auto original, read_text(chosen.path, crypto::Policy::kMaxBytes));
  const std::string text = policy_header(original) + with_witnesses(chosen.policy, witnesses).format();
  if (const auto checked = crypto::Policy::parse(text); !checked)
    return error(Code::E_USAGE,
                 UserMessage("each witness must differ from the others and from the voters: {}",
                             checked.error().detail));
  const std::string path = arguments.text("output");
  CIRCULA_TRY(write_text(path, text));
  boost::json::array names;
  for (const crypto::VerifierKey& key : witnesses.keys) names.emplace_back(key.name);
  shell.answer("witness_policy",
               {{"policy", path}, {"witnesses", std::move(names)}, {"quorum", witnesses.threshold}},
               path + "\n" + witnesses_text(witnesses));
  return 0;
}

constexpr Option kWitnessOptions[] = {
    {"KEY", "", "Public keys of the witnesses, as NAME+ID+BASE64", Take::kList, true},
    {"--quorum", "N", "Require any N of the witnesses (default: all)"},
    {"-o,--output", "FILE", "Write the new policy to FILE", Take::kValue, true},
};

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
    {"policy witness", "Write a trust policy that also requires outside witnesses", kWitnessOptions,
     &require_witnesses, "KEY1 KEY2 KEY3 --quorum 2 -o witnessed.txt",
     "Copies the policy in use and replaces its outside witnesses, if any. With the new policy, commands "
     "request witnessed proofs and reject all others."},
};

}  // namespace

std::span<const Command> policy_commands() { return kPolicyCommands; }

}  // namespace circula::cli
