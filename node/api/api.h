// The HTTP API of a node (docs/reference/api.md): every route, over what a node answers (node/api/backend.h) and
// sessions.
//
// Invariants
//  1. a handler that answers with something of a record or subject has asked AccessRules for this caller;
//  2. a caller who may not read is told the same whether or not the object exists;
//  3. what is called final stands below the newest final checkpoint of this node;
//  4. every answer carries Ledger-Seq, and no-store unless it can never change again;
//  5. no response is built from a failed read of state/ or index/. Helpers may treat such a read as an absent row,
//     because every response is checked against Backend::is_state_damaged() after it is built;
//  6. a text from the ledger is served as a whole JSON string or inside encoded bytes, so that withholding.h finds it.
//
// Thread rule: routes start on any network thread and never wait. Reads continue on a queue (read_queues.h), also
// after a callback of the backend, whose threads serve submissions.
// Crash rule: keeps nothing; sessions end with the process.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "crypto/policy.h"
#include "node/api/access_log.h"
#include "node/api/backend.h"
#include "node/chain/withheld_list.h"
#include "node/http/route_table.h"

namespace circula::node {
class WitnessService;
}

namespace circula::node::api {

struct Context;

struct ApiOptions {
  std::string version;       // of this program
  std::string genesis_file;  // genesis.json as the node was started with; empty: without its signatures
  std::function<std::uint64_t()> now_ms;  // wall clock, for sessions
  std::function<void(std::span<std::uint8_t>)> random;
  std::string views_directory = {};  // for what the node keeps for its readers; empty: in memory
  std::function<void(const ledger::Error&)> on_views_damaged = {};
  std::uint64_t report_subjects_max = 3'000'000;  // scanned for one market report
  std::uint64_t report_entries_max = 10'000'000;  // scanned for one tax report
  std::string_view words = {};          // definitions/documents/words.json, whose labels are searchable
  WitnessService* witnesses = nullptr;  // if any are configured; outlives the Api
  bool has_views = true;
  std::vector<std::string> portals = {};  // origins
  std::string filing_number = {};
  std::map<std::string, std::uint32_t, std::less<>> fees_ppm = {};  // by exchange
  std::shared_ptr<const WithheldList> withheld = std::make_shared<WithheldList>();
  std::shared_ptr<AccessLog> access_log = {};  // null: none
  std::string operator_token = {};             // empty: the routes that require one refuse every request
};

// The trust policy of the voters in the executed state.
[[nodiscard]] crypto::Policy current_policy(const Backend& backend);

class Api {
 public:
  // REQUIRES: the backend outlives the server that serves the routes and every callback given to it.
  Api(Backend& backend, ApiOptions options);
  ~Api();

  [[nodiscard]] ledger::Result<RouteTable> routes() const;
  // For HttpOptions::authenticate.
  [[nodiscard]] ledger::Result<std::optional<crypto::PublicKey>> authenticate(std::string_view token) const;

 private:
  std::shared_ptr<Context> context_;  // shared with the handlers of every table
};

}  // namespace circula::node::api
