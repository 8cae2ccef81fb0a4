#include "node/health/health_watch.h"

#include <algorithm>

namespace circula::node {
namespace {

bool must_last(FindingKind kind) {
  return kind == FindingKind::kUnreachable || kind == FindingKind::kIsolated ||
         kind == FindingKind::kBehind || kind == FindingKind::kClockOff ||
         kind == FindingKind::kProgramTooOld;
}

}  // namespace

HealthWatch::News HealthWatch::look(NodeStatus status, std::uint32_t finality_quorum, std::uint64_t now_ms,
                                    std::uint64_t wall_ms, const std::vector<Finding>& recoveries) {
  if (now_ms >= mark_.at_ms + kSettledMs) {
    expected_height_ = mark_.height;
    mark_ = {now_ms, status.checkpoint.height};
  }
  for (NodeStatus::Peer& peer : status.peers) {
    if (!peer.condition || !peer.condition->in_doubt) {
      doubts_.erase(peer.node_id);
    } else if (now_ms < doubts_.try_emplace(peer.node_id, now_ms).first->second + kSettledMs) {
      peer.condition->in_doubt = false;
    }
  }
  Health found = judge_health(status, {expected_height_, finality_quorum, wall_ms});
  found.findings.insert(found.findings.begin(), recoveries.begin(), recoveries.end());

  News news;
  decltype(known_) before;
  before.swap(known_);
  health_ = {{}, std::move(found.margin)};
  for (Finding& finding : found.findings) {
    const std::tuple id(finding.kind, finding.node, finding.recovery ? finding.recovery->public_key : "");
    const auto entry = before.extract(id);
    Known known;
    if (entry.empty()) {
      known.since_ms = now_ms;
      finding.since_ms = wall_ms;
    } else {
      known = entry.mapped();
      finding.since_ms = known.last.since_ms;
    }
    if (!must_last(finding.kind) || now_ms >= known.since_ms + kSettledMs) {
      if (known.said_ms == 0 || now_ms >= known.said_ms + kRepeatMs) {
        known.said_ms = now_ms;
        news.said.push_back(finding);
      }
      health_.findings.push_back(finding);
    }
    known.last = std::move(finding);
    known_.emplace(id, std::move(known));
  }
  for (auto& [which, known] : before) {
    if (known.said_ms != 0) news.ended.push_back(std::move(known.last));
  }
  return news;
}

}  // namespace circula::node
