// Execution reads a subject from the disk once, and always gets the published one, however little room there is.
#include "ledger/state/subject_cache.h"

#include <gtest/gtest.h>

#include <random>

#include "ledger/storage/memory_storage.h"
#include "tests/ledger/counted_reads.h"

namespace circula::ledger::testing {
namespace {

SubjectKey cached_key(std::size_t number) { return "asset/" + std::to_string(number); }

Bytes row_of(std::size_t number, std::size_t bytes) {
  return encode_subject_row(cached_key(number), {SubjectKind::kAsset, {}, std::string(bytes, 'a'), 0});
}

TEST(SubjectCache, stays_within_its_bound_and_uses_it) {
  constexpr std::size_t kBound = 1 << 20;
  constexpr std::size_t kRows = 20'000;
  SubjectCache cache(kBound);
  for (std::size_t number = 0; number < kRows; ++number) {
    cache.put(cached_key(number), row_of(number, number % 400));
    ASSERT_LE(cache.bytes(), kBound);
  }
  std::size_t held = 0;
  for (std::size_t number = 0; number < kRows; ++number)
    held += cache.find(cached_key(number)).value_or(ByteView()).size();
  EXPECT_GT(held, kBound / 2);
  EXPECT_LT(held, cache.bytes());
}

TEST(SubjectCache, counts_a_row_once_however_often_it_changes) {
  SubjectCache cache(SubjectCache::kBytesMax);
  cache.put(cached_key(1), row_of(1, 10));
  const std::size_t before = cache.bytes();
  cache.renew(cached_key(1), row_of(1, 500));
  cache.put(cached_key(1), row_of(1, 13));
  EXPECT_EQ(cache.bytes(), before + 3);
}

class CachedState : public ::testing::Test {
 protected:
  void open(std::size_t cached_bytes_max) {
    const auto root_of = [this](std::uint64_t) { return std::optional(state_->tree().root()); };
    state_ = State::open(counted_, {.root_of = root_of, .cached_bytes_max = cached_bytes_max}).value();
  }
  // One block, which is on the disk afterwards.
  void change(const std::vector<std::size_t>& numbers) {
    StateChanges changes;
    changes.secret = NodeSecret();  // as from rules 2 on, which store the heads of the tree
    ++height_;
    for (const std::size_t number : numbers) {
      fields_[number] = std::string(height_ % 50, 'a') + std::to_string(height_);
      changes.subjects[cached_key(number)] = {SubjectKind::kAsset, {}, fields_[number], height_};
    }
    ASSERT_TRUE(state_->apply(changes));
    state_->publish(changes, Position{height_, 0, 0, {}, {}});
    ASSERT_TRUE(state_->flush());
  }
  // Whether the disk was asked.
  bool expect_the_published(std::size_t number) {
    const std::size_t before = counted_.gets;
    const SubjectPtr found = state_->find(cached_key(number)).value();
    EXPECT_EQ(found ? found->fields : "", fields_[number]) << number << " at " << height_;
    return counted_.gets > before;
  }

  MemoryStorage storage_;
  CountedReads counted_{storage_};
  std::unique_ptr<State> state_;
  std::uint64_t height_ = 0;
  std::map<std::size_t, std::string> fields_;
};

TEST_F(CachedState, reads_a_subject_once_also_when_it_changes) {
  open(SubjectCache::kBytesMax);
  change({1});
  EXPECT_TRUE(expect_the_published(1)) << "what was only written takes no room";
  EXPECT_FALSE(expect_the_published(1));
  change({1});
  EXPECT_FALSE(expect_the_published(1));
}

TEST_F(CachedState, is_filled_by_reading_ahead_after_a_restart) {
  open(0);
  change({1, 2});
  for (const std::size_t room : {0, 10'000}) {
    open(room);
    while (state_->read_ahead().value()) continue;
    change({2});
    EXPECT_EQ(expect_the_published(1), room == 0);
    EXPECT_EQ(expect_the_published(2), room == 0);
  }
}

TEST_F(CachedState, does_not_keep_a_row_that_contradicts_the_state_root) {
  open(0);
  change({1});
  WriteBatch forgery;
  forgery.put(subject_row_key(crypto::sha256(cached_key(1))),
              encode_subject_row(cached_key(1), {SubjectKind::kAsset, {}, "forged", 1}));
  ASSERT_TRUE(storage_.write(forgery));
  open(SubjectCache::kBytesMax);
  EXPECT_FALSE(state_->read_ahead());
  EXPECT_FALSE(state_->find(cached_key(1)));
}

TEST_F(CachedState, does_not_keep_a_damaged_row) {
  open(SubjectCache::kBytesMax);
  change({1});
  const Bytes key = subject_row_key(crypto::sha256(cached_key(1)));
  const Bytes good = storage_.get(key).value().value();
  WriteBatch damage;
  damage.put(key, ByteView(good).first(good.size() - 1));
  ASSERT_TRUE(storage_.write(damage));
  EXPECT_EQ(state_->find(cached_key(1)).error().code, Code::E_STORAGE_CORRUPT);
  WriteBatch repair;
  repair.put(key, good);
  ASSERT_TRUE(storage_.write(repair));
  EXPECT_TRUE(expect_the_published(1));
}

TEST_F(CachedState, finds_the_published_subject_with_any_room) {
  std::mt19937_64 random(31);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the same cases each time
  const auto draw = [&random] { return random() % 200; };
  for (const std::size_t room : {0, 300, 10'000, 1'000'000}) {
    open(room);
    for (int block = 0; block < 100; ++block) {
      change({draw(), draw(), draw()});
      for (int look = 0; look < 30; ++look) expect_the_published(draw());
    }
  }
}

}  // namespace
}  // namespace circula::ledger::testing
