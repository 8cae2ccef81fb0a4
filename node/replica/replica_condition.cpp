// How each node is, as they tell each other: what ails one is seen at all of them (node/health/finding.h).
#include "node/replica/replica.h"

namespace circula::node {

Condition Replica::condition() const {
  Condition own = own_condition_;
  own.in_doubt = is_voter(options_.self) && !standing_.word_counts();
  own.has_forgotten = own.in_doubt && !standing_.kept().contradiction.empty();
  own.read_only = read_only_;
  own.executed_height = log_.executed_height();
  return own;
}

proto::PeerMessage Replica::condition_message() const {
  const Condition own = condition();
  proto::PeerMessage message;
  proto::Condition& said = *message.mutable_condition();
  said.set_wall_ms(wall_.now_ms());
  said.set_executed_height(own.executed_height);
  said.set_in_doubt(own.in_doubt);
  said.set_has_forgotten(own.has_forgotten);
  said.set_read_only(own.read_only);
  said.set_disk_low(own.disk_low);
  said.set_disk_full_ms(own.disk_full_ms);
  said.set_certificate_ends_ms(own.certificate_ends_ms);
  said.set_chain_damaged(own.chain_damaged);
  said.set_store_rebuilt(own.store_rebuilt);
  return message;
}

// Nobody can check it: it is shown, and decides nothing.
void Replica::on_condition(NodeNumber from, const proto::Condition& message) {
  PeerView& view = peers_[from];
  view.condition = Condition{.in_doubt = message.in_doubt(),
                             .has_forgotten = message.has_forgotten(),
                             .read_only = message.read_only(),
                             .disk_low = message.disk_low(),
                             .disk_full_ms = message.disk_full_ms(),
                             .certificate_ends_ms = message.certificate_ends_ms(),
                             .executed_height = message.executed_height(),
                             .chain_damaged = message.chain_damaged(),
                             .store_rebuilt = message.store_rebuilt()};
  view.clock_ahead_ms = static_cast<std::int64_t>(message.wall_ms() - wall_.now_ms());
}

}  // namespace circula::node
