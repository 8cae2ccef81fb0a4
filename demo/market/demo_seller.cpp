#include "demo/market/demo_seller.h"

#include <fmt/format.h>

#include "cli/shell/free_port.h"
#include "cli/shell/program.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "demo/generator/generator_delivery.h"
#include "demo/market/demo_portal.h"
#include "node/http/http_client.h"

namespace circula::cli {
namespace {

constexpr std::string_view kDemoApiPath = "/arrivals";
// After the first port. Each connector also takes the next one, for its operator.
constexpr int kOwnPort = 1, kHostPort = 3, kDemoSellerPorts = 5;

std::string loopback_origin(int port) { return fmt::format("http://127.0.0.1:{}", port); }

Result<node::Response> authorised_arrivals(const node::Request& request, int operator_port,
                                           const std::string& product, const std::string& arrivals) {
  CIRCULA_TRY(auto connector, node::HttpClient::make({loopback_origin(operator_port)}));
  CIRCULA_TRY(auto reply, connector.get("/v1/authorize?of=" + product,
                                        {{"Authorization", std::string(request.header("authorization"))}}));
  if (reply.status != 204) return node::Response::json(reply.status, std::move(reply.body));
  return node::Response::text(200, arrivals);
}

}  // namespace

std::string labelled_product(const GeneratorTruth& truth, const std::string& label) {
  for (const std::string& key : truth.hidden(label)) {
    if (const auto id = crypto::fixed_from_hex<ledger::ObjectId>(key.substr(key.find('/') + 1)))
      return ledger::object_text(ledger::ObjectKind::kProduct, *id);
  }
  return "";
}

Result<void> DemoSeller::serve_api() {
  const auto handler = [this](const node::Request& request, const node::Respond& respond) {
    gateway_.post([=, this] {
      auto response = authorised_arrivals(request, first_port_ + kOwnPort + 1, product_, arrivals_);
      respond(response ? std::move(*response) : node::Response::problem(response.error(), request.trace));
    });
  };
  CIRCULA_TRY(auto routes, node::RouteTable::make({{node::Method::get, std::string(kDemoApiPath),
                                                    node::Visibility::public_, "Arrivals", handler}}));
  node::HttpOptions options;
  options.public_listener.port = first_port_;
  CIRCULA_TRY(api_, node::HttpServer::start(std::move(options), std::move(routes)));
  return {};
}

Result<std::unique_ptr<DemoSeller>> DemoSeller::listen(Language language) {
  auto seller = std::make_unique<DemoSeller>();
  seller->arrivals_ = demo_arrivals(language);
  std::set<std::uint16_t> taken;
  CIRCULA_TRY(seller->first_port_, take_free_ports(kDemoSellerPorts, taken));
  CIRCULA_TRY(seller->serve_api());
  return seller;
}

std::string DemoSeller::provider_process() const {
  return fmt::format("connector:127.0.0.1:{}", first_port_ + kOwnPort);
}

std::string DemoSeller::host_origin() const { return loopback_origin(first_port_ + kHostPort); }

Result<void> DemoSeller::start_connector(const std::string& home, int port, const std::string& settings,
                                         const std::string& log) {
  CIRCULA_TRY(write_text(home + "/connector.toml",
                         fmt::format("[listen]\nhttp = \"127.0.0.1:{}\"\noperator = \"127.0.0.1:{}\"\n\n{}",
                                     port, port + 1, settings)));
  CIRCULA_TRY(run_command({"key", "new", "connector", "--usage", "system", "--home", home}));
  CIRCULA_TRY(run_command({"submit", "key", "add", "connector", "--yes", "--home", home}));
  CIRCULA_TRY(const auto process, start_self({"connector", "run", "--home", home}, log, Outlives::kNo));
  connectors_.push_back(process);
  return {};
}

Result<void> DemoSeller::start_connectors(const Cluster& cluster, const GeneratorTruth& truth) {
  product_ = labelled_product(truth, "deliverable");
  const std::string home = cluster.home("provider"), file = cluster.directory + "/arrivals.csv";
  const std::string own_log = cluster.directory + "/connector.log",
                    host_log = cluster.directory + "/host.log";
  CIRCULA_TRY(start_connector(cluster.home(kDemoPortalOperator), first_port_ + kHostPort,
                              "[hosting]\nenabled = true\n", host_log));
  CIRCULA_TRY(start_connector(
      home, first_port_ + kOwnPort,
      fmt::format("[[apis]]\nfor = \"{}\"\nurl = \"{}{}\"\n", product_, api_->origin(), kDemoApiPath),
      own_log));
  CIRCULA_TRY(write_text(file, arrivals_));
  CIRCULA_TRY(run_command({"connector", "publish", file, "--for", product_, "--home", home}));
  CIRCULA_TRY(await_ready(connectors_.front(), host_origin(), host_log));
  return await_ready(connectors_.back(), loopback_origin(first_port_ + kOwnPort), own_log);
}

DemoSeller::~DemoSeller() { (void)stop_processes(connectors_, std::chrono::seconds(10)); }

}  // namespace circula::cli
