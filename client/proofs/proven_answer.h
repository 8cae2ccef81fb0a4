// What a node answers about a subject, with its proof verified here: it can leave nothing out and alter
// nothing.
//
// Ask for the proof first, and then for the rest as of its log size: that is the same state, whatever comes
// meanwhile, and a node that is behind says so.
#pragma once

#include <optional>
#include <string>

#include "client/nodes/node_client.h"
#include "crypto/policy.h"
#include "ledger/proof/bundle.h"

namespace circula::cli {

struct ProvenAnswer {
  ledger::BundleFacts facts;
  std::string bundle;          // verbatim, for `circula verify`
  std::uint64_t as_of_ms = 0;  // ledger time of the block that it shows
  std::uint64_t height = 0;
  std::uint64_t log_size = 0;  // with that block
  UserMessage by;              // "checkpoint of size … of …, as of …"
};

// None when nothing names a policy: then an answer is shown as the node gave it, and says so.
[[nodiscard]] Result<std::optional<crypto::Policy>> policy_if_named(ClientContext& context);

// The question as the API takes it, "?history=1".
[[nodiscard]] std::string proof_query(const ledger::BundleQuestion& question);

// E_PROOF and E_TRUST when the node's bundle does not prove an answer to this question, and the errors of
// current_bundle().
[[nodiscard]] Result<ProvenAnswer> proven_answer(NodeClient& client, const ledger::SubjectKey& subject,
                                                 const ledger::BundleQuestion& question,
                                                 const crypto::Policy& policy);

// REQUIRES: verdict.good().
[[nodiscard]] ProvenAnswer answer_from(ledger::BundleVerdict verdict, std::string text);

// The first line of a proven answer, and its field "checkpoint".
[[nodiscard]] std::string checkpoint_heading(const ProvenAnswer& answer);
[[nodiscard]] boost::json::object checkpoint_json(const ProvenAnswer& answer);

// The last line of an answer that could not be proven.
[[nodiscard]] std::string no_policy_text();

}  // namespace circula::cli
