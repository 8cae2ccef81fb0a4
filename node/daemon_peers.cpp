// Who this node is to the chain, and to whom it talks.
#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

#include "node/daemon.h"
#include "node/runtime/event_log.h"
#include "node/runtime/whole_file.h"

namespace circula::node {

using ledger::Code;
using ledger::error;
using ledger::Result;

// By which this node came, and which it has given.
Result<void> Daemon::read_invitations() {
  guests_.emplace(invites_directory(config_.data_dir), config_.node_id, keys_->node.public_key());
  // A member needs it no more.
  if (std::error_code gone; !config_.invite.empty() && std::filesystem::exists(config_.invite, gone)) {
    auto file = read_invite(read_whole(config_.invite).value_or(""));
    if (!file)
      return error(file.error().code, UserMessage("{}: {}", config_.invite.string(), file.error().detail),
                   "invite");
    invite_ = std::move(file->invite);
  }
  return {};
}

// A member by genesis or by the blocks of this node; before the members have added it, whom its invite names.
Result<void> Daemon::check_identity(const MemberLog::ByHeight& members) const {
  const MemberLog log(members);
  const ledger::proto::Member* self = log.member(config_.node_id);
  if (self == nullptr && invite_ && invite_->guest().node_id() == config_.node_id) self = &invite_->guest();

  if (self == nullptr)
    return error(Code::E_CONFIG,
                 UserMessage("node {} is not in the genesis or any stored block; start it from an invite, "
                             "with `circula node join`",
                             config_.node_id),
                 "node_id");
  return check_own_keys(*self, *keys_, config_.keys_dir, genesis_->configuration());
}

// What the operator wrote, what the host of this node knew, where founders said they would listen.
std::optional<HostPort> Daemon::address_of(PeerId node) const {
  const auto configured = std::ranges::find(config_.peers, node, &PeerConfig::id);
  if (configured != config_.peers.end()) return configured->address;
  std::string text;
  for (const auto& hint : genesis_->message().addresses()) {
    if (hint.node_id() == node) text = hint.address();
  }
  if (invite_) {
    for (const proto::Neighbour& neighbour : invite_->neighbours()) {
      if (neighbour.node_id() == node) text = neighbour.address();
    }
  }
  for (const proto::Invite& guest : guests_->invited()) {
    if (guest.guest().node_id() == node) text = guest.address();
  }
  auto parsed = parse_host_port(text, "address");
  return parsed ? std::optional(*parsed) : std::nullopt;
}

void Daemon::use_addresses(std::vector<PeerConfig> peers) {
  replica_thread_->post([this, peers = std::move(peers)] {
    config_.peers = peers;
    connect();
  });
}

void Daemon::ignore_voters(std::set<NodeNumber> voters) {
  replica_thread_->post([this, voters = std::move(voters)] { apply_ignored_voters(voters); });
}

// An id that is not a voter's is no error: the entry outlasts the removal, and this node may be behind.
void Daemon::apply_ignored_voters(const std::set<NodeNumber>& voters) {
  replica_->ignore_voters(voters);
  const NodeStatus now = replica_->status();
  for (const NodeNumber node : voters) {
    const auto peer = std::ranges::find(now.peers, node, &NodeStatus::Peer::node_id);
    if (peer != now.peers.end() && peer->role == "voter") continue;
    log_event(LogLevel::kWarn, "configuration",
              {{"warning", fmt::format("ignore_voters lists node {}, which is not a voter", node)}});
  }
}

bool Daemon::is_removed_learner(PeerId node) const {
  const Lock lock(members_mutex_);
  return removed_learner_ids_.contains(node);
}

// The members; whom this node has invited; and until it is a member itself, those whom its host named. Who
// has no address here dials itself.
void Daemon::connect() {
  std::map<crypto::PublicKey, PeerId> by_key;
  std::vector<PeerAddress> peers;
  const auto add = [&](std::uint32_t node_id, const std::string& transport_key) {
    const auto id = static_cast<PeerId>(node_id);
    if (id == config_.node_id || std::ranges::find(peers, id, &PeerAddress::id) != peers.end()) return;
    // Members come first: nobody is taken for somebody else because an invite has his key.
    if (!by_key.try_emplace(crypto::PublicKey::from(crypto::as_bytes(transport_key)), id).second) return;
    const std::optional<HostPort> address = address_of(id);
    peers.push_back(address ? PeerAddress{id, address->host, address->port, true}
                            : PeerAddress{id, "", 0, false});
  };
  bool is_member = false;
  for (const ledger::proto::Member& member : members_) {
    add(member.node_id(), member.transport_key());
    is_member = is_member || member.transport_key() == keys_->transport.public_key().text();
  }
  for (const proto::Invite& invite : guests_->invited())
    add(invite.guest().node_id(), invite.guest().transport_key());
  if (invite_ && !is_member) {
    for (const proto::Neighbour& neighbour : invite_->neighbours())
      add(neighbour.node_id(), neighbour.transport_key());
  }
  // Last, because a new invite may reuse the key.
  std::set<PeerId> removed;
  for (const ledger::proto::Member& learner : removed_learners_) {
    add(learner.node_id(), learner.transport_key());
    removed.insert(static_cast<PeerId>(learner.node_id()));
  }
  for (PeerAddress& peer : peers) peer.dial = peer.dial && !removed.contains(peer.id);
  {
    const Lock lock(members_mutex_);
    removed_learner_ids_.swap(removed);
    members_by_key_.swap(by_key);
  }
  transport_->set_peers(std::move(peers));
}

}  // namespace circula::node
