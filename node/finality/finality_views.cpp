// What finality tells others and its operator.
#include <fmt/core.h>

#include <algorithm>

#include "node/finality/finality.h"

namespace circula::node {

std::uint64_t Finality::known_final_size() const {
  return std::max(final_.size, pending_note_ ? pending_note_->size : 0);
}

std::uint64_t Finality::newest_cosigned_height(NodeNumber node) const {
  const auto found = cosigned_height_.find(node);
  return found == cosigned_height_.end() ? 0 : found->second;
}

bool Finality::is_executed_by_most(std::uint64_t height) const {
  const MemberLog::Configuration& voters = members_->cosigners(height);
  const auto count = std::ranges::count_if(voters.members(), [&](const auto& member) {
    return ledger::votes(member) &&
           newest_cosigned_height(static_cast<NodeNumber>(member.node_id())) >= height;
  });
  return 2 * static_cast<std::uint32_t>(count) > ledger::voter_count(voters);
}

std::vector<proto::Cosigned> Finality::own_unfinished() const {
  std::vector<proto::Cosigned> own;
  const auto heights = heights_of_.find(self_);
  if (!signs_ || heights == heights_of_.end()) return own;
  for (auto height = heights->second.rbegin(); height != heights->second.rend() && own.size() < kResentMax;
       ++height) {
    const auto statements = statements_.find(*height);
    if (statements == statements_.end()) continue;
    if (const auto mine = statements->second.find(self_); mine != statements->second.end())
      own.push_back(mine->second.message);
  }
  std::reverse(own.begin(), own.end());
  return own;
}

std::string Finality::waiting_for() const {
  if (executed_.empty()) return {};
  const std::uint64_t height = std::min(executed_.rbegin()->first, reachable());
  std::string nodes;
  std::size_t count = 0;
  if (const auto statements = statements_.find(height); statements != statements_.end()) {
    count = statements->second.size();
    for (const auto& [node, statement] : statements->second)
      nodes += (nodes.empty() ? "" : ", ") + std::to_string(node);
  }
  return fmt::format("{} of {} cosignatures for block {}", count, rules().quorum(members_->cosigners(height)),
                     height) +
         (nodes.empty() ? "" : ": " + fmt::format("received from nodes {}", nodes));
}

}  // namespace circula::node
