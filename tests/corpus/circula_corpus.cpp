// circula-corpus RULES FOLDER FILE: makes the corpus of one rules version from exported chains.
//
// Executes the chains in FOLDER, chooses prefixes that together cover every case (coverage.h) that any of them covers
// under these rules, and writes them to FILE with the result of each block. Chains that fail the audit are left out,
// since no node would accept them. The output is deterministic. README.md explains how to fill the folder.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "ledger/audit/audit.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "ledger/proof/chain_file.h"
#include "tests/corpus/corpus.h"

namespace circula::corpus {
namespace {

constexpr std::uintmax_t kFileBytesMax = 400'000;  // larger chains take long and are never chosen

struct Candidate {
  std::string path;
  Chain chain;
  std::vector<std::set<std::string>> shown;  // by each block that the chain had not shown before
};

std::string text_of(ledger::ByteView bytes) { return std::string(crypto::as_text(bytes)); }

// The rules of the block's configuration, or 1 if it has none.
std::uint32_t rules_set_by(const ledger::Bytes& stored, const ledger::Digest& chain_id) {
  const ledger::Bytes configuration = ledger::decode_block(stored, chain_id).value().frame.configuration;
  return ledger::rules_of(ledger::parse_canonical<ledger::proto::Configuration>(configuration).value());
}

// Much quicker than executing the chain.
bool reaches_rules(const std::string& path, std::uint32_t rules) {
  const auto file = ledger::ChainFileReader::open(path).value();
  const auto genesis = ledger::Genesis::decode(file->genesis().genesis).value();
  if (ledger::rules_of(genesis.configuration()) == rules) return true;
  while (const auto stored = file->next().value()) {
    if (rules_set_by(*stored, genesis.chain_id()) == rules) return true;
  }
  return false;
}

Candidate execute(const std::string& path, std::uint32_t rules) {
  const auto file = ledger::ChainFileReader::open(path).value();
  Candidate candidate{path, {file->genesis(), {}}, {}};
  Execution execution(file->genesis());
  const ledger::Digest chain_id = ledger::Genesis::decode(file->genesis().genesis).value().chain_id();
  Cases before;
  while (const auto stored = file->next().value()) {
    if (rules_set_by(*stored, chain_id) > ledger::kNewestRules) break;  // some tests add their own rules
    candidate.chain.blocks.push_back(execution.execute(text_of(*stored)));
    std::set<std::string>& news = candidate.shown.emplace_back();
    std::set_difference(execution.covered(rules).begin(), execution.covered(rules).end(), before.begin(),
                        before.end(), std::inserter(news, news.end()));
    before.insert(news.begin(), news.end());
  }
  return candidate;
}

std::vector<Candidate> read_folder(const std::string& folder, std::uint32_t rules) {
  std::set<std::string> paths;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) paths.insert(entry.path());
  std::vector<Candidate> candidates;
  for (const std::string& path : paths) {
    if (std::filesystem::file_size(path) <= kFileBytesMax && reaches_rules(path, rules))
      candidates.push_back(execute(path, rules));
  }
  return candidates;
}

// The first blocks of a chain, and how much they add for each byte that they take.
struct Beginning {
  const Candidate* of = nullptr;
  std::size_t blocks = 0;
  double worth = 0;
};

// What the chosen chains show and hold so far.
class Chosen {
 public:
  [[nodiscard]] Beginning best_of(const Candidate& candidate) const {
    Beginning best;
    const ledger::Bytes& genesis = candidate.chain.genesis.genesis;
    std::size_t bytes = genesis_.contains(genesis) ? 1 : genesis.size();
    std::size_t news = 0;
    for (std::size_t block = 0; block < candidate.shown.size(); ++block) {
      const proto::ExecutedBlock& executed = candidate.chain.blocks[block];
      if (!blocks_.contains(executed.stored())) bytes += executed.ByteSizeLong();
      for (const std::string& words : candidate.shown[block]) news += shown_.contains(words) ? 0 : 1;
      const double worth = static_cast<double>(news) / static_cast<double>(bytes);
      if (worth > best.worth) best = {&candidate, block + 1, worth};
    }
    return best;
  }
  void add(const Beginning& beginning) {
    genesis_.insert(beginning.of->chain.genesis.genesis);
    for (std::size_t block = 0; block < beginning.blocks; ++block) {
      blocks_.insert(beginning.of->chain.blocks[block].stored());
      shown_.insert(beginning.of->shown[block].begin(), beginning.of->shown[block].end());
    }
  }

