#include "client/nodes/node_client.h"

#include <re2/re2.h>
#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <map>
#include <thread>

#include "client/home/progress_notes.h"
#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "client/nodes/witness_policy.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/text.h"
#include "node/chain/config.h"
#include "node/chain/withheld_list.h"
#include "node/http/session.h"
#include "node/messages/message_json.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

constexpr std::uint16_t kUnauthorised = 401;
constexpr std::uint16_t kTooManyRequests = 429;
constexpr std::uint16_t kStorageError = 500;
constexpr std::uint16_t kNoViews = 501;
constexpr std::uint16_t kUnavailable = 503;                        // also with a full disk
constexpr std::uint16_t kBadGateway = 502, kGatewayTimeout = 504;  // from a node's reverse proxy
constexpr std::size_t kPagesMax = 100'000;       // of 1,000 items; a list that never ends is a node's fault
constexpr std::uint64_t kRenewalMs = 3'000'000;  // of a session's hour
// A long command asks the quorum again this often. Asking for every read would double its round trips.
constexpr std::uint64_t kConfirmationMs = 2'000;

Result<boost::json::object> object_of(const std::string& target, const std::string& body) {
  boost::system::error_code failed;
  boost::json::value value = boost::json::parse(body, failed);
  if (failed || !value.is_object()) {
    return error(
        Code::E_UNAVAILABLE,
        UserMessage("the response to {} is not a JSON object; check that the URL points to a Circula node",
                    target));
  }
  return std::move(value.get_object());
}

std::vector<std::string> split_urls(const std::string& urls) {
  std::vector<std::string> list;
  std::size_t at = 0;
  while (at <= urls.size()) {
    const std::size_t comma = std::min(urls.find(',', at), urls.size());
    if (comma > at) list.push_back(urls.substr(at, comma - at));
    at = comma + 1;
  }
  return list;
}

// What may help when nobody answers where the node of this home listens; empty: another node was asked.
UserMessage own_node_hint(const ClientContext& context, const Home& home, const std::string& url) {
  const auto config = node::read_config(home.path("node/node.toml"));
  if (!config || !url.ends_with("://" + config->listen_http.text())) return {};
  if (!config->http_certificate.empty() && url.starts_with("http://"))
    return UserMessage("\nThis home's node uses TLS; set its address with `{}`",
                       context.next_command({"context", "set", "--node", "https://NAME:PORT"}));
  return UserMessage("\nIf this home's node is not running, start it with `{}`",
                     context.next_command({"node", "run"}));
}

bool another_node_may_serve(std::string_view method, std::uint16_t status) {
  return status == kUnavailable || status == kNoViews || status == kBadGateway || status == kGatewayTimeout ||
         (method == "GET" && (status == kTooManyRequests || status == kStorageError));
}

bool another_node_may_serve(const Error& failure) {
  return failure.code == Code::E_CONNECT || failure.code == Code::E_CHAIN ||
         another_node_may_serve("GET", ledger::outcome_row(failure.code).http_status);
}

