#include "cli/connector/service.h"

#include <fmt/core.h>
#include <prometheus/gauge.h>
#include <boost/json.hpp>
#include <csignal>
#include <thread>

#include "cli/connector/address.h"
#include "cli/connector/courier.h"
#include "cli/connector/routes.h"
#include "cli/shell/local_file.h"
#include "cli/shell/process.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/storage/directory.h"
#include "node/http/certificate_end.h"
#include "node/http/http_server.h"
#include "node/runtime/descriptor_limit.h"
#include "node/runtime/event_log.h"
#include "node/runtime/metrics.h"

namespace circula::cli::connector {
namespace {

Result<std::optional<node::HttpTls>> read_certificate(const Config& config) {
  if (config.certificate.empty()) return std::optional<node::HttpTls>();
  CIRCULA_TRY(auto chain, read_text(config.certificate));
  CIRCULA_TRY(auto key, read_text(config.private_key));
  return std::optional(node::HttpTls{std::move(chain), std::move(key)});
}

Result<node::HttpOptions> http_options(const Site& site) {
  const Config& config = site.config;
  node::HttpOptions options;
  options.public_listener = {config.listen_http.host, config.listen_http.port};
  options.operator_listener = {config.listen_operator.host, config.listen_operator.port};
  options.chain_id = crypto::to_hex(site.chain_id.view());
  CIRCULA_TRY(options.tls, read_certificate(config));
  if (options.tls) {
    options.hosts = {std::string(node::without_port(config.origin.substr(config.origin.find("//") + 2)))};
  } else if (!config.origin.empty()) {
    CIRCULA_TRY(options.origin, node::PublicOrigin::parse(config.origin));
  }
  options.address_header = "x-real-ip";
  options.limits.body_bytes = 1024;
  options.limits.operator_connections = options.limits.connections;
  // The kernel accepts more bytes only in large steps, which a slow download takes long to drain.
  options.limits.rate_window = std::chrono::minutes(5);
  // Each download also has its file open.
  node::raise_descriptor_limit(2 * options.limits.descriptors());
  return options;
}

class Service {
 public:
  Service(Site& site, std::map<std::string, Seconds> revocations)
      : site_(site), gate_(site, std::move(revocations)) {}
  Service(const Service&) = delete;
  Service& operator=(const Service&) = delete;
  // The server's and the gate's threads call the routes.
  ~Service() {
    server_.reset();
    gate_.stop();
  }

  Result<std::string> start() {
    CIRCULA_TRY(auto options, http_options(site_));
    tls_ = options.tls;
    certificate_end_ms_ = tls_ ? node::certificate_end_ms(tls_->certificate_chain) : 0;
    std::vector<node::Route> table = routes_.table();
    table.push_back({node::Method::get, "/readyz", node::Visibility::public_, "Report readiness",
                     answering(&Service::readiness)});
    table.back().is_probe = true;
    table.push_back({node::Method::get, "/metrics", node::Visibility::operator_, "Report metrics",
                     answering(&Service::metrics)});
    table.push_back({node::Method::get, "/v1/problems", node::Visibility::operator_, "List problems",
                     answering(&Service::problems)});
    CIRCULA_TRY(auto routes, node::RouteTable::make(std::move(table)));
    CIRCULA_TRY(server_, node::HttpServer::start(std::move(options), std::move(routes)));
    const std::string origin = site_.config.origin.empty() ? server_->origin() : site_.config.origin;
    CIRCULA_TRY(auto process, process_of_origin(origin));
    courier_.emplace(site_, std::move(process), delivered_);
    return fmt::format("ready http={} operator=http://{}\n", origin,
                       node::HostPort{site_.config.listen_operator.host, server_->operator_port()}.text());
  }

  // A certificate and its key are replaced one after the other, so a mismatch is retried silently.
  void renew_certificate() {
    const auto current = read_certificate(site_.config);
    if (!current || *current == tls_ || !server_->renew_certificate(**current)) return;
    tls_ = *current;
    certificate_end_ms_ = node::certificate_end_ms(tls_->certificate_chain);
    node::log_event(node::LogLevel::kInfo, "certificate_renewed");
  }

