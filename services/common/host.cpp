#include "services/common/host.h"

#include <fmt/core.h>
#include <csignal>
#include <thread>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/members/identity.pb.h"
#include "node/http/certificate_end.h"
#include "node/runtime/descriptor_limit.h"
#include "node/runtime/event_log.h"
#include "services/common/interrupts.h"

namespace circula::cli::service {
namespace {

constexpr const char* kReadinessPath = "/readyz";

Result<std::optional<node::HttpTls>> read_certificate(const Config& config) {
  if (config.certificate.empty()) return std::optional<node::HttpTls>();
  CIRCULA_TRY(auto chain, read_text(config.certificate));
  CIRCULA_TRY(auto key, read_text(config.private_key));
  return std::optional(node::HttpTls{std::move(chain), std::move(key)});
}

}  // namespace

node::Route readiness_route(std::function<bool()> is_ready) {
  node::Route route{node::Method::get, kReadinessPath, node::Visibility::public_, "Report readiness",
                    [is_ready = std::move(is_ready)](const node::Request&, const node::Respond& respond) {
                      respond(is_ready() ? node::Response::text(200, "ready\n")
                                         : node::Response::text(503, "no node has answered recently\n"));
                    }};
  route.is_probe = true;
  return route;
}

node::Route also_requiring(node::Route readiness, std::function<Result<void>()> check) {
  readiness.handler = [check = std::move(check), report = readiness.handler](node::Request request,
                                                                             const node::Respond& respond) {
    if (const auto checked = check(); !checked)
      return respond(node::Response::text(503, checked.error().detail.text() + "\n"));
    report(std::move(request), respond);
  };
  return readiness;
}

Host::Host(const Config& config) : config_(config) {
  // Before any thread starts, because the thread sanitizer cannot see how libprotobuf guards its first use.
  ledger::proto::OrgState::descriptor();
  watch_for_interrupts();
  std::signal(SIGPIPE, SIG_IGN);
  node::set_up_event_log(config.log_format, config.log_level, 0);
}

Host::~Host() {
  stop();
  node::close_event_log();
}

Result<void> Host::listen(node::HttpOptions options, const crypto::Digest& chain_id,
                          std::vector<node::Route> routes) {
  options.public_listener = {config_.listen_http.host, config_.listen_http.port};
  options.operator_listener = {config_.listen_operator.host, config_.listen_operator.port};
  options.chain_id = crypto::to_hex(chain_id.view());
  CIRCULA_TRY(options.tls, read_certificate(config_));
  if (options.tls) {
    options.hosts = {host_of_origin(config_.origin)};
    adopt_certificate(*options.tls);
  } else if (!config_.origin.empty()) {
    CIRCULA_TRY(options.origin, node::PublicOrigin::parse(config_.origin));
  }
  for (node::Route& route : routes) {
    if (route.pattern == kReadinessPath)
      route = also_requiring(route, [this] { return check_certificate_period(); });
  }
  options.address_header = "x-real-ip";
  // Each download also has its file open.
  node::raise_descriptor_limit(2 * options.limits.descriptors());
  CIRCULA_TRY(auto table, node::RouteTable::make(std::move(routes)));
  CIRCULA_TRY(server_, node::HttpServer::start(std::move(options), std::move(table)));
  return {};
}

std::optional<Certificate> Host::certificate() const {
  const node::Lock lock(mutex_);
  return certificate_;
}

Result<void> Host::check_certificate_period() const {
  const auto current = certificate();
  return current ? current->check_period() : Result<void>();
}

Result<void> Host::renewal() const {
  const node::Lock lock(mutex_);
  return renewal_;
}

void Host::adopt_certificate(node::HttpTls tls) {
  Certificate adopted(tls.certificate_chain, config_.origin);
  certificate_end_ms_ = node::certificate_end_ms(tls.certificate_chain);
  tls_ = std::move(tls);
  const node::Lock lock(mutex_);
  certificate_ = std::move(adopted);
}

Result<void> Host::reload_certificate() {
  CIRCULA_TRY(auto current, read_certificate(config_));
  if (!current || current == tls_) return {};
  CIRCULA_TRY(server_->renew_certificate(*current));
  adopt_certificate(std::move(*current));
  node::log_event(node::LogLevel::kInfo, "certificate_renewed");
  return {};
}

// A certificate and its key are replaced one after the other, so a brief mismatch is not reported.
void Host::renew_certificate() {
  constexpr int kFailuresToReport = 5;
  const auto reloaded = reload_certificate();
  failed_reloads_ = reloaded ? 0 : failed_reloads_ + 1;
  const node::Lock lock(mutex_);
  renewal_ = Result<void>();
  if (failed_reloads_ < kFailuresToReport) return;
  const UserMessage detail("the previous certificate stays in use: {}; correct {} and {}",
                           reloaded.error().detail, config_.certificate, config_.private_key);
  renewal_ = error(Code::E_CONFIG, detail);
  if (failed_reloads_ == kFailuresToReport)
    node::log_event(node::LogLevel::kError, "certificate_not_renewed", {{"detail", detail.text()}});
}

Result<void> Host::run(const Launch& launch) {
  constexpr std::chrono::milliseconds kTick{100};
  constexpr int kTicksPerCertificateCheck = 20;
  CIRCULA_TRY(launch.announce(
      fmt::format("ready http={} operator=http://{}\n", origin(),
                  node::HostPort{config_.listen_operator.host, server_->operator_port()}.text())));
  for (int tick = 1; !interrupted(); tick = tick % kTicksPerCertificateCheck + 1) {
    std::this_thread::sleep_for(kTick);
    if (tick == kTicksPerCertificateCheck) renew_certificate();
  }
  return {};
}

}  // namespace circula::cli::service
