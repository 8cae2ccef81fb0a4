#include "tests/bench/grown_chain.h"

#include <algorithm>
#include <ctime>
#include <numeric>
#include <stdexcept>
#include <utility>

#include "crypto/checkpoint.h"
#include "ledger/proof/trust_policy.h"
#include "node/runtime/clock.h"

namespace circula::bench {
namespace {

constexpr std::uint64_t kFlushMs = 1'000;  // as a node does

double processor_us(clockid_t clock) {
  timespec time{};
  clock_gettime(clock, &time);
  return static_cast<double>(time.tv_sec) * 1e6 + static_cast<double>(time.tv_nsec) / 1e3;
}

// Adds to `total` what this thread works until the end of the scope.
class Timed {
 public:
  explicit Timed(double& total) : total_(total), began_us_(processor_us(CLOCK_THREAD_CPUTIME_ID)) {}
  ~Timed() { total_ += processor_us(CLOCK_THREAD_CPUTIME_ID) - began_us_; }
  Timed(const Timed&) = delete;
  Timed& operator=(const Timed&) = delete;

 private:
  double& total_;
  double began_us_;
};

void require(const ledger::Result<void>& done) { done.value(); }

}  // namespace

GrownChain::GrownChain(const ledger::Genesis& genesis, const node::NodeKeys& keys,
                       const std::string& directory, Blocks blocks)
    : genesis_(genesis),
      keys_(keys),
      blocks_(blocks),
      all_threads_us_(processor_us(CLOCK_PROCESS_CPUTIME_ID)),
      this_thread_us_(processor_us(CLOCK_THREAD_CPUTIME_ID)) {
  const auto open = [this](const std::string&, ledger::StoreOptions options) {
    auto opened = ledger::open_store(std::move(options));
    if (!opened) return ledger::Result<std::unique_ptr<ledger::Storage>>(opened.error());
    stores_.push_back(opened->get());
    return ledger::Result<std::unique_ptr<ledger::Storage>>(std::move(*opened));
  };
  storage_ =
      std::move(node::start_storage(genesis, {directory, ledger::system_disk(), open}).value().storage);
  term_ = ledger().position().term + 1;
}

ledger::BlockPtr GrownChain::order(std::vector<ledger::Bytes> envelopes, std::uint64_t time_ms) const {
  const ledger::Position& parent = ledger().position();
  auto block = std::make_shared<ledger::Block>();
  std::vector<crypto::Digest> hashes;
  for (ledger::Bytes& bytes : envelopes) {
    block->bodies.push_back(ledger::Envelope::decode(std::move(bytes), genesis_.chain_id()).value());
    hashes.push_back(block->bodies.back()->body_hash());
  }
  ledger::BlockHeader header;
  header.height = parent.height + 1;
  header.term = term_;
  header.parent = parent.block_hash;
  header.time_ms = ledger::block_time_ms(genesis_.message().clock(), parent.time_ms, time_ms, block->bodies);
  header.proposer = 1;
  block->frame = ledger::make_frame(header, hashes, {}, genesis_.chain_id(), keys_.node);
  return block;
}

void GrownChain::execute(const ledger::BlockPtr& block) {
  const Timed timed(executing_us_);
  const ledger::ExecutedBlock executed = storage_.ledger->execute(*block).value();
  (void)storage_.ledger->next_due_ms().value();  // each block asks for it
  for (const ledger::RecordOutcome& outcome : executed.outcomes) {
    if (outcome.error.code != ledger::Code::E_OK)
      throw std::logic_error(std::string(ledger::name(outcome.error.code)) + ": " +
                             outcome.error.detail.text());
  }
}

void GrownChain::add(std::vector<ledger::Bytes> envelopes, std::uint64_t time_ms) {
  const ledger::BlockPtr block = order(std::move(envelopes), time_ms);
  const double before_us = executing_us_;
  execute(block);
  if (blocks_ == Blocks::kKept) unwritten_.push_back(block);
  if (node::wall_ms() >= flushed_at_ms_ + kFlushMs ||
      storage_.ledger->pending_bytes() >= ledger::Ledger::kFlushBytes) {
    flushed_at_ms_ = node::wall_ms();
    flush();
  }
  longest_us_ = std::max(longest_us_, executing_us_ - before_us);
}

// The blocks first: what state/ has executed must be in chain/.
void GrownChain::flush() {
  if (!unwritten_.empty()) require(storage_.store->write({{{}, {}, std::move(unwritten_)}}));
  unwritten_.clear();
  {
    const Timed timed(executing_us_);
    require(storage_.ledger->set_aside());
  }
  const Timed timed(flushing_us_);
  require(storage_.ledger->write_aside());
}

void GrownChain::finish(const std::vector<const crypto::SigningKey*>& cosigners) {
  flush();
  const ledger::Position& tip = ledger().position();
  const std::string& origin = genesis_.message().origin();
  crypto::Note note{crypto::Checkpoint{origin, tip.log.size(), tip.log.root(), {}}.format(), {}};
  note.signatures.push_back(crypto::sign_note(note.text, origin, keys_.log));
  for (std::size_t at = 0; at < cosigners.size(); ++at) {
    const auto id = static_cast<std::uint32_t>(at + 1);
    note.signatures.push_back(crypto::cosign_note(note.text, ledger::cosigner_name(origin, id),
                                                  *cosigners[at], tip.time_ms / 1000));
  }
  require(storage_.store->save_hard_state({{tip.term}, consensus::kNobody}));
  require(storage_.store->save_checkpoints(
      node::BlockCheckpoint{tip.height, tip.log.size(), tip.log.root()},
      node::FinalCheckpoint{tip.height, tip.log.size(), tip.log.root(), note.format()}));
}

ExecutionCost GrownChain::cost() {
  const double others_us = processor_us(CLOCK_PROCESS_CPUTIME_ID) - all_threads_us_ -
                           (processor_us(CLOCK_THREAD_CPUTIME_ID) - this_thread_us_);
  const std::uint64_t written =
      std::accumulate(stores_.begin(), stores_.end(), std::uint64_t{0},
                      [](std::uint64_t sum, const auto* store) { return sum + store->bytes_written(); });
  return {executing_us_, flushing_us_, others_us, std::exchange(longest_us_, 0), written};
}

}  // namespace circula::bench
