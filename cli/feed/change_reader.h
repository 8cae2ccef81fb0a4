// Reads pages of GET /v1/changes, and verifies that each continues the log under a final checkpoint
// (docs/reference/changes.md, "Proof").
#pragma once

#include <boost/json/value.hpp>
#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "client/nodes/node_client.h"
#include "ledger/format/entry.h"

namespace circula::cli {

// A feed's position, and the access under which it was read. Before the first page, only `log_size` is set.
struct FeedCursor {
  std::uint64_t log_size = 0;
  std::string root = {};  // of the log at that size, in hexadecimal
  std::string chain_id = {}, reader = {}, scope = {};
  std::string checkpoint = {};  // final, and at least as large

  [[nodiscard]] boost::json::object to_json() const;
  [[nodiscard]] static FeedCursor from_json(const boost::json::object& stored);
};

struct FeedEntry {
  ledger::Entry entry;
  std::uint64_t time_ms = 0;
};

struct FeedPage {
  boost::json::value response;
  std::uint64_t first = 0;  // log index
  FeedCursor cursor = {};   // after the page
  std::vector<FeedEntry> entries = {};
  std::vector<UserMessage> warnings = {};

  [[nodiscard]] bool is_empty() const { return first == cursor.log_size; }
  [[nodiscard]] bool has_more() const { return flag_at(object_in(response), "more"); }
  [[nodiscard]] const boost::json::array& changes() const { return array_at(object_in(response), "changes"); }
  [[nodiscard]] const boost::json::object& proof() const { return object_at(object_in(response), "proof"); }
  [[nodiscard]] bool reads_everything() const { return cursor.scope == "all"; }
};

// Unverified, but an object with an array "changes". `first` is a log index.
[[nodiscard]] Result<boost::json::value> fetch_feed_page(NodeClient& client, std::uint64_t first,
                                                         std::chrono::milliseconds wait, bool with_proof);
[[nodiscard]] Error lagging_node(std::uint64_t log_size, std::uint64_t required);

// Signs in when necessary. E_PROOF, E_TRUST and E_CHAIN if the entries fail verification; E_STATE if the reader's
// access differs from the cursor's.
[[nodiscard]] Result<FeedPage> read_feed_page(NodeClient& client, const FeedCursor& cursor,
                                              std::chrono::milliseconds wait);

}  // namespace circula::cli
