// A bank finds the accounts and payouts that it is in charge of, also those of the one that it has replaced.
#include <gtest/gtest.h>

#include "node/api/context.h"
#include "node/views/related_lists.h"
#include "tests/ledger/bank_chain.h"
#include "tests/node/fake_backend.h"

namespace circula::node {
namespace {

using ledger::SubjectKind;
using ledger::testing::require_ok;
using Keys = std::vector<std::string>;

class RelatedBanks : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  Keys listed(const std::string& bank, SubjectKind kind, bool waits) {
    backend_.finalise();
    Keys keys;
    const auto rows = follower_.read();
    for (const auto& place :
         views::related_places(rows.value(), {chain_.oid(bank), kind, waits}, {}, 9).value())
      keys.push_back(place.key);
    return keys;
  }
  std::vector<std::unique_ptr<views::View>> views() {
    std::vector<std::unique_ptr<views::View>> all;
    all.push_back(api::related_view(backend_));
    return all;
  }

  ledger::testing::BankChain chain_{GetParam()};
  testing::FakeBackend backend_{chain_};
  views::Follower follower_{{[this]() -> const ledger::LogIndex& { return backend_.index(); },
                             [this](const ledger::SubjectKey& key) { return backend_.subject(key); },
                             [this] { return std::optional(backend_.final_checkpoint().size); }},
                            views(),
                            {}};
};

TEST_P(RelatedBanks, find_what_they_are_in_charge_of_now) {
  chain_.admit_bank("bank-2");
  chain_.fund("buyer", 1'000);
  const ledger::SubjectKey account =
      ledger::account_key("avail", chain_.oid("buyer"), chain_.oid("exchange"), "CNY");
  const auto keeps_account = [&](const std::string& bank) {
    return std::ranges::count(listed(bank, SubjectKind::kAccount, false), account) == 1;
  };
  EXPECT_TRUE(keeps_account("bank"));
  require_ok(chain_.appoint("bank", "bank-2"));
  chain_.advance_ms(1'000);
  chain_.execute({});
  EXPECT_FALSE(keeps_account("bank"));
  EXPECT_TRUE(keeps_account("bank-2"));

  const ledger::ShortId id = chain_.order_payout("buyer", 100);
  const ledger::SubjectKey payout = ledger::payout_key(id);
  EXPECT_EQ(listed("bank-2", SubjectKind::kPayout, true), (Keys{payout}));
  require_ok(chain_.appoint("bank-2", "bank"));
  chain_.advance_ms(1'000);
  chain_.execute({});
  EXPECT_EQ(listed("bank-2", SubjectKind::kPayout, true), (Keys{payout})) << "it still ends that";
  if (GetParam() >= 3) {
    chain_.must(chain_.take_over_spec("bank", id, "regulator"));
    EXPECT_EQ(listed("bank", SubjectKind::kPayout, true), (Keys{payout}));
  }
  ledger::proto::Proposal leaves;
  leaves.mutable_release()->set_oid(chain_.oid("bank-2"));
  require_ok(chain_.decide(leaves));
  EXPECT_EQ(listed("bank-2", SubjectKind::kPayout, true), Keys{});
  EXPECT_EQ(listed("bank", SubjectKind::kPayout, true), (Keys{payout}));
}

INSTANTIATE_TEST_SUITE_P(Rules, RelatedBanks, ::testing::Values(2U, ledger::kNewestRules));

}  // namespace
}  // namespace circula::node
