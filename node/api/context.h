// What all handlers of the API share, and how a handler becomes a route's.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "crypto/policy.h"
#include "node/api/api.h"
#include "node/api/read_queues.h"
#include "node/api/request_metrics.h"
#include "node/http/route_table.h"
#include "node/http/session.h"
#include "node/views/follower.h"

namespace circula::node::api {

class BrowseView;
class FollowedNames;

struct Context {
  Context(Backend& node, ApiOptions its_options, SessionTable::Seams seams);

  // As executed: who cosigns what becomes final now.
  [[nodiscard]] ledger::proto::Configuration voters() const;
  [[nodiscard]] crypto::Policy policy() const;

  Backend& backend;
  ApiOptions options;
  SessionTable sessions;
  std::shared_ptr<prometheus::Registry> request_metrics;
  // Two of the views that are followed.
  FollowedNames* names = nullptr;
  BrowseView* browsed = nullptr;
  views::Follower followed;
  ReadQueues read_queues{backend};
};
// Shared by the handlers and by the callbacks that they gave to the backend, which may come after the server
// has stopped.
using ContextPtr = std::shared_ptr<Context>;

// What an answer is made of: all that this node has executed, or what the newest final checkpoint covers.
enum class Reads : std::uint8_t { kExecuted, kFinal };

// A handler that runs on the network thread, for a small, fixed amount of work. An error becomes a problem.
using Answer = ledger::Result<Response>;
using Answering = std::function<Answer(const Request&)>;
[[nodiscard]] Handler at_once(ContextPtr context, Answering answer, Reads reads = Reads::kExecuted);
// A handler that answers through Respond, with the conventions of every answer put around it.
[[nodiscard]] Handler later(ContextPtr context, Handler handler, Reads reads = Reads::kExecuted);
// As at_once() and later(), but on a read queue.
[[nodiscard]] Handler queued(const ContextPtr& context, ReadQueue queue, Answering answer,
                             Reads reads = Reads::kExecuted);
[[nodiscard]] Handler queued(const ContextPtr& context, ReadQueue queue, Handler handler,
                             Reads reads = Reads::kExecuted);

// Answers on a read queue from the rows of the node's views, when they have all that is final.
using AnsweringFromRows = std::function<Answer(const Request&, views::HeldViews& rows)>;
void answer_followed(Context& context, AnsweringFromRows answer, const Request& request,
                     const Respond& respond, ReadQueue queue = ReadQueue::kViews);
// A handler that does.
[[nodiscard]] Handler when_followed(const ContextPtr& context, AnsweringFromRows answer,
                                    ReadQueue queue = ReadQueue::kViews);

// What GET /v1/related answers from. REQUIRES: the backend outlives it.
[[nodiscard]] std::unique_ptr<views::View> related_view(const Backend& backend);

// The routes of each file.
using Routes = std::vector<Route>;
[[nodiscard]] Routes record_routes(const ContextPtr& context);
[[nodiscard]] Routes submission_routes(const ContextPtr& context);
[[nodiscard]] Routes import_routes(const ContextPtr& context);
[[nodiscard]] Routes subject_routes(const ContextPtr& context);
[[nodiscard]] Routes history_entry_routes(const ContextPtr& context);
[[nodiscard]] Routes timeline_routes(const ContextPtr& context);
[[nodiscard]] Routes related_routes(const ContextPtr& context);
[[nodiscard]] Routes restriction_routes(const ContextPtr& context);
[[nodiscard]] Routes entitlement_routes(const ContextPtr& context);
[[nodiscard]] Routes reader_routes(const ContextPtr& context);
[[nodiscard]] Routes dcat_routes(const ContextPtr& context);
[[nodiscard]] Routes task_routes(const ContextPtr& context);
[[nodiscard]] Routes duty_routes(const ContextPtr& context);
[[nodiscard]] Routes export_total_routes(const ContextPtr& context);
[[nodiscard]] Routes market_routes(const ContextPtr& context);
[[nodiscard]] Routes report_routes(const ContextPtr& context);
[[nodiscard]] Routes asset_report_routes(const ContextPtr& context);
[[nodiscard]] Routes purchase_report_routes(const ContextPtr& context);
[[nodiscard]] Routes unsettled_routes(const ContextPtr& context);
[[nodiscard]] Routes coverage_routes(const ContextPtr& context);
[[nodiscard]] Routes unused_routes(const ContextPtr& context);
[[nodiscard]] Routes sharing_report_routes(const ContextPtr& context);
[[nodiscard]] Routes browse_routes(const ContextPtr& context);
[[nodiscard]] Routes search_routes(const ContextPtr& context);
[[nodiscard]] Routes proof_routes(const ContextPtr& context);
[[nodiscard]] Routes receipt_routes(const ContextPtr& context);
[[nodiscard]] Routes log_routes(const ContextPtr& context);
[[nodiscard]] Routes event_routes(const ContextPtr& context);
[[nodiscard]] Routes change_routes(const ContextPtr& context);
[[nodiscard]] Routes status_routes(const ContextPtr& context);
[[nodiscard]] Routes nodes_routes(const ContextPtr& context);
[[nodiscard]] Routes rules_routes(const ContextPtr& context);
[[nodiscard]] Routes session_routes(const ContextPtr& context);

// Describes `routes` and itself; to be the last row.
[[nodiscard]] Route openapi_route(const ContextPtr& context, const Routes& routes);

}  // namespace circula::node::api