bool is_ready_node(const std::string& url) {
  constexpr std::chrono::milliseconds kLimit{2'000};
  auto http = node::HttpClient::make({.url = url, .connect_timeout = kLimit, .timeout = kLimit});
  const auto reply = http ? http->get("/readyz") : http.error();
  return reply && reply->status == 200;
}

bool is_read_request(std::string_view method, std::string_view target) {
  return method == "GET" || target.starts_with("/v1/dryrun") || target.starts_with("/v1/imports/plan");
}

// An operator asks for the first of these in order to learn why its node is stale. The others never change.
bool depends_on_ledger_state(std::string_view target) {
  return std::ranges::none_of(std::array{"/v1/status", "/v1/nodes", "/v1/genesis", "/tile/"},
                              [&](std::string_view prefix) { return target.starts_with(prefix); });
}

// Nodes report this as E_UNAVAILABLE, so only the text distinguishes it.
bool is_building_views(const node::HttpReply& reply) {
  return reply.status == kUnavailable && reply.body.find("still building its views") != std::string::npos;
}

// How often a read with this result is worth trying.
int attempts_for(const Result<node::HttpReply>& reply) {
  constexpr int kWhileQueueIsFull = 10;
  constexpr int kWhileBuildingViews = 120;
  if (reply && is_building_views(*reply)) return kWhileBuildingViews;
  return reply && reply->status == kTooManyRequests ? kWhileQueueIsFull : 1;
}

// Repeats a read as Retry-After specifies. A longer delay than a user would wait for is an error.
Result<node::HttpReply> read_with_retries(const std::function<Result<node::HttpReply>()>& read) {
  constexpr std::uint64_t kDelayMaxSeconds = 5;
  for (int attempt = 1;; ++attempt) {
    auto reply = read();
    if (attempt >= attempts_for(reply)) return reply;
    const auto seconds = crypto::u64_from_decimal(reply->headers["retry-after"]);
    if (!seconds || *seconds > kDelayMaxSeconds) return reply;
    std::this_thread::sleep_for(std::chrono::seconds(*seconds));
  }
}

// A request for a proof also asks for the outside witnesses that the trust policy requires.
std::string with_required_witnesses(ClientContext& context, const std::string& target) {
  const std::string path = target.substr(0, target.find('?'));
  const bool is_proof = path.starts_with("/v1/proofs") || path == "/v1/changes" || path == "/v1/receipts" ||
                        (path.starts_with("/v1/records/") && path.ends_with("/receipt"));
  if (!is_proof) return target;
  const auto policy = context.trust_policy();
  const RequiredWitnesses required = policy ? required_witnesses(*policy) : RequiredWitnesses{};
  if (required.keys.empty()) return target;
  return target + (path == target ? "?" : "&") + witness_query(required);
}

bool withholds_text(const node::HttpReply& reply) {
  return reply.status == ledger::outcome_row(Code::E_WITHHELD).http_status ||
         reply.body.find(node::kWithheldMark) != std::string::npos;
}

}  // namespace

Error error_of_problem(std::uint16_t status, std::string_view body) {
  boost::system::error_code failed;
  const boost::json::value value = boost::json::parse(body, failed);
  const boost::json::object* problem = failed ? nullptr : value.if_object();
  const auto code = problem == nullptr ? std::nullopt : ledger::code_from_name(text_at(*problem, "code"));
  if (!code) {
    // A proxy's error page.
    if (const std::size_t title = body.find("<title>"); title != std::string_view::npos) {
      body.remove_prefix(title + std::string_view("<title>").size());
      body = body.substr(0, body.find('<'));
    }
    return error(Code::E_UNAVAILABLE, UserMessage("the node returned HTTP {}: {}", status,
                                                  ledger::shown_text(body.substr(0, 200))));
  }
  std::string field;
  if (const auto& fields = array_at(*problem, "fields"); !fields.empty() && fields.front().is_string()) {
    field = ledger::shown_text(fields.front().get_string());
  }
  return error(*code, node::detail_at(*problem), field);
}

Result<NodeClient> NodeClient::make(ClientContext& context) {
  CIRCULA_TRY(auto url, context.url());
  return make_for(context, url);
}

Result<NodeClient> NodeClient::make_for(ClientContext& context, const std::string& url) {
  CIRCULA_TRY(auto home, context.home());
  NodeClient client(context, std::move(home));
  client.urls_ = split_urls(url);
  if (client.urls_.empty()) return error(Code::E_USAGE, "no node URL was specified");
  client.sessions_.resize(client.urls_.size());
  return client;
}

NodeClient NodeClient::for_service(std::chrono::milliseconds timeout) const {
  NodeClient client(*context_, home_);
  client.urls_ = urls_;
  client.sessions_.resize(urls_.size());
  client.timeout_ = timeout;
  client.session_usages_ = {"system"};
  client.reads_signed_in_ = true;
  return client;
}

Result<void> NodeClient::connect() {
  if (http_) return {};
  node::HttpClientOptions options;
  options.url = urls_[current_];
  options.timeout = timeout_;
  // A request may rightly take a minute, so only readiness shows that a node has stalled.
  if (urls_.size() > 1 && timeout_ > std::chrono::seconds(5))
    options.gives_up = [urls = urls_, own = options.url] {
      const auto is_better = [&](const std::string& url) { return url != own && is_ready_node(url); };
      return !is_ready_node(own) && std::ranges::any_of(urls, is_better);
    };
  CIRCULA_TRY(auto made, node::HttpClient::make(std::move(options)));
  http_ = std::make_shared<node::HttpClient>(std::move(made));
  return {};
}

node::HttpHeaders NodeClient::session_headers() const {
  const std::string token = operator_token_.value_or(sessions_[current_].token);
  return token.empty() ? node::HttpHeaders() : node::HttpHeaders{{"Authorization", "Bearer " + token}};
}

