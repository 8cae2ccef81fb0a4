// Record 15 LISTING, version 2.
#include "ledger/market/listing_details.h"

#include <gtest/gtest.h>

#include "tests/ledger/audit_sample.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

class DetailedListings : public ::testing::Test {
 protected:
  DetailedListings() { details_.set_description("Speed by road"); }
  void TearDown() override { EXPECT_EQ(findings_in(chain_), ""); }

  RecordSpec by_both(const proto::DetailedListing& body) {
    RecordSpec record = spec("provider.cdo", kListing, body, {"exchange"});
    record.version = 2;
    return record;
  }
  RecordSpec describe(const proto::ListingDetails& details) {
    proto::DetailedListing body;
    body.mutable_describe()->set_listing(id_text(sale_.listing));
    *body.mutable_describe()->mutable_details() = details;
    return by_both(body);
  }
  proto::ListingDetails stored() {
    return chain_.read<proto::ListingDetails>(listing_details_key(sale_.listing)).value();
  }

  TradeChain chain_{TestChain::Options{.rules = 2}};
  OnSale sale_ = chain_.put_on_sale("provider", "Index", 1'000, all_to(chain_.oid("provider")));
  proto::ListingDetails details_;
};

TEST_F(DetailedListings, an_older_listing_is_described_by_its_seller_and_exchange) {
  details_.set_category("transport");
  EXPECT_EQ(chain_.submit_name(describe(details_)), "E_TYPE");
  chain_.upgrade_to(3);
  for (const char* author : {"provider.cdo", "exchange"}) {
    RecordSpec alone = describe(details_);
    alone.author = author;
    alone.signers.clear();
    EXPECT_NE(chain_.submit_name(alone), "E_OK") << author;
  }
  chain_.must(describe(details_));
  EXPECT_EQ(stored().category(), "transport");
  EXPECT_EQ(chain_.submit_name(describe(details_)), "E_DUPLICATE");
  details_.clear_category();
  chain_.must(describe(details_));
  EXPECT_EQ(stored().category(), "");
}

TEST_F(DetailedListings, version_2_lists_and_sells_like_version_1) {
  chain_.upgrade_to(3);
  proto::Listing plain;
  ASSERT_TRUE(plain.ParseFromString(
      std::string(crypto::as_text(chain_.listing_spec("provider", sale_, 1'000).body))));
  proto::DetailedListing body;
  *body.mutable_list()->mutable_offer() = plain.list();
  EXPECT_EQ(chain_.submit_name(by_both(body)), "E_FORMAT");
  *body.mutable_list()->mutable_details() = details_;
  EXPECT_EQ(chain_.submit_name(by_both(body)), "E_ALREADY_LISTED");
  plain.mutable_delist()->set_listing(id_text(sale_.listing));
  chain_.must(spec("exchange", kListing, plain));
  EXPECT_EQ(chain_.submit_name(describe(details_)), "E_STATE");
  sale_.listing = chain_.made_by(by_both(body));
  EXPECT_EQ(stored().description(), "Speed by road");
  (void)chain_.signed_contract(sale_, "provider", "buyer", {1'000});
}

TEST_F(DetailedListings, every_field_is_checked_at_its_limit) {
  chain_.upgrade_to(3);
  details_.set_description(std::string(2'000, 'd'));
  details_.set_coverage(std::string(200, 'c'));
  for (int item = 10; item < 74; ++item) details_.add_data_items(std::string(58, 'i') + std::to_string(item));
  for (std::string* link :
       {details_.mutable_sample_url(), details_.mutable_terms_url(), details_.mutable_contact_url()})
    *link = "https://example.com/" + std::string(480, 'a');
  details_.add_modes(proto::DELIVERY_MODE_API);
  chain_.must(describe(details_));
  const auto refuses = [this](Code code, const std::string& field, void (*change)(proto::ListingDetails&)) {
    proto::ListingDetails details = details_;
    change(details);
    const Error outcome = chain_.submit(describe(details));
    EXPECT_EQ(outcome.code, code) << field;
    EXPECT_TRUE(outcome.field.ends_with("details." + field)) << outcome.field;
  };
  refuses(Code::E_FORMAT, "description", [](auto& d) { *d.mutable_description() += "d"; });
  refuses(Code::E_FORMAT, "description", [](auto& d) { d.set_description(" "); });
  refuses(Code::E_PI_FIELD, "description", [](auto& d) { d.set_description("Ask li@mail.example"); });
  refuses(Code::E_FORMAT, "category", [](auto& d) { d.set_category("Transport"); });
  refuses(Code::E_FORMAT, "coverage", [](auto& d) { *d.mutable_coverage() += "c"; });
  refuses(Code::E_LIMIT, "data_items", [](auto& d) { d.add_data_items("more"); });
  refuses(Code::E_FORMAT, "data_items[1]", [](auto& d) { *d.mutable_data_items(1) += "i"; });
  refuses(Code::E_FORMAT, "data_items[2]", [](auto& d) { d.set_data_items(2, d.data_items(0)); });
  refuses(Code::E_FORMAT, "modes", [](auto& d) { d.add_modes(proto::DELIVERY_MODE_API); });
  refuses(Code::E_FORMAT, "sample_url", [](auto& d) { d.set_sample_url("x"); });
  refuses(Code::E_FORMAT, "terms_url", [](auto& d) { d.set_terms_url("x"); });
  refuses(Code::E_FORMAT, "contact_url", [](auto& d) { d.set_contact_url("x"); });
  proto::ListingDetails unknown = details_;
  unknown.set_update_frequency(static_cast<proto::UpdateFrequency>(10));
  EXPECT_EQ(chain_.submit_name(describe(unknown)), "E_FORMAT");
}

}  // namespace
}  // namespace circula::ledger::testing
