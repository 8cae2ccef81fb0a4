#include "node/api/api.h"

#include <iterator>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/proof/trust_policy.h"
#include "node/api/access.h"
#include "node/api/browse_view.h"
#include "node/api/context.h"
#include "node/api/coverage_view.h"
#include "node/api/dead_tokens.h"
#include "node/api/deal_readers.h"
#include "node/api/follow_up_view.h"
#include "node/api/followed_names.h"
#include "node/api/held_licences.h"
#include "node/api/operator_token.h"
#include "node/api/reminder_view.h"
#include "node/api/subscription_view.h"
#include "node/api/unused_view.h"
#include "node/api/withholding.h"
#include "node/http/header_fields.h"
#include "node/runtime/metrics.h"
#include "node/views/disposals_view.h"
#include "node/views/market_view.h"
#include "node/views/organisation_names_view.h"
#include "node/views/sale_postings.h"

namespace circula::node::api {
namespace {

using ledger::Code;

constexpr std::string_view kLatest = "latest";
constexpr std::chrono::milliseconds kCatchUp{5'000};  // two elections

// The client asks for an answer that is not older than what it has seen (docs/reference/api.md, Ledger-Min-Seq).
ledger::Result<void> check_min_seq(const Request& request, std::uint64_t log_size) {
  const std::string_view wanted = request.header("ledger-min-seq");
  if (wanted.empty()) return {};
  const auto seq = crypto::u64_from_decimal(wanted);
  if (!seq)
    return ledger::error(Code::E_REQUEST, "Ledger-Min-Seq must be a number or latest", "Ledger-Min-Seq");
  if (*seq <= log_size) return {};
  return ledger::error(
      Code::E_UNAVAILABLE,
      UserMessage("this node has executed only {} of the {} entries requested", log_size, wanted));
}

bool has_header(const Response& response, std::string_view name) {
  for (const auto& header : response.headers) {
    if (header.first == name) return true;
  }
  return false;
}

void add_conventions(Response& response, const Backend& backend, const std::string& if_none_match) {
  for (auto& [name, tag] : response.headers) {
    if (name != "ETag") continue;
    // Another chain may be served at this address later, with the same paths.
    tag.insert(1, crypto::to_hex(backend.genesis().chain_id().view()) + "-");
    if (response.status != 200 || !matches_entity_tag(if_none_match, tag)) continue;
    response.status = 304;
    response.body.clear();
  }
  if (!has_header(response, "Cache-Control")) response.headers.emplace_back("Cache-Control", "no-store");
  response.headers.emplace_back("Ledger-Seq", std::to_string(backend.status().log_size));
  if (backend.not_ready()) response.headers.emplace_back("Ledger-Stale", "1");
}

// Executed state stays readable while finality is stalled, because officers need it to remove the missing voters.
void catch_up(const Context& context, Reads reads,
              const std::function<void(const ledger::Result<void>&)>& done) {
  context.backend.catch_up(kCatchUp, [reads, done](const ledger::Result<void>& caught_up) {
    if (caught_up || (reads == Reads::kExecuted && caught_up.error().code == Code::E_FINALITY_STALLED))
      return done({});
    done(ledger::error(caught_up.error().code, caught_up.error().detail, "Ledger-Min-Seq"));
  });
}

ledger::Error rebuilding_error() {
  return ledger::error(Code::E_UNAVAILABLE, "this node is rebuilding a damaged store");
}

Handler responding_with(Answering answer) {
  return [answer = std::move(answer)](const Request& request, const Respond& respond) {
    Answer given = answer(request);
    respond(given ? std::move(*given) : Response::problem(given.error(), request.trace));
  };
}

}  // namespace

Handler later(ContextPtr context, Handler handler, Reads reads) {
  return
      [context = std::move(context), handler = std::move(handler), reads](Request request, Respond respond) {
        const std::string if_none_match(request.header("if-none-match"));
        const Respond complete(
            [context, respond = std::move(respond), if_none_match, trace = request.trace](Response response) {
              if (context->backend.is_state_damaged())
                response = Response::problem(rebuilding_error(), trace);
              add_conventions(response, context->backend, if_none_match);
              respond(std::move(response));
            });
        if (request.header("ledger-min-seq") == kLatest) {
          catch_up(*context, reads, [handler, complete, request](const ledger::Result<void>& caught_up) {
            if (caught_up) return handler(request, complete);
            complete(Response::problem(caught_up.error(), request.trace));
          });
          return;
        }
        if (auto fresh = check_min_seq(request, context->backend.status().log_size); !fresh) {
          complete(Response::problem(fresh.error(), request.trace));
          return;
        }
        handler(std::move(request), complete);
      };
}

Handler at_once(ContextPtr context, Answering answer, Reads reads) {
  return later(std::move(context), responding_with(std::move(answer)), reads);
}

Handler queued(const ContextPtr& context, ReadQueue queue, Handler handler, Reads reads) {
  const auto enqueue = [context, queue, handler = std::move(handler)](const Request& request,
                                                                      const Respond& respond) {
    context->read_queues.post(queue, request, respond,
                              [handler, request, respond] { handler(request, respond); });
  };
  return later(context, enqueue, reads);
}

Handler queued(const ContextPtr& context, ReadQueue queue, Answering answer, Reads reads) {
  return queued(context, queue, responding_with(std::move(answer)), reads);
}

void answer_followed(Context& context, AnsweringFromRows answer, const Request& request,
                     const Respond& respond, ReadQueue queue) {
  const Handler read =
      responding_with([&context, answer = std::move(answer)](const Request& asked) -> Answer {
        CIRCULA_TRY(auto rows, context.followed.read());
        Answer given = answer(asked, rows);
        if (rows.has_failed()) return rebuilding_error();
        return given;
      });
  context.read_queues.post(queue, request, respond, [read, request, respond] { read(request, respond); });
}

Handler when_followed(const ContextPtr& context, AnsweringFromRows answer, ReadQueue queue) {
  const auto handler = [&context = *context, answer = std::move(answer), queue](const Request& request,
                                                                                const Respond& respond) {
    answer_followed(context, answer, request, respond, queue);
  };
  return later(context, handler, Reads::kFinal);
}

namespace {

views::FollowedLedger followed_ledger(const Backend& backend) {
  return {[&backend]() -> const ledger::LogIndex& { return backend.index(); },
          [&backend](const ledger::SubjectKey& key) { return backend.subject(key); },
          [&backend]() -> std::optional<std::uint64_t> {
            if (backend.lacks_before() != 0 || backend.is_state_damaged()) return std::nullopt;
            // A node that is behind may know to be final what it has not executed.
            return std::min(backend.final_checkpoint().size, backend.status().log_size);
          }};
}

// All that a node keeps for its readers.
std::vector<std::unique_ptr<views::View>> views_of(const Backend& backend, const ApiOptions& options,
                                                   FollowedNames*& names, BrowseView*& browsed) {
  std::vector<std::unique_ptr<views::View>> all;
  if (!options.has_views) return all;
  all.push_back(related_view(backend));
  auto followed_names = std::make_unique<FollowedNames>(backend, options.words);
  names = followed_names.get();
  all.push_back(std::move(followed_names));
  all.push_back(std::make_unique<views::OrganisationNamesView>());
  all.push_back(std::make_unique<views::MarketView>());
  all.push_back(std::make_unique<CoverageView>(backend));
  all.push_back(std::make_unique<UnusedView>(backend));
  auto browse_view = std::make_unique<BrowseView>(backend, options.words);
  browsed = browse_view.get();
  all.push_back(std::move(browse_view));
  all.push_back(deal_totals_view(backend));
  all.push_back(std::make_unique<views::SalePostingsView>());
  all.push_back(std::make_unique<views::DisposalsView>());
  all.push_back(follow_up_view(backend));
  all.push_back(reminder_view(backend));
  all.push_back(subscription_view(backend));
  all.push_back(held_licences_view());
  return all;
}

}  // namespace

Context::Context(Backend& node, ApiOptions its_options, SessionTable::Seams seams)
    : backend(node),
      options(std::move(its_options)),
      sessions(node.genesis().chain_id(), std::move(seams)),
      request_metrics(std::make_shared<prometheus::Registry>()),
      followed(followed_ledger(node), views_of(node, options, names, browsed), options.views_directory,
               options.on_views_damaged) {}

namespace {

ledger::proto::Configuration current_voters(const Backend& backend) {
  ledger::proto::Configuration configuration;
  const auto subject = backend.subject(ledger::config_key("voters"));
  if (!subject || !*subject || !configuration.ParseFromString((*subject)->fields))
    return backend.genesis().configuration();
  return configuration;
}

}  // namespace

crypto::Policy current_policy(const Backend& backend) {
  const ledger::proto::Genesis& genesis = backend.genesis().message();
  return ledger::make_policy(genesis.origin(), current_voters(backend),
                             genesis.parameters().finality_extra());
}

ledger::proto::Configuration Context::voters() const { return current_voters(backend); }

crypto::Policy Context::policy() const { return current_policy(backend); }

Api::Api(Backend& backend, ApiOptions options) {
  SessionTable::Seams seams{options.now_ms, options.random, [&backend](const crypto::PublicKey& key) {
                              const auto state = active_key(backend, key);
                              return state ? std::optional(ledger::scheme_of(*state)) : std::nullopt;
                            }};
  context_ = std::make_shared<Context>(backend, std::move(options), std::move(seams));
}

// Questions that are under way keep the context, and must not end the thread from which they are answered.
Api::~Api() {
  context_->read_queues.stop();
  context_->followed.stop();
}

namespace {

// What is asked of the ledger is answered when all of it is here: an answer from a part would be a wrong one,
// and caches would keep it.
void wait_for_history(const ContextPtr& context, Routes& routes) {
  for (Route& route : routes) {
    route.handler = [context, handler = std::move(route.handler)](Request request, Respond respond) {
      const std::uint64_t height = context->backend.lacks_before();
      if (height == 0) return handler(std::move(request), std::move(respond));
      const auto why = ledger::error(
          Code::E_UNAVAILABLE, UserMessage("this node is backfilling the history before block {}", height));
      respond(Response::problem(why, request.trace));
    };
  }
}

}  // namespace

ledger::Result<RouteTable> Api::routes() const {
  Routes all;
  for (auto* group : {&submission_routes,
                      &record_routes,
                      &subject_routes,
                      &related_routes,
                      &market_routes,
                      &search_routes,
                      &proof_routes,
                      &log_routes,
                      &event_routes,
                      &status_routes,
                      &nodes_routes,
                      &rules_routes,
                      &session_routes,
                      &restriction_routes,
                      &export_total_routes,
                      &report_routes,
                      &asset_report_routes,
                      &held_licence_routes,
                      &coverage_routes,
                      &task_routes,
                      &duty_routes,
                      &import_routes,
                      &dcat_routes,
                      &unused_routes,
                      &browse_routes,
                      &sharing_report_routes,
                      &change_routes,
                      &entitlement_routes,
                      &reader_routes,
                      &receipt_routes,
                      &history_entry_routes,
                      &timeline_routes,
                      &purchase_report_routes,
                      &unsettled_routes}) {
    Routes routes = group(context_);
    const bool is_of_node = group == &status_routes || group == &nodes_routes || group == &rules_routes ||
                            group == &session_routes;
    if (!is_of_node) wait_for_history(context_, routes);
    all.insert(all.end(), std::make_move_iterator(routes.begin()), std::make_move_iterator(routes.end()));
  }
  for (Route& route : all) {
    withhold_texts(route, context_);
    refuse_dead_tokens(route);
    require_operator_token(route, context_->options.operator_token);
  }
  all.push_back(openapi_route(context_, all));
  for (Route& route : all) {
    measure_requests(route, context_->request_metrics);
    if (const auto& log = context_->options.access_log) log_access(route, context_->backend, log);
  }
  return RouteTable::make(std::move(all));
}

ledger::Result<std::optional<crypto::PublicKey>> Api::authenticate(std::string_view token) const {
  auto key = context_->sessions.authenticate(token);
  if (context_->backend.is_state_damaged()) return rebuilding_error();
  return key;
}

}  // namespace circula::node::api
