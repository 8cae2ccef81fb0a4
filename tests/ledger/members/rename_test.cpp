// The check of names in ORG `update`.
#include "tests/ledger/governed_chain.h"

namespace circula::ledger::testing {
namespace {

class Renaming : public GovernedChain {
 protected:
  std::string update(const std::string& name, std::uint32_t level = 0) {
    proto::Org body;
    body.mutable_update()->set_oid(chain_.oid("provider"));
    body.mutable_update()->mutable_profile()->set_name(name);
    body.mutable_update()->mutable_profile()->set_level(level);
    return submit("provider", kOrg, body);
  }
};
INSTANTIATE_TEST_SUITE_P(Rules, Renaming, ::testing::Values(2U, 3U));

TEST_P(Renaming, requires_a_strict_name_but_keeps_an_older_one) {
  const std::string lookalike = "Harbour\u200b Bank";
  EXPECT_EQ(update(lookalike), refused_if_fixed("E_FORMAT"));
  chain_.upgrade_to(3);
  EXPECT_EQ(update(lookalike, 1), refused_if_fixed("E_FORMAT"));
  EXPECT_EQ(update(lookalike + " Ltd"), "E_FORMAT");
  EXPECT_EQ(update("Harbour Data"), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
