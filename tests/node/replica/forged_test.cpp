// Which signatures of envelopes are verified, and in which order.
#include <gtest/gtest.h>

#include "node/replica/replica_effects.h"
#include "tests/ledger/asset_records.h"
#include "tests/ledger/record_numbers.h"

namespace circula::node {
namespace {

class FindForged : public ::testing::Test {
 protected:
  ledger::EnvelopePtr signed_by(const std::string& author, const std::vector<std::string>& others = {}) {
    return chain.envelope({ledger::testing::spec(author, ledger::testing::kAssetRegister,
                                                 ledger::testing::asset_body("Bus GPS"), others)});
  }

  ledger::testing::TestChain chain;
};

// A stranger names a registered key and signs with 31 of his own: the one forged signature is enough.
TEST_F(FindForged, begins_with_registered_keys) {
  std::vector<std::string> strangers;
  for (int stranger = 1; stranger < 32; ++stranger)
    strangers.push_back("stranger " + std::to_string(stranger));
  const ledger::EnvelopePtr envelope = signed_by("provider", strangers);
  ASSERT_NE(envelope->keys().front(), chain.key("provider").public_key()) << "it comes first by itself";
  EXPECT_EQ(signatures_to_judge(chain.ledger(), *envelope).front().key, chain.key("provider").public_key());
  EXPECT_FALSE(is_forged(chain.ledger(), *envelope));
}

}  // namespace
}  // namespace circula::node
