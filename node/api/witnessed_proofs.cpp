#include "node/api/witnessed_proofs.h"

#include <fmt/format.h>

#include <set>
#include <sstream>

#include "crypto/try.h"
#include "node/api/parameters.h"
#include "node/witness/witness_service.h"

namespace circula::node::api {

std::vector<QueryParameter> with_witness_parameters(std::vector<QueryParameter> query) {
  query.push_back({"witnesses", "the comma-separated names of the witnesses that must cosign, or `all`"});
  query.push_back({"quorum", "how many of `witnesses` must cosign (default: all)", "Decimal"});
  return query;
}

ledger::Result<std::optional<WitnessQuorum>> requested_witnesses(const Context& context,
                                                                 const Request& request) {
  using ledger::Code;
  if (!request.query.contains("witnesses") && !request.query.contains("quorum")) return std::nullopt;
  const std::string list = request.query_value("witnesses").value_or("");
  if (list.empty())
    return ledger::error(Code::E_REQUEST, "witnesses must be a list of names, or all", "witnesses");
  if (context.options.witnesses == nullptr)
    return ledger::error(Code::E_UNAVAILABLE,
                         "this node has no witnesses; use a node that lists them in node.toml");

  std::vector<std::string> configured;
  for (const crypto::VerifierKey& key : context.options.witnesses->keys()) configured.push_back(key.name);
  std::set<std::string> names;
  std::istringstream items(list);
  for (std::string name; std::getline(items, name, ',');) names.insert(name);
  if (list == kAllWitnesses) names = std::set(configured.begin(), configured.end());

  CIRCULA_TRY(const auto threshold, number_parameter(request, "quorum", names.size(), names.size(), 1));
  WitnessSet among;
  for (std::size_t number = 0; number < configured.size(); ++number)
    among[number] = names.contains(configured[number]);
  if (among.count() < threshold)
    return ledger::error(Code::E_UNAVAILABLE,
                         UserMessage("this node has too few of the requested witnesses; it submits to {}",
                                     fmt::to_string(fmt::join(configured, ", "))));
  return WitnessQuorum{among, threshold};
}

ledger::Error until_new_voters_sign(const ledger::Error& why) {
  if (why.code != ledger::Code::E_TRUST) return why;
  return ledger::error(ledger::Code::E_FINALITY_STALLED,
                       "the voters have changed, and the new voters have not signed a checkpoint yet");
}

void respond_when_witnessed(const ContextPtr& context, const WitnessedProof& proof, const Request& request,
                            const Respond& respond) {
  const auto build = [context, proof](const std::string& note) {
    crypto::Policy policy = context->policy();
    // Without a name in the policy, a witness cannot count towards the voters' quorum.
    for (const crypto::VerifierKey& key : context->options.witnesses->keys())
      policy.witnesses.push_back({{}, key, {}});
    return proof.build(note, policy);
  };
  const auto enqueue = [context, build, queue = proof.queue, request,
                        respond](const ledger::Result<std::string>& note) {
    context->read_queues.post(queue, request, respond, [build, note, respond, trace = request.trace] {
      Answer built = note ? build(*note) : note.error();
      respond(built ? std::move(*built) : Response::problem(built.error(), trace));
    });
  };
  context->options.witnesses->wait_for(proof.log_size, proof.quorum, proof.timeout, enqueue);
}

}  // namespace circula::node::api
