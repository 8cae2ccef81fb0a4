// From a request that arrived to the route that may answer it, to a page, or to a refusal.

#include <algorithm>
#include <cctype>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "ledger/values/nearest_name.h"
#include "node/http/http_server_state.h"
#include "node/http/signing_app.h"

namespace circula::node {
namespace {

using ledger::Code;

// A request without the proxy's header counts as the proxy's own.
std::string client_address(const HttpConnection& connection, const Request& request,
                           const std::string& header, bool has_proxy) {
  boost::system::error_code invalid;
  const auto named = boost::asio::ip::make_address(std::string(request.header(header)), invalid);
  return counted_as(invalid || !(has_proxy || connection.remote.is_loopback()) ? connection.remote : named)
      .to_string();
}

// W3C trace context: the client's trace id, else a new one.
std::string trace_of(const Request& request) {
  constexpr std::size_t kVersionLength = 3, kTraceLength = 32;
  const std::string_view parent = request.header("traceparent");
  if (parent.size() > kVersionLength + kTraceLength && parent.starts_with("00-")) {
    const std::string_view id = parent.substr(kVersionLength, kTraceLength);
    if (crypto::from_hex(id).has_value()) return std::string(id);
  }
  std::array<std::uint8_t, kTraceLength / 2> fresh{};
  crypto::random_bytes(fresh);
  return crypto::to_hex(fresh);
}

std::optional<Method> method_of(std::string_view word) {
  if (word == "GET" || word == "HEAD") return Method::get;
  if (word == "POST") return Method::post;
  if (word == "PUT") return Method::put;
  if (word == "DELETE") return Method::delete_;
  return std::nullopt;
}

std::optional<ledger::Error> unknown_query(const Route& route, const Request& request) {
  std::vector<std::string> known;
  for (const QueryParameter& parameter : route.query) known.push_back(parameter.name);
  for (const auto& [name, value] : request.query) {
    if (std::find(known.begin(), known.end(), name) != known.end()) continue;
    return ledger::error(Code::E_REQUEST,
                         UserMessage("unknown query parameter \"{}\"", name)
                             .followed_by(ledger::nearest_name_hint(name, known)),
                         name);
  }
  return std::nullopt;
}

std::optional<ledger::Error> missing_query(const Route& route, const Request& request) {
  for (const QueryParameter& parameter : route.query) {
    if (!parameter.is_required || request.query.contains(parameter.name)) continue;
    return ledger::error(
        Code::E_REQUEST,
        UserMessage("missing query parameter \"{}\" ({})", parameter.name, parameter.summary),
        parameter.name);
  }
  return std::nullopt;
}

// Reduces an absolute-form target to its path and query. Its authority replaces the Host header, which is still
// required (RFC 9112, 3.2.2).
ledger::Result<std::string> to_origin_form(const std::string& target, Request& request) {
  constexpr std::string_view kSeparator = "://";
  const std::size_t separator = target.find(kSeparator);
  if (separator == std::string::npos) return target;
  const std::string scheme = lower_case(target.substr(0, separator));
  if (scheme != "http" && scheme != "https") return target;
  const std::size_t begin = separator + kSeparator.size();
  const std::size_t end = std::min(target.find_first_of("/?", begin), target.size());
  const std::string authority = target.substr(begin, end - begin);
  if (authority.empty() || authority.find('@') != std::string::npos)
    return ledger::error(Code::E_REQUEST,
                         "an absolute request target must have the form http://HOST:PORT/PATH");
  if (request.headers.contains("host")) request.headers["host"] = authority;
  const std::string rest = target.substr(end);
  return rest.starts_with('/') ? rest : "/" + rest;
}

}  // namespace

void HttpServer::State::collect_hosts() {
  const auto add_loopback = [](std::set<std::string>& hosts) {
    hosts.insert({"localhost", "127.0.0.1", "[::1]"});
  };
  add_loopback(operator_hosts);
  const auto address = boost::asio::ip::make_address(options.public_listener.address);
  if (address.is_loopback()) add_loopback(public_hosts);
  if (!address.is_unspecified()) {
    const std::string text = lower_case(options.public_listener.address);
    public_hosts.insert(address.is_v6() ? "[" + text + "]" : text);
  }
  for (const std::string& host : options.hosts) configured_hosts.insert(lower_case(host));
  if (options.operator_listener) operator_hosts.insert(lower_case(options.operator_listener->address));
}

bool HttpServer::State::is_our_host(std::string_view host, bool on_operator_listener) const {
  const std::string name = lower_case(without_port(host));
  if (!on_operator_listener && configured_hosts.contains(name)) return true;
  // Of its own addresses the port counts too: what listens on another one could pass a client's claim on
  // here, and have the session. Without a port the claim would not fit.
  const std::string_view port = host.substr(without_port(host).size());
  return (on_operator_listener ? operator_hosts : public_hosts).contains(name) &&
         (port.empty() || port == ":" + std::to_string(on_operator_listener ? operator_port : public_port));
}

// By which the client called this node; empty when it called another one.
std::string HttpServer::State::origin_called(std::string_view host, bool on_operator_listener) const {
  if (!on_operator_listener && options.origin && options.origin->is_named_by(host))
    return options.origin->text();
  if (!is_our_host(host, on_operator_listener)) return {};
  return (options.tls && !on_operator_listener ? "https://" : "http://") + lower_case(host);
}

// The request must name this node, and a browser must send it from a page of this node, or name the chain.
ledger::Result<void> HttpServer::State::check_host(const HttpConnection& connection, bool from_app,
                                                   Request& request) const {
  const std::string_view host = request.header("host");
  if (host.empty()) return ledger::error(Code::E_REQUEST, "the request has no Host header");
  request.origin = origin_called(host, connection.on_operator_listener);
  const char* const way_out =
      connection.on_operator_listener
          ? "the operator port accepts requests for 127.0.0.1 only"
          : "the node operator must list the public name in http.hosts or, behind a proxy, in http.origin";
  if (request.origin.empty()) {
    return ledger::error(Code::E_EXPECTED_HOST,
                         UserMessage("this node does not serve the host {}; {}", host, way_out));
  }
  const std::string_view page = request.header("origin");
  if (!from_app && !page.empty() && lower_case(page) != request.origin) {
    return ledger::error(
        Code::E_EXPECTED_HOST,
        UserMessage("the request's origin is {}, but this node's is {}; {}", page, request.origin, way_out));
  }
  return {};
}

ledger::Result<const Route*> HttpServer::State::find_route(const HttpConnection& connection,
                                                           std::string_view method, Request& request,
                                                           std::string& allow) const {
  const bool with_operator = connection.on_operator_listener;
  const std::optional<Method> known = method_of(method);
  RouteTable::Found found =
      known ? routes.find(*known, request.path, with_operator) : routes.find_any(request.path, with_operator);
  if (const auto* malformed = std::get_if<RouteTable::Malformed>(&found)) {
    return ledger::error(Code::E_REQUEST, UserMessage(malformed->what));
  }
  if (const auto* none = std::get_if<RouteTable::NoRoute>(&found)) {
    return ledger::error(Code::E_NO_ROUTE,
                         none->nearest.empty()
                             ? "unknown path"
                             : UserMessage("unknown path; did you mean {}?", none->nearest));
  }
  if (const auto* other = std::get_if<RouteTable::NoMethod>(&found)) {
    allow = other->allow;
    return ledger::error(Code::E_HTTP_METHOD, UserMessage("this path allows only {}", allow));
  }
  auto& match = std::get<RouteTable::Match>(found);
  const Visibility visibility = match.route->visibility.value;
  if (with_operator && visibility != Visibility::public_ && visibility != Visibility::operator_) {
    return ledger::error(Code::E_NO_ROUTE,
                         "this path is served on the public address, not the operator address");
  }
  request.method = *known;
  request.params = std::move(match.params);
  return match.route;
}

ledger::Result<void> HttpServer::State::check_session(const Route& route, Request& request) const {
  const auto token = request.bearer_token();
  if (token && options.authenticate) {
    const auto caller = options.authenticate(*token);
    if (!caller) return caller.error();
    request.caller = *caller;
  }
  const Visibility visibility = route.visibility.value;
  const bool needed = visibility == Visibility::party || visibility == Visibility::regulator;
  if (!needed || request.caller) return {};
  return ledger::error(Code::E_SESSION, request.header("authorization").empty()
                                            ? "this path requires a session"
                                            : "the session has ended");
}

ledger::Result<const Route*> HttpServer::State::resolve(const HttpConnection& connection,
                                                        const ArrivedRequest& arrived, Request& request,
                                                        std::string& allow) const {
  const auto origin_form = to_origin_form(arrived.target, request);
  if (!origin_form) return origin_form.error();
  const std::string_view target = *origin_form;
  const std::size_t mark = std::min(target.find('?'), target.size());
  request.path = target.substr(0, mark);
  const auto checked_host = check_host(connection, !arrived.allowed_origin.empty(), request);
  auto route = find_route(connection, arrived.method, request, allow);
  const bool is_probe = route.has_value() && (*route)->is_probe;
  if (checked_host.has_error() && !is_probe) return checked_host.error();
  if (route.has_error()) return route.error();
  auto query = parse_query(target.substr(std::min(mark + 1, target.size())));
  if (query.has_error()) return query.error();
  request.query = std::move(*query);
  if (auto unknown = unknown_query(**route, request)) return *unknown;
  if (auto checked = check_session(**route, request); checked.has_error()) return checked.error();
  if (auto missing = missing_query(**route, request)) return *missing;
  return route;
}

std::optional<Response> HttpServer::State::find_page(const HttpConnection& connection,
                                                     std::string_view method, const Request& request) const {
  if (!options.page || connection.on_operator_listener || method_of(method) != Method::get)
    return std::nullopt;
  return options.page(request);
}

HttpServer::State::Dispatched HttpServer::State::dispatch(const HttpConnection& connection,
                                                          ArrivedRequest& arrived) const {
  Dispatched out;
  out.request.headers = std::move(arrived.headers);
  if (arrived.method != "GET") out.request.headers.erase("range");  // RFC 9110, 14.2
  out.request.is_head = arrived.method == "HEAD";
  out.request.body = std::move(arrived.body);
  out.request.remote =
      client_address(connection, out.request, options.address_header, options.origin.has_value());
  out.request.trace = trace_of(out.request);
  const AppRequest app =
      connection.on_operator_listener
          ? AppRequest::kNone
          : classify_app_request(arrived.method, out.request, options.chain_id, options.admits_any_page);
  if (app != AppRequest::kNone)
    arrived.allowed_origin =
        !options.admits_any_page && out.request.header("origin") == "null" ? "null" : "*";
  if (app == AppRequest::kPreflight) {
    out.answer = app_preflight_response();
    return out;
  }
  if (app == AppRequest::kOtherChain) {
    out.answer = Response::problem(
        ledger::error(Code::E_CHAIN, "the Circula-Chain header names another chain"), out.request.trace);
    return out;
  }
  std::string allow;
  const auto route = resolve(connection, arrived, out.request, allow);
  if (route.has_value()) {
    out.route = *route;
    out.is_stream = out.route->is_stream && out.route->is_stream(out.request);
    return out;
  }
  if (route.error().code == Code::E_NO_ROUTE) {
    if (auto page = find_page(connection, arrived.method, out.request)) {
      out.answer = std::move(*page);
      return out;
    }
  }
  out.answer = Response::problem(route.error(), out.request.trace);
  if (route.error().code == Code::E_HTTP_METHOD) out.answer.headers.emplace_back("Allow", allow);
  return out;
}

}  // namespace circula::node
