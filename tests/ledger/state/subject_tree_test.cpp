// A start takes the heads of the state tree and reads the subjects of a part when it needs them. Whatever happened to
// state/ before, the tree is the one over all subjects.
#include "ledger/state/subject_tree.h"

#include <gtest/gtest.h>

#include <random>

#include "crypto/hash.h"
#include "ledger/state/state_rows.h"
#include "ledger/storage/memory_storage.h"
#include "tests/ledger/counted_reads.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger::testing {
namespace {

SubjectKey org_at(std::size_t number) { return org_key(std::to_string(number)); }

class SubjectTreeTest : public ::testing::Test {
 protected:
  SubjectTreeTest() {
    open();
    change(0, kSubjects);
    flush();
    open();
  }

  void open() {
    state_.reset();
    counted_.subjects = 0;
    state_ = State::open(counted_, {.root_of =
                                        [this](std::uint64_t height) {
                                          return Result<std::optional<Digest>>(roots_.at(height));
                                        },
                                    .spill = spill_})
                 .value();
  }
  void flush() {
    ASSERT_TRUE(state_->flush());
    flushed_ = values_;
  }
  // The process ends, and what was not flushed is lost.
  void crash() {
    values_ = flushed_;
    open();
    roots_.resize(state_->position()->height + 1);
  }

  // One block that changes the subjects [begin, end).
  void change(std::size_t begin, std::size_t end) {
    const std::uint64_t height = roots_.size();
    StateChanges changes;
    changes.secret = NodeSecret();
    for (std::size_t number = begin; number < end; ++number) {
      const Subject subject{SubjectKind::kOrg, {}, std::to_string(height), height};
      changes.subjects[org_at(number)] = subject;
      values_[org_at(number)] = crypto::sha256(subject.value());
    }
    const auto root = state_->apply(changes);
    ASSERT_TRUE(root) << root.error().detail;
    ASSERT_EQ(*root, tree_of_all().root()) << height;
    roots_.push_back(*root);
    state_->publish(changes, Position{height, 0, 0, {}, {}});
  }
  [[nodiscard]] crypto::StateTree tree_of_all() const {
    std::vector<crypto::StateRow> rows;
    for (const auto& [key, value] : values_) rows.push_back({crypto::sha256(key), value});
    return crypto::StateTree(rows);
  }
  void expect_the_tree_of_all() {
    const crypto::StateTree all = tree_of_all();
    EXPECT_EQ(state_->tree().root(), all.root());
    EXPECT_EQ(state_->tree().size(), all.size());
    for (std::size_t number = 0; number < 2 * kSubjects; number += 61) {
      EXPECT_EQ(state_->find(org_at(number)).value() != nullptr, number < kSubjects);
      if (spill_.store != nullptr) continue;
      EXPECT_EQ(state_->prove(org_at(number)).value(), all.prove(org_at(number)));
    }
  }

  Result<void> read_all_ahead() {
    for (;;) {
      const auto has_read = state_->read_ahead();
      if (!has_read) return has_read.error();
      if (!*has_read) return {};
    }
  }

  [[nodiscard]] std::size_t rows_in_memory() const {
    std::size_t rows = 0;
    for (std::size_t part = 0; part < crypto::StateTree::kParts; ++part)
      rows += state_->tree().lacks(part) ? 0 : state_->tree().head(part).rows;
    return rows;
  }

  MemoryStorage::Rows heads() {
    MemoryStorage::Rows rows;
    EXPECT_TRUE(storage_.scan(KeyRange::prefix(row_tag(kHeadRows)), Direction::kForward,
                              [&](ByteView key, ByteView value) {
                                rows[{key.begin(), key.end()}] = {value.begin(), value.end()};
                                return true;
                              }));
    return rows;
  }
  void replace_heads(const MemoryStorage::Rows& by) {
    WriteBatch batch;
    for (const auto& [key, value] : heads()) batch.remove(key);
    for (const auto& [key, value] : by) batch.put(key, value);
    ASSERT_TRUE(storage_.write(batch));
  }

  static constexpr std::size_t kSubjects = 3'000;  // read in several steps

