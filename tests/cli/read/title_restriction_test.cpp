// Inherited restrictions, from the ledger's checks through the API to the commands.
#include <gtest/gtest.h>

#include "ledger/assets/reg_order.pb.h"
#include "ledger/restrictions.h"
#include "ledger/values/calendar.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/provoked_error.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"

namespace circula::cli::testing {
namespace {

class Restrictions : public node::testing::ApiServer {
 protected:
  static constexpr std::uint16_t kRegOrderType = 33;
  static constexpr std::int64_t kPriceMinor = 10'000;

  Restrictions()
      : ApiServer(
            {.clock = ledger::proto::CLOCK_SCRIPTED, .rules = ledger::testing::TestChain::rules_from(2)}) {
    sale_ =
        chain.put_on_sale("provider", "roads", kPriceMinor, ledger::testing::all_to(chain.oid("provider")));
    source_ = ledger::short_id(
        chain.read<ledger::proto::ProductVersionState>(ledger::product_key(sale_.product, 1))->ancestors(0));
  }
  ledger::ShortId freeze_source(bool with_products) { return freeze_title(source_, with_products); }
  ledger::ShortId freeze_title(const ledger::ShortId& title, bool with_products) {
    ledger::proto::RegOrder body;
    ledger::proto::RegFreeze& freeze = *body.mutable_freeze();
    freeze.set_subject(std::string(title.text()));
    freeze.set_with_products(with_products);
    freeze.set_reason("inquiry");
    *freeze.mutable_document() = ledger::testing::data_digest("order");
    return chain.made_by(ledger::testing::spec("regulator", kRegOrderType, body));
  }
  // "kind code" of each restriction. Unless it is a hazard, the listing's code must be the outcome of a real order.
  std::string reported() {
    const std::string outcome =
        ledger::testing::outcome(chain, chain.order_spec("buyer", sale_.listing, kPriceMinor, 1, 1, 1000));
    backend.finalise();
    const auto response = get("/v1/restrictions?of=" + ledger::asset_key(source_) + "," +
                              ledger::product_key(sale_.product) + "," + ledger::listing_key(sale_.listing))
                              .json();
    std::string all, of_listing = "E_OK";
    for (const auto& one : response.at("restrictions").as_array()) {
      const std::string kind = node::testing::text(one, "kind"), code = node::testing::text(one, "code");
      all += (all.empty() ? "" : ", ") + kind + " " + code;
      if (code == "E_HAZARD") ledger::test::expect_provoked(one);
      if (kind == "listing" && code != "E_HAZARD") of_listing = code;
    }
    EXPECT_EQ(of_listing, outcome);
    return all;
  }
  void expect_commands_print(const std::string& part) {
    const ledger::test::ScratchDirectory scratch;
    for (const char* command : {"title", "show", "history"}) {
      const CommandRun shown = run({command, ledger::object_text(ledger::ObjectKind::kProduct, sale_.product),
                                    "--home", scratch / "home", "--url", server->origin()});
      EXPECT_NE(shown.out.find(part), std::string::npos) << command << ": " << shown.out << shown.err;
    }
  }

