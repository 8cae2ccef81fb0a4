// Readers of a ledger that executes blocks at the same time.
#include <gtest/gtest.h>

#include <thread>
#include <utility>

#include "ledger/assets/registered.h"
#include "tests/ledger/asset_records.h"
#include "tests/ledger/counted_reads.h"

namespace circula::ledger::testing {
namespace {

class ConcurrentReaders : public ::testing::Test {
 protected:
  using Versions = std::map<SubjectKey, std::uint64_t>;

  // A block that registers new assets and opens the notice of the previous block's. Returns the last new asset.
  SubjectKey add_block(int assets) {
    std::vector<EnvelopePtr> bodies;
    for (const ShortId& asset : std::exchange(applied_, {}))
      bodies.push_back(chain_.envelope({spec("registrar.cdo", kCertify, notice_body(asset), {"registrar"})}));
    for (int count = 0; count < assets; ++count) {
      const std::string title = "Data " + std::to_string(++titles_);
      bodies.push_back(chain_.envelope({spec("provider.cdo", kAssetRegister, asset_body(title))}));
      applied_.push_back(ShortId::from(bodies.back()->records()[0].id.view().first(ShortId::kSize)));
    }
    const ExecutedBlock executed = chain_.execute(bodies);
    for (const RecordOutcome& outcome : executed.outcomes) require_ok(outcome.error);
    return asset_key(applied_.back());
  }

  static Versions versions_in(const Result<Subjects>& page) {
    Versions versions;
    for (const auto& [key, subject] : page.value()) versions[key] = subject.count();
    return versions;
  }

  // The same page, read key by key from the idle chain.
  Versions expected(const SubjectKey& after, std::size_t limit) {
    Versions versions;
    const auto keys = chain_.ledger().index().subjects("asset/", after, limit).value();
    for (const SubjectKey& key : keys) versions[key] = chain_.ledger().subject(key).value().value().count();
    return versions;
  }

  TestChain chain_;

 private:
  std::vector<ShortId> applied_;
  int titles_ = 0;
};

TEST_F(ConcurrentReaders, get_a_page_of_one_height_whenever_a_block_arrives) {
  constexpr std::size_t kLimit = 6;
  add_block(10);
  const SubjectKey after = expected({}, 2).rbegin()->first;
  add_block(10);
  for (std::size_t read = 1; read <= kLimit; ++read) {
    MemoryStorage stored, index;
    CountedReads state(stored);
    const auto ledger = Ledger::open(chain_.genesis(), state, index).value();
    ASSERT_TRUE(ledger->execute(chain_.blocks()[0]));
    ASSERT_TRUE(ledger->flush());
    state.gets = 0;
    state.before_get = [&] {
      if (state.gets == read) (void)ledger->execute(chain_.blocks()[1]).value();
    };
    EXPECT_EQ(versions_in(ledger->subjects("asset/", after, kLimit)), expected(after, kLimit))
        << "read " << read;
  }
}

// As after a crash between the two halves of a flush.
TEST_F(ConcurrentReaders, get_a_full_page_while_the_index_is_ahead_of_the_state) {
  add_block(5);
  const Versions before = expected({}, 4);
  MemoryStorage state, unused_index;
  ASSERT_TRUE(chain_.replay(state, unused_index)->flush());
  add_block(20);
  chain_.reopen();
  const auto restarted = Ledger::open(chain_.genesis(), state, chain_.index()).value();
  EXPECT_EQ(versions_in(restarted->subjects("asset/", {}, 4)), before);
}

TEST_F(ConcurrentReaders, get_the_error_of_a_failed_read) {
  add_block(2);
  MemoryStorage state, index;
  const auto ledger = chain_.replay(state, index);
  ASSERT_TRUE(ledger->flush());
  state.fail(error(Code::E_STORAGE_CORRUPT, "a flipped bit"));
  const auto page = ledger->subjects("asset/", {}, 2);
  ASSERT_FALSE(page);
  EXPECT_EQ(page.error().code, Code::E_STORAGE_CORRUPT);
}

TEST_F(ConcurrentReaders, find_each_subject_as_soon_as_the_index_has_its_block) {
  std::vector<SubjectKey> created;  // one subject of each block
  while (created.size() < 40) created.push_back(add_block(25));
  MemoryStorage state, index;
  const auto ledger = Ledger::open(chain_.genesis(), state, index).value();
  const std::jthread executor([&] {
    for (const Block& block : chain_.blocks()) (void)ledger->execute(block).value();
  });
  for (std::size_t block = 0; block < created.size(); ++block) {
    while (ledger->index().height().value().value() <= block) std::this_thread::yield();
    EXPECT_TRUE(ledger->subject(created[block]).value()) << "block " << block + 1;
  }
}

}  // namespace
}  // namespace circula::ledger::testing