 private:
  std::set<std::string> shown_;
  std::set<ledger::Bytes> genesis_;
  std::set<std::string> blocks_;
};

// Tests plant faults on purpose, but a finding on an honest chain is a bug in the audit: so each is printed.
bool passes_audit(const Candidate& candidate, const Chain& chain) {
  ChainBlocks blocks(chain);
  const auto report = ledger::audit_chain({chain.genesis, blocks, ""});
  if (report && report->good()) return true;
  const std::string reason = report ? report->findings.kept().at(0).text : report.error().detail.text();
  std::printf("left out %s: %s\n", candidate.path.c_str(), reason.c_str());
  return false;
}

std::vector<Chain> choose(std::vector<Candidate> candidates) {
  Chosen chosen;
  std::vector<Chain> chains;
  for (;;) {
    Beginning best;
    for (const Candidate& candidate : candidates) {
      const Beginning one = chosen.best_of(candidate);
      if (one.worth > best.worth) best = one;
    }
    if (best.of == nullptr) return chains;
    Chain chain = best.of->chain;
    chain.blocks.resize(best.blocks);
    if (passes_audit(*best.of, chain)) {
      chosen.add(best);
      chains.push_back(std::move(chain));
    } else {
      candidates.erase(candidates.begin() + (best.of - candidates.data()));
    }
  }
}

// Chains that begin alike stand beside each other.
proto::Corpus pack(std::vector<Chain> chains) {
  const auto order = [](const Chain& chain) {
    std::vector<std::string> stored;
    for (const proto::ExecutedBlock& block : chain.blocks) stored.push_back(block.stored());
    return std::pair(chain.genesis.genesis, stored);
  };
  std::sort(chains.begin(), chains.end(),
            [&](const Chain& one, const Chain& other) { return order(one) < order(other); });
  proto::Corpus corpus;
  Chain before;
  for (const Chain& chain : chains) {
    proto::Chain& packed = *corpus.add_chains();
    auto own = chain.blocks.begin();
    if (chain.genesis.genesis == before.genesis.genesis) {
      const auto same = [](const auto& one, const auto& other) { return one.stored() == other.stored(); };
      own = std::mismatch(own, chain.blocks.end(), before.blocks.begin(), before.blocks.end(), same).first;
    } else {
      packed.set_genesis(text_of(chain.genesis.genesis));
      for (const auto& [key, signature] : chain.genesis.signatures)
        packed.add_founders(std::string(key.text()) + std::string(signature.text()));
    }
    packed.set_shared(static_cast<std::uint32_t>(own - chain.blocks.begin()));
    packed.mutable_blocks()->Add(own, chain.blocks.end());
    before = chain;
  }
  return corpus;
}

int run(std::uint32_t rules, const std::string& folder, const std::string& path) {
  const proto::Corpus corpus = pack(choose(read_folder(folder, rules)));
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  if (!corpus.SerializeToOstream(&file) || !file.flush()) {
    std::fprintf(stderr, "cannot write %s\n", path.c_str());
    return 1;
  }
  int blocks = 0;
  for (const proto::Chain& chain : corpus.chains()) blocks += chain.blocks_size();
  std::printf("%d chains, %d blocks, %zu bytes\n", corpus.chains_size(), blocks, corpus.ByteSizeLong());
  return 0;
}

}  // namespace
}  // namespace circula::corpus

int main(int argc, char** argv) {
  const auto rules = circula::crypto::u64_from_decimal(argc == 4 ? argv[1] : "");
  if (!rules || !circula::crypto::init()) {
    std::fprintf(stderr, "usage: circula-corpus RULES FOLDER FILE\n");
    return 2;
  }
  return circula::corpus::run(static_cast<std::uint32_t>(*rules), argv[2], argv[3]);
}
