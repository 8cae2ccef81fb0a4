#include "node/chain/chain_scrub.h"

#include <gtest/gtest.h>

#include "ledger/storage/memory_storage.h"
#include "ledger/storage/open_store.h"
#include "node/chain/chain_rows.h"
#include "tests/ledger/faulty_disk.h"

namespace circula::node {
namespace {

// 10 blocks of 1,000 bytes in one LevelDB table, which is not open yet.
class Scrub : public ::testing::Test {
 protected:
  Scrub() {
    reopen();
    ledger::WriteBatch blocks;
    for (std::uint64_t height = 1; height <= 10; ++height)
      blocks.put(height_key(height), crypto::Bytes(1'000, 7));
    EXPECT_TRUE(chain->write(blocks));
    reopen();  // writes the table
    reopen();
    for (const auto& file : std::filesystem::directory_iterator(scratch / "chain")) {
      if (file.path().extension() == ".ldb") table = file.path();
    }
  }
  void reopen() {
    chain.reset();
    ledger::StoreOptions options;
    options.instance = ledger::Instance::kChain;
    options.directory = scratch / "chain";
    options.disk = &disk;
    options.on_read_failure = [this](const ledger::Error& failure) {
      damage.report(ledger::Instance::kChain, failure);
    };
    chain = ledger::open_store(std::move(options)).value();
  }
  void flip_a_bit() const {
    std::string content = ledger::test::read_text(table);
    content[5'000] ^= 1;
    ledger::test::write_text(table, content);
  }

  ledger::test::ScratchDirectory scratch;
  ledger::test::UnsyncedDisk disk;
  StorageDamage damage{scratch / "damage"};
  std::unique_ptr<ledger::Storage> chain;
  ledger::MemoryStorage meta;
  std::filesystem::path table;
};

TEST_F(Scrub, keeps_to_its_rate_even_when_a_block_exceeds_one_step) {
  for (const auto& [rate, expected] : {std::pair{3'000U, "3 6 9 10 10 "}, {500U, "1 1 2 2 3 "}}) {
    ChainScrub scrub(*chain, meta, damage, rate);
    std::string heights;
    for (int step = 0; step < 5; ++step) {
      scrub.step(10);
      heights += std::to_string(scrub.height()) + " ";
    }
    EXPECT_EQ(heights, expected);
  }
  EXPECT_FALSE(damage.is_chain_damaged());
}

TEST_F(Scrub, finds_a_flipped_bit_in_the_next_pass_and_the_finding_survives_a_restart) {
  ChainScrub scrub(*chain, meta, damage, 10'000);
  scrub.step(10);
  flip_a_bit();
  for (std::uint64_t step = 0; step < ChainScrub::kPauseSteps; ++step) scrub.step(10);
  EXPECT_FALSE(damage.is_chain_damaged());
  scrub.step(10);
  EXPECT_TRUE(damage.is_chain_damaged());
  EXPECT_TRUE(StorageDamage(scratch / "damage").is_chain_damaged());
}

TEST_F(Scrub, finds_a_missing_block) {
  ledger::WriteBatch removal;
  removal.remove(height_key(4));
  ASSERT_TRUE(chain->write(removal));
  ChainScrub(*chain, meta, damage, 10'000).step(10);
  EXPECT_EQ(ledger::test::read_text(scratch / "damage/chain"), "block 4 is missing from chain/");
}

TEST_F(Scrub, clears_the_finding_only_after_a_whole_pass_without_errors) {
  ChainScrub scrub(*chain, meta, damage, 5'000);
  scrub.step(10);
  damage.report(ledger::Instance::kChain, missing_block(2));
  scrub.step(10);
  EXPECT_TRUE(damage.is_chain_damaged());
  ChainScrub(*chain, meta, damage, 10'000).step(10);
  EXPECT_FALSE(damage.is_chain_damaged());
  EXPECT_FALSE(StorageDamage(scratch / "damage").is_chain_damaged());
}

// LevelDB has one status for a missing file and a missing key.
TEST_F(Scrub, a_deleted_table_is_damage_rather_than_absence) {
  std::filesystem::remove(table);
  const auto read = chain->get(height_key(1));
  ASSERT_FALSE(read);
  EXPECT_EQ(read.error().code, ledger::Code::E_STORAGE_CORRUPT);
  EXPECT_TRUE(damage.is_chain_damaged());
}

TEST_F(Scrub, the_finding_for_a_derived_store_expires_after_24_hours) {
  damage.report(ledger::Instance::kIndex, ledger::error(ledger::Code::E_STORAGE_CORRUPT, "checksum"));
  EXPECT_FALSE(damage.is_chain_damaged());
  const std::filesystem::path marker = scratch / "damage/index";
  const auto written = last_write_time(marker);
  for (const int hours : {23, 25}) {
    last_write_time(marker, written - std::chrono::hours(hours));
    EXPECT_EQ(StorageDamage(scratch / "damage").was_store_rebuilt(), hours == 23);
  }
}

}  // namespace
}  // namespace circula::node
