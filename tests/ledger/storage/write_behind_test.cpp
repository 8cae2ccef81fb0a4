// Rows that are visible before they are stored, compared with a plain map.
#include "ledger/storage/write_behind.h"

#include <gtest/gtest.h>

#include <map>
#include <random>

#include "ledger/storage/memory_storage.h"

namespace circula::ledger {
namespace {

using Model = std::map<Bytes, Bytes>;

class WriteBehindRows : public ::testing::Test {
 protected:
  std::size_t below(std::size_t end) {
    return std::uniform_int_distribution<std::size_t>(0, end - 1)(random);
  }

  // Few letters, so that keys meet, begin others and differ only behind their first sixteen or 32 bytes.
  Bytes key() {
    Bytes made(below(3) * 15, 'a');
    for (std::size_t length = 1 + below(letters_max); length > 0; --length)
      made.push_back(static_cast<std::uint8_t>(below(3) * 127));
    return made;
  }

  void change_some() {
    WriteBatch batch;
    for (std::size_t changes = 1 + below(5); changes > 0; --changes) {
      const Bytes changed = key();
      if (below(3) == 0) {
        batch.remove(changed);
        model.erase(changed);
      } else {
        const Bytes value(below(4), static_cast<std::uint8_t>(below(256)));
        batch.put(changed, value);
        model[changed] = value;
      }
    }
    rows.publish(batch);
  }

  [[nodiscard]] std::vector<Row> expected(const KeyRange& range, Direction direction) const {
    std::vector<Row> found;
    for (const auto& [key, value] : model) {
      if (range.contains(key)) found.push_back({key, value});
    }
    if (direction == Direction::kReverse) std::ranges::reverse(found);
    return found;
  }

  [[nodiscard]] std::vector<Row> scanned(const KeyRange& range, Direction direction,
                                         std::size_t limit = SIZE_MAX) const {
    std::vector<Row> found;
    const auto visit = [&](ByteView key, ByteView value) {
      found.push_back({{key.begin(), key.end()}, {value.begin(), value.end()}});
      return found.size() < limit;
    };
    EXPECT_TRUE(rows.scan(range, direction, visit));
    return found;
  }

  void compare() {
    const Bytes one = key();
    const auto known = model.find(one);
    EXPECT_EQ(rows.get(one).value(), known == model.end() ? std::nullopt : std::optional(known->second));
    const KeyRange range = below(4) == 0 ? KeyRange::all() : KeyRange{key(), key()};
    for (const Direction direction : {Direction::kForward, Direction::kReverse}) {
      std::vector<Row> all = expected(range, direction);
      EXPECT_EQ(scanned(range, direction), all);
      if (all.size() > 1) all.resize(1);
      EXPECT_EQ(scanned(range, direction, 1), all);
    }
  }

  std::mt19937_64 random{7};  // NOLINT(cert-msc51-cpp): a seed that repeats a failure
  std::size_t letters_max = 3;
  MemoryStorage storage;
  WriteBehind rows{storage};
  Model model;
};

TEST_F(WriteBehindRows, are_those_of_a_map_before_and_after_they_are_stored) {
  for (int step = 0; step < 5'000; ++step) {
    change_some();
    if (below(10) == 0) {
      ASSERT_TRUE(rows.flush());
    }
    compare();
    ASSERT_FALSE(HasFailure()) << "in step " << step;
  }
}

// Each scan sorts what has come since the last one into a stretch, and stretches of many lengths are merged.
TEST_F(WriteBehindRows, are_those_of_a_map_however_many_come_between_two_scans) {
  letters_max = 7;
  for (int step = 0; step < 300; ++step) {
    for (std::size_t times = std::size_t{1} << below(5); times > 0; --times) change_some();
    compare();
    ASSERT_FALSE(HasFailure()) << "in step " << step;
  }
  ASSERT_TRUE(rows.flush());
  EXPECT_EQ(scanned(KeyRange::all(), Direction::kForward), expected(KeyRange::all(), Direction::kForward));
}

// Reads while a flush is under way: what it writes is still seen, under what has come since.
class Slow final : public Storage {
 public:
  Result<std::optional<Bytes>> get(ByteView key) const override { return stored.get(key); }
  Result<void> scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const override {
    return stored.scan(range, direction, visit);
  }
  Result<void> write(const WriteBatch& batch) override {
    before_write();
    return stored.write(batch);
  }
  Result<std::unique_ptr<Snapshot>> snapshot() const override { return stored.snapshot(); }
  [[nodiscard]] bool failed() const override { return false; }

  std::function<void()> before_write = [] {};
  MemoryStorage stored;
};

TEST(WriteBehind, shows_what_a_flush_writes_under_what_has_come_since) {
  Slow storage;
  WriteBehind rows(storage);
  const auto all = [&rows] {
    std::string found;
    EXPECT_TRUE(rows.scan(KeyRange::all(), Direction::kForward, [&](ByteView key, ByteView value) {
      found += std::string(crypto::as_text(key)) + "=" + std::string(crypto::as_text(value)) + " ";
      return true;
    }));
    return found;
  };
  const auto put = [&rows](std::string_view key, std::string_view value) {
    rows.publish(crypto::as_bytes(key), crypto::as_bytes(value));
  };
  put("a", "1");
  put("b", "1");
  storage.before_write = [&] {
    put("b", "2");
    put("c", "2");
    EXPECT_EQ(all(), "a=1 b=2 c=2 ");
    EXPECT_EQ(rows.get(crypto::as_bytes("a")).value(), Bytes{'1'});
  };
  ASSERT_TRUE(rows.flush());
  EXPECT_EQ(all(), "a=1 b=2 c=2 ");
  storage.before_write = [] {};
  ASSERT_TRUE(rows.flush());
  EXPECT_EQ(rows.pending_bytes(), 0U);
  EXPECT_EQ(all(), "a=1 b=2 c=2 ");
}

}  // namespace
}  // namespace circula::ledger
