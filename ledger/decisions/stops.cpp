#include "ledger/decisions/stops.h"

#include <algorithm>

#include "ledger/decisions/matter.h"
#include "ledger/members/identity.pb.h"
#include "ledger/members/outage.h"
#include "ledger/state/registry.h"
#include "ledger/trade/buy.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

constexpr std::uint32_t kUnstoppableRegOrder = 33;

// The end of the present stop; 0 when there is none.
std::uint64_t stopped_until_ms(const proto::Stops& stops, std::uint32_t type, std::uint64_t time_ms) {
  const auto stop = std::ranges::find(stops.stops(), type, &proto::Stop::type);
  return stop != stops.stops().end() && time_ms < stop->until_ms() ? stop->until_ms() : 0;
}

proto::Stops stops_now(Execution& execution) {
  return execution.read<proto::Stops>(config_key("stops")).value_or(proto::Stops());
}

// A stop needs only half of the voters and has no veto window, so it must not disable supervision.
bool is_exempt_from_stops(const proto::Record& record) {
  constexpr std::uint32_t kOrg = 1, kKey = 2;
  if (proto::Org body; record.type() == kOrg)
    return body.ParseFromString(record.body()) && (body.has_suspend() || body.has_reinstate());
  if (proto::Key body; record.type() == kKey) return body.ParseFromString(record.body()) && body.has_revoke();
  return record.type() == kUnstoppableRegOrder;
}

}  // namespace

Result<void> check_not_stopped(const ChainContext& chain, const proto::Record& record,
                               std::uint64_t time_ms) {
  for (const proto::Stop& stop : chain.stops.stops()) {
    if (time_ms >= stop.until_ms() || !acts_as(record, stop.type())) continue;
    if (chain.rules.has(Feature::kStopExemptions) && is_exempt_from_stops(record)) return {};
    return error(Code::E_STOPPED,
                 UserMessage("the members have stopped records of type {} until {}", stop.type(),
                             format_time_ms(stop.until_ms())),
                 "type");
  }
  return {};
}

Result<void> check_stop(Execution& execution, const proto::StopChange& change) {
  constexpr std::uint32_t kGovern = 37, kClock = 39;
  if (execution.rules().find_record_type(change.type(), 1) == nullptr)
    return error(Code::E_TYPE, UserMessage("unknown record type {}", change.type()), "stop.type");
  if (change.type() == kGovern || change.type() == kClock)
    return error(Code::E_TYPE, "GOVERN and CLOCK records cannot be stopped", "stop.type");
  if (execution.rules().has(Feature::kStopExemptions) && change.type() == kUnstoppableRegOrder)
    return error(Code::E_TYPE, "regulatory orders cannot be stopped", "stop.type");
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
  return error(Code::E_TIME, UserMessage("the stop must end in the future, within {} ms", max_ms),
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
  // A scripted clock has no gaps, so a stop stands in for an outage. Elsewhere, short stops could defer every deadline.
  if (execution.rules().has(Feature::kOutageGrace) &&
      execution.chain().chain.clock() == proto::CLOCK_SCRIPTED && change.until_ms() != 0)
    record_outage(execution, execution.time_s(), static_cast<Seconds>(change.until_ms() / 1000));
}

}  // namespace circula::ledger
