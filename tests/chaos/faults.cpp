#include "tests/chaos/faults.h"

#include <algorithm>
#include <numeric>
#include <sstream>

namespace circula::chaos {
namespace {

constexpr std::uint64_t kFaultsMax = 3;            // at once
constexpr std::uint64_t kMajorityStruckOneIn = 5;  // episodes
constexpr std::uint64_t kLastsMinMs = 500, kLastsMaxMs = 5'000;
constexpr std::uint64_t kDelayMinMs = 20, kDelayMaxMs = 300;
constexpr std::uint64_t kTrickleMin = 500,
                        kTrickleMax = 8'000;  // a TLS handshake in its 5 s, just not and easily
// Behind: within the five minutes that a record may be ahead of the ledger. Ahead: a node that was right
// while most were not follows them only when its own clock gets there, and all must catch up in time.
constexpr std::uint64_t kClockMinMs = 1'000, kBehindMaxMs = 240'000, kAheadMaxMs = 30'000;

template <class T>
T take_one(attack::Draw& draw, std::vector<T>& from) {
  const auto at = from.begin() + static_cast<std::ptrdiff_t>(draw.below(from.size()));
  const T taken = *at;
  from.erase(at);
  return taken;
}

std::vector<std::size_t> draw_some(attack::Draw& draw, std::vector<std::size_t> from) {
  std::vector<std::size_t> some;
  const std::uint64_t count = draw.between(1, from.size());
  while (some.size() < count) some.push_back(take_one(draw, from));
  return some;
}

std::int64_t draw_amount(attack::Draw& draw, FaultKind kind) {
  const auto between = [&](std::uint64_t least, std::uint64_t most) {
    return static_cast<std::int64_t>(draw.between(least, most));
  };
  switch (kind) {
    case FaultKind::kDelay:
      return between(kDelayMinMs, kDelayMaxMs);
    case FaultKind::kTrickle:
      return between(kTrickleMin, kTrickleMax);
    case FaultKind::kOneWay:
      return between(0, 1);
    case FaultKind::kClock:
      return draw.one_in(2) ? between(kClockMinMs, kAheadMaxMs) : -between(kClockMinMs, kBehindMaxMs);
    default:
      return 0;
  }
}

std::string names_of(const std::vector<std::size_t>& nodes) {
  std::string names;
  for (const std::size_t node : nodes) names += (names.empty() ? "" : ", ") + std::to_string(node + 1);
  return names;
}

}  // namespace

Episode draw_episode(attack::Draw& draw, const EpisodePlan& plan) {
  Episode episode;
  episode.spares_majority = !draw.one_in(kMajorityStruckOneIn);
  episode.strikes_leader = draw.one_in(2);
  episode.lasts = std::chrono::milliseconds(draw.between(kLastsMinMs, kLastsMaxMs));
  std::vector<std::size_t> order;
  std::vector<std::size_t> left(plan.nodes);
  std::iota(left.begin(), left.end(), std::size_t{0});
  while (!left.empty()) order.push_back(take_one(draw, left));

  std::vector<FaultKind> kinds;
  std::vector<FaultKind> others = plan.kinds;
  const std::uint64_t count = draw.between(1, std::min<std::uint64_t>(kFaultsMax, others.size()));
  while (kinds.size() < count) kinds.push_back(take_one(draw, others));
  // The one node that can have it is then the last of a minority, so that the leader can be another one.
  if (std::ranges::find(kinds, FaultKind::kFullDisk) != kinds.end())
    std::swap(*std::ranges::find(order, plan.disk_node), order[plan.minority - 1]);

  const std::size_t struck =
      episode.spares_majority ? plan.minority : draw.between(plan.minority + 1, plan.nodes);
  episode.struck.assign(order.begin(), order.begin() + static_cast<std::ptrdiff_t>(struck));
  for (const FaultKind kind : kinds) {
    Fault fault{kind, {}, draw_amount(draw, kind)};
    if (kind == FaultKind::kFullDisk) {
      fault.nodes = {plan.disk_node};
    } else if (kind == FaultKind::kBridge) {
      fault.nodes.assign(order.begin(), order.begin() + static_cast<std::ptrdiff_t>(plan.minority) + 1);
    } else {
      fault.nodes = episode.spares_majority ? draw_some(draw, episode.struck) : episode.struck;
      // After most clocks were ahead, who starts again may have to wait for its own (docs/operations/reliability.md).
      if (kind == FaultKind::kClock) fault.nodes.resize(std::min(fault.nodes.size(), plan.minority));
    }
    episode.faults.push_back(std::move(fault));
  }
  return episode;
}

Episode aimed_at(Episode episode, std::size_t leader) {
  if (std::ranges::find(episode.struck, leader) != episode.struck.end()) return episode;
  const std::size_t spared = episode.struck.front();
  const auto exchange = [&](std::vector<std::size_t>& nodes) {
    for (std::size_t& node : nodes) node = node == spared ? leader : node == leader ? spared : node;
  };
  exchange(episode.struck);
  for (Fault& fault : episode.faults) {
    if (fault.kind != FaultKind::kFullDisk) exchange(fault.nodes);
  }
  return episode;
}

std::string describe(const Fault& fault) {
  std::string text(kFaultNames[static_cast<std::size_t>(fault.kind)]);
  text += " " + names_of(fault.nodes);
  switch (fault.kind) {
    case FaultKind::kDelay:
      return text + " by " + std::to_string(fault.amount) + " ms";
    case FaultKind::kTrickle:
      return text + " at " + std::to_string(fault.amount) + " bytes/s";
    case FaultKind::kOneWay:
      return text + (fault.amount == 0 ? ", not heard" : ", hear nothing");
    case FaultKind::kBridge:
      return text + ", the last between them and the others";
    case FaultKind::kClock:
      return text + " by " + std::to_string(fault.amount) + " ms";
    default:
      return text;
  }
}

std::vector<FaultKind> all_fault_kinds() {
  std::vector<FaultKind> kinds;
  for (std::size_t kind = 0; kind < std::size(kFaultNames); ++kind)
    kinds.push_back(static_cast<FaultKind>(kind));
  return kinds;
}

std::optional<std::vector<FaultKind>> parse_fault_kinds(const std::string& names) {
  std::vector<FaultKind> kinds;
  std::istringstream list(names);
  for (std::string name; std::getline(list, name, ',');) {
    const auto* const found = std::ranges::find(kFaultNames, name);
    if (found == std::end(kFaultNames)) return std::nullopt;
    kinds.push_back(static_cast<FaultKind>(found - std::begin(kFaultNames)));
  }
  if (kinds.empty()) return std::nullopt;
  return kinds;
}

}  // namespace circula::chaos
