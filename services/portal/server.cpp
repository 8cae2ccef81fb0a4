#include "services/portal/server.h"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "ledger/storage/directory.h"
#include "node/runtime/clock.h"
#include "node/runtime/metrics.h"
#include "services/common/body_pool.h"
#include "services/common/closure_list.h"
#include "services/common/host.h"
#include "services/common/jwt.h"
#include "services/portal/account_routes.h"
#include "services/portal/applications.h"
#include "services/portal/backup.h"
#include "services/portal/bank_lines.h"
#include "services/portal/documents.h"
#include "services/portal/identity.h"
#include "services/portal/invoice_details.h"
#include "services/portal/lost_records.h"
#include "services/portal/mailed_codes.h"
#include "services/portal/notice_queue.h"
#include "services/portal/notices.h"
#include "services/portal/own_tasks.h"
#include "services/portal/payment_runs.h"
#include "services/portal/postman.h"
#include "services/portal/preferences.h"
#include "services/portal/saved_sales.h"
#include "services/portal/threads.h"
#include "services/portal/uploads.h"
#include "services/portal/visitor_enquiries.h"
#include "services/portal/watcher.h"
#include "services/portal/web_pages.h"

namespace circula::cli::portal {
namespace {

constexpr std::size_t kRequestThreads = 4;

node::HttpOptions portal_http_options(const Site& site, service::BodyPool& bodies) {
  node::HttpOptions options;
  options.admits_any_page = true;
  options.limits.body_bytes = kDocumentBytesMax;
  options.limits.bodies_bytes = bodies.bytes_max() + options.limits.connections * node::kSmallBodyBytes;
  options.limits.answers_bytes = 3 * kDocumentBytesMax;
  options.reserve_body = [&](std::string_view authorization, std::size_t bytes) {
    return bodies.reserve(recent_member(site, authorization), bytes);
  };
  // Slower clients could hold that memory for hours.
  options.limits.rate_bytes_per_second = 16'384;
  options.limits.rate_window = std::chrono::seconds(30);
  return options;
}

// The table's remedies are for those who submit records.
node::Response portal_refusal(const Error& refusal, const std::string& trace) {
  ledger::OutcomeRow row = ledger::outcome_row(refusal.code);
  if (refusal.code == Code::E_SESSION) {
    row.remedy = "Sign in again with an active key.";
  } else if (row.retryable || row.http_status >= 500) {
    row.remedy = "Retry later. If the fault persists, contact the portal's operator.";
  } else {
    row.remedy = "Correct the request, or contact the portal's operator.";
  }
  // The detail could name a file of the server.
  if (refusal.code == Code::E_DISK_FULL) return node::Response::problem(disk_almost_full(), trace, row);
  return node::Response::problem(refusal, trace, row);
}

Answer answer_call(Site& site, const PortalRoute& route, const node::Request& request) {
  Call call{site, request};
  CIRCULA_TRY(call.admit(route.need));
  // A new member's first request must find its names and preferences.
  CIRCULA_TRY(settle_application(site, call.caller.key, call.caller.registered_for));
  return route.answer(call);
}

class Server {
 public:
  Server(Site& site, service::Host& host, const NodeClient& model, std::string mail_password)
      : site_(site), host_(host), watcher_(site, model), postman_(site, std::move(mail_password)) {}
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;
  ~Server() { host_.stop(); }

  Result<void> listen(std::vector<node::Route> table, const std::string& policy_path) {
    node::HttpOptions options = portal_http_options(site_, bodies_);
    std::vector groups{&document_routes,        &thread_routes,      &application_routes, &preference_routes,
                       &invoice_routes,         &lost_record_routes, &own_task_routes,    &saved_sale_routes,
                       &visitor_enquiry_routes, &payment_run_routes, &bank_line_routes};
    if (site_.config.has_site) {
      groups.push_back(&account_routes);
      CIRCULA_TRY(add_web_pages(options, site_.config, policy_path));
    }
    for (const auto routes : groups) {
      for (const PortalRoute& route : routes())
        table.push_back(
            {route.method, route.pattern, node::Visibility::public_, "", handler_of(route), route.query});
    }
    table.push_back(
        service::also_requiring(service::readiness_route([this] { return site_.nodes.is_ready(); }),
                                [this] { return check_store(); }));
    table.push_back({node::Method::get, "/metrics", node::Visibility::operator_, "",
                     [this](const node::Request& request, const node::Respond& respond) {
                       boost::asio::post(threads_, [this, trace = request.trace, respond] {
                         auto answer = site_.store.read([this](Sql& sql) -> Answer { return metrics(sql); });
                         respond(answer ? std::move(*answer) : portal_refusal(answer.error(), trace));
                       });
                     }});
    CIRCULA_TRY(host_.listen(std::move(options), site_.chain_id, std::move(table)));
    postman_.start(host_.origin());
    return {};
  }

 private:
  [[nodiscard]] Result<void> check_store() const {
    if (watcher_.is_store_usable()) return {};
    return error(Code::E_UNAVAILABLE, "the store is unusable; see the portal's log");
  }

  // The limit on connections bounds the queue.
  node::Handler handler_of(const PortalRoute& route) {
    return [this, route](node::Request request, const node::Respond& respond) {
      if (const auto taken = site_.address_quota.take(request.remote, node::mono_ms()); !taken)
        return finish(taken.error(), request, respond);
      boost::asio::post(threads_, [this, route, request = std::move(request), respond] {
        finish(answer_call(site_, route, request), request, respond);
      });
    };
  }

