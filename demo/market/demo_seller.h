// The demo's provider as a seller: its connector, with a sample file and a small API. The API is its own gateway: it asks
// the connector about each call.
#pragma once

#include <memory>

#include "cli/consortium/cluster.h"
#include "demo/generator/generator_truth.h"
#include "node/http/http_server.h"
#include "node/runtime/worker.h"

namespace circula::cli {

inline constexpr std::string_view kDemoApiPath = "/arrivals";

// The file and the API's response: the product's sample, as CSV.
[[nodiscard]] std::string demo_arrivals(Language language);
// The id of the product that the generator has labelled so.
[[nodiscard]] std::string labelled_product(const GeneratorTruth& truth, const std::string& label);

// Stops both when it is destroyed.
class DemoSeller {
 public:
  [[nodiscard]] static ledger::Result<std::unique_ptr<DemoSeller>> start(const Cluster& cluster,
                                                                         const GeneratorTruth& truth,
                                                                         Language language);
  DemoSeller() = default;
  DemoSeller(const DemoSeller&) = delete;
  DemoSeller& operator=(const DemoSeller&) = delete;
  ~DemoSeller();

  [[nodiscard]] const std::string& product() const { return product_; }
  [[nodiscard]] std::string api_origin() const { return api_->origin(); }

 private:
  [[nodiscard]] ledger::Result<void> serve_api(std::uint16_t operator_port, const std::string& arrivals);

  std::string product_;
  std::optional<ProcessName> connector_;
  node::Worker gateway_{"demo api"};
  std::unique_ptr<node::HttpServer> api_;
};

}  // namespace circula::cli
