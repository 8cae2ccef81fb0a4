// What opening a derived store makes of the files in it.
#include "ledger/storage/open_store.h"

#include <xxhash.h>

#include "ledger/storage/earlier_store.h"
#include "tests/ledger/storage/numbered_rows.h"

namespace circula::ledger::numbered_rows {
namespace {

using OpenStore = DerivedStore;

TEST_F(OpenStore, refuses_a_store_that_has_lost_a_file) {
  for (const std::string lost : {"table", "CURRENT"}) {
    options_.directory = scratch_ / lost;
    ASSERT_TRUE(open());
    for (std::uint32_t row = 0; row < 3; ++row) ASSERT_TRUE(store_->write(numbered(row, row + 1)));
    store_.reset();
    ASSERT_TRUE(
        std::filesystem::remove(lost == "table" ? tables()[1].string() : options_.directory + "/" + lost));
    EXPECT_EQ(open().error().code, Code::E_STORAGE_CORRUPT) << lost;
  }
}

TEST_F(OpenStore, refuses_the_format_of_another_release_and_changes_nothing) {
  EXPECT_FALSE(has_other_format(disk_, options_.directory));
  ASSERT_TRUE(open());
  ASSERT_TRUE(store_->write(numbered(0, 3)));
  EXPECT_FALSE(has_other_format(disk_, options_.directory));
  for (const std::string format : {"1", "99"}) {
    test::write_text(options_.directory + "/VERSION", "circula directory\nformat " + format + "\nrules 5\n");
    EXPECT_TRUE(has_other_format(disk_, options_.directory));
    EXPECT_EQ(open().error().code, Code::E_FORMAT_VERSION);
    EXPECT_EQ(tables().size(), 1U);
  }
}

// The tests of released chains read real runs.
class EarlierStore : public DerivedStore {
 protected:
  EarlierStore() { EXPECT_TRUE(claim_directory(disk_, options_.directory, kVersions)); }

  // Of one row; returns its path.
  std::string write_run(std::uint64_t first, std::uint64_t last, const WriteBatch::Change& row) const {
    Bytes file, place;
    for (int level = 0; level < 3; ++level) {
      Bytes page(std::from_range, row.key);
      crypto::put_bytes(page, level == 0 ? row.value.value_or(ByteView()) : ByteView(place));
      crypto::put_u32be(page,
                        static_cast<std::uint32_t>(page.size()) | (level == 0 && !row.value ? 1U << 31 : 0));
      crypto::put_u16be(page, static_cast<std::uint16_t>(row.key.size()));
      crypto::put_u32be(page, 1);
      place.clear();
      crypto::put_u64be(place, file.size());
      crypto::put_u32be(place, static_cast<std::uint32_t>(page.size()));
      crypto::put_u64be(place, XXH3_64bits(page.data(), page.size()));
      crypto::put_bytes(file, page);
    }
    crypto::put_u64be(file, first);
    crypto::put_u64be(file, last);
    crypto::put_bytes(file, place);
    std::string path = std::format("{}/{:010}-{:010}.run", options_.directory, first, last);
    test::write_text(path, std::string(crypto::as_text(file)));
    return path;
  }
};

TEST_F(EarlierStore, has_the_newest_rows_and_ignores_what_a_merge_replaced) {
  write_run(1, 2, numbered(1, 2)[0]);
  write_run(2, 2, numbered(2, 3)[0]);
  write_run(3, 3, numbered(3, 4)[0]);
  write_run(4, 4, {key_of(3), std::nullopt});
  const auto store = open_earlier_store(options_).value();
  EXPECT_EQ(count_rows(*store).value(), 1U);
  EXPECT_EQ(store->get(key_of(1)).value(), value_of(1));
}

TEST_F(EarlierStore, is_corrupt_with_a_gap_or_any_changed_byte) {
  const std::string path = write_run(1, 1, numbered(1, 2)[0]), intact = test::read_text(path);
  for (std::size_t at = 0; at < intact.size(); ++at) {
    std::string changed = intact;
    changed[at] ^= 1;
    for (const std::string& content : {changed, intact.substr(0, at)}) {
      test::write_text(path, content);
      EXPECT_EQ(open_earlier_store(options_).error().code, Code::E_STORAGE_CORRUPT) << at;
    }
  }
  test::write_text(path, intact);
  write_run(3, 3, numbered(3, 4)[0]);
  EXPECT_EQ(open_earlier_store(options_).error().detail.text(),
            options_.directory + " has no sorted run that begins with write 2");
}

}  // namespace
}  // namespace circula::ledger::numbered_rows
