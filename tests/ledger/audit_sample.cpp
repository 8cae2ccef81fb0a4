#include "tests/ledger/audit_sample.h"

#include <gtest/gtest.h>

#include <set>

#include "crypto/encoding.h"
#include "ledger/members/identity.pb.h"
#include "ledger/proof/chain_file.h"
#include "ledger/storage/open_store.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {
namespace {

// Blocks of a given list, and what a node stored about them.
class ListedChain final : public ChainSource {
 public:
  explicit ListedChain(const std::vector<Bytes>& blocks) : blocks_(blocks) {}
  Result<std::optional<Bytes>> next() override {
    if (at_ == blocks_.size()) return std::optional<Bytes>();
    return std::optional(blocks_[at_++]);
  }

 private:
  const std::vector<Bytes>& blocks_;
  std::size_t at_ = 0;
};

}  // namespace

Result<AuditReport> audit_of(TestChain& chain) {
  MemoryStorage state, rows;
  if (auto flushed = chain.replay(state, rows)->flush(); !flushed) return flushed.error();
  std::vector<Bytes> blocks;
  for (const Block& block : chain.blocks()) blocks.push_back(encode_block(block));
  const GenesisFile genesis = chain.genesis_file();
  ListedChain listed(blocks);
  const LogIndex index(rows);
  AuditOptions options;
  options.rules = &chain.book();
  // As on a long chain, no rule finds earlier blocks or its own facts in memory.
  options.limits.batch_bytes = options.limits.table_rows = options.limits.part_rows = 0;
  return audit_chain({genesis, listed, chain.final_note(), &state, &index, &rows}, options);
}

Result<AuditReport> audit_of(TestChain& chain, std::size_t blocks, AuditOptions options) {
  struct FirstBlocks final : ChainSource {
    explicit FirstBlocks(std::span<const Block> first) : all(first) {}
    Result<std::optional<Bytes>> next() override { return go_to(height + 1); }
    Result<std::optional<Bytes>> go_to(std::uint64_t wanted) override {
      height = wanted;
      return height > all.size() ? std::nullopt : std::optional(encode_block(all[height - 1]));
    }
    std::span<const Block> all;
    std::uint64_t height = 0;
  } source(std::span(chain.blocks()).first(blocks));
  options.rules = &chain.book();
  return audit_chain({chain.genesis_file(), source, ""}, options);
}

std::string findings_in(TestChain& chain) {
  const auto report = audit_of(chain);
  if (!report) return report.error().detail.text();
  std::string out;
  for (const AuditFinding& finding : report->findings.kept())
    out += finding.rule + ", block " + std::to_string(finding.height) + ": " + finding.text + "\n";
  return out;
}

AuditSample::AuditSample(unsigned count, const TestChain::Options& options) : chain(options) {
  genesis = chain.genesis_file();
  for (unsigned n = 0; n < count; ++n) {
    chain.advance_ms(1000);
    chain.execute({chain.envelope({rename("buyer", n), rename("provider", n)}),
                   chain.envelope({spec("nobody", kOrg, proto::Org())})});
  }
  EXPECT_TRUE(chain.ledger().flush());
  for (const Block& block : chain.blocks()) blocks.push_back(encode_block(block));
  note = chain.final_note();
}

RecordSpec AuditSample::rename(const std::string& organisation, unsigned n) {
  proto::Org body;
  body.mutable_update()->set_oid(chain.oid(organisation));
  body.mutable_update()->mutable_profile()->set_name(organisation + " " + std::to_string(n));
  return spec(organisation, kOrg, body);
}

Result<AuditReport> AuditSample::audit(const AuditOptions& options) {
  ListedChain listed(blocks);
  const LogIndex index(chain.index());
  return audit_chain({genesis, listed, note, &chain.state(), &index, &chain.index()}, options);
}

std::string AuditSample::findings(const AuditOptions& options) {
  auto report = audit(options);
  if (!report) return std::string(name(report.error().code));
  std::set<std::string> rules;
  for (const AuditFinding& finding : report->findings.kept()) rules.insert(finding.rule);
  std::string out;
  for (const std::string& rule : rules) out += (out.empty() ? "" : " ") + rule;
  return out.empty() ? "none" : out;
}

void AuditSample::store(const std::string& directory) const {
  const auto open = [&](const char* name, Instance instance) {
    StoreOptions options;
    options.instance = instance;
    options.directory = directory + "/" + name;
    auto opened = open_store(options);
    EXPECT_TRUE(opened) << opened.error().detail;
    return std::move(*opened);
  };
  auto kept = open("chain", Instance::kChain);
  for (std::uint64_t height = 1; height <= blocks.size(); ++height) {
    WriteBatch batch;
    batch.put(chain_key(height), blocks[height - 1]);
    ASSERT_TRUE(kept->write(batch));
  }
  WriteBatch final_note;
  final_note.put(final_note_key(), crypto::as_bytes(note));
  ASSERT_TRUE(open("meta", Instance::kMeta)->write(final_note));
  auto state = open("state", Instance::kState);
  auto index = open("index", Instance::kIndex);
  ASSERT_TRUE(chain.replay(*state, *index)->flush());
}

}  // namespace circula::ledger::testing
