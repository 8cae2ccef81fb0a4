// A read of state/ that fails while a block executes: its error is the answer, and nothing of the block
// counts. It used to look like absence to the rules, and one that knows that its subject exists ended the
// process by an assertion.
#include <functional>

#include "tests/ledger/deals.h"

namespace circula::ledger {
namespace {

using testing::Deals;

class FailingReads final : public Storage {
 public:
  explicit FailingReads(Storage& storage) : storage_(storage) {}

  std::optional<int> good_reads;            // before one fails; none: all are good
  mutable std::function<void()> meanwhile;  // done once, before a read returns

  Result<std::optional<Bytes>> get(ByteView key) const override {
    if (good_reads && reads_++ == *good_reads) return error(Code::E_STORAGE_FAILED, "a bad sector");
    auto row = storage_.get(key);
    if (meanwhile) std::exchange(meanwhile, nullptr)();
    return row;
  }
  Result<void> scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const override {
    return storage_.scan(range, direction, visit);
  }
  Result<void> write(const WriteBatch& batch) override { return storage_.write(batch); }
  Result<std::unique_ptr<Snapshot>> snapshot() const override { return storage_.snapshot(); }
  bool failed() const override { return storage_.failed(); }

 private:
  Storage& storage_;
  mutable int reads_ = 0;
};

TEST_F(Deals, answer_with_the_error_of_a_read_that_fails) {
  const ShortId id = open({600});
  chain_.keep();
  (void)chain_.settle("provider", "buyer", id, 1, 600);
  const Block settlement = chain_.blocks().back();
  chain_.rewind();
  for (int good_reads = 0;; ++good_reads) {
    FailingReads state(chain_.state());
    const auto ledger =
        Ledger::open(chain_.genesis(), state, chain_.index(), rule_book(), {}, /*cache_bytes=*/0).value();
    state.good_reads = good_reads;
    const auto executed = ledger->execute(settlement);
    if (!executed) {
      ASSERT_EQ(executed.error().code, Code::E_STORAGE_FAILED) << good_reads;
      continue;
    }
    EXPECT_GT(good_reads, 10);
    return;
  }
}

// Admission reads whose key it is while a block changes that. Kept in memory, the old one would be what later
// blocks go by.
TEST(State, keeps_no_subject_that_changed_while_it_was_read) {
  MemoryStorage rows;
  FailingReads storage(rows);
  const auto state = State::open(storage).value();
  const SubjectKey key = org_key(testing::test_oid(500));
  const auto publish = [&](std::uint64_t entry) {
    StateChanges changes;
    changes.subjects[key] = Subject{SubjectKind::kOrg, {}, {}, entry};
    state->publish(changes, Position{entry, 0, 0, {}, {}});
  };
  const auto newest = [&] { return state->subject(key).value().value().newest_entry; };
  publish(1);
  ASSERT_TRUE(state->flush());
  storage.meanwhile = [&] { publish(2); };
  EXPECT_EQ(newest(), 1U);
  EXPECT_EQ(newest(), 2U);
  publish(3);
  EXPECT_EQ(newest(), 3U);
}

}  // namespace
}  // namespace circula::ledger
