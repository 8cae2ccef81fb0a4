// Who is a member, by height: the configurations as the blocks of this node's log have them.
//
// 1. A configuration is in force for the blocks above its own, from the moment its block is appended, and no
//    more when that is truncated.
// 2. Cosigners are the voters of the last configuration below a block that is not joint: config/voters as it
//    stood before the block was executed.
//    After a recovery its survivor cosigns for those that were lost, from the block on that was final then.
// 3. A node id names one member for ever, so whoever is or was one is found by it.
// Thread rule: the replica's. Crash rule: rebuilt from the configuration blocks of chain/.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "consensus/configuration.h"
#include "ledger/format/block.h"
#include "ledger/format/membership.h"
#include "ledger/format/recovery.h"

namespace circula::node {

// The core's view of a configuration: voters only, since learners pull.
[[nodiscard]] consensus::Configuration to_core(const ledger::proto::Configuration& configuration);
// What an entry for the block tells the core. REQUIRES: the block is valid, if it has one.
[[nodiscard]] std::optional<consensus::Configuration> configuration_of(const ledger::BlockFrame& frame);

using NodeNumber = std::uint16_t;

class MemberLog {
 public:
  using Configuration = ledger::proto::Configuration;
  using Member = ledger::proto::Member;
  using ByHeight = std::map<std::uint64_t, Configuration>;

  // That of genesis stands at height 0; the others at their blocks. The recoveries are those that the
  // operator has accepted: they count from then on, also before their blocks have come.
  explicit MemberLog(ByHeight configurations, const ledger::AcceptedRecoveries& recoveries = {});

  void put(std::uint64_t height, Configuration configuration);
  void truncate_from(std::uint64_t height);  // height > 0
  // What an executed decision makes of the members; its nodes are known from then on, and do not vote yet.
  void authorise(std::optional<Configuration> next);

  [[nodiscard]] const Configuration& newest() const { return configurations_.rbegin()->second; }
  [[nodiscard]] std::uint64_t newest_height() const { return configurations_.rbegin()->first; }
  [[nodiscard]] const std::optional<Configuration>& next() const { return next_; }
  // Whoever has these blocks has executed them as far as this: a decision is carried out in the block after.
  [[nodiscard]] std::uint64_t executed_height() const;
  // Under which the block of this height is valid.
  [[nodiscard]] ledger::InForce in_force(std::uint64_t height) const;
  [[nodiscard]] const Configuration& before(std::uint64_t height) const { return in_force(height).now; }
  [[nodiscard]] const Configuration& cosigners(std::uint64_t height) const;
  // The first block above `height` whose successors others cosign.
  [[nodiscard]] std::optional<std::uint64_t> handover_after(std::uint64_t height) const;

  // The height of the last recovery block up to `height`; 0 if there is none.
  [[nodiscard]] std::uint64_t last_recovery(std::uint64_t height) const;

  [[nodiscard]] const Member* member(NodeNumber node) const;
  // In the configuration in force, in either half.
  [[nodiscard]] bool votes(NodeNumber node) const;
  struct Peer {
    NodeNumber node;
    bool votes;
  };
  // Whom to let in: everybody to talk to; and who has left with the newest configuration, until it knows.
  [[nodiscard]] std::vector<Member> connected(bool with_leavers) const;
  // Former learners, each with the height of the configuration block that removed it.
  [[nodiscard]] const std::map<NodeNumber, std::uint64_t>& removed_learners() const {
    return removed_learners_;
  }
  // Rises with each change of what is above.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }
  // Everybody to talk to, ascending: the members in force, and as learners those that are authorised.
  [[nodiscard]] const std::vector<Peer>& peers() const { return peers_; }

 private:
  // The configuration of the recovery that what stands at this height was left to, if any.
  [[nodiscard]] const Configuration* recovered(std::uint64_t height) const;
  void list_peers();
  void list_removed_learners();

  ByHeight configurations_;  // never empty
  ByHeight recoveries_;
  std::optional<Configuration> next_;
  std::vector<Peer> peers_;
  std::map<NodeNumber, std::uint64_t> removed_learners_;
  std::uint64_t revision_ = 0;
};

[[nodiscard]] bool is_signed_by_proposer(const ledger::BlockFrame& frame, const MemberLog& members);

}  // namespace circula::node
