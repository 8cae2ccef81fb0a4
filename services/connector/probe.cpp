#include "services/connector/probe.h"

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "node/http/curl_handle.h"

namespace circula::cli::connector {
namespace {

constexpr std::chrono::seconds kProbeInterval{5};
constexpr long kProbeTimeoutSeconds = 5;
constexpr std::size_t kProbeBodyBytesMax = 1024;
constexpr const char* kProbePath = "/v1/access";
constexpr const char* kProbeToken = "probe";

struct ProbeReply {
  bool has_server = false;  // which has sent any bytes
  bool is_refused = false;  // with 401 or 403
  std::string chain, body;
  std::string outcome;  // the HTTP status, or libcurl's error
};

std::size_t keep_probe_body(char* data, std::size_t size, std::size_t count, void* reply) {
  std::string& body = static_cast<ProbeReply*>(reply)->body;
  return body.append(data, size * count).size() <= kProbeBodyBytesMax ? size * count : 0;
}

// libcurl returns the same code for a server without TLS as for a firewall that resets the connection.
int note_server(CURL* /*curl*/, curl_infotype type, char* /*data*/, std::size_t /*size*/, void* reply) {
  if (type == CURLINFO_SSL_DATA_IN || type == CURLINFO_HEADER_IN)
    static_cast<ProbeReply*>(reply)->has_server = true;
  return 0;
}

// On a new connection, so that it sees the current certificate. It follows no redirect.
ProbeReply send_probe(const std::string& origin) {
  ProbeReply reply;
  const node::CurlHandle handle = node::new_curl_handle();
  CURL* curl = handle.get();
  curl_easy_setopt(curl, CURLOPT_URL, (origin + kProbePath).c_str());
  curl_easy_setopt(curl, CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
  curl_easy_setopt(curl, CURLOPT_XOAUTH2_BEARER, kProbeToken);
  curl_easy_setopt(curl, CURLOPT_USERAGENT, "circula-connector");
  curl_easy_setopt(curl, CURLOPT_PROXY, "");
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_TIMEOUT, kProbeTimeoutSeconds);
  curl_easy_setopt(curl, CURLOPT_SSL_VERIFYPEER, 0L);
  curl_easy_setopt(curl, CURLOPT_SSL_VERIFYHOST, 0L);
  curl_easy_setopt(curl, CURLOPT_CAINFO, nullptr);
  curl_easy_setopt(curl, CURLOPT_CERTINFO, 1L);
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, &keep_probe_body);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &reply);
  curl_easy_setopt(curl, CURLOPT_DEBUGFUNCTION, &note_server);
  curl_easy_setopt(curl, CURLOPT_DEBUGDATA, &reply);
  curl_easy_setopt(curl, CURLOPT_VERBOSE, 1L);
  const CURLcode code = curl_easy_perform(curl);
  long status = 0;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
  reply.is_refused = status == 401 || status == 403;
  reply.outcome = status != 0 ? "HTTP " + std::to_string(status) : curl_easy_strerror(code);
  reply.chain = node::presented_chain(curl);
  return reply;
}

std::string new_instance() {
  std::array<std::uint8_t, 16> bytes{};
  crypto::random_bytes(bytes);
  return crypto::to_hex(bytes);
}

std::optional<Problem> certificate_problem(const Result<void>& checked) {
  if (checked) return std::nullopt;
  return Problem{ProblemKind::kCertificate, "", checked.error()};
}

}  // namespace

Probe::Probe(Site& site, const service::Host& host) : site_(site), host_(host), instance_(new_instance()) {}

void Probe::attach(std::vector<node::Route>& routes) const {
  node::Handler& handler =
      std::ranges::find(routes, std::string_view(kProbePath), &node::Route::pattern)->handler;
  handler = [this, admit = handler](node::Request request, const node::Respond& respond) {
    if (request.bearer_token() == kProbeToken) return respond(node::Response::text(200, instance_));
    admit(std::move(request), respond);
  };
}

void Probe::start() {
  worker_
      .emplace(
          "probe", [this] { (void)check(); }, kProbeInterval)
      .post([] {});
}

void Probe::stop() {
  is_stopping_ = true;
  worker_.reset();
}

bool Probe::check() {
  if (is_stopping_) return false;
  const auto problem = find_problem();
  site_.problems.report("probe", problem ? std::vector{*problem} : std::vector<Problem>());
  site_.problems.report("renewal", ProblemKind::kRenewal, "", host_.renewal());
  return !is_stopping_ && (!problem || problem->kind == ProblemKind::kUnreachable);
}

std::optional<Problem> Probe::find_problem() const {
  const std::string& origin = site_.config.origin;
  if (origin.empty()) return std::nullopt;
  ProbeReply reply = send_probe(origin);
  // One lost connection must not let a delivery pass.
  if (!reply.has_server && !is_stopping_) reply = send_probe(origin);
  if (auto problem = certificate_problem(host_.check_certificate_period())) return problem;
  const service::Certificate presented(reply.chain, origin);
  // A proxy that admits only the buyers' addresses.
  const bool is_shut_out =
      reply.is_refused && !reply.chain.empty() && presented.check_period() && presented.check_name();
  if (!reply.has_server || is_shut_out) {
    // Its name matters only here: a reachable proxy may present another certificate.
    const auto own = host_.certificate();
    if (auto problem = own && !is_shut_out ? certificate_problem(own->check_name()) : std::nullopt)
      return problem;
    return Problem{ProblemKind::kUnreachable, "",
                   error(Code::E_CONNECT,
                         UserMessage("the connector cannot reach its address {} ({}), but still records "
                                     "deliveries; check that buyers can reach it",
                                     origin, reply.outcome))};
  }
  if (reply.body != instance_)
    return Problem{
        ProblemKind::kWrongServer, "",
        error(Code::E_CONFIG, UserMessage("another server responds at {} ({}), so no delivery is "
                                          "recorded; correct http.origin, the DNS record or the proxy",
                                          origin, reply.outcome))};
  if (auto problem = certificate_problem(presented.check_period())) return problem;
  return certificate_problem(presented.check_name());
}

}  // namespace circula::cli::connector
