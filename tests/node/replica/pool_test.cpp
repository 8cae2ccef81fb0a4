#include "node/replica/pool.h"

#include <gtest/gtest.h>

#include "ledger/members/identity.pb.h"
#include "node/key_quota.h"
#include "tests/ledger/test_chain.h"

namespace circula::node {
namespace {

using ledger::EnvelopePtr;
using ledger::testing::TestChain;

EnvelopePtr envelope_of(TestChain& chain, const std::string& author, std::uint64_t lifetime_ms = 3'600'000) {
  ledger::proto::Org body;
  body.mutable_update()->set_oid(chain.oid(author));
  body.mutable_update()->mutable_profile()->set_name("x");
  ledger::testing::RecordSpec spec = ledger::testing::spec(author, 1, body);
  spec.lifetime_ms = lifetime_ms;
  return chain.envelope({spec});
}

std::vector<crypto::Digest> order_of(const RecordPool& pool) {
  std::vector<crypto::Digest> order;
  pool.visit([&](const EnvelopePtr& envelope) {
    order.push_back(envelope->body_hash());
    return true;
  });
  return order;
}

TEST(RecordPool, gives_the_oldest_first_and_holds_a_body_once) {
  TestChain chain;
  RecordPool pool;
  const EnvelopePtr first = envelope_of(chain, "provider");
  const EnvelopePtr second = envelope_of(chain, "buyer");
  ASSERT_TRUE(pool.add(first));
  ASSERT_TRUE(pool.add(second));
  ASSERT_TRUE(pool.add(first));
  EXPECT_EQ(order_of(pool), (std::vector{first->body_hash(), second->body_hash()}));
  EXPECT_EQ(pool.bytes(), first->bytes().size() + second->bytes().size());
}

// Each tick and each answer of a peer walked past thousands that stood in blocks already.
TEST(RecordPool, passes_over_what_a_block_lists) {
  TestChain chain;
  RecordPool pool;
  const std::vector<EnvelopePtr> three{envelope_of(chain, "provider"), envelope_of(chain, "buyer"),
                                       envelope_of(chain, "vendor-b")};
  for (const EnvelopePtr& one : three) ASSERT_TRUE(pool.add(one));
  const auto unlisted = [&] {
    std::vector<EnvelopePtr> seen;
    pool.visit_unlisted([&](const EnvelopePtr& one) {
      seen.push_back(one);
      return true;
    });
    return seen;
  };
  const std::size_t size = three[0]->bytes().size();
  EXPECT_EQ(pool.unlisted().records, 3U);
  pool.set_listed(three[1]->body_hash(), true);
  pool.set_listed(three[1]->body_hash(), true);
  EXPECT_EQ(unlisted(), (std::vector{three[0], three[2]}));
  EXPECT_EQ(pool.unlisted().records, 2U);
  EXPECT_EQ(pool.unlisted().bytes, size + three[2]->bytes().size());
  pool.set_listed(three[1]->body_hash(), false);
  EXPECT_EQ(unlisted(), three) << "in their order again";
  pool.remove(three[0]->body_hash());
  EXPECT_EQ(unlisted(), (std::vector{three[1], three[2]}));
  EXPECT_EQ(pool.unlisted().records, 2U);
}

// A peer made up a key for each envelope, and they filled the pool.
TEST(RecordPool, all_strangers_together_fill_one_share) {
  TestChain chain;
  RecordPool pool({.bytes_max = 1'000'000, .envelopes_max = 20, .share_divisor = 10});
  const EnvelopePtr first = envelope_of(chain, "provider");
  ASSERT_TRUE(pool.add(first));
  ASSERT_TRUE(pool.add(envelope_of(chain, "buyer")));
  EXPECT_FALSE(pool.add(envelope_of(chain, "bank")));
  ASSERT_TRUE(pool.add(envelope_of(chain, "bank"), {Allowance::kInstitution, "bank"}));
  pool.remove(first->body_hash());
  EXPECT_TRUE(pool.add(envelope_of(chain, "regulator")));
}

// Envelopes with another organisation's key and no good signature used that one's quota up.
TEST(KeyQuota, takes_what_has_been_signed_and_fills_up_again) {
  KeyQuota quota;
  const crypto::PublicKey key{};
  for (int named = 0; named < 3; ++named)
    EXPECT_TRUE(quota.has_room(key, KeyQuota::kRecordsPerSecond, 1'000));
  quota.take(key, KeyQuota::kRecordsPerSecond, 1'000);
  EXPECT_FALSE(quota.has_room(key, 1, 1'000));
  EXPECT_TRUE(quota.has_room(key, KeyQuota::kRecordsPerSecond / 2, 1'500));
  EXPECT_FALSE(quota.has_room(key, KeyQuota::kRecordsPerSecond, 1'500));
  EXPECT_TRUE(quota.has_room(key, KeyQuota::kRecordsPerSecond, 2'000));
}

TEST(RecordPool, a_payer_has_one_share_whichever_keys_sign) {
  TestChain chain;
  RecordPool pool({.bytes_max = 1'000'000, .envelopes_max = 20, .share_divisor = 10});
  const Payer provider{Allowance::kMember, "provider"};
  ASSERT_TRUE(pool.add(envelope_of(chain, "provider"), provider));
  ASSERT_TRUE(pool.add(envelope_of(chain, "bank"), provider));
  const auto third = pool.add(envelope_of(chain, "broker"), provider);
  ASSERT_FALSE(third);
  EXPECT_EQ(third.error().code, ledger::Code::E_QUOTA);
  EXPECT_TRUE(pool.add(envelope_of(chain, "buyer"), {Allowance::kMember, "buyer"}));
}

TEST(RecordPool, keeps_room_for_urgent_envelopes) {
  TestChain chain;
  RecordPool pool({.bytes_max = 1'000'000, .envelopes_max = 16, .share_divisor = 1});
  Payer provider{Allowance::kMember, "provider"};
  while (pool.add(envelope_of(chain, "provider"), provider)) {
  }
  EXPECT_EQ(pool.size(), 15U);
  provider.reserve = ledger::proto::KEY_USAGE_OFFICER;
  EXPECT_TRUE(pool.add(envelope_of(chain, "provider"), provider));
}

TEST(RecordPool, holds_only_1_MiB_of_a_small_allowance) {
  TestChain chain;
  RecordPool pool;
  ledger::proto::Org body;
  body.mutable_update()->mutable_profile()->set_name(std::string(30'000, 'x'));
  const auto large = [&] {
    return chain.envelope(std::vector(20, ledger::testing::spec("provider", 1, body)));
  };
  for (const Allowance allowance : {Allowance::kInvalidKeys, Allowance::kSuspended, Allowance::kMember}) {
    EXPECT_TRUE(pool.add(large(), {allowance, "provider"}));
    EXPECT_EQ(pool.add(large(), {allowance, "provider"}).has_value(), allowance == Allowance::kMember);
  }
}

TEST(RecordPool, a_share_is_free_again_when_its_records_are_gone) {
  TestChain chain;
  RecordPool pool({.bytes_max = 1'000'000, .envelopes_max = 10, .share_divisor = 10});
  const EnvelopePtr first = envelope_of(chain, "provider");
  ASSERT_TRUE(pool.add(first));
  ASSERT_FALSE(pool.add(envelope_of(chain, "provider")));
  pool.remove(first->body_hash());
  EXPECT_TRUE(pool.add(envelope_of(chain, "provider")));
}

TEST(RecordPool, refuses_what_does_not_fit_and_drops_nothing) {
  TestChain chain;
  RecordPool pool({.bytes_max = 1'000'000, .envelopes_max = 1, .share_divisor = 1});
  const EnvelopePtr first = envelope_of(chain, "provider");
  ASSERT_TRUE(pool.add(first));
  ASSERT_FALSE(pool.add(envelope_of(chain, "buyer")));
  EXPECT_EQ(order_of(pool), std::vector{first->body_hash()});
}

TEST(RecordPool, removing_an_intent_removes_all_its_bodies) {
  TestChain chain;
  RecordPool pool;
  const EnvelopePtr envelope = envelope_of(chain, "provider");
  ASSERT_TRUE(pool.add(envelope));
  EXPECT_TRUE(pool.holds_intent(envelope->id()));
  pool.remove_intent(envelope->id());
  EXPECT_FALSE(pool.holds_intent(envelope->id()));
  EXPECT_TRUE(pool.empty());
  EXPECT_EQ(pool.bytes(), 0U);
}

TEST(RecordPool, drops_what_can_only_expire) {
  TestChain chain;
  RecordPool pool;
  const EnvelopePtr brief = envelope_of(chain, "provider", 1'000);
  const EnvelopePtr lasting = envelope_of(chain, "buyer");
  ASSERT_TRUE(pool.add(brief));
  ASSERT_TRUE(pool.add(lasting));
  EXPECT_TRUE(pool.drop_expired(chain.time_ms() + 999).empty());
  const auto dropped = pool.drop_expired(chain.time_ms() + 1'000);
  ASSERT_EQ(dropped.size(), 1U);
  EXPECT_EQ(dropped[0]->body_hash(), brief->body_hash());
  EXPECT_EQ(order_of(pool), std::vector{lasting->body_hash()});
}

}  // namespace
}  // namespace circula::node
