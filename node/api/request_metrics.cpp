#include "node/api/request_metrics.h"

#include <map>

#include "node/runtime/metrics.h"
#include "node/runtime/mutex.h"

namespace circula::node::api {
namespace {

// Caches a route's series, because looking one up in the registry allocates.
class RouteMetrics {
 public:
  RouteMetrics(const Route& route, std::shared_ptr<prometheus::Registry> registry)
      : registry_(std::move(registry)),
        labels_{{"method", std::string(to_string(route.method))}, {"route", route.pattern}} {}

  void observe(std::uint16_t status, double seconds) {
    const Lock lock(mutex_);
    auto found = by_status_.find(status);
    if (found == by_status_.end()) found = by_status_.emplace(status, make_series(status)).first;
    found->second.responses.Increment();
    found->second.durations.Observe(seconds);
  }

 private:
  struct Series {
    prometheus::Counter& responses;
    prometheus::Histogram& durations;
  };

  [[nodiscard]] Series make_series(std::uint16_t status) const {
    auto& responses = counter_family(*registry_, "circula_http_requests_total", "API responses.");
    auto& durations = histogram_family(*registry_, "circula_http_request_duration_seconds",
                                       "Time until an API response is ready.");
    prometheus::Labels with_status = labels_;
    with_status.emplace("status", std::to_string(status));
    return {responses.Add(with_status), duration_series(durations, labels_)};
  }

  const std::shared_ptr<prometheus::Registry> registry_;  // a response may outlive the API
  const prometheus::Labels labels_;
  Mutex mutex_;
  std::map<std::uint16_t, Series> by_status_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace

void measure_requests(Route& route, const std::shared_ptr<prometheus::Registry>& registry) {
  const auto metrics = std::make_shared<RouteMetrics>(route, registry);
  route.handler = [metrics, handler = std::move(route.handler)](Request request, Respond respond) {
    Respond measured(
        [metrics, respond = std::move(respond), start = Instant::clock::now()](Response response) {
          metrics->observe(response.status, seconds_since(start));
          respond(std::move(response));
        });
    handler(std::move(request), std::move(measured));
  };
}

}  // namespace circula::node::api
