#include "tests/fuzz/execution/samples.h"

#include <set>

#include "crypto/encoding.h"
#include "tests/corpus/released_rules.h"
#include "tests/search/extremes.h"
#include "tests/search/record_operations.h"

namespace circula::ledger::testing {
namespace {

void add_messages(const proto::Record& record, Samples& samples) {
  const auto body = parse_body(record);
  for (const BodyField& field : fields_of(*body)) {
    if (field.descriptor->index() == 0)
      samples.messages[field.message->GetDescriptor()].push_back(field.message->SerializeAsString());
  }
}

// Indexes the last block of the last chain.
void add_samples(const corpus::proto::ExecutedBlock& executed, Samples& samples) {
  const auto& blocks = samples.chains.back().blocks;
  std::set<std::pair<std::string, bool>> seen;
  int position = 0;
  for (const EnvelopePtr& body : blocks.back()->bodies) {
    for (const SignedRecord& record : body->records()) {
      const bool accepted = executed.outcomes(position++) == static_cast<std::uint32_t>(Code::E_OK);
      const std::string operation = operation_of(record.fields);
      if (operation.empty() || !seen.emplace(operation, accepted).second) continue;
      (accepted ? samples.accepted : samples.rejected)[operation].push_back(
          {samples.chains.size() - 1, blocks.size() - 1, &record});
      if (accepted) add_messages(record.fields, samples);
    }
  }
}

}  // namespace

Samples load_samples() {
  Samples samples;
  std::map<std::string, BlockPtr> decoded;  // by log root, because chains share their first blocks
  for (const std::uint32_t rules : corpus::kReleasedVersions) {
    Bytes last_genesis;
    for (const corpus::Chain& chain : corpus::read_corpus(corpus::corpus_file(rules))) {
      const bool is_same = std::exchange(last_genesis, chain.genesis.genesis) == chain.genesis.genesis;
      samples.chains.push_back(
          {is_same ? samples.chains.back().genesis : Genesis::decode(last_genesis).value(), {}});
      SampleChain& added = samples.chains.back();
      for (const corpus::proto::ExecutedBlock& executed : chain.blocks) {
        const auto [block, is_new] = decoded.try_emplace(executed.log_root());
        if (is_new)
          block->second = std::make_shared<Block>(
              decode_block(crypto::as_bytes(executed.stored()), added.genesis.chain_id()).value());
        added.blocks.push_back(block->second);
        if (is_new) add_samples(executed, samples);
      }
    }
  }
  for (auto& [type, values] : samples.messages) {
    std::ranges::sort(values);
    values.erase(std::unique(values.begin(), values.end()), values.end());
  }
  return samples;
}

}  // namespace circula::ledger::testing
