// A voter whose operator makes it lie. Its replica is the honest one; what it says and hears is changed on
// the way, with its own keys.
//
// Threads: one. No crash: it lies until the end of the seed.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>

#include "ledger/format/block.h"
#include "node/finality/member_log.h"
#include "node/finality/peer.pb.h"
#include "tests/ledger/test_chain.h"

namespace circula::sim {

using node::NodeNumber;

enum class Lie : std::uint8_t {
  kNone,
  kTwoBlocks,     // as leader it gives one voter another block than the others
  kTwoWorlds,     // and cosigns to the others what nobody executed
  kInvalidBlock,  // as leader it makes time go back
  kHourAhead,     // as leader it has the ledger's time run ahead of everybody's clock
  kCensorship,    // as leader it acknowledges what one client sends, and never orders it
  kFalseRoot,     // it cosigns another root than it executed
  kForgedBlocks,  // who asks it for final blocks gets some of its own
  kVotesForEverybody,
  kOmitsGovern,  // as leader it orders no GOVERN record, and once deposed it claims the next term
};

// As the command line has them.
inline constexpr std::pair<std::string_view, Lie> kLies[] = {
    {"two-blocks", Lie::kTwoBlocks},       {"two-worlds", Lie::kTwoWorlds},
    {"invalid-block", Lie::kInvalidBlock}, {"hour-ahead", Lie::kHourAhead},
    {"censorship", Lie::kCensorship},      {"false-root", Lie::kFalseRoot},
    {"forged-blocks", Lie::kForgedBlocks}, {"votes-for-everybody", Lie::kVotesForEverybody},
    {"omits-govern", Lie::kOmitsGovern}};
inline constexpr unsigned kVotersForLiar = 4;  // of three, one that lies is too many

class Liar {
 public:
  using Frame = std::shared_ptr<const crypto::Bytes>;
  // Blocks up to `told` are on their way as they are. REQUIRES: the chain outlives it.
  Liar(Lie lie, NodeNumber self, NodeNumber victim, std::uint64_t told, ledger::testing::TestChain& chain)
      : lie_(lie), self_(self), victim_(victim), told_(told), chain_(chain) {}

  [[nodiscard]] NodeNumber self() const { return self_; }
  // The voter that gets other blocks, if one does.
  [[nodiscard]] NodeNumber victim() const {
    return lie_ == Lie::kTwoBlocks || lie_ == Lie::kTwoWorlds ? victim_ : NodeNumber{0};
  }
  [[nodiscard]] bool sends_no_block_as_it_is() const {
    return lie_ == Lie::kInvalidBlock || lie_ == Lie::kHourAhead;
  }
  // What it says instead; nothing: it is silent.
  [[nodiscard]] Frame says(NodeNumber to, const Frame& frame);
  // What reaches its replica, and what it answers without that.
  [[nodiscard]] Frame hears(const Frame& frame);
  [[nodiscard]] Frame answers(const Frame& frame) const;
  [[nodiscard]] bool ignores(const ledger::Envelope& envelope) const;

 private:
  [[nodiscard]] bool change(NodeNumber to, node::proto::PeerMessage& message);
  [[nodiscard]] bool change_block(NodeNumber to, ledger::proto::BlockFrame& frame);
  void sign_false_root(node::proto::Cosigned& cosigned);
  [[nodiscard]] const crypto::SigningKey& key(std::string_view suffix) const;

  Lie lie_;
  NodeNumber self_;
  NodeNumber victim_;
  std::uint64_t told_;
  ledger::testing::TestChain& chain_;
  std::map<std::uint64_t, crypto::Digest> forged_;  // what the victim has, by height
  ledger::BlockHeader newest_;                      // that it has proposed
  std::map<crypto::Digest, ledger::EnvelopePtr> silenced_;
};

}  // namespace circula::sim
