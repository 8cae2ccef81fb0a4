#include "services/connector/service.h"

#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/proofs/current_voters.h"
#include "client/proofs/proven_fields.h"
#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/storage/directory.h"
#include "node/messages/message_json.h"
#include "node/runtime/clock.h"
#include "node/runtime/metrics.h"
#include "services/common/host.h"
#include "services/common/interrupts.h"
#include "services/connector/address.h"
#include "services/connector/closures.h"
#include "services/connector/courier.h"
#include "services/connector/hosting.h"
#include "services/connector/probe.h"
#include "services/connector/routes.h"
#include "services/folders/backup.h"

namespace circula::cli::connector {
namespace {

constexpr std::chrono::seconds kTrustCheckInterval{15};
constexpr std::uint64_t kOffloadTurnMs = 30'000;

node::HttpOptions connector_http_options() {
  node::HttpOptions options;
  options.limits.body_bytes = 1024;
  options.limits.operator_connections = options.limits.connections;
  // The kernel accepts more bytes only in large steps, which a slow download takes long to drain.
  options.limits.rate_window = std::chrono::minutes(5);
  return options;
}

class Service {
 public:
  Service(Site& site, service::Host& host, const std::map<std::string, Seconds>& revocations)
      : site_(site), host_(host), gate_(site, revocations) {}
  Service(const Service&) = delete;
  Service& operator=(const Service&) = delete;
  // The server's and the gate's threads call the routes.
  ~Service() {
    probe_.stop();
    host_.stop();
    gate_.stop();
  }

  Result<void> start() {
    std::vector<node::Route> table = routes_.table();
    node::HttpOptions options = connector_http_options();
    if (site_.config.hosting.is_enabled) hosting_.emplace(site_).attach(table, options);
    probe_.attach(table);
    table.push_back(service::also_requiring(service::readiness_route([this] { return has_ledger(); }),
                                            [this] { return check_usable_by_buyers(); }));
    table.push_back({node::Method::get, "/metrics", node::Visibility::operator_, "Report metrics",
                     answering(&Service::metrics)});
    table.push_back({node::Method::get, "/v1/problems", node::Visibility::operator_, "List problems",
                     answering(&Service::problems)});
    CIRCULA_TRY(host_.listen(std::move(options), site_.chain_id, std::move(table)));
    CIRCULA_TRY(auto process, process_of_origin(host_.origin()));
    probe_.start();
    if (!site_.config.bucket.url.empty())
      offloader_
          .emplace(
              "offload", [this] { offload(); }, kPollInterval)
          .post([] {});
    trust_checker_.post([] {});
    courier_.emplace(
        site_, [this] { return probe_.check(); }, std::move(process), delivered_);
    return {};
  }

 private:
  node::Handler answering(node::Response (Service::*answer)()) {
    return [this, answer](const node::Request&, const node::Respond& respond) { respond((this->*answer)()); };
  }

  [[nodiscard]] bool has_ledger() const {
    return gate_.ledger_age_ms().value_or(UINT64_MAX) <= site_.config.cache_seconds * 1000;
  }

  // With another chain's policy, or after a recovery, nodes answer but no buyer can be proven.
  void check_trust() {
    if (interrupted()) return;
    poll_voters(trust_uplink_.client);
    const auto proven = proven_fields<ledger::proto::OrgState>(trust_uplink_.client,
                                                               ledger::org_key(site_.home.settings.oid));
    if (proven || !trust_uplink_.client.context().trust_policy() || proven.error().code == Code::E_TRUST)
      site_.problems.report("trust", ProblemKind::kUnproven, "", proven);
  }

  // Takes turns, so that one seller's upload does not keep the files of others on the disk.
  void offload() {
    const auto sellers = site_.folders.sellers();
    Result<void> done;
    for (const std::string& seller : sellers ? *sellers : std::vector<std::string>()) {
      const std::uint64_t until_ms = node::mono_ms() + kOffloadTurnMs;
      const auto must_pause = [&] { return interrupted() || node::mono_ms() > until_ms; };
      folders::Contents& contents = site_.folders.of(seller).contents();
      auto moved = contents.offload(must_pause);
      if (moved) moved = contents.survey_losses(must_pause);
      if (!moved) done = moved;
    }
    site_.problems.report("offload", ProblemKind::kBucket, "", done);
  }

