#include "demo/bench/bench_lookup.h"

#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>
#include <fstream>
#include <set>
#include <thread>

#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/http/http_client.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

constexpr std::chrono::seconds kCatchUp{60};  // a node that was started again replays and fetches
constexpr std::chrono::milliseconds kPoll{50};
constexpr std::uint64_t kPage = 1'000;  // entries an answer
constexpr std::size_t kExamples = 10;   // of what is lost, for people

struct FinalPoint {
  std::uint64_t size = 0;
  std::uint64_t height = 0;
};

// One request that fails says nothing about what a node has.
Result<json::object> insist_on(node::HttpClient& client, const std::string& target) {
  constexpr int kTries = 5;
  auto answer = get_object(client, target);
  for (int tried = 1; !answer && tried < kTries; ++tried) {
    std::this_thread::sleep_for(kPoll);
    answer = get_object(client, target);
  }
  return answer;
}

// A node that answers at all is waited for. One of another chain may have the address of a node that is down.
std::optional<FinalPoint> wait_for_size(node::HttpClient& client, const crypto::Digest& chain_id,
                                        std::uint64_t size, bool& answers) {
  constexpr int kSilentPolls = 100;  // five seconds
  const auto deadline = std::chrono::steady_clock::now() + kCatchUp;
  answers = false;
  for (int silent = 0; silent <= kSilentPolls && std::chrono::steady_clock::now() < deadline;) {
    const auto status = get_object(client, "/v1/status");
    if (status && text_at(*status, "chain_id") != crypto::to_hex(chain_id.view())) break;
    const auto* checkpoint = status ? status->if_contains("checkpoint") : nullptr;
    if (checkpoint != nullptr && checkpoint->is_object()) {
      answers = true;
      const FinalPoint point{number_at(checkpoint->as_object(), "size"),
                             number_at(checkpoint->as_object(), "height")};
      if (point.size >= size) return point;
    } else {
      ++silent;
    }
    std::this_thread::sleep_for(kPoll);
  }
  return std::nullopt;
}

struct FoundEntry {
  std::string record;
  std::int64_t outcome = 0;
};
struct FoundEntries {
  std::map<std::uint64_t, FoundEntry> by_index;
  std::string why_no_more = "no such entry";
};

// The record entries that a node has from `first` to before `size`.
FoundEntries entries_of(node::HttpClient& client, std::uint64_t first, std::uint64_t size) {
  FoundEntries found;
  while (first < size) {
    const auto page = insist_on(client, "/v1/entries?first=" + std::to_string(first) +
                                            "&limit=" + std::to_string(std::min(kPage, size - first)));
    if (!page) found.why_no_more = page.error().detail.text();
    const auto* entries = page ? page->if_contains("entries") : nullptr;
    if (entries == nullptr || !entries->is_array() || entries->as_array().empty()) return found;
    for (const cli::api::Entry entry : entries->as_array()) {
      if (entry.kind() == "record" && entry.has_outcome())
        found.by_index[entry.index()] = {entry.record(), static_cast<std::int64_t>(entry.outcome())};
    }
    first += entries->as_array().size();
  }
  return found;
}

std::string block_roots(node::HttpClient& client, std::uint64_t height) {
  const auto block = insist_on(client, "/v1/blocks/" + std::to_string(height));
  return block ? text_at(*block, "log_root") + " " + text_at(*block, "state_root")
               : block.error().detail.text();
}

// Where a node has the records of an envelope without acknowledgement: their indices, or "unknown".
std::string place_of(node::HttpClient& client, const BenchUnanswered& envelope) {
  std::string places;
  for (const crypto::Digest& record : envelope.records) {
    const auto status = insist_on(client, "/v1/records/" + crypto::to_hex(record.view()) + "/status");
    if (!status) return "no answer";
    const auto* records = status->if_contains("records");
    if (records == nullptr || !records->is_array() || records->as_array().empty()) {
      places += "unknown ";
    } else {
      places += text_at(records->as_array().front().as_object(), "index") + " ";
    }
  }
  return places;
}

