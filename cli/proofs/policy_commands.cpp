// policy renew, policy witness: updating the voters and the outside witnesses of a trust policy.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/proofs/known_genesis.h"
#include "cli/proofs/policy_of_then.h"
#include "cli/shell/command.h"
#include "client/files/local_file.h"
#include "client/nodes/node_client.h"
#include "client/proofs/current_voters.h"
#include "client/proofs/policy_file.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/proof/trust_policy.h"
#include "node/witness/witness_config.h"

namespace circula::cli {
namespace {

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

Result<int> renew(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto home, shell.home());
  const bool has_only_chain_id =
      !arguments.has("genesis") && home.settings.genesis.empty() && !home.settings.chain_id.empty();
  CIRCULA_TRY(const auto genesis,
              has_only_chain_id ? fetch_genesis(client, home) : known_genesis(shell, arguments));
  CIRCULA_TRY(const auto path,
              arguments.has("output") ? Result<std::string>(arguments.text("output")) : shell.policy_path());
  const bool replaces = !arguments.has("output") && exists(path);
  std::vector<std::string> accepted = arguments.list("recovery");
  if (replaces && accepted.empty()) accepted = kept_recoveries(path);
  CIRCULA_TRY(const auto recoveries, read_recovery_files(genesis, accepted));
  CIRCULA_TRY(const auto file, client.get_text("/v1/voters"));
  CIRCULA_TRY(const auto proven, node::verify_voters_file(genesis, file, recoveries));
  const VoterHistory history{genesis, proven};
  const RequiredWitnesses witnesses = witnesses_to_keep(shell, path);
  CIRCULA_TRY(replaces ? replace_policy(path, history, arguments.has("recovery"))
                       : write_text(path, history.policy_text(witnesses)));
  if (replaces) {
    CIRCULA_TRY(keep_recoveries(path, arguments.list("recovery")));
  }
  boost::json::array voters;
  std::string text = path + "\n";
  for (const ledger::proto::Member& member : proven.voters.back().members()) {
    if (!ledger::votes(member)) continue;
    voters.push_back(boost::json::object{{"node", member.node_id()}, {"oid", member.oid()}});
    text += tr("  node {}", member.node_id()) + "  " + member.oid() + "\n";
  }
  text += tr("These voters are proven from genesis up to a final log of {} entries.\n", proven.log_size);
  text += shell.majority_handovers_text(proven.in_need);
  shell.answer(
      "policy",
      {{"policy", path}, {"log_size", std::to_string(proven.log_size)}, {"voters", std::move(voters)}},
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
