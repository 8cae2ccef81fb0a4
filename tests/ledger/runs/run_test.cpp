// The file of a run: large ones, damaged ones, and those that somebody made to mislead.
#include "ledger/runs/run.h"

#include <random>

#include "ledger/runs/page_codec.h"
#include "tests/ledger/runs/numbered_rows.h"

namespace circula::ledger::runs::testing {
namespace {

using RunFiles = RunsTest;

// Even numbers only, in some sections of many pages.
TEST_F(RunFiles, give_the_neighbours_of_every_key_in_both_directions) {
  constexpr std::uint32_t kEnd = 16'000;
  ASSERT_TRUE(open());
  ASSERT_TRUE(store_->write(numbered(2, kEnd, 2)));
  const auto row = [](std::uint32_t number) {
    return number > 0 && number < kEnd ? std::optional(Row{key_of(number), value_of(number)}) : std::nullopt;
  };
  for (std::uint32_t number = 1; number < kEnd; ++number) {
    const bool is_there = number % 2 == 0;
    ASSERT_EQ(store_->get(key_of(number)).value(), is_there ? std::optional(value_of(number)) : std::nullopt);
    ASSERT_EQ(store_->first({key_of(number), {}}).value(), row(is_there ? number : number + 1));
    ASSERT_EQ(store_->last_before(key_of(number)).value(), row(is_there ? number - 2 : number - 1));
  }
  std::uint32_t next = kEnd;
  ASSERT_TRUE(store_->scan(KeyRange::all(), Direction::kReverse, [&](ByteView key, ByteView) {
    return crypto::Reader(key).u32be() == (next -= 2);
  }));
  EXPECT_EQ(next, 2U);
  EXPECT_EQ(count_rows(*store_).value(), kEnd / 2 - 1);
}

TEST_F(RunFiles, hold_the_longest_key_and_a_value_larger_than_a_section) {
  const Bytes key(kKeyBytesMax, 7), value(1 << 20, 9);
  WriteBatch batch = numbered(0, 3);
  batch.put(key, value);
  ASSERT_TRUE(open());
  ASSERT_TRUE(store_->write(batch));
  EXPECT_EQ(store_->get(key).value(), value);
  EXPECT_EQ(store_->get(key_of(2)).value(), value_of(2));
}

TEST_F(RunFiles, store_alike_rows_in_a_fraction_of_their_size) {
  WriteBatch batch;
  for (std::uint32_t number = 0; number < 5'000; ++number) batch.put(key_of(number), value_of(0));
  ASSERT_TRUE(open());
  ASSERT_TRUE(store_->write(batch));
  EXPECT_LT(std::filesystem::file_size(path_of({1, 1})), batch.size_bytes() / 4);
}

TEST(PageCodec, refuses_a_frame_that_is_cut_or_claims_more_than_a_page_can_have) {
  Bytes frame;
  compress_page(value_of(1), 1, frame);
  EXPECT_EQ(decompress_page(frame), value_of(1));
  for (std::size_t size = 0; size < frame.size(); ++size)
    EXPECT_FALSE(decompress_page(ByteView(frame).first(size)));
  // The magic number, and a header with a content size of 2^40.
  EXPECT_FALSE(decompress_page(Bytes{0x28, 0xb5, 0x2f, 0xfd, 0xe0, 0, 0, 0, 0, 0, 1, 0, 0, 1, 0, 0}));
}

TEST_F(RunFiles, let_no_changed_byte_and_no_cut_pass) {
  constexpr std::uint32_t kRows = 45;  // two pages
  ASSERT_TRUE(open());
  ASSERT_TRUE(store_->write(numbered(0, kRows)));
  const std::string whole = test::read_text(path_of({1, 1}));
  const auto outcome_with = [&](const std::string& content) {
    test::write_text(path_of({1, 1}), content);
    if (const auto opened = open(); !opened) return opened.error().code;
    if (const auto counted = count_rows(*store_); !counted) return counted.error().code;
    const auto found = store_->get(key_of(0));  // reads the filter
    return found ? Code::E_OK : found.error().code;
  };
  ASSERT_EQ(outcome_with(whole), Code::E_OK);
  for (std::size_t at = 0; at < whole.size(); at += at + 500 < whole.size() ? 97 : 1) {
    std::string changed = whole;
    changed[at] = static_cast<char>(changed[at] ^ (1 << at % 8));
    ASSERT_EQ(outcome_with(changed), Code::E_STORAGE_CORRUPT) << "byte " << at;
    ASSERT_EQ(outcome_with(whole.substr(0, at)), Code::E_STORAGE_CORRUPT) << "cut at " << at;
  }
}

TEST_F(RunFiles, do_not_pass_under_the_name_of_another_one) {
  ASSERT_TRUE(open());
  ASSERT_TRUE(store_->write(numbered(0, 1)));
  std::filesystem::copy_file(path_of({1, 1}), path_of({2, 2}));
  EXPECT_EQ(open().error().detail.text(), path_of({2, 2}) + ": the footer does not match the file name");
}

// With good checksums: each row of the top page leads to a page that is no list.
TEST_F(RunFiles, of_a_stranger_are_refused_when_a_list_leads_nowhere) {
  ASSERT_TRUE(open());
  for (const WriteBatch& rows : {WriteBatch(), numbered(0, 1), numbered(9, 10)}) {
    Bytes file, places, footer;
    const auto close_page = [&file](PageBuilder& page, Bytes& out) {
      const std::size_t begin = file.size();
      compress_page(page.finish(), 1, file);
      const ByteView bytes = ByteView(file).subspan(begin);
      Place{begin, static_cast<std::uint32_t>(bytes.size()), checksum_of(bytes)}.put(out);
    };
    PageBuilder list, top;
    if (!rows.empty()) list.add(rows[0]);
    close_page(list, places);
    top.add({key_of(5), places});
    crypto::put_u64be(footer, 1);
    crypto::put_u64be(footer, 1);
    close_page(top, footer);
    crypto::put_bytes(file, footer);
    test::write_text(path_of({1, 1}), std::string(crypto::as_text(file)));
    ASSERT_TRUE(open());
    EXPECT_EQ(store_->get(key_of(5)).error().code, Code::E_STORAGE_CORRUPT);
    EXPECT_EQ(store_->first({key_of(5), {}}).error().code, Code::E_STORAGE_CORRUPT);
    EXPECT_EQ(store_->last(KeyRange::all()).error().code, Code::E_STORAGE_CORRUPT);
  }
}

TEST(Page, has_no_row_outside_its_bytes_whatever_its_marks_say) {
  PageBuilder builder;
  const WriteBatch rows = numbered(0, 3);
  for (std::size_t at = 0; at < rows.size(); ++at) builder.add(rows[at]);
  const Bytes whole(std::from_range, builder.finish());
  std::mt19937 random(1);
  int parsed = 0, refused = 0;
  for (int trial = 0; trial < 5'000; ++trial) {
    Bytes bytes = whole;
    bytes[bytes.size() - 1 - random() % 22] = static_cast<std::uint8_t>(random());
    const auto page = Page::parse(bytes);
    ++(page ? parsed : refused);
    std::size_t row_bytes = 0;
    for (std::size_t at = 0; page && at < page->size(); ++at)
      row_bytes += (*page)[at].key.size() + (*page)[at].value.value_or(ByteView()).size();
    ASSERT_LE(row_bytes, rows.size_bytes());
  }
  EXPECT_GT(parsed, 100);
  EXPECT_GT(refused, 100);
  EXPECT_FALSE(Page::parse({0, 0, 0}));
}

TEST(RunNames, are_read_in_the_one_form_in_which_they_are_written) {
  EXPECT_EQ(file_name({3, 12}), "0000000003-0000000012.run");
  EXPECT_EQ(writes_of(file_name({3, UINT64_MAX})), (Writes{3, UINT64_MAX}));
  for (const char* other : {"", "-", "3-12.run", "0000000003-0000000012.run.new", "0000000003",
                            "0000000000-0000000001.run", "0000000002-0000000001.run", "000003.log"})
    EXPECT_FALSE(writes_of(other)) << other;
}

}  // namespace
}  // namespace circula::ledger::runs::testing
