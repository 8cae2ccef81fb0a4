// Mistakes in a rule that would abort the node, unless the code beneath the rule throws.
#include <gtest/gtest.h>

#include "ledger/trade/contract.pb.h"
#include "ledger/values/apportion.h"
#include "ledger/values/object_id.h"
#include "ledger/values/rule_fault.h"

namespace circula::ledger {
namespace {

template <class Work>
bool is_contained(const Work& work) {
  const FaultListener listener = set_fault_listener(nullptr);
  const bool has_fault = contain("test", work).has_value();
  set_fault_listener(listener);
  return has_fault;
}

// Fails with a Protobuf library that aborts instead, and in a build with NDEBUG.
TEST(Assumptions, an_index_beyond_a_repeated_field_is_contained) {
  proto::ContractState contract;
  contract.add_milestones();
  EXPECT_FALSE(is_contained([&] { (void)contract.milestones(0); }));
  EXPECT_TRUE(is_contained([&] { (void)contract.milestones(1); }));
  EXPECT_TRUE(is_contained([&] { (void)contract.mutable_milestones(-1); }));
  EXPECT_TRUE(is_contained([&] { (void)contract.versions(0); }));
}

TEST(Assumptions, an_id_of_the_wrong_length_is_contained) {
  for (const std::size_t size : {0U, 15U, 16U, 17U})
    EXPECT_EQ(is_contained([&] { (void)short_id(std::string(size, 'a')); }), size != 16);
}

TEST(Assumptions, a_division_by_zero_is_contained) {
  const std::int64_t weights[] = {0, 0};
  EXPECT_TRUE(is_contained([&] { (void)apportion(1, weights); }));
  EXPECT_TRUE(is_contained([] { (void)round_nearest(1, 0); }));
}

}  // namespace
}  // namespace circula::ledger
