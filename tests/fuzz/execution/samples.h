// The records of all corpora, indexed as starting points and as sources of field values.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tests/corpus/corpus.h"

namespace circula::ledger::testing {

struct SampleChain {
  Genesis genesis;
  std::vector<BlockPtr> blocks;
};

struct Sample {
  std::size_t chain, block;
  const SignedRecord* record;
};

struct Samples {
  std::vector<SampleChain> chains;
  std::map<std::string, std::vector<Sample>> accepted, rejected;  // by operation; at most one in each block
  // The distinct values of each message type in those records, serialised.
  std::map<const google::protobuf::Descriptor*, std::vector<std::string>> messages;
};

[[nodiscard]] Samples load_samples();

}  // namespace circula::ledger::testing
