// What must hold when everything is quiet again: on every node, of every proof, after everybody lost power at
// once, and when all is executed anew.
#include <algorithm>

#include "crypto/merkle.h"
#include "ledger/format/entry.h"
#include "tests/sim/sim_world.h"
#include "tests/sim/sometimes.h"

namespace circula::sim {
namespace {

constexpr int kProofsPerNode = 8;
constexpr std::uint64_t kBackUs = 2'000'000;  // until the last one has power again

}  // namespace

std::vector<SimNode*> World::members() {
  std::vector<SimNode*> here;
  for (const auto& one : nodes_) {
    if (ledger::find_member(members_.newest(), one->id()) != nullptr && !gone_.contains(one->id()))
      here.push_back(one.get());
  }
  return here;
}

// Each acknowledged record stands at its index with its outcome, as far as the node has executed.
void World::check_acknowledged(SimNode& one) const {
  for (const Sent& record : sent_) {
    if (!record.acknowledged_index || *record.acknowledged_index >= one.ledger().position().log.size())
      continue;
    auto row = one.ledger().index().entry(*record.acknowledged_index);
    if (!row || !*row)
      throw Violation("nothing-lost", "an acknowledged entry is missing on node " + std::to_string(one.id()));
    const auto entry =
        std::get<ledger::RecordEntry>(*ledger::decode_entry(crypto::as_bytes((*row)->entry())));
    if (entry.record_id != record.record_id || entry.outcome != record.outcome)
      throw Violation("nothing-lost",
                      "another entry at an acknowledged index on node " + std::to_string(one.id()));
  }
}

void World::audit() {
  std::uint64_t top = 0;
  for (const auto& one : nodes_) {
    if (!gone_.contains(one->id())) top = std::max(top, one->ledger().position().height);
  }
  for (SimNode* one : members()) {
    const ledger::Position& position = one->ledger().position();
    if (position.height != top || one->replica().finality().newest().height != top) {
      throw Violation("converges",
                      "node " + std::to_string(one->id()) + " executed " + std::to_string(position.height) +
                          ", final " + std::to_string(one->replica().finality().newest().height) +
                          ", the furthest " + std::to_string(top) + "; " +
                          one->replica().finality().waiting_for() + "; " + one->replica().status().role +
                          ", " + one->replica().status().why_not_leader);
    }
    check_acknowledged(*one);
  }
  if (forgetful_ != 0 && !node(forgetful_).replica().status().in_doubt)
    throw Violation("in-doubt", "node " + std::to_string(forgetful_) + " has forgotten and its word counts");
  report_.disks_replaced = forgetful_ != 0 ? 1 : 0;
  sometimes<"a voter that has forgotten finds out">(forgetful_ != 0);
  ledger::Ledger& ledger = members().front()->ledger();
  std::map<crypto::Digest, int> decided;
  auto read = ledger.index().entries(0, [&](std::uint64_t, const ledger::proto::IndexedEntry& row) {
    const auto entry = ledger::decode_entry(crypto::as_bytes(row.entry()));
    if (const auto* record = std::get_if<ledger::RecordEntry>(&*entry)) {
      const auto outcome = static_cast<ledger::Code>(record->outcome);
      const bool decides = outcome != ledger::Code::E_REPLAY && outcome != ledger::Code::E_EXPIRED &&
                           outcome != ledger::Code::E_EARLY;
      if (decides) ++decided[record->record_id];
    }
    return true;
  });
  if (!read) throw Violation("storage", read.error().detail.text());
  for (const auto& [record, times] : decided) {
    if (times > 1)
      throw Violation("exactly-once", "a record has " + std::to_string(times) + " entries that decided");
  }
  if (const std::string broken = market_.finished(ledger); !broken.empty())
    throw Violation("money-and-rights", broken);
  if (const std::string broken = officers_.judge(ledger, wall_ms()); !broken.empty())
    throw Violation("decisions", broken);
}

// Of entries, blocks and subjects drawn at random: whoever asks gets a proof that holds.
void World::check_proofs(SimNode& node) {
  const ledger::Ledger& ledger = node.ledger();
  const ledger::LogIndex& index = ledger.index();
  const auto fail = [&](const std::string& what) {
    throw Violation("proofs-verify", "node " + std::to_string(node.id()) + ": " + what);
  };
  const auto block_at = [&](std::uint64_t height) {
    auto row = index.block(height);
    if (!row || !*row) fail("no row of block " + std::to_string(height));
    return std::move(**row);
  };
  const auto hashes = index.log_hashes();
  for (int round = 0; round < kProofsPerNode; ++round) {
    const std::uint64_t older = random_.below(ledger.position().height + 1);
    const std::uint64_t newer = random_.between(older, ledger.position().height);
    const auto before = block_at(older);
    const auto after = block_at(newer);
    const auto before_root = crypto::Digest::from(crypto::as_bytes(before.root_after()));
    const auto after_root = crypto::Digest::from(crypto::as_bytes(after.root_after()));
    const auto grown = crypto::prove_consistency(*hashes, before.size_after(), after.size_after());
    if (!grown ||
        !crypto::verify_consistency(before.size_after(), before_root, after.size_after(), after_root, *grown))
      fail("the log of block " + std::to_string(newer) + " does not go on from that of " +
           std::to_string(older));
    sometimes<"a proof is for an older root">(newer < ledger.position().height);
    const std::uint64_t at = random_.below(after.size_after());
    const auto entry = index.entry(at);
    const auto path = crypto::prove_inclusion(*hashes, at, after.size_after());
    if (!entry || !*entry || !path ||
        !crypto::verify_inclusion(crypto::leaf_hash(crypto::as_bytes((*entry)->entry())), at,
                                  after.size_after(), *path, after_root))
      fail("entry " + std::to_string(at) + " is not shown to be in the log of block " +
           std::to_string(newer));
  }
  const auto subjects = index.subjects("", "", 64);
  if (!subjects || subjects->empty()) fail("no subjects");
  for (const ledger::SubjectKey& key : *subjects) {
    const auto answer = ledger.prove(key);
    const auto absent = ledger.prove(key + "?");
    if (!answer || !answer->value || !absent ||
        !crypto::verify_member(ledger.state_root(), key, *answer->value, answer->proof) ||
        !crypto::verify_absent(ledger.state_root(), key + "?", absent->proof))
      fail("the state of " + key + " is not proven");
  }
}

// From genesis, in memory, the blocks of one node.
void World::execute_anew(SimNode& node) {
  ledger::MemoryStorage state;
  ledger::MemoryStorage index;
  auto ledger = ledger::Ledger::open(chain_.genesis(), state, index);
  for (const auto& [height, block] : node.chain()) {
    if (height > node.ledger().position().height) break;
    const auto executed = (*ledger)->execute(*block);
    if (!executed || executed->state_root != executed_.at(height).state_root ||
        executed->log_root != executed_.at(height).log_root)
      throw Violation("state-safety", "block " + std::to_string(height) +
                                          " comes to something else when it is executed anew");
  }
  if ((*ledger)->state_root() != node.ledger().state_root())
    throw Violation("state-safety",
                    "node " + std::to_string(node.id()) + " has another state than its blocks make");
}

// As when a building loses power: what was final is final again, without anybody's help.
void World::restart_all() {
  for (const auto& one : nodes_) {
    if (!one->alive()) continue;
    one->crash();
    one->try_start_with_rot();
    crashed_at_us_[one->id()] = now_us_;
    restart_at_us_[one->id()] = now_us_ + random_.between(10'000, kBackUs);
  }
  run_until(now_us_ + kBackUs);
}

}  // namespace circula::sim
