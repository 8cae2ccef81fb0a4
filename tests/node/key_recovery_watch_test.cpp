// One exchange could take over the bank or a regulator, and nothing reported it during the 72-hour delay.
#include "node/key_recovery_watch.h"

#include <gtest/gtest.h>

#include "node/health/health_watch.h"
#include "tests/ledger/identity_records.h"
#include "tests/node/fake_backend.h"

namespace circula::node {
namespace {

class PendingRecoveries : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  static constexpr std::uint64_t kDelayMs = 72ULL * 3'600'000;

  PendingRecoveries() { submit("exchange", officer_key("exchange", "second")); }
  ledger::proto::Key officer_key(const std::string& owner, const std::string& name) {
    return ledger::testing::addition(chain_, name, chain_.oid(owner), ledger::proto::KEY_USAGE_OFFICER);
  }
  void submit(const std::string& author, const ledger::proto::Key& body,
              const std::vector<std::string>& signers = {}) {
    ledger::testing::require_ok(
        chain_.submit(ledger::testing::spec(author, ledger::testing::kKey, body, signers)));
    backend_.finalise();
  }
  void recover(const std::string& victim) {
    std::vector<std::string> signers{"second"};
    if (has_feature(GetParam(), ledger::Feature::kApprovedKeyRecovery)) signers.emplace_back("exchange-2");
    submit("exchange", ledger::testing::recovery(chain_, "new " + victim, chain_.oid(victim)), signers);
  }
  std::vector<Finding> poll() {
    watch_.poll(backend_, now_ms_ += KeyRecoveryWatch::kPollMs);
    return watch_.findings(backend_.status());
  }

  ledger::testing::TestChain chain_{{.clock = ledger::proto::CLOCK_SCRIPTED,
                                     .profile = ledger::proto::PROFILE_PRODUCTION,
                                     .rules = GetParam()}};
  testing::FakeBackend backend_{chain_};
  KeyRecoveryWatch watch_;
  std::uint64_t now_ms_ = 0;
};
INSTANTIATE_TEST_SUITE_P(Rules, PendingRecoveries, ::testing::Values(1U, ledger::kNewestRules));

TEST_P(PendingRecoveries, are_reported_until_the_key_becomes_valid) {
  recover("bank");
  const Finding finding = poll().at(0);
  EXPECT_EQ(finding.recovery.value().institution, chain_.oid("bank"));
  EXPECT_EQ(finding.recovery.value().exchange, chain_.oid("exchange"));
  EXPECT_EQ(finding.until_ms, chain_.time_ms() + kDelayMs);
  chain_.advance_ms(kDelayMs - 1);
  submit("buyer", officer_key("buyer", "before"));
  EXPECT_EQ(poll().size(), 1U);
  chain_.advance_ms(1);
  submit("buyer", officer_key("buyer", "after"));
  EXPECT_TRUE(poll().empty());
}

TEST_P(PendingRecoveries, are_logged_separately_and_cancelled_by_the_institution_or_a_regulator) {
  HealthWatch health;
  const auto news = [&] { return health.look(backend_.status(), 1, 1, 1, poll()); };
  recover("bank");
  EXPECT_EQ(news().said.size(), 1U);
  recover("registrar");
  EXPECT_EQ(news().said.size(), 1U);
  EXPECT_TRUE(news().said.empty());
  submit("bank", ledger::testing::revocation(chain_, "new bank"));
  EXPECT_EQ(news().ended.at(0).recovery.value().institution, chain_.oid("bank"));
  submit("regulator", ledger::testing::revocation(chain_, "new registrar"));
  EXPECT_TRUE(poll().empty());
}

TEST_P(PendingRecoveries, exclude_ordinary_members_and_an_institutions_own_post_dated_keys) {
  recover("provider");
  ledger::proto::Key own = officer_key("bank", "next");
  own.mutable_add()->set_not_before_s(static_cast<std::int64_t>((chain_.time_ms() + kDelayMs) / 1000));
  submit("bank", own);
  EXPECT_TRUE(poll().empty());
  recover("bank");
  EXPECT_EQ(poll().size(), 1U);
}

TEST_P(PendingRecoveries, are_found_beyond_the_first_page_and_survive_a_failed_read) {
  recover("bank");
  KeyRecoveryWatch one_at_a_time(1);
  const std::size_t organisations = backend_.subjects("org/", {}, 100).value().size();
  const auto cycle = [&] {
    for (std::size_t page = 0; page <= organisations; ++page)
      one_at_a_time.poll(backend_, now_ms_ += KeyRecoveryWatch::kPollMs);
    return one_at_a_time.findings(backend_.status()).size();
  };
  EXPECT_EQ(cycle(), 1U);
  auto& index = dynamic_cast<ledger::MemoryStorage&>(chain_.index());
  index.fail(ledger::error(ledger::Code::E_STORAGE_CORRUPT, "checksum mismatch"));
  EXPECT_EQ(cycle(), 1U);
  index.repair();
  submit("bank", ledger::testing::revocation(chain_, "new bank"));
  EXPECT_EQ(cycle(), 0U);
}

}  // namespace
}  // namespace circula::node