 private:
  node::Handler answering(node::Response (Service::*answer)()) {
    return [this, answer](const node::Request&, const node::Respond& respond) { respond((this->*answer)()); };
  }

  [[nodiscard]] bool is_ready() const {
    return gate_.ledger_age_ms().value_or(UINT64_MAX) <= site_.config.cache_seconds * 1000;
  }

  node::Response readiness() {
    return is_ready() ? node::Response::text(200, "ready\n")
                      : node::Response::text(503, "no node has answered recently\n");
  }

  node::Response problems() {
    boost::json::array list;
    for (const Problem& problem : site_.problems.all())
      list.push_back(boost::json::object{{"kind", problem.name()},
                                         {"subject", problem.subject},
                                         {"code", ledger::name(problem.cause.code)},
                                         {"detail", problem.cause.detail}});
    return node::Response::json(200, pretty(boost::json::object{{"problems", std::move(list)}}));
  }

  node::Response metrics() {
    prometheus::Registry now;
    const auto gauge = [&](const char* name, const char* help, auto value,
                           const prometheus::Labels& labels = {}) {
      prometheus::BuildGauge().Name(name).Help(help).Register(now).Add(labels).Set(
          static_cast<double>(value));
    };
    const auto counter = [&](const char* name, const char* help, std::uint64_t value) {
      node::counter_family(now, name, help).Add({}).Increment(static_cast<double>(value));
    };
    gauge("circula_connector_ready", "1 if a node has answered within cache_seconds", is_ready());
    if (const auto age_ms = gate_.ledger_age_ms())
      gauge("circula_connector_ledger_age_seconds", "Age of the last complete refresh of decisions",
            static_cast<double>(*age_ms) / 1000);
    if (certificate_end_ms_ != 0)
      gauge("circula_connector_certificate_end_seconds", "When the TLS certificate expires, in Unix time",
            certificate_end_ms_ / 1000);
    gauge("circula_connector_recipients", "Pairs of a deal and a key whose decisions are refreshed",
          gate_.claimants());
    gauge("circula_connector_downloads", "Downloads in progress", sender_.downloads());
    const std::vector<Problem> problems = site_.problems.all();
    for (const std::string_view kind : kProblemNames)
      gauge("circula_connector_problems", "Problems that need attention, by kind",
            std::ranges::count(problems, kind, &Problem::name), {{"kind", std::string(kind)}});
    counter("circula_connector_sent_bytes_total", "Bytes of files sent", sender_.bytes_sent());
    counter("circula_connector_deliveries_total", "Deliveries recorded and metered months started",
            delivered_);
    return {200,
            "text/plain; version=0.0.4",
            node::metrics_text(now) + node::metrics_text(responses_),
            {},
            nullptr};
  }

  Site& site_;
  std::unique_ptr<node::HttpServer> server_;
  std::optional<node::HttpTls> tls_;
  std::atomic<std::uint64_t> certificate_end_ms_ = 0, delivered_ = 0;
  prometheus::Registry responses_;
  Gate gate_;
  Meter meter_{site_};
  Sender sender_{site_, gate_};
  Routes routes_{site_, gate_, meter_, sender_, responses_};
  std::optional<Courier> courier_;
};

}  // namespace

Result<void> serve(Site& site, Terminal& terminal) {
  constexpr std::chrono::milliseconds kTick{100};
  constexpr int kTicksPerCertificateCheck = 100;
  CIRCULA_TRY([[maybe_unused]] const auto lock,
              ledger::DirectoryLock::take(ledger::system_disk(), site.config.store));
  CIRCULA_TRY(auto revocations, site.store.revocations());
  watch_for_interrupts();
  std::signal(SIGPIPE, SIG_IGN);
  node::set_up_event_log(site.config.log_format, site.config.log_level, 0);
  {
    Service service(site, std::move(revocations));
    CIRCULA_TRY(const auto ready, service.start());
    terminal.print(ready);
    CIRCULA_TRY(terminal.finish());
    for (int tick = 1; !interrupted(); tick = tick % kTicksPerCertificateCheck + 1) {
      std::this_thread::sleep_for(kTick);
      if (tick == kTicksPerCertificateCheck) service.renew_certificate();
    }
  }
  node::close_event_log();
  return {};
}

}  // namespace circula::cli::connector
