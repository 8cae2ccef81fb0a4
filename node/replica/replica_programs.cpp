// Which program each node runs, as they tell each other: a consortium is upgraded node by node.
#include <algorithm>

#include "node/finality/peer_message.h"
#include "node/replica/replica.h"

namespace circula::node {

proto::PeerMessage Replica::about() const {
  proto::PeerMessage message;
  message.mutable_about()->set_program(options_.program);
  message.mutable_about()->set_rules(options_.rules);
  message.mutable_about()->set_messages(kPeerMessagesVersion);
  if (agreed_rules_) message.mutable_about()->set_agreed_from_ms(agreed_rules_->from_ms());
  return message;
}

// Nobody can check it: it is shown, and tells for which rules the nodes are ready.
void Replica::on_about(NodeNumber from, const proto::About& message) {
  constexpr std::size_t kProgramBytesMax = 32;
  const std::string& program = message.program();
  const bool is_plain = std::ranges::all_of(program, [](char c) { return c >= ' ' && c <= '~'; });
  if (program.empty() || program.size() > kProgramBytesMax || !is_plain || message.rules() == 0) return;
  peers_[from].program = program;
  peers_[from].rules = message.rules();
  peers_[from].messages = message.messages();
  if (!agreed_rules_ || message.agreed_from_ms() >= agreed_rules_->from_ms() ||
      has_feature(ledger::rules_of(members_->newest()), ledger::Feature::kUpgradeByResolution))
    return;
  proto::PeerMessage plan;
  *plan.mutable_agreed_rules() = *agreed_rules_;
  send(from, plan);
}

std::uint32_t Replica::rules_known_by(NodeNumber node) const {
  if (node == options_.self) return options_.rules;
  const PeerView* view = peers_.find(node);
  return view != nullptr ? view->rules : PeerView().rules;
}

}  // namespace circula::node
