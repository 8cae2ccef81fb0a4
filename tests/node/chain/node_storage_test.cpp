// How a node starts from its directory when something there has rotted.
#include "node/chain/node_storage.h"

#include <gtest/gtest.h>

#include <climits>

#include "crypto/encoding.h"
#include "node/chain/chain_rows.h"
#include "tests/ledger/faulty_disk.h"
#include "tests/ledger/test_chain.h"

namespace circula::node {
namespace {

namespace fs = std::filesystem;

class SmallDisk : public ledger::test::UnsyncedDisk {
 public:
  std::optional<std::uint64_t> free;      // else that of this machine
  std::atomic<int> steps_left = INT_MAX;  // renames and removals, after which all of them fail

  int free_space(const std::string& path, std::uint64_t& free_bytes) override {
    if (!free) return UnsyncedDisk::free_space(path, free_bytes);
    free_bytes = *free;
    return 0;
  }
  int rename(const std::string& from, const std::string& to) override {
    return ends() ? -1 : UnsyncedDisk::rename(from, to);
  }
  int unlink(const std::string& path) override { return ends() ? -1 : UnsyncedDisk::unlink(path); }

 private:
  bool ends() {
    errno = EIO;
    return --steps_left < 0;
  }
};

class NodeStorageTest : public ::testing::Test {
 protected:
  explicit NodeStorageTest(const ledger::testing::TestChain::Options& founded = {}) : chain_(founded) {}

  StartedStorage start(StorageOptions more = {{}, ledger::system_disk(), {}}) {
    return try_to_start(std::move(more)).value();
  }
  ledger::Result<StartedStorage> try_to_start(StorageOptions more) {
    return start_storage(chain_.genesis(), options(std::move(more)));
  }
  StorageOptions options(StorageOptions more) {
    const auto open = [](const std::string&,
                         ledger::StoreOptions options) -> ledger::Result<std::unique_ptr<ledger::Storage>> {
      auto opened = ledger::open_store(std::move(options));
      if (!opened) return opened.error();
      return std::unique_ptr<ledger::Storage>(std::move(*opened));
    };
    return {scratch_.path().string(),    disk_, open, std::move(more.begin), more.skips_ahead,
            std::move(more.told_to_stop)};
  }

  // How often a start that may begin anew does.
  int times_begun() {
    int times = 0;
    StorageOptions begins{{}, disk_, {}};
    begins.begin = [&](const auto&, const auto&) -> ledger::Result<void> {
      ++times;
      return {};
    };
    const auto started = try_to_start(std::move(begins));
    EXPECT_TRUE(started) << started.error().detail;
    return times;
  }

  // What meta/ says, while chain/ is there.
  std::map<Bytes, Bytes> told() {
    std::map<Bytes, Bytes> rows;
    const NodeStorage storage = open_chain(chain_.genesis(), options({{}, disk_, {}})).value();
    EXPECT_TRUE(storage.meta->scan(ledger::KeyRange::all(), ledger::Direction::kForward,
                                   [&](ByteView key, ByteView value) {
                                     rows[Bytes(key.begin(), key.end())] = Bytes(value.begin(), value.end());
                                     return true;
                                   }));
    return rows;
  }

  // The row of an id that was spent and expired long ago; no start reads it, but maybe the last of them.
  static Bytes spent_row(std::uint32_t number) {
    Bytes key{'x'};
    crypto::put_u32be(key, number);
    crypto::put_bytes(key, crypto::sha256(key).view());
    return key;
  }

  void flip_a_bit_of(const Bytes& key) const {
    int found = 0;
    for (const auto& entry : fs::directory_iterator(scratch_.path() / "state")) {
      if (entry.path().extension() != ".sst") continue;
      std::string content = ledger::test::read_text(entry.path());
      const std::size_t at = content.find(crypto::as_text(ByteView(key).last(16)));
      if (at == std::string::npos) continue;
      content[at] = static_cast<char>(content[at] ^ 1);
      ledger::test::write_text(entry.path(), content);
      ++found;
    }
    ASSERT_EQ(found, 1);
  }

  void store_final_blocks(int count) {
    for (int block = 0; block < count; ++block) (void)chain_.execute({});
    const ledger::Position& position = chain_.ledger().position();
    const StartedStorage started = start();
    for (const ledger::Block& block : chain_.blocks())
      ASSERT_TRUE(
          started.storage.store->write({{{}, std::nullopt, {std::make_shared<ledger::Block>(block)}}}));
    ASSERT_TRUE(started.storage.store->save_checkpoints(
        std::nullopt,
        FinalCheckpoint{position.height, position.log.size(), position.log.root(), chain_.final_note()}));
  }

  void give_stores_the_earlier_format() {
    for (const std::string store : {"state", "index"}) {
      ledger::test::write_text(scratch_ / (store + "/VERSION"), "circula directory\nformat 1\nrules 5\n");
      ledger::test::write_text(scratch_ / (store + "/0000000001-0000000009.run"), "uncompressed");
    }
  }