  void finish(Answer answer, const node::Request& request, const node::Respond& respond) {
    responses_.Add({{"code", std::string(answer ? "E_OK" : ledger::name(answer.error().code))}}).Increment();
    respond(answer ? std::move(*answer) : portal_refusal(answer.error(), request.trace));
  }

  node::Response metrics(Sql& sql) {
    using service::gauge;
    prometheus::Registry now;
    const auto counter = [&](const char* name, const char* help, std::uint64_t value) {
      node::counter_family(now, name, help).Add({}).Increment(static_cast<double>(value));
    };
    gauge(
        now, "circula_portal_ready", "1 if /readyz returns 200",
        site_.nodes.is_ready() && watcher_.is_store_usable() && host_.check_certificate_period().has_value());
    if (const std::uint64_t end_ms = host_.certificate_end_ms(); end_ms != 0)
      gauge(now, "circula_portal_certificate_end_seconds", "When the TLS certificate expires, in Unix time",
            end_ms / 1000);
    gauge(now, "circula_portal_followed_until_seconds",
          "Unix time up to which every task and reminder has been noticed",
          watcher_.followed_until_ms() / 1000);
    counter("circula_portal_sweeps_total", "Complete readings of all tasks", watcher_.sweeps());
    gauge(now, "circula_portal_tasks", "Open tasks, counted for each organisation that can act",
          sql.number("SELECT count(*) FROM tasks"));
    const std::int64_t refused = sql.number("SELECT count(*) FROM refused_notices WHERE refusals > 0");
    gauge(now, "circula_portal_refused_notices", "Notices that are set aside after a refusal", refused);
    gauge(now, "circula_portal_waiting_notices", "Other notices that a channel has not accepted yet",
          sql.number("SELECT count(*) FROM notices") - refused);
    // Strangers can request codes for addresses that do not exist.
    for (const std::string& kind : site_.config.channel_kinds())
      gauge(now, "circula_portal_failing_channels", "Channels whose last attempt failed, by kind",
            sql.number("SELECT count(*) FROM channels WHERE kind = ? AND due_ms NOT NULL AND failures > 0 "
                       "AND party NOT GLOB ?",
                       kind, kCodeRecipient + std::string("*")),
            {{"kind", kind}});
    if (site_.config.has_site)
      gauge(now, "circula_portal_new_codes_left",
            "Codes that addresses without an approved account can still get today",
            new_codes_left(site_.config, sql));
    gauge(now, "circula_portal_pending_applications", "Applications that await review",
          sql.number("SELECT count(*) FROM applications WHERE status = 'pending'"));
    gauge(now, "circula_portal_free_bytes", "Free space on the store's disk", site_.store.free_bytes());
    counter("circula_portal_sent_total", "Mails and robot messages sent", postman_.sent());
    counter("circula_portal_sent_codes_total", "Mailed codes among them", postman_.sent_codes());
    return {200,
            "text/plain; version=0.0.4",
            node::metrics_text(now) + node::metrics_text(registry_),
            {},
            nullptr};
  }

  Site& site_;
  service::Host& host_;
  prometheus::Registry registry_;
  prometheus::Family<prometheus::Counter>& responses_ = node::counter_family(
      registry_, "circula_portal_responses_total", "Responses to members and applicants, by outcome code");
  service::BodyPool bodies_{kDocumentBytesMax, 4};
  Watcher watcher_;
  Postman postman_;
  boost::asio::thread_pool threads_{kRequestThreads};
};

}  // namespace

Result<void> serve(const Config& config, const service::Launch& launch) {
  service::ServiceContext context(launch);
  const Settings& own = launch.home.settings;
  CIRCULA_TRY(const auto chain_id, service::chain_of(launch.home));
  CIRCULA_TRY(const auto model, NodeClient::make(context));
  CIRCULA_TRY(const auto store, Store::open(config.store, {crypto::to_hex(chain_id.view()), own.oid}));
  CIRCULA_TRY([[maybe_unused]] const auto lock,
              ledger::DirectoryLock::take(ledger::system_disk(), config.store));
  CIRCULA_TRY(claim_store(config.store));
  CIRCULA_TRY(store->remove_orphans());
  (void)service::ClosureList(config.store).begin();  // a full disk must not prevent the start
  const bool is_exchange = std::ranges::count(own.kinds, "exchange") != 0;
  Site site{config,      chain_id, own.oid,
            is_exchange, *store,   Nodes(model, std::chrono::seconds(3), config.cache_seconds)};
  CIRCULA_TRY(auto password, read_mail_password(config.mail));
  for (const std::string& authorities : {config.mail.ca_file, config.robots_ca_file}) {
    if (authorities.empty()) continue;
    CIRCULA_TRY(file_bytes(authorities));
  }
  CIRCULA_TRY(auto routes, identity_routes(site, launch.policy_path));
  // The operator may have corrected the settings. A full disk must not prevent the start.
  (void)site.store.write([](Sql& sql) -> Result<void> {
    retry_now(sql, std::nullopt);
    return {};
  });
  service::Host host(config);
  Server server(site, host, model, std::move(password));
  CIRCULA_TRY(server.listen(std::move(routes), launch.policy_path));
  return host.run(launch);
}

}  // namespace circula::cli::portal
