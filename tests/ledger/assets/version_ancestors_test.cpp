// The block's memo of ancestors must not show in any result or read set.
#include "ledger/assets/version_ancestors.h"

#include <gtest/gtest.h>

#include <random>

#include "ledger/assets/product.h"
#include "ledger/families.h"

namespace circula::ledger {
namespace {

// The algorithm of 0.3.0.
std::vector<ShortId> plain_ancestors(Execution& execution, const ShortId& product, std::uint32_t newest) {
  std::vector<ShortId> ancestors;
  std::set<std::string> seen;
  const std::uint32_t count = std::min(newest, kProductVersionsMax);
  for (std::uint32_t back = 0; back < count && ancestors.size() <= kProductAncestorsMax; ++back) {
    const auto made = execution.read<proto::ProductVersionState>(product_key(product, newest - back));
    if (!made) break;
    for (const std::string& id : made->ancestors()) {
      if (ancestors.size() <= kProductAncestorsMax && seen.insert(id).second)
        ancestors.push_back(ledger::short_id(id));
    }
  }
  return ancestors;
}

class VersionAncestors : public ::testing::Test {
 protected:
  // At most `count` of the first `titles` ids.
  proto::ProductVersionState version_with(unsigned count, unsigned titles) {
    std::set<std::string> ids;
    while (count-- > 0) ids.insert(fmt::format("{:<16}", random() % titles));
    proto::ProductVersionState version;
    version.mutable_description()->set_title(std::string(random() % 200, '\x1A'));
    version.set_depth(1 + random() % 8);
    for (const std::string& id : ids) version.add_ancestors(id);
    return version;
  }
  void begin_block(std::uint32_t stored_versions, unsigned count, unsigned titles) {
    stored.clear();
    for (versions = 0; versions < stored_versions;)
      stored[product_key(product, ++versions)] = version_with(count, titles).SerializeAsString();
    block.emplace([this](const SubjectKey& key) -> Result<std::optional<Subject>> {
      ++reads;
      if (!stored.contains(key)) return std::optional<Subject>();
      return std::optional(Subject{SubjectKind::kProduct, {}, stored.at(key), 0});
    });
  }
  Execution entry_with(const std::optional<proto::ProductVersionState>& added) {
    Execution execution(*block, chain, {});
    if (added) execution.change(product_key(product, versions + 1), 1402, *added, *added);
    return execution;
  }
  void compare_entry(const std::optional<proto::ProductVersionState>& added, bool succeeds) {
    const std::uint32_t newest = versions + (added ? 1 : 0);
    Execution plain = entry_with(added), tested = entry_with(added);
    ASSERT_EQ(ancestors_of_all_versions(tested, product, newest), plain_ancestors(plain, product, newest));
    for (std::uint32_t version = 0; version <= newest + 1; ++version) {
      const SubjectKey key = product_key(product, version);
      ASSERT_EQ(tested.touched(key), plain.touched(key)) << version << " of " << newest;
    }
    if (!succeeds) return;
    tested.commit();
    versions = newest;
  }

  const ShortId product = ledger::short_id(std::string(ShortId::kSize, 'p'));
  const ChainContext chain{rule_book().newest()};
  std::mt19937 random{1};
  std::map<SubjectKey, std::string> stored;
  std::optional<BlockState> block;
  std::uint32_t versions = 0;
  unsigned reads = 0;
};

TEST_F(VersionAncestors, equal_those_of_the_plain_algorithm_in_any_block) {
  struct Shape {
    std::uint32_t versions;
    unsigned count, titles;
  };
  // Within the limits, at them, and beyond them as under rules 1 and 2.
  for (const Shape shape : {Shape{0, 3, 20}, Shape{1, 200, 256}, Shape{40, 20, 256}, Shape{40, 40, 257},
                            Shape{60, 10, 400}, Shape{1'015, 1, 250}, Shape{1'100, 1, 262}}) {
    for (int round = 0; round < 4; ++round) {
      begin_block(shape.versions, shape.count, shape.titles);
      for (int entry = 0; entry < 25; ++entry) {
        const unsigned kind = random() % 4;
        std::optional<proto::ProductVersionState> added;
        if (kind == 1) added = version_with(random() % 257, 1 + random() % 600);
        if (kind > 1) added = version_with(shape.count, shape.titles);
        ASSERT_NO_FATAL_FAILURE(compare_entry(added, kind == 3 || random() % 8 == 0));
      }
    }
  }
}

// The scan reads a version's bytes itself, and must learn of any new field.
TEST_F(VersionAncestors, are_the_last_field_of_a_version) {
  EXPECT_EQ(proto::ProductVersionState::descriptor()->field_count(), 3);
}

TEST_F(VersionAncestors, a_block_reads_each_stored_version_once) {
  begin_block(1'000, 5, 200);
  // Fills the block's cache of subjects, which would hide repeated reads.
  for (std::size_t n = 0; n < BlockState::kKeptMax; ++n) (void)block->subject(fmt::format("policy/{}", n));
  reads = 0;
  for (int entry = 0; entry < 30; ++entry) {
    // The second of three overflows at once.
    Execution execution = entry_with(entry % 3 == 1 ? version_with(256, 1'000'000) : version_with(5, 200));
    (void)ancestors_of_all_versions(execution, product, versions + 1);
    if (entry % 3 != 2) continue;
    execution.commit();
    ++versions;
  }
  EXPECT_EQ(reads, 1'000U + 30) << "and each entry looks for the version that it writes";
}

}  // namespace
}  // namespace circula::ledger
