// Checks that recipients can use the connector's public address, by requesting it as they would, and reports problems.
//
// The request goes to /v1/access, which every working proxy forwards. It carries no secret, so the certificate's
// authority need not be known.
// Thread rule: start() and stop() from the owner's thread, the rest from any.
#pragma once

#include <atomic>

#include "node/runtime/worker.h"
#include "services/common/host.h"
#include "services/connector/site.h"

namespace circula::cli::connector {

class Probe {
 public:
  Probe(Site& site, const service::Host& host);

  // Makes the routes respond to the probe.
  void attach(std::vector<node::Route>& routes) const;
  // Checks periodically. REQUIRES: the host listens until stop().
  void start();
  void stop();

  // Checks now, which can take seconds. Returns whether deliveries may be recorded; false after stop().
  [[nodiscard]] bool check();

 private:
  [[nodiscard]] std::optional<Problem> find_problem() const;

  Site& site_;
  const service::Host& host_;
  const std::string instance_;  // random, to distinguish this process from other connectors
  std::atomic<bool> is_stopping_ = false;
  std::optional<node::Worker> worker_;
};

}  // namespace circula::cli::connector