void NodeClient::read_ahead(const std::string& target) {
  ahead_.reset();
  if (!http_) return;
  Ahead& ahead = ahead_.emplace(with_required_witnesses(*context_, target), session_headers());
  ahead.reply = std::async(std::launch::async, [http = http_, path = ahead.target, headers = ahead.headers] {
    return http->get(path, headers);
  });
}

Result<node::HttpReply> NodeClient::send(const Request& request) {
  CIRCULA_TRY(connect());
  node::HttpHeaders headers = session_headers();
  if (request.freshness == Freshness::kLatest) headers["Ledger-Min-Seq"] = "latest";
  if (ahead_ && ahead_->target == request.target && ahead_->headers == headers)
    return std::exchange(ahead_, std::nullopt)->reply.get();
  if (ahead_) ahead_->reply.wait();
  if (request.method == "GET") return http_->get(request.target, headers);
  return http_->post(request.target,
                     request.body.starts_with('{') ? "application/json" : "application/octet-stream",
                     request.body, headers);
}

Result<node::HttpReply> NodeClient::send_signed_in(const Request& request) {
  const Session& session = sessions_[current_];
  const bool had_token = !session.token.empty();
  const bool is_due = had_token ? node::wall_ms() >= session.opened_ms + kRenewalMs : reads_signed_in_;
  if (!is_due || request.method != "GET") {
    auto reply = send(request);
    // A public route does not ask for the session with which a regulator or an auditor receives a withheld text.
    if (reply && request.method == "GET" && !had_token && withholds_text(*reply) && sign_in())
      return send(request);
    if (!reply || reply->status != kUnauthorised) return reply;
  }
  // A restart or a step of the node's clock can also end the challenge, or the new session.
  auto opened = sign_in();
  if (opened) {
    if (auto reply = send(request); !reply || reply->status != kUnauthorised) return reply;
  }
  if (opened || opened.error().field == "nonce") opened = sign_in();
  if (opened) return send(request);
  // A command that has just revoked its own key can still read what is public.
  if (had_token && !reads_signed_in_ && opened.error().code == Code::E_KEY_UNKNOWN) {
    if (auto reply = send(request); reply && reply->status != kUnauthorised) return reply;
  }
  return opened.error();
}

Result<node::HttpReply> NodeClient::send_confirmed(Request request) {
  // An operator asks about this very node, and backs it up even after the loss of all voters.
  if (operator_token_) return send(request);
  const std::uint64_t began_ms = node::mono_ms();
  if (request.freshness == Freshness::kCurrent) {
    if (context_->allows_stale() || !is_read_request(request.method, request.target) ||
        !depends_on_ledger_state(request.target))
      return send_signed_in(request);
    if (began_ms < confirmed_until_ms_) {
      auto reply = send_signed_in(request);
      if (!reply || !reply->headers.contains("ledger-stale")) return reply;
    }
    request.freshness = Freshness::kLatest;
  }
  auto reply = send_signed_in(request);
  if (request.freshness == Freshness::kLatest)
    confirmed_until_ms_ = reply && reply->status == 200 ? began_ms + kConfirmationMs : 0;
  return reply;
}

void NodeClient::next_node() {
  ahead_.reset();
  http_.reset();
  confirmed_until_ms_ = 0;
  current_ = (current_ + 1) % urls_.size();
}

Error NodeClient::with_hint(const Error& failure) const {
  if (failure.code != Code::E_CONNECT || !failure.field.empty()) return failure;
  return error(Code::E_CONNECT,
               UserMessage("{}{}", failure.detail, own_node_hint(*context_, home_, urls_.front())));
}

Result<node::HttpReply> NodeClient::ask_each_node(const Request& request) {
  Result<node::HttpReply> failure = error(Code::E_CONNECT, "");
  for (std::size_t tried = 0; tried < urls_.size(); ++tried, next_node()) {
    auto reply = send_confirmed(request);
    if (reply ? !another_node_may_serve(request.method, reply->status)
              : !another_node_may_serve(reply.error()))
      return reply;
    // The failure of a node that has views explains more.
    if (tried > 0 && reply && reply->status == kNoViews) continue;
    if (attempts_for(reply) >= attempts_for(failure)) failure = std::move(reply);
  }
  if (!failure) return with_hint(failure.error());
  return failure;
}

