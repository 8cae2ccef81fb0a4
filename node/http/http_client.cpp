#include "node/http/http_client.h"

#include <netinet/in.h>

#include <bit>
#include <boost/algorithm/string/trim.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/http/curl_handle.h"
#include "node/http/http_message.h"
#include "node/http/public_tls.h"
#include "node/http/redacted_url.h"

namespace circula::node {
namespace {

using ledger::Code;

constexpr long kClientReadBytes = 65'536;
constexpr std::size_t kHeaderBytesMax = 65'536;
constexpr std::chrono::milliseconds kPatience{2'000};

struct Address {
  bool secure = false;
  std::string host, port;
  std::string host_header;  // with brackets, and with the port unless it is the usual one
};

ledger::Result<Address> parse_url(std::string_view url) {
  const auto bad = [&] {
    return ledger::error(Code::E_USAGE,
                         UserMessage("\"{}\" is not of the form http://HOST:PORT", redacted_url(url)), "url");
  };
  Address address;
  std::string_view rest = url;
  if (rest.starts_with("https://")) {
    address.secure = true;
    rest.remove_prefix(8);
  } else if (rest.starts_with("http://")) {
    rest.remove_prefix(7);
  } else {
    return bad();
  }
  if (rest.ends_with('/')) rest.remove_suffix(1);
  address.host_header = rest;
  if (rest.starts_with('[')) {
    const std::size_t end = rest.find(']');
    if (end == std::string_view::npos) return bad();
    address.host = rest.substr(1, end - 1);
    rest.remove_prefix(end + 1);
  } else {
    address.host = rest.substr(0, rest.find(':'));
    rest.remove_prefix(address.host.size());
  }
  const std::string usual_port = address.secure ? "443" : "80";
  address.port = usual_port;
  if (rest.starts_with(':')) {
    const auto port = crypto::u64_from_decimal(rest.substr(1));
    if (port.has_error() || *port == 0 || *port > 65535) return bad();
    address.port = std::to_string(*port);
    if (address.port == usual_port) address.host_header.resize(address.host_header.size() - rest.size());
  } else if (!rest.empty()) {
    return bad();
  }
  const bool clean = std::all_of(address.host.begin(), address.host.end(), [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '.' || c == '-' || c == ':' || c == '_';
  });
  if (address.host.empty() || !clean) return bad();
  return address;
}

// libcurl applies no_proxy. Plain HTTP is never proxied, because the proxy could read the session token.
const char* proxy_for(const Address& address) {
  const std::string host = lower_case(address.host);
  if (!address.secure || host == "localhost" || host == "127.0.0.1" || host == "::1") return "";
  for (const char* variable : {"https_proxy", "HTTPS_PROXY"}) {
    if (const char* value = std::getenv(variable); value != nullptr && *value != '\0') return value;
  }
  return "";
}

CURLcode prepare_tls(CURL* /*curl*/, void* context, void* authorities) {
  restrict_public_tls(static_cast<SSL_CTX*>(context));
  SSL_CTX_set1_verify_cert_store(static_cast<SSL_CTX*>(context), authorities);
  return CURLE_OK;
}

UserMessage certificate_fault(long verdict, const std::string& host) {
  // libcurl checks the name itself, before it stores OpenSSL's verdict on a valid chain.
  if (verdict == X509_V_OK || verdict == X509_V_ERR_UNSPECIFIED)
    return UserMessage("the server's certificate is not valid for {}; use a host name that it lists", host);
  if (verdict == X509_V_ERR_CERT_HAS_EXPIRED)
    return "the server's certificate has expired; ask its operator to renew it, or correct this machine's "
           "clock";
  if (verdict == X509_V_ERR_CERT_NOT_YET_VALID)
    return "the server's certificate is not valid yet; check this machine's clock";
  return UserMessage(
      "the server's certificate is not trusted ({}); set SSL_CERT_FILE to the certificate of its "
      "authority, or ask its operator for a complete chain",
      X509_verify_cert_error_string(verdict));
}

// libcurl passes on OpenSSL's reason only as text.
UserMessage handshake_fault(std::string_view reason) {
  const auto has = [&](std::string_view part) { return reason.find(part) != std::string_view::npos; };
  if (has("wrong version number") || has("packet length too long"))
    return "the server does not use TLS on this port; check the port, or use http:// for a local server";
  if (has("protocol") || has("handshake failure") || has("insufficient security"))
    return "the server offers no acceptable TLS version or cipher; ask its operator to enable TLS 1.3, or "
           "TLS 1.2 "
           "with ECDHE and AES-GCM";
  return UserMessage(
      "the TLS handshake failed ({}); check the port, and set https_proxy if your network requires a proxy",
      reason);
}

// One request and its response, with libcurl's callbacks.
struct ClientExchange {
  std::chrono::milliseconds timeout;
  std::size_t body_bytes_max;
  const HttpClient::OnPiece* on_piece = nullptr;
  std::optional<std::chrono::steady_clock::time_point> deadline = {};  // empty while connecting
  std::string dialled_port = {};
  HttpReply reply = {};  // its status is 0 until the final header is complete
  std::size_t header_bytes = 0;
  bool has_piece = false;
  char reason[CURL_ERROR_SIZE] = {};
  CurlList fields{nullptr, &curl_slist_free_all};
  CurlHandle handle = new_curl_handle();

  [[nodiscard]] bool is_streaming() const {
    return on_piece != nullptr && (reply.status == 200 || reply.status == 206);
  }
  void restart_timer() { deadline = std::chrono::steady_clock::now() + timeout; }
  void add_field(const std::string& line) { fields.reset(curl_slist_append(fields.release(), line.c_str())); }

  static curl_socket_t on_dial(void* exchange, curlsocktype /*purpose*/, curl_sockaddr* to) {
    auto& self = *static_cast<ClientExchange*>(exchange);
    self.deadline.reset();
    self.dialled_port =
        std::to_string(ntohs(std::bit_cast<sockaddr_in>(to->addr).sin_port));  // also for IPv6
    return ::socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
  }

  static int on_connected(void* exchange, char*, char*, int, int) {
    static_cast<ClientExchange*>(exchange)->restart_timer();
    return CURL_PREREQFUNC_OK;
  }

  static std::size_t on_header(char* data, std::size_t /*one*/, std::size_t size, void* exchange) {
    auto& self = *static_cast<ClientExchange*>(exchange);
    const std::string_view line(data, size);
    if (line.starts_with("HTTP/")) {
      self.reply.headers.clear();  // of a 1xx response
    } else if (const std::size_t colon = line.find(':'); colon != std::string_view::npos) {
      std::string& value = self.reply.headers[lower_case(line.substr(0, colon))];
      value += (value.empty() ? "" : ", ") + boost::trim_copy(std::string(line.substr(colon + 1)));
    } else if (const long status = number_about(self.handle.get(), CURLINFO_RESPONSE_CODE); status >= 200) {
      self.reply.status = static_cast<std::uint16_t>(status);
      self.has_piece = true;
    }
    return (self.header_bytes += size) <= kHeaderBytesMax ? size : 0;
  }

  static std::size_t on_body(char* data, std::size_t /*one*/, std::size_t size, void* exchange) {
    auto& self = *static_cast<ClientExchange*>(exchange);
    self.has_piece = true;
    return self.reply.body.append(data, size).size() <= self.body_bytes_max || self.is_streaming() ? size : 0;
  }
};

}  // namespace

struct HttpClient::State {
  HttpClientOptions options;
  Address address;
  std::string origin, proxy;
  std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> authorities{X509_STORE_new(), &X509_STORE_free};
  // Keeps the connection. It opens sockets of its own, so the first request creates it.
  std::unique_ptr<CURLM, decltype(&curl_multi_cleanup)> multi{nullptr, &curl_multi_cleanup};