struct Asked {
  const BenchNode* node = nullptr;
  node::HttpClient client;
  std::uint64_t height = 0;
};

void compare_nodes(std::vector<Asked>& asked, const std::vector<BenchUnanswered>& unanswered,
                   BenchLookup& lookup) {
  if (asked.empty()) return;
  lookup.compared_height = std::ranges::min_element(asked, {}, &Asked::height)->height;
  const std::string roots = block_roots(asked.front().client, lookup.compared_height);
  for (Asked& each : asked) {
    const std::string own = block_roots(each.client, lookup.compared_height);
    if (own == roots) continue;
    lookup.contradictions.push_back(fmt::format("nodes {} and {} have different roots at height {}: {}; {}",
                                                asked.front().node->id, each.node->id, lookup.compared_height,
                                                roots, own));
  }
  for (const BenchUnanswered& envelope : unanswered) {
    const std::string place = place_of(asked.front().client, envelope);
    if (place.find("unknown") == std::string::npos) ++lookup.unanswered_found;
    for (Asked& each : asked) {
      if (place_of(each.client, envelope) == place) continue;
      lookup.contradictions.push_back(fmt::format("nodes {} and {} disagree about record {}",
                                                  asked.front().node->id, each.node->id,
                                                  crypto::to_hex(envelope.records.front().view())));
    }
  }
}

}  // namespace

Result<BenchAcknowledgements> read_acknowledgements(const std::vector<std::string>& files) {
  BenchAcknowledgements all;
  for (const std::string& path : files) {
    std::ifstream file(path);
    if (!file) return error(Code::E_UNAVAILABLE, UserMessage("cannot open {}", path));
    std::string record;
    std::uint64_t index = 0;
    std::int64_t outcome = 0;
    while (file >> record >> index >> outcome) all.emplace(index, BenchAcknowledged{record, outcome});
    if (!file.eof())
      return error(Code::E_UNAVAILABLE, UserMessage("{} contains a malformed acknowledgement", path));
  }
  return all;
}

Result<BenchLookup> look_up(const BenchTarget& target, const crypto::Digest& chain_id,
                            const BenchAcknowledgements& acknowledgements,
                            const std::vector<BenchUnanswered>& unanswered) {
  BenchLookup lookup;
  lookup.acknowledged = acknowledgements.size();
  const std::uint64_t first = acknowledgements.empty() ? 0 : acknowledgements.begin()->first;
  const std::uint64_t size = acknowledgements.empty() ? 0 : acknowledgements.rbegin()->first + 1;
  std::vector<Asked> asked;
  std::set<const BenchAcknowledged*> lost;
  for (const BenchNode& node : target.nodes) {
    CIRCULA_TRY(auto client, node::HttpClient::make({.url = node.url}));
    bool answers = false;
    const auto point = wait_for_size(client, chain_id, size, answers);
    if (!answers) {
      lookup.not_asked.push_back(node.id);
      continue;
    }
    lookup.nodes.push_back(node.id);
    const auto [entries, why_no_more] = entries_of(client, first, size);
    for (const auto& [index, line] : acknowledgements) {
      const auto entry = entries.find(index);
      if (entry != entries.end() && entry->second.record == line.record &&
          entry->second.outcome == line.outcome)
        continue;
      lost.insert(&line);
      if (lookup.lost.size() >= kExamples) continue;
      lookup.lost.push_back(fmt::format(
          "node {}: record {} at index {} with outcome {}: {}", node.id, line.record, index, line.outcome,
          (entry == entries.end() ? why_no_more : "a different entry has this index")));
    }
    if (point) asked.push_back({&node, std::move(client), point->height});
  }
  if (lookup.nodes.empty()) return error(Code::E_CONNECT, "no node responds");
  lookup.lost_count = lost.size();
  lookup.found = lookup.acknowledged - lookup.lost_count;
  compare_nodes(asked, unanswered, lookup);
  return lookup;
}

}  // namespace circula::cli