Result<node::HttpReply> NodeClient::ask(const Request& request) {
  if (!is_read_request(request.method, request.target)) return ask_each_node(request);
  bool has_explained = false;
  return read_with_retries([&] {
    auto reply = ask_each_node(request);
    if (reply && is_building_views(*reply) && !std::exchange(has_explained, true))
      context_->note(tr("Waiting for the node to update its views"));
    return reply;
  });
}

Result<void> NodeClient::choose_current_node() {
  CIRCULA_TRY(get_text("/v1/clock", Freshness::kLatest));
  return {};
}

Result<void> NodeClient::open_session() {
  Result<void> opened = sign_in();
  for (std::size_t tried = 1; tried < urls_.size() && !opened && another_node_may_serve(opened.error());
       ++tried) {
    next_node();
    opened = sign_in();
  }
  if (!opened) return with_hint(opened.error());
  reads_signed_in_ = true;
  return {};
}

Result<void> NodeClient::sign_in() {
  sessions_[current_].token.clear();
  auto keys = keys_for(home_, session_usages_);
  if (!keys) return error(Code::E_SESSION, keys.error().detail);
  // All keys of an organisation grant the same access, so avoid a PIN prompt if possible.
  std::stable_partition(keys->begin(), keys->end(),
                        [](const StoredKey& key) { return !is_external_key(key.path); });
  Result<void> opened;
  for (const StoredKey& key : *keys) {
    opened = open_session_with(key);
    const bool may_be_another =
        !opened && (opened.error().code == Code::E_KEY_UNKNOWN || opened.error().code == Code::E_KEY_FILE ||
                    opened.error().field == "key");
    if (!may_be_another) break;
  }
  return opened;
}

Result<void> NodeClient::check_version() {
  CIRCULA_TRY(const auto reply, send({"GET", "/v1/status"}));
  const auto status = object_of("/v1/status", reply.body);
  const std::string version = status ? text_at(*status, "version") : "";
  if (!RE2::PartialMatch(version, R"(^0\.[1-4]\.)")) return {};
  return error(
      Code::E_UNAVAILABLE,
      UserMessage("the node runs version {}, which is too old; upgrade it, or choose another with --url",
                  ledger::shown_text(version)));
}

Result<void> NodeClient::open_session_with(const StoredKey& stored) {
  CIRCULA_TRY(auto reply, send({"GET", "/v1/session/challenge"}));
  if (reply.status != 200) return error_of_problem(reply.status, reply.body);
  CIRCULA_TRY(auto challenge, api::as<api::Challenge>(object_of("/v1/session/challenge", reply.body)));
  if (!challenge.has_version()) {
    CIRCULA_TRY(check_version());
  }
  auto chain = crypto::fixed_from_hex<crypto::Digest>(challenge.chain_id(), "chain id");
  auto nonce = crypto::fixed_from_hex<node::SessionNonce>(challenge.nonce(), "nonce");
  if (!chain || !nonce) return error(Code::E_SESSION, "the node's challenge is malformed");
  // The address that this client opened is signed, not the one that the node names.
  const std::string origin = http_->origin();
  if (origin != challenge.origin()) {
    return error(
        Code::E_SESSION,
        UserMessage("the node reports its origin as {}, but was reached at {}. If it is behind a proxy, its "
                    "operator must set http.origin = \"{}\" in node.toml and forward the Host header",
                    challenge.origin(), origin, origin));
  }
  if (!home_.settings.chain_id.empty() && home_.settings.chain_id != challenge.chain_id()) {
    return error(Code::E_CHAIN, UserMessage("the node is on chain {}, but this home is on chain {}",
                                            challenge.chain_id(), home_.settings.chain_id));
  }
  CIRCULA_TRY(auto key, open_key(*context_, stored.path));
  const std::uint64_t expires_ms = challenge.expires_ms();
  CIRCULA_TRY(const auto signature, key.sign(node::session_statement(*chain, origin, *nonce, expires_ms)));
  const boost::json::object claim{{"key", crypto::to_hex(key.public_key().view())},
                                  {"nonce", crypto::to_hex(nonce->view())},
                                  {"expires_ms", std::to_string(expires_ms)},
                                  {"origin", origin},
                                  {"signature", crypto::to_hex(signature.view())}};
  CIRCULA_TRY(auto opened, send({"POST", "/v1/session", boost::json::serialize(claim)}));
  // A stale node may not know a new key.
  if (opened.status != 201 && opened.headers.contains("ledger-stale"))
    return error(Code::E_UNAVAILABLE, error_of_problem(opened.status, opened.body).detail, "key");
  if (opened.status != 201) return error_of_problem(opened.status, opened.body);
  CIRCULA_TRY(auto session, api::as<api::Session>(object_of("/v1/session", opened.body)));
  if (session.token().empty()) return malformed_field("token");
  sessions_[current_] = {session.token(), node::wall_ms()};
  return {};
}

