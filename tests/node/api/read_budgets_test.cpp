#include <gmock/gmock.h>

#include <future>

#include "crypto/encoding.h"
#include "node/runtime/clock.h"
#include "tests/ledger/provoked_error.h"
#include "tests/node/api_server.h"
#include "tests/patience.h"

namespace circula::node::testing {
namespace {

using ::testing::HasSubstr;

class ReadBudgets : public ApiServer {
 protected:
  void exhaust(const Payer& payer) { backend.budgets().charge(payer, 0, std::chrono::hours(1), mono_ms()); }
  ledger::EnvelopePtr revocations(std::size_t count) {
    ledger::proto::Key body;
    body.mutable_revoke()->set_public_key(std::string(chain.key("provider.cdo").public_key().text()));
    return chain.envelope(std::vector(count, ledger::testing::spec("provider", kKey, body)));
  }
};

TEST_F(ReadBudgets, are_charged_to_the_organisation_or_the_address) {
  const auto has_accounts = [this](std::size_t count) {
    return eventually([&] { return backend.budgets().accounts() == count; });
  };
  ASSERT_EQ(get("/v1/subjects?prefix=asset/").status, 200);
  EXPECT_TRUE(has_accounts(1));
  ASSERT_EQ(get("/v1/subjects?prefix=asset/", "provider").status, 200);
  ASSERT_EQ(get("/v1/subjects?prefix=asset/", "provider.cdo").status, 200);
  EXPECT_TRUE(has_accounts(2));
}

TEST_F(ReadBudgets, refuse_every_key_of_an_organisation_and_nobody_else) {
  exhaust({Allowance::kMember, chain.oid("provider")});
  for (const char* target : {"/v1/subjects?prefix=asset/", "/v1/browse", "/v1/tasks", "/v1/search?q=a"}) {
    for (const char* key : {"provider", "provider.finance"}) {
      const Reply refused = get(target, key);
      ASSERT_EQ(refused.code(), "E_QUOTA") << target;
      ledger::test::expect_provoked(refused.json());
      EXPECT_GT(std::stoi(refused.headers.at("retry-after")), 3'600);
      EXPECT_THAT(refused.body, HasSubstr("600 s of processor time an hour"));
    }
    EXPECT_NE(get(target, "buyer").code(), "E_QUOTA") << target;
    EXPECT_NE(get(target).code(), "E_QUOTA") << target;
  }
}

TEST_F(ReadBudgets, leave_an_exhausted_client_what_a_revocation_needs) {
  exhaust({Allowance::kAnonymous, "127.0.0.1"});
  EXPECT_EQ(post("/v1/dryrun", chain.envelope({registration("member", 500)})->bytes()).code(), "E_QUOTA");
  EXPECT_EQ(post("/v1/dryrun", revocations(2)->bytes()).code(), "E_QUOTA");
  EXPECT_EQ(post("/v1/dryrun", revocations(1)->bytes()).status, 200);
  EXPECT_EQ(get("/v1/subjects?prefix=key/").status, 200);
  EXPECT_EQ(get("/v1/subjects/org/" + chain.oid("provider")).status, 200);
  EXPECT_EQ(get("/v1/subjects?prefix=asset/", {}, {{"X-Real-IP", "192.0.2.1"}}).code(), "E_QUOTA")
      << "the node has no proxy";
}

TEST_F(ReadBudgets, a_slow_dry_run_delays_no_submission) {
  backend.blocks_dry_runs = true;
  auto slow = std::async(std::launch::async, [this, envelope = revocations(1)] {
    return HttpClient::make({.url = server->origin()})
        ->post("/v1/dryrun", "application/octet-stream", crypto::as_text(envelope->bytes()));
  });
  EXPECT_TRUE(eventually([&] { return backend.dry_runs_begun == 1; }));
  EXPECT_EQ(post("/v1/records", chain.envelope({registration("member", 500)})->bytes()).status, 201);
  backend.blocks_dry_runs = false;
  backend.blocks_dry_runs.notify_all();
  EXPECT_EQ(slow.get().value().status, 200);
}

}  // namespace
}  // namespace circula::node::testing
