// Types of records that nobody can write for a while.
#include <fmt/core.h>
#include <algorithm>

#include "ledger/decisions/matter.h"
#include "ledger/state/registry.h"

namespace circula::ledger {
namespace {

// The end of the present stop; 0 when there is none.
std::uint64_t stopped_until_ms(const proto::Stops& stops, std::uint32_t type, std::uint64_t time_ms) {
  const auto stop = std::ranges::find(stops.stops(), type, &proto::Stop::type);
  return stop != stops.stops().end() && time_ms < stop->until_ms() ? stop->until_ms() : 0;
}

proto::Stops stops_now(Execution& execution) {
  return execution.read<proto::Stops>(config_key("stops")).value_or(proto::Stops());
}

}  // namespace

Result<void> check_stop(Execution& execution, const proto::StopChange& change) {
  constexpr std::uint32_t kGovern = 37, kClock = 39;
  if (execution.rules().find_record_type(change.type(), 1) == nullptr)
    return error(Code::E_TYPE, fmt::format("unknown record type {}", change.type()), "stop.type");
  if (change.type() == kGovern || change.type() == kClock)
    return error(Code::E_TYPE, "GOVERN and CLOCK records cannot be stopped", "stop.type");
  const std::uint64_t now_ms = execution.time_ms();
  const std::uint64_t until_ms = stopped_until_ms(stops_now(execution), change.type(), now_ms);
  if (until_ms != change.before_ms())
    return error(Code::E_CONFLICT,
                 "the current stop has changed since the proposal was made; propose it again",
                 "stop.before_ms");
  if (until_ms == change.until_ms()) return error(Code::E_DUPLICATE, "nothing would change", "stop.until_ms");
  if (change.until_ms() == 0) return {};
  const std::uint64_t max_ms = execution.parameters().stop_max_ms();
  if (change.until_ms() > now_ms && change.until_ms() <= now_ms + max_ms) return {};
  return error(Code::E_TIME, fmt::format("the stop must end in the future, within {} ms", max_ms),
               "stop.until_ms");
}

void change_stop(Execution& execution, const proto::StopChange& change) {
  const proto::Stops before = stops_now(execution);
  proto::Stops stops;
  for (const proto::Stop& stop : before.stops()) {
    if (stop.type() != change.type() && execution.time_ms() < stop.until_ms()) *stops.add_stops() = stop;
  }
  if (change.until_ms() != 0) {
    proto::Stop& added = *stops.add_stops();
    added.set_type(change.type());
    added.set_until_ms(change.until_ms());
  }
  std::ranges::sort(*stops.mutable_stops(), {}, &proto::Stop::type);
  execution.change(config_key("stops"), kEffectStops, stops, stops);
}

}  // namespace circula::ledger
