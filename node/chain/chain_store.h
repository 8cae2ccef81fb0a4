// chain/ and meta/ of a node: what must survive before anything is acknowledged.
//
//   chain/  be64(height) -> canonical StoredBlock; nothing else, so that keys strictly grow, but for the
//           blocks that a node fills in which began with a snapshot
//   meta/   "chain" -> chain id; "node" -> its public key; "hard" -> term u64, vote u16;
//           "promise" -> height u64, size u64, root[32];
//           "final" -> signed note, "final_height" -> u64;
//           "incarnation" -> u64; "met" -> for each other voter node u16, incarnation u64, life u64;
//           "contradiction" -> text; "restored" -> nothing: the stores were built from a backup;
//           "configured/" be64(height) -> nothing: a block with a configuration was written there; or, of a
//           block that a snapshot stood for, its configuration;
//           "handover/" be64(height) -> signed note;
//           "rules" -> RulesInForce: the newest plan for new rules that officers have signed;
//           "recovery/" be64(height) -> block hash[32], configuration: accepted by the operator
//           "base" -> u64: the state is that of a snapshot as of this block, and what came before it has not
//           been executed; "kept" -> u64: blocks of its own, all final, that a node had when it skipped ahead
//           to that, while those between are missing; "begun/" and the name of a row -> what that row becomes
//           when the block of the base is there
//
// Every write is synced before it returns. Threads: new blocks are written by one thread, all else by any.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "consensus/log.h"
#include "ledger/format/recovery.h"
#include "ledger/storage/storage.h"
#include "node/finality/configured_chain.h"
#include "node/replica/replica.h"

namespace circula::node {

class ChainStore final : public ConfiguredChain {
 public:
  ChainStore(ledger::Storage& chain, ledger::Storage& meta, const ledger::Genesis& genesis)
      : chain_(chain), meta_(meta), genesis_(genesis) {}

  // Marks meta/ as this chain's, or E_CHAIN.
  [[nodiscard]] ledger::Result<void> claim();
  // And as this node's, or E_CONFIG: the votes and promises of another one would pass for its own.
  [[nodiscard]] ledger::Result<void> claim_for(const crypto::PublicKey& node);

  // Several writes as one batch, in order.
  [[nodiscard]] ledger::Result<void> write(const std::vector<BlockWrite>& writes);
  [[nodiscard]] ledger::Result<std::optional<Bytes>> stored(std::uint64_t height) const;
  [[nodiscard]] ledger::Result<BlockPtr> block(std::uint64_t height) const override;
  [[nodiscard]] ledger::Result<std::uint64_t> last_height() const;

  // Goes on at this block, whose state a snapshot gave. Own blocks stay as far as they are final.
  // REQUIRES: the chain is empty or ends below it.
  [[nodiscard]] ledger::Result<void> begin_at(const ledger::Block& block, const MemberLog::ByHeight& members,
                                              const std::vector<FinalCheckpoint>& handovers);
  // Of an empty or incomplete chain: nothing is left of it, and none of its checkpoints.
  [[nodiscard]] ledger::Result<void> forget();
  // The height of that block until what came before it has been executed; 0 then.
  [[nodiscard]] ledger::Result<std::uint64_t> base() const;
  // Blocks up to here are there, and from first_height() on. 0: nothing is missing between them.
  [[nodiscard]] ledger::Result<std::uint64_t> kept() const;
  [[nodiscard]] ledger::Result<std::uint64_t> first_height() const;  // 0: no block is there
  // Blocks of before, which fit those that are there.
  [[nodiscard]] ledger::Result<void> write_past(const std::vector<ledger::Block>& blocks);
  // No block is missing any more: what consensus needs to know of them, up to the newest.
  [[nodiscard]] ledger::Result<consensus::Log> complete();
  // All have been executed.
  [[nodiscard]] ledger::Result<void> forget_base();
  // At each start: a crash may have come in the middle of begin_at().
  [[nodiscard]] ledger::Result<void> settle_beginning();

  [[nodiscard]] ledger::Result<std::vector<std::uint64_t>> configured_heights() const override;
  [[nodiscard]] ledger::Result<std::optional<FinalCheckpoint>> handover(std::uint64_t height) const override;

  // `before` is the newest checkpoint that those signed who are lost: it leads others to the recovery. Whose
  // word counted until then is forgotten, and any other recovery that is not one of the `earlier` in its
  // chain.
  [[nodiscard]] ledger::Result<void> accept_recovery(std::uint64_t height,
                                                     const ledger::AcceptedRecovery& recovery,
                                                     const FinalCheckpoint& before,
                                                     const std::set<std::uint64_t>& earlier = {});
  [[nodiscard]] ledger::Result<ledger::AcceptedRecoveries> recoveries() const;
  // Blocks that were never executed here, and will come otherwise.
  [[nodiscard]] ledger::Result<void> drop_above(std::uint64_t height);

  [[nodiscard]] ledger::Result<void> save_hard_state(const consensus::HardState& state);
  // In one synced write; an absent one keeps what stands there.
  [[nodiscard]] ledger::Result<void> save_checkpoints(const std::optional<BlockCheckpoint>& promise,
                                                      const std::optional<FinalCheckpoint>& final_checkpoint);

  [[nodiscard]] ledger::Result<void> save_handover(const FinalCheckpoint& checkpoint);
  [[nodiscard]] ledger::Result<void> save_agreed_rules(const ledger::proto::RulesInForce& rules);
  [[nodiscard]] ledger::Result<std::optional<ledger::proto::RulesInForce>> agreed_rules() const;

  // The next one, durable when this returns.
  [[nodiscard]] ledger::Result<Incarnation> begin_incarnation();
  [[nodiscard]] ledger::Result<void> save_standing(const Standing::Kept& kept);
  [[nodiscard]] ledger::Result<Standing::Kept> standing() const;
  // Bars the node from voting, with a contradiction that accept_recovery() does not clear: the node may have
  // voted after that recovery, on the disk that it lost.
  [[nodiscard]] ledger::Result<void> mark_restored();
  [[nodiscard]] ledger::Result<void> clear_restored();

  // What a replica starts from, but for the executed position. Verifies the newest blocks: their chaining
  // and bodies; E_STORAGE_CORRUPT when they do not fit.
  struct Recovered {
    consensus::HardState hard_state;
    std::optional<consensus::Log> log;  // absent: blocks are missing
    ledger::ParentLink tip;
    Finality::Restored finality;
    MemberLog::ByHeight members;
  };
  [[nodiscard]] ledger::Result<Recovered> recover() const;

 private:
  // Before the blocks that they name are written: heights of configuration blocks, some of them overwritten.
  [[nodiscard]] ledger::Result<void> note_configurations(const std::vector<BlockWrite>& writes);
  [[nodiscard]] ledger::Result<MemberLog::ByHeight> members(std::uint64_t last) const;
  [[nodiscard]] ledger::Result<void> recover_meta(Recovered& recovered) const;
  // What was executed, as far as meta/ says.
  [[nodiscard]] ledger::Result<std::uint64_t> settled_height() const;
  [[nodiscard]] ledger::Result<std::map<std::uint64_t, FinalCheckpoint>> handovers() const;
  [[nodiscard]] ledger::Result<std::vector<consensus::TermRuns::Run>> term_runs(std::uint64_t last) const;
  [[nodiscard]] ledger::Result<consensus::Log> log(std::uint64_t last, const MemberLog::ByHeight& members,
                                                   const std::vector<std::uint32_t>& newest_sizes) const;

  ledger::Storage& chain_;
  ledger::Storage& meta_;
  const ledger::Genesis& genesis_;
};

}  // namespace circula::node