Result<std::string> NodeClient::get_text(const std::string& target, Freshness freshness) {
  const std::string requested = with_required_witnesses(*context_, target);
  if (ahead_ && ahead_->target == requested) freshness = Freshness::kAny;
  CIRCULA_TRY(auto reply, ask({"GET", requested, {}, freshness}));
  if (reply.status == 200) return std::move(reply.body);
  Error problem = error_of_problem(reply.status, reply.body);
  if (problem.code == Code::E_NO_ROUTE) {
    CIRCULA_TRY(check_version());
  }
  return problem;
}

Result<boost::json::object> NodeClient::get(const std::string& target, Freshness freshness) {
  CIRCULA_TRY(auto text, get_text(target, freshness));
  CIRCULA_TRY(boost::json::value parsed, object_of(target, text));
  CIRCULA_TRY(check_reported_amounts(parsed));
  boost::json::object answer = std::move(parsed.get_object());
  if (flag_at(answer, "incomplete"))
    context_->warn(
        tr("warning: the list is incomplete because of a bug in a rule; report it to the node operator\n"));
  return answer;
}

Result<boost::json::object> NodeClient::post_bytes(const std::string& target, crypto::ByteView body,
                                                   Freshness freshness) {
  CIRCULA_TRY(auto reply, ask({"POST", target, crypto::as_text(body), freshness}));
  if (reply.status >= 200 && reply.status <= 299) return object_of(target, reply.body);
  Error problem = error_of_problem(reply.status, reply.body);
  if (const auto seconds = crypto::u64_from_decimal(reply.headers["retry-after"]))
    problem.retry_after_s = static_cast<std::uint32_t>(*seconds);
  return problem;
}

Result<void> NodeClient::each_page(const std::string& target, std::string_view list,
                                   const std::function<Result<void>(boost::json::array)>& visit) {
  std::string next = target;
  Error malformed = error(Code::E_UNAVAILABLE, "the node sent a malformed list");
  ProgressNotes progress(*context_);
  for (std::size_t pages = 0, rows = 0; !next.empty(); ++pages) {
    progress.tell([&] { return tr("Reading: {} rows so far", rows); });
    CIRCULA_TRY(auto page, get(next));
    boost::json::array* items = page[list].if_array();
    if (items == nullptr || pages == kPagesMax ||
        !std::ranges::all_of(*items, &boost::json::value::is_object))
      return malformed;
    rows += items->size();
    CIRCULA_TRY(visit(std::move(*items)));
    next = text_at(page, "next");
  }
  return {};
}

Result<boost::json::array> NodeClient::get_all(const std::string& target, std::string_view list) {
  boost::json::array all;
  CIRCULA_TRY(each_page(target, list, [&](boost::json::array items) -> Result<void> {
    for (boost::json::value& item : items) all.push_back(std::move(item));
    return {};
  }));
  return all;
}

Result<boost::json::object> get_object(node::HttpClient& client, const std::string& target) {
  auto reply = read_with_retries([&] { return client.get(target); });
  if (!reply) return reply.error();
  if (reply->status == 404) return error(Code::E_NOT_FOUND, UserMessage(target));
  boost::system::error_code failed;
  auto value = boost::json::parse(reply->body, failed);
  if (reply->status != 200 || failed || !value.is_object())
    return error(Code::E_UNAVAILABLE,
                 UserMessage("{} returned an unexpected response (HTTP {})", target, reply->status));
  return value.as_object();
}

ledger::ObjectKindOf kind_of_sold(NodeClient& client) {
  return [&client,
          known = std::map<ledger::ObjectId, ledger::ObjectKind>()](const ledger::ObjectId& id) mutable {
    const auto [place, is_new] = known.try_emplace(id, ledger::ObjectKind::kAsset);
    if (is_new && client.get("/v1/subjects/product/" + crypto::to_hex(id.view())))
      place->second = ledger::ObjectKind::kProduct;
    return place->second;
  };
}

}  // namespace circula::cli