  MemoryStorage storage_, spill_store_;
  TreeSpill spill_;
  CountedReads counted_{storage_};
  std::unique_ptr<State> state_;
  std::vector<Digest> roots_;  // by height
  std::map<SubjectKey, Digest> values_, flushed_;
};

TEST_F(SubjectTreeTest, a_start_reads_no_subject_and_a_proof_few) {
  EXPECT_EQ(counted_.subjects, 0U);
  EXPECT_EQ(state_->tree().root(), tree_of_all().root());
  EXPECT_EQ(state_->prove(org_at(7)).value(), tree_of_all().prove(org_at(7)));
  EXPECT_GT(counted_.subjects, 0U);
  EXPECT_LT(counted_.subjects, kSubjects / 4);
  expect_the_tree_of_all();
}

TEST_F(SubjectTreeTest, is_read_ahead_in_pieces_between_blocks_and_no_subject_twice) {
  ASSERT_TRUE(state_->read_ahead().value());
  EXPECT_GT(counted_.subjects, 0U);
  EXPECT_LT(counted_.subjects, kSubjects);
  change(0, 3);
  ASSERT_TRUE(read_all_ahead());
  EXPECT_EQ(counted_.subjects, kSubjects);
  change(0, kSubjects);
  expect_the_tree_of_all();
  EXPECT_EQ(counted_.subjects, kSubjects) << "nothing was left to read";
}

TEST_F(SubjectTreeTest, stays_that_of_all_subjects_over_stops_and_crashes) {
  std::mt19937 random(7);
  for (int block = 0; block < 80; ++block) {
    const std::size_t first = random() % kSubjects;
    change(first, std::min(kSubjects, first + random() % 20));
    if (random() % 4 == 0) flush();
    if (random() % 6 != 0) continue;
    crash();
    EXPECT_EQ(counted_.subjects, 0U);
    EXPECT_EQ(state_->tree().root(), tree_of_all().root());
  }
  expect_the_tree_of_all();
}

TEST_F(SubjectTreeTest, reads_all_subjects_when_the_heads_lead_to_another_root) {
  const MemoryStorage::Rows outdated = heads();
  change(0, 40);
  flush();
  const MemoryStorage::Rows good = heads();
  const Bytes& some = good.begin()->first;
  MemoryStorage::Rows one_less = good, cut = good, other = good, nonsense = good;
  one_less.erase(some);
  cut[some].pop_back();
  other[some].back() ^= 1;
  nonsense[{kHeadRows}] = {1, 2, 3};
  nonsense[{kHeadRows, 0xff, 0xff}] = other[some];
  nonsense.erase(some);
  for (const MemoryStorage::Rows& found : {MemoryStorage::Rows(), outdated, one_less, cut, other, nonsense}) {
    replace_heads(found);
    open();
    EXPECT_EQ(counted_.subjects, kSubjects);
    expect_the_tree_of_all();
    // The next stop leaves good ones.
    flush();
    open();
    EXPECT_EQ(counted_.subjects, 0U);
    expect_the_tree_of_all();
  }
}

// Read at the start, such a state was known for corrupt at once. Now it is when somebody needs the part.
TEST_F(SubjectTreeTest, subjects_that_are_not_those_of_their_head_are_corrupt) {
  const auto row = subject_row_key(crypto::sha256(org_at(1)));
  const Bytes value = storage_.get(row).value().value();
  WriteBatch batch;
  batch.remove(row);
  ASSERT_TRUE(storage_.write(batch));
  StateChanges changes;
  changes.subjects[org_at(1)] = {SubjectKind::kOrg, {}, "x", 1};
  const std::function<Error()> all[] = {
      [&] { return state_->apply(changes).error(); }, [&] { return state_->prove(org_at(1)).error(); },
      [&] { return state_->find(org_at(1)).error(); }, [&] { return read_all_ahead().error(); }};
  for (const auto& need : all) {
    open();
    ASSERT_EQ(counted_.subjects, 0U);
    EXPECT_EQ(need().code, Code::E_STORAGE_CORRUPT);
    open();
    EXPECT_EQ(counted_.subjects, kSubjects - 1) << "the next start looks at all";
    EXPECT_NE(state_->tree().root(), roots_.back());
    batch.clear();
    batch.put(row, value);
    ASSERT_TRUE(storage_.write(batch));
    open();
    flush();
    batch.clear();
    batch.remove(row);
    ASSERT_TRUE(storage_.write(batch));
  }
}

TEST_F(SubjectTreeTest, a_read_that_fails_is_the_answer) {
  storage_.fail(error(Code::E_STORAGE_FAILED, "a bad sector"));
  EXPECT_EQ(state_->prove(org_at(1)).error().code, Code::E_STORAGE_FAILED);
  storage_.repair();
  expect_the_tree_of_all();
}

TEST_F(SubjectTreeTest, stops_reading_when_it_is_told_to) {
  change(kSubjects, 66'000);
  flush();
  std::uint64_t told = 0;
  const auto stopped = State::open(storage_, {.progress = [&](std::uint64_t subjects) {
                                     told = subjects;
                                     return false;
                                   }});
  ASSERT_FALSE(stopped);
  EXPECT_EQ(stopped.error().code, Code::E_UNAVAILABLE);
  EXPECT_EQ(told, 65'536U);
}

TEST_F(SubjectTreeTest, has_the_same_roots_and_stored_heads_when_it_spills) {
  spill_ = {&spill_store_, 1, 1'000};
  open();
  change(100, 900);
  expect_the_tree_of_all();
  change(2 * kSubjects, 30'000);
  change(29'000, 31'000);
  ASSERT_TRUE(read_all_ahead());
  expect_the_tree_of_all();
  EXPECT_GT(rows_in_memory(), 0U);
  EXPECT_LE(rows_in_memory(), crypto::StateTree::kParts);

  flush();
  spill_ = {};
  open();
  EXPECT_EQ(counted_.subjects, 0U);
  expect_the_tree_of_all();
}

TEST_F(SubjectTreeTest, computes_a_bounded_root_without_keeping_or_spilling_the_rows) {
  change(2 * kSubjects, 70'000);
  flush();
  spill_ = {&spill_store_, 0, 0};
  state_ = State::open(storage_, {.spill = spill_}).value();
  EXPECT_LT(rows_in_memory(), 2'000U);
  EXPECT_FALSE(spill_store_.first(KeyRange::all()).value());
  expect_the_tree_of_all();
  change(0, 10);
}

}  // namespace
}  // namespace circula::ledger::testing
