#include "demo/market/demo_seller.h"

#include <fmt/format.h>

#include "cli/shell/free_port.h"
#include "cli/shell/program.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "demo/generator/generator_delivery.h"
#include "demo/generator/generator_samples.h"
#include "node/http/http_client.h"

namespace circula::cli {
namespace {

Result<node::Response> authorised_arrivals(const node::Request& request, std::uint16_t operator_port,
                                           const std::string& product, const std::string& arrivals) {
  CIRCULA_TRY(auto connector, node::HttpClient::make({fmt::format("http://127.0.0.1:{}", operator_port)}));
  CIRCULA_TRY(auto reply, connector.get("/v1/authorize?of=" + product,
                                        {{"Authorization", std::string(request.header("authorization"))}}));
  if (reply.status != 204) return node::Response::json(reply.status, std::move(reply.body));
  return node::Response::text(200, arrivals);
}

}  // namespace

std::string demo_arrivals(Language language) {
  std::string text;
  for (const auto& row : sample_rows(kDeliverableSample, language))
    text += fmt::format("{}\n", fmt::join(row, ","));
  return text;
}

std::string labelled_product(const GeneratorTruth& truth, const std::string& label) {
  for (const std::string& key : truth.hidden(label)) {
    if (const auto id = crypto::fixed_from_hex<ledger::ObjectId>(key.substr(key.find('/') + 1)))
      return ledger::object_text(ledger::ObjectKind::kProduct, *id);
  }
  return "";
}

Result<void> DemoSeller::serve_api(std::uint16_t operator_port, const std::string& arrivals) {
  const auto handler = [this, operator_port, arrivals](const node::Request& request,
                                                       const node::Respond& respond) {
    gateway_.post([=, this] {
      auto response = authorised_arrivals(request, operator_port, product_, arrivals);
      respond(response ? std::move(*response) : node::Response::problem(response.error(), request.trace));
    });
  };
  CIRCULA_TRY(auto routes, node::RouteTable::make({{node::Method::get, std::string(kDemoApiPath),
                                                    node::Visibility::public_, "Arrivals", handler}}));
  CIRCULA_TRY(api_, node::HttpServer::start({}, std::move(routes)));
  return {};
}

Result<std::unique_ptr<DemoSeller>> DemoSeller::start(const Cluster& cluster, const GeneratorTruth& truth,
                                                      Language language) {
  auto seller = std::make_unique<DemoSeller>();
  seller->product_ = labelled_product(truth, "deliverable");
  std::set<std::uint16_t> taken;
  CIRCULA_TRY(const auto port, take_free_ports(2, taken));
  CIRCULA_TRY(seller->serve_api(port + 1, demo_arrivals(language)));
  const std::string home = cluster.home("provider"), file = cluster.directory + "/arrivals.csv";
  CIRCULA_TRY(write_text(home + "/connector.toml",
                         fmt::format("[listen]\nhttp = \"127.0.0.1:{}\"\noperator = "
                                     "\"127.0.0.1:{}\"\n\n[[apis]]\nfor = \"{}\"\nurl = \"{}{}\"\n",
                                     port, port + 1, seller->product_, seller->api_origin(), kDemoApiPath)));
  CIRCULA_TRY(write_text(file, demo_arrivals(language)));
  CIRCULA_TRY(run_command({"key", "new", "connector", "--usage", "system", "--home", home}));
  CIRCULA_TRY(run_command({"submit", "key", "add", "connector", "--yes", "--home", home}));
  CIRCULA_TRY(run_command({"connector", "publish", file, "--for", seller->product_, "--home", home}));
  CIRCULA_TRY(seller->connector_, start_self({"connector", "run", "--home", home},
                                             cluster.directory + "/connector.log", Outlives::kNo));
  return seller;
}

DemoSeller::~DemoSeller() {
  if (connector_) (void)stop_processes({*connector_}, std::chrono::seconds(10));
}

}  // namespace circula::cli
