#include "cli/feed/feed_nodes.h"

#include <boost/json.hpp>
#include <functional>
#include <sstream>

#include "cli/feed/change_proof.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

constexpr std::chrono::milliseconds kSecondNodeWait{10'000};  // for a node that lags
constexpr std::chrono::minutes kComparisonPause{1};           // after every other node has failed
constexpr int kComparisonPauseFactor = 10;  // a slow failure is followed by a pause this many times as long

struct SecondOpinion {
  std::vector<boost::json::value> changes;
  std::uint64_t log_size = 0;
};

// The changes of the page's entries. The second node may need several pages for them.
Result<SecondOpinion> second_opinion(NodeClient& client, const FeedPage& page) {
  SecondOpinion opinion;
  for (std::uint64_t next = page.first; next < page.cursor.log_size;) {
    CIRCULA_TRY(auto fetched, fetch_feed_page(client, next, kSecondNodeWait, false));
    boost::json::object& response = fetched.get_object();
    opinion.log_size = number_at(response, "log_size");
    const std::uint64_t end = response.contains("after") ? number_at(response, "after") + 1 : 0;
    if (end <= next) return lagging_node(opinion.log_size, page.cursor.log_size);
    next = end;
    for (boost::json::value& change : response["changes"].get_array()) {
      if (number_at(object_in(change), "index") < page.cursor.log_size)
        opinion.changes.push_back(std::move(change));
    }
  }
  return opinion;
}

// Only these fields, because a newer node may send more.
bool is_same_change(const boost::json::value& one, const boost::json::value& other) {
  return std::ranges::all_of(
      std::array{"index", "time_ms", "subject", "version", "effect", "value"}, [&](const char* field) {
        const boost::json::value* mine = object_in(one).if_contains(field);
        const boost::json::value* theirs = object_in(other).if_contains(field);
        return mine != nullptr && theirs != nullptr && is_same_unless_withheld(*mine, *theirs);
      });
}

Result<void> check_agreement(const FeedPage& page, const SecondOpinion& opinion, const std::string& first_url,
                             const std::string& second_url) {
  const auto [mine, theirs] = std::ranges::mismatch(page.changes(), opinion.changes, is_same_change);
  std::uint64_t index = UINT64_MAX;
  if (mine == page.changes().end() && theirs == opinion.changes.end()) return {};
  if (mine != page.changes().end()) index = number_at(object_in(*mine), "index");
  if (theirs != opinion.changes.end()) index = std::min(index, number_at(object_in(*theirs), "index"));
  // Access follows a node's latest state, so honest nodes at different heights can show different subjects.
  const bool may_pass =
      !page.reads_everything() && opinion.log_size != number_at(object_in(page.response), "log_size");
  return error(may_pass ? Code::E_UNAVAILABLE : Code::E_PROOF,
               UserMessage("{} and {} report different changes for entry {}", first_url, second_url, index));
}

UserMessage single_node_warning(const FeedPage& page, bool is_proven) {
  if (!is_proven)
    return "only one node is available, and its changes follow newer rules, so amounts are unverified. "
           "Upgrade "
           "this binary, or compare two nodes with --url URL,URL";
  if (page.reads_everything())
    return "only one node is available, so values without a proof, such as statuses, are unverified. Compare "
           "two nodes with --url URL,URL";
  return "only one node is available, so values without a proof, such as statuses, are unverified, and "
         "private "
         "changes can be missing. Compare two nodes with --url URL,URL";
}

}  // namespace

Result<void> FeedNodes::Node::sign_in() {
  if (has_signed_in) return {};
  CIRCULA_TRY(client.open_session());
  has_signed_in = true;
  return {};
}

template <class Ask>
auto FeedNodes::ask_any(const Ask& ask) -> decltype(ask(std::declval<NodeClient&>())) {
  constexpr std::uint16_t kServerError = 500;
  std::optional<Error> failure;
  for (std::size_t tried = 0; tried < nodes_.size(); ++tried, current_ = (current_ + 1) % nodes_.size()) {
    const auto signed_in = nodes_[current_].sign_in();
    auto result = signed_in ? ask(nodes_[current_].client) : signed_in.error();
    if (result) return result;
    const ledger::OutcomeRow& row = ledger::outcome_row(result.error().code);
    if (!row.retryable && row.http_status < kServerError) return result;
    if (!failure || !ledger::outcome_row(failure->code).retryable) failure = result.error();
  }
  return failure.value();
}

Result<FeedNodes> FeedNodes::connect(Shell& shell) {
  CIRCULA_TRY(const auto urls, shell.url());
  FeedNodes made;
  std::istringstream list(urls);
  for (std::string url; std::getline(list, url, ',');) {
    if (url.empty() || std::ranges::count(made.nodes_, url, &Node::url) > 0) continue;
    CIRCULA_TRY(auto client, NodeClient::make_for(shell, url));
    made.nodes_.push_back({url, std::move(client)});
  }
  if (made.nodes_.empty()) return error(Code::E_USAGE, "no node URL was specified");
  CIRCULA_TRY(made.ask_any([](NodeClient&) { return Result<void>(); }));
  return made;
}

Result<FeedPage> FeedNodes::read(const FeedCursor& cursor, std::chrono::milliseconds wait) {
  CIRCULA_TRY(auto page, ask_any([&](NodeClient& client) { return read_feed_page(client, cursor, wait); }));
  if (page.is_empty()) return page;
  CIRCULA_TRY(const bool is_proven, verify_changes(page));
  CIRCULA_TRY(const bool is_confirmed, compare(page));
  if (!is_confirmed) page.warnings.push_back(single_node_warning(page, is_proven));
  return page;
}

Result<boost::json::object> FeedNodes::get(const std::string& target) {
  return ask_any([&target](NodeClient& client) { return client.get(target); });
}

Result<bool> FeedNodes::compare(FeedPage& page) {
  using Clock = std::chrono::steady_clock;
  const auto began = Clock::now();
  if (began < next_comparison_) return false;
  std::vector<UserMessage> failures;
  for (std::size_t n = 1; n < nodes_.size(); ++n) {
    Node& second = nodes_[(current_ + n) % nodes_.size()];
    const auto signed_in = second.sign_in();
    const auto opinion = signed_in ? second_opinion(second.client, page) : signed_in.error();
    if (!opinion) {
      failures.push_back(UserMessage("cannot compare with {}: {}", second.url, opinion.error().detail));
      continue;
    }
    CIRCULA_TRY(check_agreement(page, *opinion, nodes_[current_].url, second.url));
    if (n > 1) std::swap(second, nodes_[(current_ + 1) % nodes_.size()]);  // to ask it first next time
    return true;
  }
  std::ranges::move(failures, std::back_inserter(page.warnings));
  const auto ended = Clock::now();
  next_comparison_ =
      ended + std::max<Clock::duration>(kComparisonPause, (ended - began) * kComparisonPauseFactor);
  return false;
}

}  // namespace circula::cli
