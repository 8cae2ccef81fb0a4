// The process around a service: its event log, listeners and certificate.
#pragma once

#include <prometheus/gauge.h>
#include <prometheus/registry.h>
#include <atomic>

#include "node/http/http_server.h"
#include "node/runtime/mutex.h"
#include "services/common/certificate.h"
#include "services/common/config.h"
#include "services/common/service_context.h"

namespace circula::cli::service {

// Host::listen() makes it also fail while the host's certificate is expired.
[[nodiscard]] node::Route readiness_route(std::function<bool()> is_ready);
// The same route, which first responds with the error of `check`, if there is one.
[[nodiscard]] node::Route also_requiring(node::Route readiness, std::function<Result<void>()> check);

void gauge(prometheus::Registry& registry, const char* name, const char* help, auto value,
           const prometheus::Labels& labels = {}) {
  prometheus::BuildGauge().Name(name).Help(help).Register(registry).Add(labels).Set(
      static_cast<double>(value));
}

// Thread rule: the thread that made it, except for the queries about the certificate.
class Host {
 public:
  explicit Host(const Config& config);
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;
  ~Host();

  // Adds the configured addresses and certificate to `options`.
  [[nodiscard]] Result<void> listen(node::HttpOptions options, const crypto::Digest& chain_id,
                                    std::vector<node::Route> routes);
  // Announces the service, and returns at SIGINT, SIGTERM or SIGHUP.
  [[nodiscard]] Result<void> run(const Launch& launch);
  // No handler runs afterwards.
  void stop() { server_.reset(); }

  [[nodiscard]] std::string origin() const {
    return config_.origin.empty() ? server_->origin() : config_.origin;
  }
  [[nodiscard]] std::uint64_t certificate_end_ms() const { return certificate_end_ms_; }  // 0 without TLS
  [[nodiscard]] std::optional<Certificate> certificate() const;
  [[nodiscard]] Result<void> check_certificate_period() const;
  // An error if the certificate's files have changed, and remain unusable.
  [[nodiscard]] Result<void> renewal() const;

 private:
  void adopt_certificate(node::HttpTls tls);
  [[nodiscard]] Result<void> reload_certificate();
  void renew_certificate();

  const Config& config_;
  std::unique_ptr<node::HttpServer> server_;
  std::optional<node::HttpTls> tls_;
  std::atomic<std::uint64_t> certificate_end_ms_ = 0;
  int failed_reloads_ = 0;  // in a row
  mutable node::Mutex mutex_;
  std::optional<Certificate> certificate_ CIRCULA_GUARDED_BY(mutex_);
  Result<void> renewal_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::service
