// A family that exists only in this file restricts sales, without any change to the rules of the market.
#include <gtest/gtest.h>

#include "ledger/assets/objection.pb.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/restrictions.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger {
namespace {

using namespace testing;

constexpr std::uint64_t kEmbargoFromMs = 1'680'000'000'000 + 60 * kDayMs;

std::optional<Veto> embargo_guard(Execution& execution, const Target& target) {
  if (execution.time_ms() < kEmbargoFromMs) return std::nullopt;
  return Veto{error(Code::E_SCOPE, "under embargo"),
              VetoCause{"embargo", "customs", object_text(ObjectKind::kProduct, target.id)}};
}
constexpr Action kEmbargoedActions[] = {Action::kSell};
constexpr Guard kEmbargoGuards[] = {{kEmbargoedActions, embargo_guard}};
constexpr Family kEmbargoFamily = {"embargo", {}, {}, {}, {}, kEmbargoGuards};

class Guards : public ::testing::Test {
 protected:
  static constexpr std::int64_t kListPrice = 10'000;

  static std::vector<const Family*> with_embargo() {
    const auto released = rule_book().find(2)->families();
    std::vector<const Family*> all(released.begin(), released.end());
    all.push_back(&kEmbargoFamily);
    return all;
  }
  Error place_order() {
    return chain.submit(chain.order_spec("buyer", sale.listing, kListPrice, 1, 1, 1000));
  }
  std::vector<Restriction> status() {
    const std::vector keys{product_key(sale.product), listing_key(sale.listing)};
    const auto read = [this](const SubjectKey& key) { return chain.ledger().subject(key); };
    return find_restrictions(chain.genesis(), read, chain.time_ms(), keys, book).value();
  }

  const std::vector<const Family*> families = with_embargo();
  const Rules extended{2, families};
  const Rules* const versions[2] = {&rules_1(), &extended};
  const RuleBook book{versions};
  TradeChain chain{TestChain::Options{.rules = 2, .book = &book}};
  const OnSale sale = chain.put_on_sale("provider", "roads", kListPrice, all_to(chain.oid("provider")));
};

TEST_F(Guards, block_a_rule_and_show_in_the_status) {
  EXPECT_TRUE(status().empty());
  EXPECT_EQ(place_order().code, Code::E_OK);

  chain.set_time_ms(kEmbargoFromMs);
  const Error refused = place_order();
  EXPECT_EQ(refused.code, Code::E_SCOPE);
  EXPECT_EQ(refused.detail, "under embargo");
  EXPECT_EQ(refused.field, "body.place.listing");
  EXPECT_EQ(status().size(), 2U);
  for (const Restriction& shown : status()) {
    EXPECT_EQ(shown.refusal.detail, "under embargo");
    ASSERT_TRUE(shown.cause);
    EXPECT_EQ(shown.cause->restricted, object_text(ObjectKind::kProduct, sale.product));
  }
}

TEST_F(Guards, apply_only_to_their_actions) {
  chain.fund("buyer", kListPrice);
  chain.set_time_ms(kEmbargoFromMs - kDayMs);
  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {kListPrice});
  chain.set_time_ms(kEmbargoFromMs);
  EXPECT_EQ(place_order().code, Code::E_SCOPE);
  EXPECT_EQ(chain.submit(chain.hold_spec("buyer", contract, 1, kListPrice)).code, Code::E_OK);
}

TEST_F(Guards, run_in_the_order_of_their_families) {
  chain.set_time_ms(kEmbargoFromMs);
  const std::string source =
      chain.read<proto::ProductVersionState>(product_key(sale.product, 1))->ancestors(0);
  proto::Objection objection;
  objection.mutable_open()->set_subject(source);
  objection.mutable_open()->set_ground(proto::OBJECTION_GROUND_OWNERSHIP);
  objection.mutable_open()->set_note("the data is ours");
  chain.must(spec("merchant", 9, objection));
  const RecordSpec transfer =
      spec("provider.cdo", kRights, transfer_body(chain, short_id(source), "provider", {{"vendor-b", 1}}, 1),
           {"vendor-b.cdo", "registrar"});
  EXPECT_EQ(chain.submit(transfer).code, Code::E_OBJECTION_OPEN);

  proto::RegOrder body;
  body.mutable_freeze()->set_subject(source);
  body.mutable_freeze()->set_with_products(true);
  body.mutable_freeze()->set_reason("an inquiry");
  *body.mutable_freeze()->mutable_document() = data_digest("order");
  const Digest record = chain.submit_for_id(spec("regulator", 33, body));

  EXPECT_EQ(chain.submit(transfer).code, Code::E_FROZEN);
  EXPECT_EQ(place_order().code, Code::E_FROZEN);
  const VetoCause cause = status().at(1).cause.value();
  EXPECT_EQ(cause.object,
            object_text(ObjectKind::kRegOrder, ShortId::from(record.view().first(ShortId::kSize))));
  EXPECT_EQ(cause.imposed_by, chain.oid("regulator"));
  EXPECT_EQ(cause.restricted, object_text(ObjectKind::kAsset, short_id(source)));
  EXPECT_TRUE(cause.inherited);
}

}  // namespace
}  // namespace circula::ledger
