#include "tests/corpus/corpus.h"

#include <fstream>
#include <stdexcept>

#include "crypto/encoding.h"

namespace circula::corpus {

using ledger::Bytes;

namespace {

Bytes bytes_of(const std::string& text) {
  const auto view = crypto::as_bytes(text);
  return {view.begin(), view.end()};
}

ledger::GenesisFile genesis_of(const proto::Chain& chain) {
  ledger::GenesisFile file{bytes_of(chain.genesis()), {}};
  for (const std::string& founder : chain.founders()) {
    const auto bytes = crypto::as_bytes(founder);
    file.signatures[ledger::PublicKey::from(bytes.first(ledger::PublicKey::kSize))] =
        ledger::Signature::from(bytes.subspan(ledger::PublicKey::kSize));
  }
  return file;
}

}  // namespace

std::vector<Chain> read_corpus(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  proto::Corpus corpus;
  if (!file || !corpus.ParseFromIstream(&file)) throw std::runtime_error("cannot read the corpus " + path);
  std::vector<Chain> chains;
  for (const proto::Chain& packed : corpus.chains()) {
    Chain chain;
    chain.genesis = packed.genesis().empty() ? chains.back().genesis : genesis_of(packed);
    if (packed.shared() > 0) {
      const auto& before = chains.back().blocks;
      chain.blocks.assign(before.begin(), before.begin() + packed.shared());
    }
    chain.blocks.insert(chain.blocks.end(), packed.blocks().begin(), packed.blocks().end());
    chains.push_back(std::move(chain));
  }
  return chains;
}

ledger::Result<std::optional<Bytes>> ChainBlocks::next() {
  if (at_ == chain_.blocks.size()) return std::optional<Bytes>();
  return std::optional(bytes_of(chain_.blocks[at_++].stored()));
}

Execution::Execution(const ledger::GenesisFile& genesis)
    : genesis_(ledger::Genesis::decode(genesis.genesis).value()),
      ledger_(ledger::Ledger::open(genesis_, state_, index_).value()) {
  covered_[ledger_->rules().number()] = cases_of_genesis(*ledger_);
}

proto::ExecutedBlock Execution::execute(const std::string& stored) {
  const auto block = ledger::decode_block(crypto::as_bytes(stored), genesis_.chain_id()).value();
  const auto executed = ledger_->execute(block).value();
  covered_[ledger_->rules().number()].merge(cases_of(*ledger_, block, executed));

  proto::ExecutedBlock result;
  result.set_stored(stored);
  for (const ledger::RecordOutcome& outcome : executed.outcomes) {
    result.add_outcomes(static_cast<std::uint32_t>(outcome.error.code));
    if (!outcome.error.detail.empty()) rejections_.push_back(outcome.error.detail);
  }
  result.set_state_root(std::string(executed.state_root.text()));
  result.set_log_size(executed.log_size);
  result.set_log_root(std::string(executed.log_root.text()));
  return result;
}

}  // namespace circula::corpus