  void configure(ClientExchange& exchange) const;
  [[nodiscard]] CURLcode run(ClientExchange& exchange);
  [[nodiscard]] ledger::Result<HttpReply> send(ClientExchange& exchange, std::string_view target,
                                               const HttpHeaders& headers);
  [[nodiscard]] ledger::Error failure(const ClientExchange& exchange, CURLcode code) const;
  [[nodiscard]] ledger::Error too_large() const {
    return ledger::error(
        Code::E_SIZE, UserMessage("the response from {} exceeds {} bytes", origin, options.body_bytes_max));
  }
};

void HttpClient::State::configure(ClientExchange& exchange) const {
  CURL* curl = exchange.handle.get();
  curl_easy_setopt(curl, CURLOPT_URL, origin.c_str());
  curl_easy_setopt(curl, CURLOPT_PROXY, proxy.c_str());
  curl_easy_setopt(curl, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
  curl_easy_setopt(curl, CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
  curl_easy_setopt(curl, CURLOPT_USERAGENT, "circula");
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_BUFFERSIZE, kClientReadBytes);
  curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, long{options.connect_timeout.count()});
  curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, exchange.reason);
  curl_easy_setopt(curl, CURLOPT_OPENSOCKETFUNCTION, &ClientExchange::on_dial);
  curl_easy_setopt(curl, CURLOPT_PREREQFUNCTION, &ClientExchange::on_connected);
  curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, &ClientExchange::on_header);
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, &ClientExchange::on_body);
  for (const CURLoption data :
       {CURLOPT_OPENSOCKETDATA, CURLOPT_PREREQDATA, CURLOPT_HEADERDATA, CURLOPT_WRITEDATA})
    curl_easy_setopt(curl, data, &exchange);
  // libcurl's own store ignores SSL_CERT_FILE and SSL_CERT_DIR, and is read again for each connection.
  for (const CURLoption path : {CURLOPT_CAINFO, CURLOPT_CAPATH, CURLOPT_PROXY_CAINFO, CURLOPT_PROXY_CAPATH})
    curl_easy_setopt(curl, path, nullptr);
  curl_easy_setopt(curl, CURLOPT_SSL_CTX_FUNCTION, &prepare_tls);
  curl_easy_setopt(curl, CURLOPT_SSL_CTX_DATA, authorities.get());
  curl_easy_setopt(curl, CURLOPT_CERTINFO, long{options.keeps_certificates});
  if (!options.server_key) return;
  // A pin replaces the checks of chain, dates and name.
  const std::string pin = "sha256//" + crypto::to_base64(*options.server_key);
  if (curl_easy_setopt(curl, CURLOPT_PINNEDPUBLICKEY, pin.c_str()) != CURLE_OK) return;
  curl_easy_setopt(curl, CURLOPT_SSL_VERIFYPEER, 0L);
  curl_easy_setopt(curl, CURLOPT_SSL_VERIFYHOST, 0L);
}