  ledger::testing::OnSale sale_;
  ledger::ShortId source_{};
};

TEST_F(Restrictions, do_not_list_a_title_as_its_own_duplicate_under_a_short_id) {
  freeze_source(false);
  backend.finalise();
  const ledger::test::ScratchDirectory scratch;
  const std::string prefix = ledger::object_text(ledger::ObjectKind::kAsset, source_).substr(0, 9);
  for (const char* command : {"show", "history"}) {
    const CommandRun shown = run({command, prefix, "--home", scratch / "home", "--url", server->origin()});
    EXPECT_NE(shown.out.find("This title is FROZEN"), std::string::npos) << shown.out << shown.err;
    EXPECT_EQ(shown.out.find("Another title"), std::string::npos) << shown.out;
  }
}

TEST_F(Restrictions, appear_in_search_results) {
  const ledger::test::ScratchDirectory scratch;
  const auto found = [&](ledger::ObjectKind kind, const ledger::ShortId& id) {
    backend.finalise();
    return run({"find", ledger::object_text(kind, id), "--home", scratch / "home", "--url", server->origin()})
        .out;
  };
  using enum ledger::ObjectKind;
  EXPECT_TRUE(found(kListing, sale_.listing).contains("listed  \"provider\""));
  freeze_source(false);
  EXPECT_TRUE(found(kAsset, source_).contains("certified  FROZEN"));
  EXPECT_TRUE(found(kProduct, sale_.product).contains("certified  certificate"));
  EXPECT_TRUE(found(kListing, sale_.listing).contains("listed  SALES BLOCKED"));
}

TEST_F(Restrictions, follow_a_freeze_from_the_source_until_it_is_lifted) {
  EXPECT_EQ(reported(), "");
  freeze_source(false);
  EXPECT_EQ(reported(), "asset E_FROZEN, listing E_HAZARD");
  const ledger::ShortId order = freeze_source(true);
  EXPECT_EQ(reported(), "asset E_FROZEN, product E_FROZEN, listing E_FROZEN");
  expect_commands_print("FROZEN through its source");
  expect_commands_print(ledger::object_text(ledger::ObjectKind::kRegOrder, order));

  ledger::proto::RegOrder lift;
  lift.mutable_unfreeze()->set_reg_order(std::string(order.text()));
  lift.mutable_unfreeze()->set_reason("closed");
  chain.must(ledger::testing::spec("regulator", kRegOrderType, lift));
  EXPECT_EQ(reported(), "asset E_FROZEN, listing E_HAZARD");
}

TEST_F(Restrictions, list_every_freeze_of_a_product_once) {
  freeze_source(false);
  const ledger::ShortId inherited = freeze_source(true), own = freeze_title(sale_.product, false);
  backend.finalise();
  const auto response = get("/v1/restrictions?of=" + ledger::product_key(sale_.product)).json();
  std::vector<std::string> orders;
  for (const auto& one : response.at("freezes").as_array())
    orders.push_back(node::testing::text(one, "reg_order"));
  EXPECT_EQ(orders, (std::vector{ledger::object_text(ledger::ObjectKind::kRegOrder, own),
                                 ledger::object_text(ledger::ObjectKind::kRegOrder, inherited)}));
}

TEST_F(Restrictions, identify_a_recall) {
  chain.upgrade_to(3);
  chain.must(ledger::testing::recall_spec(source_));
  EXPECT_EQ(reported(), "asset E_FROZEN, product E_FROZEN, listing E_FROZEN");
  expect_commands_print("The order is a recall");
}

TEST_F(Restrictions, include_a_revoked_source) {
  chain.must(
      ledger::testing::spec("registrar", ledger::testing::kCertify, ledger::testing::revoke_body(source_)));
  EXPECT_EQ(reported(), "product E_NOT_CERTIFIED, listing E_NOT_CERTIFIED");
  expect_commands_print("BLOCKED, E_NOT_CERTIFIED");
}

TEST_F(Restrictions, include_a_listing_that_outlived_its_certificate) {
  chain.set_time_ms(ledger::ledger_ms(
      chain.read<ledger::proto::ProductState>(ledger::product_key(sale_.product))->valid_to_s()));
  EXPECT_EQ(reported(), "listing E_NOT_CERTIFIED");
}

TEST_F(Restrictions, refuse_invalid_requests) {
  const std::string product = ledger::product_key(sale_.product), route = "/v1/restrictions?of=";
  std::string most = product;
  for (int count = 1; count < 25; ++count) most += "," + product;
  EXPECT_EQ(get(route + most).status, 200);
  for (const std::string& list :
       {std::string(), std::string("order/or-000000"), product + "/1", most + "," + product})
    EXPECT_EQ(get(route + list).code(), "E_REQUEST") << list;
  EXPECT_EQ(get(route + ledger::listing_key(sale_.product)).code(), "E_NOT_FOUND");
}

TEST_F(Restrictions, are_unknown_when_a_source_cannot_be_read) {
  const auto read = [&](const ledger::SubjectKey& key) -> ledger::Result<std::optional<ledger::Subject>> {
    if (key == ledger::title_key(source_)) return ledger::error(ledger::Code::E_STORAGE_CORRUPT, "damaged");
    return backend.subject(key);
  };
  const std::vector keys{ledger::product_key(sale_.product)};
  const auto found = ledger::find_restrictions(chain.genesis(), read, chain.time_ms(), keys);
  ASSERT_FALSE(found);
  EXPECT_EQ(found.error().code, ledger::Code::E_STORAGE_CORRUPT);
}

}  // namespace
}  // namespace circula::cli::testing
