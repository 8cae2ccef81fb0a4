// From a body to a record that names all who must sign it.
//
// Who must sign is found by asking a node what the record would need (dry run), and by taking for each
// organisation that it names a key of a right usage: out of the home for one's own, from the ledger for
// others.
#pragma once

#include <boost/json/object.hpp>
#include <set>
#include <string>
#include <vector>

#include "client/drafts/draft_file.h"
#include "client/drafts/dry_run.h"
#include "client/nodes/key_directory.h"
#include "client/nodes/names.h"
#include "client/nodes/responses.h"

namespace circula::cli {

// What a command makes out of its flags.
struct RecordInput {
  std::uint32_t type = 0;
  std::uint32_t version = 1;
  boost::json::object body;                // as ledger/format/json_view.h reads it
  std::vector<std::string> author_usages;  // which of one's own keys should be the author's, in order
  std::vector<std::string> signer_usages = {"cdo", "officer"};  // the same of further signers
  boost::json::object report = {};  // added to the JSON output: how the input files were read
};

struct DraftingOptions {
  std::string author_key;            // name or public key in the home; empty: by usage
  std::vector<std::string> signers;  // public keys in hex, "@org", an oid; "@org:usage"
  std::string on_behalf;             // "@org" or an oid
  std::string mandate;
  std::uint64_t lifetime_ms = 0;     // 0: by the clock of the chain
  std::vector<std::string> expects;  // "SUBJECT=VERSION", as `circula show` takes the subject
  bool dry_run = true;
  bool adds_approver = false;  // see approver.h
};

struct Drafted {
  DraftFile draft;
  // What the node says would happen now: outcome, detail, effects. Empty without a dry run.
  boost::json::object dry_run;
};

// E_HAZARD if the dry run reports one that the context does not accept.
[[nodiscard]] Result<Drafted> draft_record(ClientContext& context, NodeClient& client, Names& names,
                                           const RecordInput& input, const DraftingOptions& options);

// What the node says would happen to the draft now, whoever has signed; of several records the first that
// would fail. Empty when the node says nothing of it.
[[nodiscard]] Result<boost::json::object> dry_run(NodeClient& client, const DraftFile& draft,
                                                  Freshness freshness = Freshness::kCurrent);
// Adds keys for the unmet requirements of a record's dry run, and returns whether it added any.
[[nodiscard]] Result<bool> add_missing_signers(api::DryRunRecordsItem dry, const Home& home,
                                               KeyDirectory& directory, const PublicKey& author,
                                               std::set<PublicKey>& signers, ClientContext& context);

// A record 39 CLOCK: its author moves the time of a scripted chain to `to_ms`.
[[nodiscard]] Result<DraftFile> clock_draft(const Digest& chain_id, const PublicKey& author,
                                            std::uint64_t to_ms);

// Signs with every key of the home that the draft asks for.
[[nodiscard]] Result<void> sign_with_own_keys(ClientContext& context, const Home& home, DraftFile& draft);

}  // namespace circula::cli