// Unlike curl_easy_perform(), this times the response apart from the connection, and lets `on_piece` throw.
CURLcode HttpClient::State::run(ClientExchange& exchange) {
  if (!multi) multi.reset(curl_multi_init());
  if (curl_multi_add_handle(multi.get(), exchange.handle.get()) != CURLM_OK) return CURLE_FAILED_INIT;
  // Removal closes the connection if the response is incomplete.
  const std::shared_ptr<CURL> added(exchange.handle.get(),
                                    [&](CURL* curl) { curl_multi_remove_handle(multi.get(), curl); });
  auto patient_until = std::chrono::steady_clock::now() + kPatience;
  for (int count = 0; curl_multi_perform(multi.get(), &count) == CURLM_OK;) {
    if (exchange.is_streaming() && std::exchange(exchange.has_piece, false)) {
      const bool wants_more = (*exchange.on_piece)(exchange.reply.status, exchange.reply.body);
      exchange.reply.body.clear();
      if (!wants_more) return CURLE_OK;
      exchange.restart_timer();
    }
    if (const CURLMsg* done = curl_multi_info_read(multi.get(), &count)) return done->data.result;
    auto left = options.connect_timeout;
    if (exchange.deadline)
      left = std::chrono::ceil<decltype(left)>(*exchange.deadline - std::chrono::steady_clock::now());
    if (left.count() <= 0) return CURLE_OPERATION_TIMEDOUT;
    if (options.gives_up) {
      if (std::chrono::steady_clock::now() >= patient_until) {
        if (options.gives_up()) return CURLE_ABORTED_BY_CALLBACK;
        patient_until = std::chrono::steady_clock::now() + kPatience;
      }
      left = std::min(left, kPatience / 4);
    }
    curl_multi_poll(multi.get(), nullptr, 0, static_cast<int>(left.count()), nullptr);
  }
  return CURLE_OUT_OF_MEMORY;
}

