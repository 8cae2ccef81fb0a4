// A node as a client sees it: questions and JSON answers (docs/reference/api.md), with a session made when one is
// asked for.
//
// A context may name several nodes, with commas: the next one is asked when one does not answer, stalls, or says that
// it cannot help now. By default, a node must show that it is current: a quorum confirms the first read.
// Problems become errors of the same code, detail and field.
// Thread rule: one thread.
#pragma once

#include <boost/json/fwd.hpp>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/home/key_store.h"
#include "client/text/json_fields.h"
#include "crypto/bytes.h"
#include "ledger/format/json_view.h"
#include "node/http/http_client.h"

namespace circula::cli {

// What an answer may miss.
enum class Freshness : std::uint8_t {
  kAny,      // whatever the node has not executed yet
  kCurrent,  // nothing from before a quorum confirmed one of this client's reads, at most seconds ago
  kLatest,   // nothing that was acknowledged anywhere
};

// The field of an E_UNAVAILABLE that means: no node could show that its state is current.
inline constexpr std::string_view kNotCurrentField = "Ledger-Min-Seq";

class NodeClient {
 public:
  // No connection yet. `oid`: whose key opens the session, when a context of the same cluster has it; empty:
  // the home's own.
  [[nodiscard]] static Result<NodeClient> make(ClientContext& context);
  [[nodiscard]] static Result<NodeClient> make_for(ClientContext& context, const std::string& url);
  // The keys of another home open the sessions.
  void use_keys_of(Home home) { home_ = std::move(home); }
  // Sent instead of a session, to a node's operator listener.
  void use_operator_token(std::string token) { operator_token_ = std::move(token); }
  // A new client of the same nodes, which always signs in with a system key, and asks the next node after `timeout`.
  [[nodiscard]] NodeClient for_service(std::chrono::milliseconds timeout) const;
  [[nodiscard]] ClientContext& context() const { return *context_; }

  [[nodiscard]] Result<boost::json::object> get(const std::string& target,
                                                Freshness freshness = Freshness::kCurrent);
  [[nodiscard]] Result<std::string> get_text(const std::string& target,
                                             Freshness freshness = Freshness::kCurrent);
  [[nodiscard]] Result<boost::json::object> post_bytes(const std::string& target, crypto::ByteView body,
                                                       Freshness freshness = Freshness::kCurrent);
  // Sends the request of a later get_text() now, so that the node works while the caller does. That call may then get
  // an older answer, so use it only for what never changes.
  void read_ahead(const std::string& target);
  // All pages of a list: the items of `list` of each, following `next`.
  [[nodiscard]] Result<void> each_page(const std::string& target, std::string_view list,
                                       const std::function<Result<void>(boost::json::array)>& visit);
  [[nodiscard]] Result<boost::json::array> get_all(const std::string& target, std::string_view list);
  // Moves to a node that is in touch with a quorum now.
  [[nodiscard]] Result<void> choose_current_node();
  // For a caller that has found the current node's answer outdated.
  [[nodiscard]] std::size_t node_count() const { return urls_.size(); }
  void next_node();
  // Signs in with the first of the home's keys that the ledger knows. Requests do this automatically, except to
  // routes that omit private subjects instead of asking for a session.
  [[nodiscard]] Result<void> open_session();

 private:
  NodeClient(ClientContext& context, Home home) : context_(&context), home_(std::move(home)) {}
  struct Request {
    std::string_view method, target, body = {};
    Freshness freshness = Freshness::kAny;
  };
  // Asks any node, and waits if the only one that could serve it is busy.
  [[nodiscard]] Result<node::HttpReply> ask(const Request& request);
  [[nodiscard]] Result<node::HttpReply> ask_each_node(const Request& request);
  [[nodiscard]] Error with_hint(const Error& failure) const;
  // These use only the current node.
  [[nodiscard]] Result<node::HttpReply> send_confirmed(Request request);
  [[nodiscard]] Result<node::HttpReply> send_signed_in(const Request& request);
  [[nodiscard]] Result<node::HttpReply> send(const Request& request);
  [[nodiscard]] node::HttpHeaders session_headers() const;
  [[nodiscard]] Result<void> sign_in();
  // Refuses a node older than 0.5.0. Only a sign-in and an unknown route ask, so other reads need no further request.
  [[nodiscard]] Result<void> check_version();
  [[nodiscard]] Result<void> connect();
  [[nodiscard]] Result<void> open_session_with(const StoredKey& stored);

  ClientContext* context_;
  Home home_;
  std::vector<std::string> urls_;
  std::size_t current_ = 0;
  std::uint64_t confirmed_until_ms_ = 0;       // of the current node, by the monotonic clock
  std::chrono::milliseconds timeout_{70'000};  // above the longest wait that the API allows
  std::shared_ptr<node::HttpClient> http_;
  struct Ahead {
    std::string target;
    node::HttpHeaders headers;
    std::future<Result<node::HttpReply>> reply;  // its thread uses http_ until it is ready
  };
  std::optional<Ahead> ahead_;
  struct Session {
    std::string token;
    std::uint64_t opened_ms = 0;  // by the wall clock, like its expiry
  };
  std::vector<Session> sessions_;  // one for each URL, because a session is valid on one node
  std::optional<std::string> operator_token_;
  std::vector<std::string> session_usages_{std::begin(kRecordUsages), std::end(kRecordUsages)};
  bool reads_signed_in_ = false;  // after open_session()
};

// Whether a lookup failed because there is nothing for this caller to see, as opposed to a node that could not look.
[[nodiscard]] inline bool is_absence(const Error& failure) {
  return failure.code == Code::E_NOT_FOUND || failure.code == Code::E_REQUEST ||
         failure.code == Code::E_NOT_PARTY || failure.code == Code::E_SESSION ||
         failure.code == Code::E_KEY_UNKNOWN;
}

// The error that a problem document tells of.
[[nodiscard]] Error error_of_problem(std::uint16_t status, std::string_view body);

// What a node answers to somebody without a session. E_NOT_FOUND; E_UNAVAILABLE for all that is no object.
[[nodiscard]] Result<boost::json::object> get_object(node::HttpClient& client, const std::string& target);

// What an id is that may be an asset's or a product's, as the node has it; each is asked for once.
[[nodiscard]] ledger::ObjectKindOf kind_of_sold(NodeClient& client);

}  // namespace circula::cli
