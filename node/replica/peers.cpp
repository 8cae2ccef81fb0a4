#include "node/replica/peers.h"

namespace circula::node {
namespace {

bool is_usable(const PeerView& view) { return view.up && !view.is_ignored && !view.is_removed; }

}  // namespace

std::optional<std::uint64_t> PeerView::clock_at(std::uint64_t now_ms) const {
  if (clock_told_ms == 0 || clock_told_ms + kLatelyMs < now_ms) return std::nullopt;
  return clock_ms + (now_ms - clock_told_ms);
}

bool PeerView::may_be_served(std::uint64_t now_ms) {
  constexpr std::uint64_t kServedBytesMax = 64UL * 1024 * 1024;  // a second: more than it can verify
  constexpr std::uint64_t kServedIntervalMs = 1'000;
  if (now_ms >= served_since_ms + kServedIntervalMs) {
    served_since_ms = now_ms;
    served_bytes = 0;
  }
  return served_bytes < kServedBytesMax;
}

const PeerView* Peers::find(NodeNumber peer) const {
  const auto found = views_.find(peer);
  return found == views_.end() ? nullptr : &found->second;
}

bool Peers::is_ignored(NodeNumber peer) const {
  const PeerView* view = find(peer);
  return view != nullptr && view->is_ignored;
}

bool Peers::is_up(NodeNumber peer) const {
  const PeerView* view = find(peer);
  return view != nullptr && is_usable(*view);
}

std::set<NodeNumber> Peers::up() const {
  std::set<NodeNumber> up;
  for (const auto& [peer, view] : views_) {
    if (is_usable(view)) up.insert(peer);
  }
  return up;
}

NodeNumber Peers::next(NodeNumber after) const {
  NodeNumber first = 0;
  for (const auto& [peer, view] : views_) {
    if (!is_usable(view)) continue;
    if (peer > after) return peer;
    if (first == 0) first = peer;
  }
  return first;
}

}  // namespace circula::node