  ledger::testing::TestChain chain_;
  ledger::test::ScratchDirectory scratch_;
  SmallDisk disk_;
};

// What gathers during a sync goes to the disk in one batch. A truncation did not see the blocks before it in
// the same one: the node ended at its next start with blocks that stood on others.
TEST_F(NodeStorageTest, a_truncation_removes_what_the_same_batch_has_put) {
  for (int block = 0; block < 4; ++block) (void)chain_.execute({});
  std::vector<BlockPtr> blocks;
  for (const ledger::Block& block : chain_.blocks()) blocks.push_back(std::make_shared<ledger::Block>(block));
  {
    const StartedStorage started = start();
    ASSERT_TRUE(started.storage.store->write(
        {{{}, std::nullopt, {blocks[0], blocks[1], blocks[2], blocks[3]}}, {{}, 2, {blocks[1]}}}));
    EXPECT_EQ(started.storage.store->last_height().value(), 2U);
  }
  EXPECT_EQ(start().restored.tip.hash, blocks[1]->frame.hash);
}

// Far behind, and with a disk at its reserve: it ended, where it should have gone on as far as it can.
TEST_F(NodeStorageTest, goes_on_with_what_it_has_when_there_is_no_room_to_skip_ahead) {
  (void)chain_.execute({});
  const auto block = std::make_shared<ledger::Block>(chain_.blocks().front());
  ASSERT_TRUE(start().storage.store->write({{{}, std::nullopt, {block}}}));
  StorageOptions full{{}, disk_, {}};
  full.skips_ahead = true;
  int asked = 0;
  full.begin = [&](const auto&, const auto&) -> ledger::Result<void> {
    ++asked;
    return ledger::error(ledger::Code::E_DISK_FULL, "this node's free disk space is below the reserve");
  };
  EXPECT_EQ(start(std::move(full)).restored.tip.hash, block->frame.hash);
  EXPECT_EQ(asked, 1);
}

// A state that is made again from a long chain takes hours: each start began at genesis, held all rows in
// memory until the end, and heard no signal.
TEST_F(NodeStorageTest, goes_on_after_a_stop_with_the_blocks_that_are_not_executed_yet) {
  constexpr int kBlocks = 3;
  store_final_blocks(kBlocks);
  int stops = 0;
  for (;;) {
    StorageOptions stopped{{}, disk_, {}};
    stopped.told_to_stop = [] { return true; };
    const auto started = try_to_start(std::move(stopped));
    if (started) break;
    ASSERT_EQ(started.error().code, ledger::Code::E_UNAVAILABLE) << started.error().detail;
    ASSERT_LE(++stops, kBlocks);
  }
  EXPECT_EQ(stops, kBlocks);
}

TEST_F(NodeStorageTest, rebuilds_stores_of_an_earlier_format_wherever_the_first_attempt_ends) {
  store_final_blocks(3);
  for (int steps = 0;; ++steps) {
    SCOPED_TRACE(steps);
    give_stores_the_earlier_format();
    disk_.steps_left = steps;
    (void)try_to_start({{}, disk_, {}});
    const bool has_ended = disk_.steps_left.exchange(INT_MAX) < 0;
    const StartedStorage started = start();
    EXPECT_EQ(started.restored.executed.height, 3U);
    EXPECT_EQ(started.storage.ledger->state_root(), chain_.ledger().state_root());
    EXPECT_FALSE(fs::exists(scratch_ / "quarantine-state/state/0000000001-0000000009.run"));
    EXPECT_FALSE(fs::exists(scratch_ / "quarantine-state/index/0000000001-0000000009.run"));
    if (has_ended) continue;
    EXPECT_GT(steps, 8);
    break;
  }
}

TEST_F(NodeStorageTest, keeps_stores_of_an_earlier_format_while_it_lacks_the_blocks_to_rebuild_them) {
  store_final_blocks(1);
  for (int block = 0; block < 2; ++block) (void)chain_.execute({});
  ASSERT_TRUE(start().storage.store->begin_at(chain_.blocks().back(), {}, {}));
  give_stores_the_earlier_format();
  const auto before = told();
  EXPECT_EQ(try_to_start({{}, disk_, {}}).error().code, ledger::Code::E_FORMAT_VERSION);
  EXPECT_TRUE(told() == before);
  EXPECT_TRUE(fs::exists(scratch_ / "state/0000000001-0000000009.run"));
}

TEST_F(NodeStorageTest, keeps_stores_of_an_earlier_format_if_an_old_block_is_lost) {
  store_final_blocks(1'010);  // every start reads the newest 1,000
  ledger::WriteBatch lost;
  lost.remove(height_key(3));
  ASSERT_TRUE(start().storage.chain->write(lost));
  give_stores_the_earlier_format();
  EXPECT_EQ(try_to_start({{}, disk_, {}}).error().detail.text(), "block 3 is missing from chain/");
  EXPECT_TRUE(fs::exists(scratch_ / "state/0000000001-0000000009.run"));
}

// There is no block yet: what a beginning has left in state/ is worth nothing.
TEST_F(NodeStorageTest, begins_anew_on_a_state_that_is_corrupt) {
  { (void)start(); }
  ledger::test::write_text(scratch_ / "state/CURRENT", "rotten");
  EXPECT_EQ(times_begun(), 1);
  EXPECT_TRUE(fs::exists(scratch_.path() / "quarantine-state" / "state"));
}

// The volume of chain/ was not mounted: that start ended as it should, and took with it who the members are,
// and where the chain goes on after a snapshot.
TEST_F(NodeStorageTest, forgets_nothing_while_chain_is_not_there) {
  (void)chain_.execute({});
  const ledger::Position& position = chain_.ledger().position();
  const FinalCheckpoint first{1, position.log.size(), position.log.root(), chain_.final_note()};
  ledger::proto::Configuration members = chain_.genesis().configuration();
  *members.add_members() = chain_.member(2, ledger::proto::MEMBER_ROLE_LEARNER, "exchange-2");
  (void)chain_.configure(members);
  (void)chain_.execute({});
  {
    const StartedStorage started = start();
    ChainStore& store = *started.storage.store;
    const auto block = std::make_shared<ledger::Block>(chain_.blocks().front());
    ASSERT_TRUE(store.write({{{}, std::nullopt, {block}}}));
    ASSERT_TRUE(store.save_checkpoints(std::nullopt, first));
    ASSERT_TRUE(store.begin_at(chain_.blocks().back(), {{2, members}}, {}));
  }
  const auto before = told();
  fs::rename(scratch_.path() / "chain", scratch_.path() / "elsewhere");
  StorageOptions begins{{}, disk_, {}};
  begins.begin = [](const auto&, const auto&) { return ledger::Result<void>(); };
  const auto started = try_to_start(std::move(begins));
  ASSERT_FALSE(started);
  EXPECT_EQ(started.error().code, ledger::Code::E_STORAGE_CORRUPT) << started.error().detail;
  fs::remove_all(scratch_.path() / "chain");
  fs::rename(scratch_.path() / "elsewhere", scratch_.path() / "chain");
  EXPECT_TRUE(told() == before);
}

// An operator moved a state/ away that could not be read. It was to be made again from block 1, which a node
// that began with a snapshot does not have yet.
TEST_F(NodeStorageTest, begins_anew_without_a_state_when_its_blocks_are_not_there_either) {
  (void)chain_.execute({});
  (void)chain_.execute({});
  (void)chain_.execute({});
  {
    const StartedStorage started = start();
    ASSERT_TRUE(started.storage.store->begin_at(chain_.blocks().back(), {}, {}));
  }
  EXPECT_EQ(times_begun(), 1);
}

TEST_F(NodeStorageTest, keeps_no_copy_of_a_corrupt_state_without_room_for_it) {
  { (void)start(); }
  for (const bool has_room : {true, false}) {
    if (!has_room) disk_.free = 0;
    ledger::test::write_text(scratch_ / "state/CURRENT", "rotten");
    ASSERT_TRUE(try_to_start({{}, disk_, {}}));
    EXPECT_EQ(fs::exists(scratch_.path() / "quarantine-state"), has_room);
  }
}

// Only a block of state/ that is read at a start was found and made again. With rot in another one the node
// ended at the first read of it, after every start anew.
TEST_F(NodeStorageTest, makes_a_state_again_that_was_found_corrupt_while_the_node_ran) {
  constexpr std::uint32_t kRows = 1'000;  // many pages
  {
    const StartedStorage started = start();
    ledger::WriteBatch batch;
    for (std::uint32_t number = 0; number < kRows; ++number) batch.put(spent_row(number), {});
    ASSERT_TRUE(started.storage.ledger->flush());
    ASSERT_TRUE(started.storage.state->write(batch));
  }
  const Bytes rotten = spent_row(kRows / 2);
  flip_a_bit_of(rotten);
  {
    const StartedStorage started = start();
    const auto row = started.storage.state->get(rotten);
    ASSERT_FALSE(row);
    EXPECT_EQ(row.error().code, ledger::Code::E_STORAGE_CORRUPT);
  }
  const StartedStorage started = start();
  EXPECT_TRUE(started.storage.state->get(rotten));
  EXPECT_EQ(started.restored.executed.height, 0U);
  EXPECT_TRUE(fs::exists(scratch_.path() / "quarantine-state" / "state"));
}

TEST_F(NodeStorageTest, only_a_derived_store_is_rebuilt_when_its_version_file_is_missing) {
  (void)start();
  fs::remove(scratch_ / "state/VERSION");
  (void)start();
  EXPECT_TRUE(fs::exists(scratch_ / "state/VERSION"));
  fs::remove(scratch_ / "chain/VERSION");
  EXPECT_EQ(try_to_start({{}, disk_, {}}).error().code, ledger::Code::E_FORMAT_VERSION);
}

}  // namespace
}  // namespace circula::node
