// Simulated nodes on the storage of the product: LevelDB on a disk of the seed's (node_disk.h). What SimNode
// believes to be durable is then the reference, to which every start is held.
#include "tests/sim/sim_world.h"
#include "tests/sim/sometimes.h"

namespace circula::sim {
namespace {

using ledger::Result;

bool is_fault_of_disk(ledger::Code code) {
  return code == ledger::Code::E_STORAGE_CORRUPT || code == ledger::Code::E_STORAGE_FAILED ||
         code == ledger::Code::E_DISK_FULL;
}

}  // namespace

void SimNode::start_from_files() {
  const bool skips = wants_to_skip();
  if ((skips || world_.comes_late(id_)) && world_.faults_on() && world_.random().chance(300'000))
    files_->die_soon(world_.random().below(300));
  const NodeDisk::Begin begin = [this](const auto& place, const auto& present) {
    return begin_with_snapshot(place, present);
  };
  auto restored = files_->start(skips || world_.comes_late(id_) ? begin : NodeDisk::Begin(), skips);
  if (!restored) return end(restored.error());
  if (auto taken = take_skip(); !taken) return end(taken.error());
  check_kept(*restored);
  if (auto own = claim(*files_); !own) return end(own.error());
  restored->incarnation.life = world_.random().next();  // the seed's, not the machine's
  ledger_ = files_->take_ledger();
  recover(std::move(*restored));
  begin_service();
  if (auto begun = begin_past(); !begun) return end(begun.error());
  read_only_ = false;
  drain();
}

// As the daemon: what is on the disk is this node's from its first start on.
Result<void> SimNode::claim(NodeDisk& disk) const {
  return disk.use([&] { return disk.store().claim_for(key("").public_key()); });
}

void SimNode::refuse_disk_of(SimNode& other) {
  if (!files_ || !other.files_ || other.disk_.chain.empty()) return;
  if (other.files_->start()) {
    const auto own = claim(*other.files_);
    if (own)
      throw Violation("disk-keeps", "node " + std::to_string(id_) + " starts from the disk of node " +
                                        std::to_string(other.id_));
    sometimes<"a node refuses the disk of another one">(own.error().code == ledger::Code::E_CONFIG);
  }
  other.files_->end_process();
}

// Everything whose write returned is there, and at most the one batch of blocks that did not return, whole.
void SimNode::check_kept(const node::Replica::Restored& restored) {
  const auto ends_as_known = [&] {
    return disk_.chain.empty() ? restored.tip.height == 0
                               : restored.tip.hash == disk_.chain.rbegin()->second->frame.hash;
  };
  if (!ends_as_known()) {
    for (const node::BlockWrite& write : torn_) place(write);
  }
  sometimes<"a write that nobody was told of is there">(!torn_.empty() && ends_as_known());
  torn_.clear();
  const consensus::HardState& saved = disk_.hard_state;
  const consensus::HardState& found = restored.hard_state;
  const bool votes_again =
      found.term == saved.term && saved.vote != consensus::kNobody && found.vote != saved.vote;
  const node::Finality::Restored& finality = restored.finality;
  const char* const lost =
      !ends_as_known()                         ? "blocks"
      : found.term < saved.term || votes_again ? "its term or vote"
      : disk_.promise && (!finality.promise || finality.promise->height < disk_.promise->height) ? "a promise"
      : finality.final_checkpoint.height < disk_.final_checkpoint.height ? "a final checkpoint"
                                                                         : nullptr;
  if (lost != nullptr)
    throw Violation("disk-keeps",
                    "node " + std::to_string(id_) + " has lost " + lost + " that it had written");
  disk_.hard_state = found;
  disk_.promise = finality.promise;
  disk_.final_checkpoint = finality.final_checkpoint;
  disk_.handovers = finality.handovers;
}

// As the daemon's housekeeping.
void SimNode::look_at_disk() {
  const bool writable = files_->tick(world_.now_us() / 1000, world_.faults_on());
  if (read_only_ != writable) return;
  read_only_ = !writable;
  sometimes<"a disk is at its reserve">(read_only_);
  sometimes<"a disk has room again">(!read_only_);
  replica_->set_read_only(read_only_);
}

// In the order of the daemon.
Result<void> SimNode::keep(const node::ReplicaEffects& effects) {
  if (!files_) return {};
  return files_->use([&]() -> Result<void> {
    node::ChainStore& store = files_->store();
    Result<void> kept;
    if (effects.save) kept = store.save_hard_state(*effects.save);
    if (kept && effects.standing) kept = store.save_standing(*effects.standing);
    for (const node::FinalCheckpoint& handover : effects.handovers) {
      if (kept) kept = store.save_handover(handover);
    }
    if (kept && effects.agreed_rules) kept = store.save_agreed_rules(*effects.agreed_rules);
    if (kept && effects.finalised) kept = store.save_checkpoints(std::nullopt, effects.finalised);
    return kept;
  });
}

Result<void> SimNode::keep(const node::BlockCheckpoint& promise) {
  if (!files_ || (disk_.promise && promise.height <= disk_.promise->height)) return {};
  return files_->use([&] { return files_->store().save_checkpoints(promise, std::nullopt); });
}

Result<ledger::ExecutedBlock> SimNode::execute(const ledger::Block& block) {
  if (!files_) return ledger_->execute(block);
  return files_->use([&]() -> Result<ledger::ExecutedBlock> {
    auto executed = ledger_->execute(block);
    if (!executed) return executed;
    // Whoever judges the block reads its entries next: what has rotted there is met here.
    auto read = ledger_->index().entries(executed->first, [](std::uint64_t, const auto&) { return false; });
    if (!read) return read.error();
    return executed;
  });
}

Result<void> SimNode::flush() {
  if (!files_) return ledger_->flush();
  if (const std::string broken = files_->broken_bound(ledger_->position().height); !broken.empty())
    throw Violation("bounds", "node " + std::to_string(id_) + " has " + broken);
  return files_->use([&] { return ledger_->flush(); });
}

void SimNode::stop_files() {
  if (ledger_ && world_.random().chance(300'000)) (void)ledger_->flush();
  forget();
  world_.random().chance(300'000) ? files_->end_process() : files_->lose_power();
}

// A storage that fails ends the daemon; somebody starts it again.
void SimNode::end(const ledger::Error& why) {
  // A read in the background may have failed before the disk was healed, and shows with the next write.
  const bool was_healed = life_ > healed_life_;
  if (!files_ || !is_fault_of_disk(why.code) || was_healed)
    throw Violation("storage", "node " + std::to_string(id_) + ": " + why.detail.text());
  sometimes<"a node ends because its disk fails">();
  // RocksDB's messages quote checksums over its random session id.
  world_.trace(id_, "ends", crypto::as_bytes(std::to_string(static_cast<int>(why.code))));
  forget();
  files_->is_dark() && world_.random().chance(500'000) ? files_->lose_power() : files_->end_process();
  world_.saw_end(id_);
}

void SimNode::heal_disk() {
  constexpr int kStartsMax = 3;  // one finds the rot, one makes the state again
  if (!files_) return;
  files_->heal();
  // Only a process that has just begun reads the disk: what LevelDB has in its cache hides rot until later.
  if (alive() && files_->rots()) crash();
  for (int starts = 0; !alive() || !files_->is_readable(); ++starts) {
    if (starts == kStartsMax)
      throw Violation("recovery",
                      "node " + std::to_string(id_) + " does not get rid of rot in state/ or index/");
    if (alive()) crash();
    start();
  }
  healed_life_ = life_;
}

void SimNode::try_start_with_rot() {
  if (!files_) return;
  back_up();
  replace_disk(false);
}

// A bit in chain/ or meta/ has flipped, so an operator puts another disk in. Until then the node does not
// start, or has lost nothing: it never goes on with less than it has written.
void SimNode::replace_files(bool by_empty) {
  files_->rot_chain();
  const auto restored = files_->start();
  // It may have skipped ahead just before it ended.
  const Result<void> taken = restored ? take_skip() : restored.error();
  if (taken) {
    check_kept(*restored);
  } else if (taken.error().code != ledger::Code::E_STORAGE_CORRUPT) {
    throw Violation("recovery", "node " + std::to_string(id_) + ": " + taken.error().detail.text());
  }
  files_->end_process();
  files_->replace(by_empty);
}

}  // namespace circula::sim