  // A wrong server is no reason to be unready: it may be a load balancer that waits for readiness.
  [[nodiscard]] Result<void> check_usable_by_buyers() const {
    for (const Problem& problem : site_.problems.all()) {
      const bool proves_nothing = problem.kind == ProblemKind::kUnproven && problem.subject.empty();
      if (proves_nothing || problem.kind == ProblemKind::kCertificate) return problem.cause;
    }
    return host_.check_certificate_period();
  }

  node::Response problems() {
    boost::json::array list;
    for (const Problem& problem : site_.problems.all())
      list.push_back(boost::json::object{{"kind", problem.name()},
                                         {"subject", problem.subject},
                                         {"code", ledger::name(problem.cause.code)},
                                         {"detail", problem.cause.detail.text()},
                                         {"message", node::message_json(problem.cause.detail)}});
    return node::Response::json(200, pretty(boost::json::object{{"problems", std::move(list)}}));
  }

  node::Response metrics() {
    prometheus::Registry now;
    const auto counter = [&](const char* name, const char* help, std::uint64_t value) {
      node::counter_family(now, name, help).Add({}).Increment(static_cast<double>(value));
    };
    service::gauge(now, "circula_connector_ready", "1 if /readyz returns 200",
                   has_ledger() && check_usable_by_buyers().has_value());
    if (const auto age_ms = gate_.ledger_age_ms())
      service::gauge(now, "circula_connector_ledger_age_seconds",
                     "Age of the last complete refresh of decisions", static_cast<double>(*age_ms) / 1000);
    if (const std::uint64_t end_ms = host_.certificate_end_ms(); end_ms != 0)
      service::gauge(now, "circula_connector_certificate_end_seconds",
                     "When the TLS certificate expires, in Unix time", end_ms / 1000);
    service::gauge(now, "circula_connector_recipients",
                   "Pairs of a deal and a key whose decisions are refreshed", gate_.claimants());
    service::gauge(now, "circula_connector_downloads", "Downloads in progress", sender_.downloads());
    for (const auto& [seller, bytes] : hosting_ ? hosting_->usage() : Hosting::Usage())
      service::gauge(now, "circula_connector_hosted_bytes", "Used quota of each hosted seller", bytes,
                     {{"seller", seller}});
    const std::vector<Problem> problems = site_.problems.all();
    for (const std::string_view kind : kProblemNames)
      service::gauge(now, "circula_connector_problems", "Problems that need attention, by kind",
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
  service::Host& host_;
  std::atomic<std::uint64_t> delivered_ = 0;
  prometheus::Registry responses_;
  Gate gate_;
  Meter meter_{site_};
  Sender sender_{site_, gate_};
  Routes routes_{site_, gate_, meter_, sender_, responses_};
  Probe probe_{site_, host_};
  std::optional<Hosting> hosting_;
  std::optional<Courier> courier_;
  std::optional<node::Worker> offloader_;
  Uplink trust_uplink_{site_, kDecisionTimeout};
  node::Worker trust_checker_{"trust", [this] { check_trust(); }, kTrustCheckInterval};
};

}  // namespace

Result<void> serve(Config config, const service::Launch& launch) {
  service::ServiceContext context(launch);
  CIRCULA_TRY(const auto chain_id, chain_of(launch.home));
  CIRCULA_TRY(auto nodes, NodeClient::make(context));
  Site site{std::move(config), launch.home, chain_id, std::move(nodes)};
  CIRCULA_TRY([[maybe_unused]] const auto lock,
              ledger::DirectoryLock::take(ledger::system_disk(), site.config.store));
  CIRCULA_TRY(folders::check_restored(site.config.store));
  CIRCULA_TRY(const auto revocations, site.store.revocations(site.damaged_deals));
  CIRCULA_TRY(site.named_keys.load(site.damaged_deals));
  for (const auto& [deal, cause] : site.damaged_deals)
    site.problems.report("revocations/" + deal, {{ProblemKind::kDamagedStore, deal, cause}});
  CIRCULA_TRY(Closures(site.config.store).begin());
  service::Host host(site.config);
  Service running(site, host, revocations);
  CIRCULA_TRY(running.start());
  return host.run(launch);
}

}  // namespace circula::cli::connector
