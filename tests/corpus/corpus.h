// Chains that a released program executed, and the same executed by this build.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "ledger/format/genesis_file.h"
#include "ledger/ledger.h"
#include "ledger/proof/chain_source.h"
#include "ledger/storage/memory_storage.h"
#include "tests/corpus/coverage.h"
#include "tests/corpus/proto/corpus.pb.h"

namespace circula::corpus {

struct Chain {
  ledger::GenesisFile genesis;
  std::vector<proto::ExecutedBlock> blocks;
};

[[nodiscard]] std::vector<Chain> read_corpus(const std::string& path);

// Its blocks, for whoever reads a chain from its beginning.
class ChainBlocks final : public ledger::ChainSource {
 public:
  explicit ChainBlocks(const Chain& chain) : chain_(chain) {}
  [[nodiscard]] ledger::Result<std::optional<ledger::Bytes>> next() override;

 private:
  const Chain& chain_;
  std::size_t at_ = 0;
};

// Executes a chain from genesis on. What the ledger cannot execute throws.
class Execution {
 public:
  explicit Execution(const ledger::GenesisFile& genesis);

  [[nodiscard]] proto::ExecutedBlock execute(const std::string& stored);
  // The cases that the chain has exercised so far, while these rules were in force.
  [[nodiscard]] const Cases& covered(std::uint32_t rules) { return covered_[rules]; }
  // The error messages of the records rejected so far.
  [[nodiscard]] const std::vector<UserMessage>& rejections() const { return rejections_; }

 private:
  ledger::Genesis genesis_;
  ledger::MemoryStorage state_;
  ledger::MemoryStorage index_;
  std::unique_ptr<ledger::Ledger> ledger_;
  std::map<std::uint32_t, Cases> covered_;
  std::vector<UserMessage> rejections_;
};

}  // namespace circula::corpus