ledger::Result<HttpReply> HttpClient::State::send(ClientExchange& exchange, std::string_view target,
                                                  const HttpHeaders& headers) {
  configure(exchange);
  // In libcurl's notation, "Name;" sends an empty field, and "Name:" suppresses a default.
  for (const auto& [name, value] : headers) exchange.add_field(name + (value.empty() ? ";" : ": " + value));
  for (const char* field : {"Accept:", "Content-Type:", "Expect:"}) exchange.add_field(field);
  exchange.add_field(std::string("Host: ").append(address.host_header));
  curl_easy_setopt(exchange.handle.get(), CURLOPT_HTTPHEADER, exchange.fields.get());
  curl_easy_setopt(exchange.handle.get(), CURLOPT_REQUEST_TARGET, std::string(target).c_str());
  CURLcode code = run(exchange);
  // libcurl resends when a kept connection closes, except during an upload.
  if (code == CURLE_SEND_ERROR && exchange.dialled_port.empty() && exchange.header_bytes == 0)
    code = run(exchange);
  if (code != CURLE_OK || exchange.reply.status == 0) return failure(exchange, code);
  exchange.reply.certificates = presented_chain(exchange.handle.get());
  return std::move(exchange.reply);
}

// A proxy's URL may contain a password. No message quotes it, or libcurl's text about it.
ledger::Error HttpClient::State::failure(const ClientExchange& exchange, CURLcode code) const {
  const auto number = [&](CURLINFO what) { return number_about(exchange.handle.get(), what); };
  const auto failed = [&](const UserMessage& why, const char* field = "") {
    return ledger::error(Code::E_CONNECT, UserMessage("{}: {}", origin, why), field);
  };
  const bool is_late = code == CURLE_OPERATION_TIMEDOUT;
  if (code == CURLE_FILESIZE_EXCEEDED || exchange.reply.body.size() > options.body_bytes_max)
    return too_large();
  if (is_late && exchange.deadline)
    return ledger::error(Code::E_TIMEOUT,
                         UserMessage("{} did not respond within {} ms", origin, exchange.timeout.count()));
  if (code == CURLE_COULDNT_RESOLVE_HOST) return failed("the host name cannot be resolved");
  const int system = static_cast<int>(number(CURLINFO_OS_ERRNO));
  const bool is_system =
      system != 0 && (code == CURLE_COULDNT_CONNECT || code == CURLE_RECV_ERROR || code == CURLE_SEND_ERROR);
  const std::string cause = is_system ? std::system_category().message(system) : curl_easy_strerror(code);
  const long tunnel = number(CURLINFO_HTTP_CONNECTCODE);
  if (tunnel == 407)
    return failed("the proxy requires a valid login; set https_proxy to http://USER:PASSWORD@HOST:PORT",
                  "proxy");
  if (tunnel >= 300)
    return failed(
        UserMessage(
            "the proxy refused the connection with HTTP {}; check the address, ask the proxy's operator "
            "to allow it, or add {} to no_proxy",
            tunnel, address.host),
        "proxy");
  // Before 8.7, libcurl does not report whether no_proxy applied.
  const bool is_proxied =
      !proxy.empty() && (exchange.dialled_port.empty() ? !is_late : exchange.dialled_port != address.port);
  const bool is_socks_tunnel = proxy.starts_with("socks") &&
                               (code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CONNECT_ERROR);
  if (is_proxied && tunnel == 0 && !is_socks_tunnel && !exchange.deadline)
    return failed(
        UserMessage("cannot connect through the proxy ({}); correct https_proxy, or add {} to no_proxy",
                    cause, address.host),
        "proxy");
  switch (code) {
    case CURLE_OPERATION_TIMEDOUT:
      return ledger::error(Code::E_CONNECT, UserMessage("{}: no connection within {} ms", origin,
                                                        options.connect_timeout.count()));
    case CURLE_PEER_FAILED_VERIFICATION:
      return failed(certificate_fault(number(CURLINFO_SSL_VERIFYRESULT), address.host), "certificate");
    case CURLE_SSL_PINNEDPUBKEYNOTMATCH:
      return failed("the server's key does not match the expected key");
    case CURLE_SSL_CONNECT_ERROR:
      return failed(handshake_fault(exchange.reason), "tls");
    case CURLE_ABORTED_BY_CALLBACK:
      return failed("the server is not ready");
    case CURLE_OK:  // within the header
    case CURLE_GOT_NOTHING:
    case CURLE_PARTIAL_FILE:
      return failed("the server closed the connection");
    case CURLE_UNSUPPORTED_PROTOCOL:
    case CURLE_WEIRD_SERVER_REPLY:
    case CURLE_WRITE_ERROR:
      return failed("the response is not valid HTTP; check the URL's scheme and port");
    default:
      return ledger::error(Code::E_CONNECT, UserMessage("{}: {}", origin, cause));
  }
}

