// The chain of a node that orders alone, in this process: its blocks are executed as any node does it, and kept
// where the node will look for them.
//
// Whatever goes wrong is thrown as std::logic_error. Thread rule: one thread; the stores have others.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/chain/node_files.h"
#include "node/chain/node_storage.h"

namespace circula::bench {

// What it took so far, in microseconds of processor time.
struct ExecutionCost {
  double executing_us = 0;
  double flushing_us = 0;    // in a node, of a thread beside the one that executes
  double background_us = 0;  // the stores' threads
  double longest_us = 0;     // that a block kept the others waiting, since the last time somebody asked
  std::uint64_t bytes_written = 0;
};

class GrownChain {
 public:
  // Without its blocks the state can be measured, and no node starts from it.
  enum class Blocks : std::uint8_t { kKept, kDropped };
  // Continues what is in the directory. `genesis` and `keys`, those of node 1, must outlive it.
  GrownChain(const ledger::Genesis& genesis, const node::NodeKeys& keys, const std::string& directory,
             Blocks blocks);

  // One block; each record must come to E_OK.
  void add(std::vector<ledger::Bytes> envelopes, std::uint64_t time_ms);
  // Whatever is in memory.
  void flush();
  // The newest block becomes final, by the word of these nodes, and the disk has everything.
  void finish(const std::vector<const crypto::SigningKey*>& cosigners);

  [[nodiscard]] ExecutionCost cost();
  [[nodiscard]] const ledger::Ledger& ledger() const { return *storage_.ledger; }

 private:
  void execute(const ledger::BlockPtr& block);
  [[nodiscard]] ledger::BlockPtr order(std::vector<ledger::Bytes> envelopes, std::uint64_t time_ms) const;

  const ledger::Genesis& genesis_;
  const node::NodeKeys& keys_;
  Blocks blocks_;
  std::vector<const ledger::DiskStorage*> stores_;
  node::NodeStorage storage_;
  std::vector<ledger::BlockPtr> unwritten_;
  std::uint64_t term_ = 0;
  std::uint64_t flushed_at_ms_ = 0;
  double executing_us_ = 0, flushing_us_ = 0, longest_us_ = 0;
  double all_threads_us_, this_thread_us_;  // when it began
};

}  // namespace circula::bench
