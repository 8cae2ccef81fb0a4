// The demo's provider as a seller. Its own connector has a sample file and a small API, which is its own gateway: it asks
// the connector about each call. Its exchange's connector hosts a folder.
#pragma once

#include <memory>

#include "cli/consortium/cluster.h"
#include "demo/generator/generator_truth.h"
#include "node/http/http_server.h"
#include "node/runtime/worker.h"

namespace circula::cli {

// The id of the product that the generator has labelled so.
[[nodiscard]] std::string labelled_product(const GeneratorTruth& truth, const std::string& label);

// Stops the API and both connectors when it is destroyed.
class DemoSeller {
 public:
  // Starts the API, which reserves the connectors' ports. A generated delivery can then name its connector.
  [[nodiscard]] static ledger::Result<std::unique_ptr<DemoSeller>> listen(Language language);
  DemoSeller() = default;
  DemoSeller(const DemoSeller&) = delete;
  DemoSeller& operator=(const DemoSeller&) = delete;
  ~DemoSeller();

  // Returns once both are ready.
  [[nodiscard]] ledger::Result<void> start_connectors(const Cluster& cluster, const GeneratorTruth& truth);

  [[nodiscard]] const std::string& product() const { return product_; }
  [[nodiscard]] std::string provider_process() const;
  [[nodiscard]] std::string host_origin() const;

 private:
  [[nodiscard]] ledger::Result<void> serve_api();
  [[nodiscard]] ledger::Result<void> start_connector(const std::string& home, int port,
                                                     const std::string& settings, const std::string& log);

  std::uint16_t first_port_ = 0;
  std::string arrivals_, product_;
  std::vector<ProcessName> connectors_;
  node::Worker gateway_{"demo api"};
  std::unique_ptr<node::HttpServer> api_;
};

}  // namespace circula::cli