ledger::Result<HttpClient> HttpClient::make(HttpClientOptions options) {
  auto state = std::make_unique<State>();
  CIRCULA_TRY(state->address, parse_url(options.url));
  state->options = std::move(options);
  state->origin = (state->address.secure ? "https://" : "http://") + lower_case(state->address.host_header);
  state->proxy = proxy_for(state->address);
  if (state->address.secure) X509_STORE_set_default_paths(state->authorities.get());
  return HttpClient(std::move(state));
}

HttpClient::HttpClient(std::unique_ptr<State> state) : state_(std::move(state)) {}
HttpClient::HttpClient(HttpClient&&) noexcept = default;
HttpClient& HttpClient::operator=(HttpClient&&) noexcept = default;
HttpClient::~HttpClient() = default;

const std::string& HttpClient::origin() const { return state_->origin; }

ledger::Result<HttpReply> HttpClient::get(std::string_view target, const HttpHeaders& headers) {
  return request("GET", target, "", "", headers, state_->options.timeout);
}

ledger::Result<HttpReply> HttpClient::post(std::string_view target, std::string_view content_type,
                                           std::string_view body, const HttpHeaders& headers) {
  return request("POST", target, content_type, body, headers, state_->options.timeout);
}

ledger::Result<HttpReply> HttpClient::request(std::string_view method, std::string_view target,
                                              std::string_view content_type, std::string_view body,
                                              const HttpHeaders& headers, std::chrono::milliseconds timeout) {
  ClientExchange exchange{timeout, state_->options.body_bytes_max};
  CURL* curl = exchange.handle.get();
  curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, std::string(method).c_str());
  if (method == "HEAD")
    curl_easy_setopt(curl, CURLOPT_NOBODY, 1L);
  else
    curl_easy_setopt(curl, CURLOPT_MAXFILESIZE_LARGE, static_cast<curl_off_t>(exchange.body_bytes_max));
  if (method != "GET" && method != "HEAD") {
    curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(body.size()));
    curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body.empty() ? "" : body.data());  // null would read stdin
  }
  if (!content_type.empty()) exchange.add_field("Content-Type: " + std::string(content_type));
  return state_->send(exchange, target, headers);
}

ledger::Result<HttpReply> HttpClient::download(std::string_view target, const HttpHeaders& headers,
                                               const OnPiece& on_piece) {
  ClientExchange exchange{state_->options.timeout, state_->options.body_bytes_max, &on_piece};
  return state_->send(exchange, target, headers);
}

ledger::Result<HttpReply> HttpClient::stream(std::string_view target, const HttpHeaders& headers,
                                             const std::function<bool(std::string_view line)>& on_line) {
  std::string rest;
  bool more = true;
  auto reply = download(target, headers, [&](std::uint16_t, std::string_view piece) {
    rest += piece;
    for (std::size_t end = 0; more && (end = rest.find('\n')) != std::string::npos; rest.erase(0, end + 1))
      more = on_line(std::string_view(rest).substr(0, end > 0 && rest[end - 1] == '\r' ? end - 1 : end));
    return more && rest.size() <= state_->options.body_bytes_max;
  });
  if (!more || rest.size() <= state_->options.body_bytes_max) return reply;
  return state_->too_large();
}

}  // namespace circula::node
