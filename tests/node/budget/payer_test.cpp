#include "node/budget/payer.h"

#include <gmock/gmock.h>

#include "node/budget/envelope_work.h"
#include "tests/ledger/test_chain.h"

namespace circula::node {
namespace {

using ledger::testing::RecordSpec;
using ledger::testing::require_ok;

class Payers : public ::testing::Test {
 protected:
  Payer payer(const std::vector<RecordSpec>& records) {
    return payer_of_envelope(chain_.ledger().reader(), *chain_.envelope(records), chain_.time_ms()).value();
  }
  static RecordSpec junk(std::string author, std::vector<std::string> signers = {}, std::uint16_t type = 14) {
    return ledger::testing::spec(std::move(author), type, ledger::proto::Org(), std::move(signers));
  }
  RecordSpec revocation(const std::string& author, const std::string& key) {
    ledger::proto::Key body;
    body.mutable_revoke()->set_public_key(std::string(chain_.key(key).public_key().text()));
    body.mutable_revoke()->set_reason("stolen");
    return ledger::testing::spec(author, 2, body);
  }
  RecordSpec suspension(const std::string& name) {
    ledger::proto::Org body;
    body.mutable_suspend()->set_oid(chain_.oid(name));
    body.mutable_suspend()->set_reason("theft");
    return ledger::testing::spec("regulator", 1, body);
  }
  Payer provider(Allowance allowance) { return {allowance, chain_.oid("provider")}; }

  ledger::testing::TestChain chain_;
};

TEST_F(Payers, are_the_first_authors_organisation_whichever_keys_cosign) {
  for (const char* cosigner : {"buyer", "exchange", "throwaway-1", "throwaway-2", "throwaway-3"})
    EXPECT_EQ(payer({junk("provider.cdo", {cosigner}), junk("bank")}), provider(Allowance::kMember));
  EXPECT_EQ(payer({junk("throwaway-1", {"provider"})}), provider(Allowance::kMember));
  EXPECT_EQ(payer({junk("throwaway-1", {"throwaway-2"})}), Payer());
  EXPECT_EQ(payer({junk("bank")}), (Payer{Allowance::kInstitution, chain_.oid("bank")}));
}

TEST_F(Payers, have_small_allowances_after_a_revocation_or_suspension) {
  require_ok(chain_.submit(revocation("provider", "provider.cdo")));
  EXPECT_EQ(payer({junk("provider.cdo")}), provider(Allowance::kInvalidKeys));
  EXPECT_EQ(payer({revocation("provider.cdo", "provider")}), provider(Allowance::kInvalidKeys))
      << "and no reserve";
  require_ok(chain_.submit(suspension("provider")));
  EXPECT_EQ(payer({junk("provider")}), provider(Allowance::kSuspended));
  EXPECT_EQ(payer({junk("provider.cdo")}), provider(Allowance::kInvalidKeys));
  EXPECT_TRUE(payer({revocation("provider", "provider.finance")}).has_reserve());
  EXPECT_EQ(payer_of_session(chain_.ledger().reader(), chain_.key("provider").public_key()).value(),
            provider(Allowance::kSuspended));
}

TEST_F(Payers, have_a_reserve_only_if_every_record_is_urgent) {
  const std::vector urgent{revocation("regulator", "provider"), suspension("provider"),
                           junk("regulator", {}, 33), junk("regulator", {}, 37)};
  EXPECT_EQ(payer(urgent).reserve, ledger::proto::KEY_USAGE_OFFICER);
  ledger::proto::Key addition;
  addition.mutable_add()->set_usage(ledger::proto::KEY_USAGE_CDO);
  for (const RecordSpec& other :
       {junk("regulator"), junk("regulator", {}, 1), ledger::testing::spec("regulator", 2, addition)})
    EXPECT_FALSE(payer({urgent[0], other}).has_reserve());
}

TEST(KeyValidity, ends_with_its_period) {
  ledger::proto::KeyState key;
  key.set_not_before_s(10);
  key.set_not_after_s(20);
  for (const std::int64_t time_s : {9, 10, 19, 20})
    EXPECT_EQ(is_key_valid(key, time_s), time_s == 10 || time_s == 19);
}

// Treats whatever costs more than a plain renaming as expensive.
class EnvelopeWork : public Payers {
 protected:
  std::size_t accesses(const std::vector<RecordSpec>& records) {
    return chain_.ledger().dry_run(*chain_.envelope(records), chain_.time_ms()).value().back().accesses;
  }
  ledger::Result<void> check(const std::vector<RecordSpec>& records, std::uint64_t most,
                             bool runs_all = false) {
    return check_envelope_work(chain_.ledger(), *chain_.envelope(records), chain_.time_ms(),
                               {most, runs_all, accesses({renaming()})});
  }
  RecordSpec renaming(std::vector<std::string> signers = {}) {
    ledger::proto::Org body;
    body.mutable_update()->set_oid(chain_.oid("provider"));
    *body.mutable_update()->mutable_profile() =
        chain_.read<ledger::proto::OrgState>(ledger::org_key(chain_.oid("provider"))).value().profile();
    return ledger::testing::spec("provider", 1, body, std::move(signers));
  }
  RecordSpec costly() { return renaming({"buyer", "bank", "broker", "merchant", "vendor-b"}); }
};

TEST_F(EnvelopeWork, is_limited_beyond_the_free_accesses_of_each_record) {
  const std::size_t excess = accesses({costly()}) - accesses({renaming()});
  ASSERT_GT(excess, 0U);
  EXPECT_TRUE(check(std::vector(200, renaming()), 0));
  EXPECT_TRUE(check(std::vector(200, costly()), 200 * excess));
  EXPECT_FALSE(check(std::vector(200, costly()), 200 * excess - 1));
  const ledger::Error refusal = check(std::vector(200, costly()), 30 * excess).error();
  EXPECT_EQ(refusal.code, ledger::Code::E_LIMIT);
  EXPECT_THAT(refusal.detail, ::testing::HasSubstr("submit at most 30 of them"));
}

TEST_F(EnvelopeWork, counts_more_if_the_records_fail) {
  RecordSpec stale = costly();
  stale.expects = {{ledger::org_key(chain_.oid("provider")), 99}};
  const std::size_t excess = accesses({stale}) - accesses({renaming()});
  ASSERT_GT(excess, 0U);
  EXPECT_TRUE(check(std::vector(10, stale), 10 * excess * kFailureWeight));
  EXPECT_FALSE(check(std::vector(10, stale), 10 * excess * kFailureWeight - 1));
}

TEST_F(EnvelopeWork, is_found_behind_padding_if_the_payer_is_suspected_or_a_sample_fails) {
  std::vector padded(200, renaming());
  padded[100] = costly();
  EXPECT_FALSE(check(padded, 0, true));
  std::fill_n(padded.begin(), 64, junk("provider"));
  EXPECT_FALSE(check(padded, 0));
}

TEST(SampleEvasion, is_suspected_only_after_a_delay_that_the_limit_should_have_prevented) {
  using namespace std::chrono_literals;
  EXPECT_FALSE(may_have_evaded_sample(-30ms, 500'000));
  EXPECT_FALSE(may_have_evaded_sample(250ms, 500'000));
  EXPECT_TRUE(may_have_evaded_sample(251ms, 500'000));
  EXPECT_TRUE(may_have_evaded_sample(1ms, 1'000));
  EXPECT_FALSE(may_have_evaded_sample(1h, UINT64_MAX));
}

}  // namespace
}  // namespace circula::node
