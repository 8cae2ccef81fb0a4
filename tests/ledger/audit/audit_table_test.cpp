#include "ledger/audit/audit_table.h"

#include <gtest/gtest.h>

#include <random>

#include "ledger/state/execution.h"
#include "ledger/storage/memory_storage.h"

namespace circula::ledger {
namespace {

template <class T>
Bytes saved_bytes(T& value) {
  AuditMemory memory;
  memory(value);
  return memory.take();
}

TEST(AuditTable, behaves_and_is_saved_like_a_map_whenever_it_spills) {
  MemoryStorage rows;
  TableStore store(rows, 5);
  std::array<AuditTable<std::string, std::uint64_t>, 2> tables;
  std::array<std::map<std::string, std::uint64_t>, 2> maps;
  std::mt19937 random(1);
  for (std::uint64_t step = 1; step < 5'000; ++step) {
    auto& table = tables[step % 2];
    auto& map = maps[step % 2];
    const std::string key = std::to_string(random() % 40);
    ASSERT_EQ(table.contains(key), map.contains(key));
    if (const auto action = random() % 20; action < 6) {
      ASSERT_EQ(table[key] += step, map[key] += step);
    } else if (action < 10) {
      ASSERT_EQ(table.insert(key, step), map.emplace(key, step).second);
    } else if (action < 15) {
      table.erase(key);
      map.erase(key);
    } else if (action < 19) {
      table.spill(&store);
    } else {
      const Bytes saved = saved_bytes(table);
      ASSERT_EQ(saved, saved_bytes(map));
      AuditMemory restore(saved, &store);
      restore(table);
    }
  }
}

TEST(AuditTable, leaves_memory_only_above_the_limit_and_reports_a_failed_store) {
  MemoryStorage rows;
  TableStore store(rows, 1);
  std::map<int, AuditSet<std::string>> sets;
  sets[1].insert("a");
  sets[2].insert("a");
  sets[2].insert("b");
  AuditMemory spill(store);
  spill(sets);
  rows.fail(error(Code::E_STORAGE_FAILED, "broken"));
  EXPECT_TRUE(sets[1].contains("a"));
  EXPECT_THROW((void)sets[2].contains("a"), StorageFault);
}

}  // namespace
}  // namespace circula::ledger
