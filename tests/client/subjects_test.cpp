#include "client/nodes/subjects.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/nodes/metered_contracts.h"

namespace circula::cli::testing {
namespace {

using ledger::proto::ContractState;

class ReportedContract : public ::testing::Test {
 protected:
  ReportedContract() {
    contract_.set_seller("919900000000000106");
    contract_.set_product(std::string(16, 'p'));
    contract_.set_signed_at_s(1'700'000'000);
    contract_.set_total_minor(INT64_MAX);
    contract_.set_status(ledger::proto::CONTRACT_STATUS_FUNDED);
    contract_.add_milestones()->set_due_s(1'700'000'001);
    const ledger::ObjectKindOf asset = [](const ledger::ObjectId&) { return ledger::ObjectKind::kAsset; };
    view_["fields"] = ledger::json_view(contract_, {.with_defaults = true, .kind_of = &asset});
  }

  boost::json::object& fields() { return view_["fields"].as_object(); }
  boost::json::object& milestone() { return fields()["milestones"].at(0).as_object(); }

  void expect_decoded() {
    const auto decoded = decode_subject<ContractState>(view_);
    ASSERT_TRUE(decoded) << decoded.error().detail.text();
    EXPECT_EQ(decoded->DebugString(), contract_.DebugString());
  }

  void expect_refused(const std::string& field) {
    const auto decoded = decode_subject<ContractState>(view_);
    ASSERT_FALSE(decoded) << view_;
    EXPECT_EQ(decoded.error().code, Code::E_UNAVAILABLE);
    EXPECT_THAT(decoded.error().detail.text(), ::testing::HasSubstr(field));
  }

  ContractState contract_;
  boost::json::object view_;
};

TEST_F(ReportedContract, is_decoded_exactly) {
  expect_decoded();
  EXPECT_EQ(amount_at(fields(), "total_minor").value(), INT64_MAX);
  EXPECT_THAT(sold_title(view_), ::testing::StartsWith("as-"));
}

TEST_F(ReportedContract, with_a_malformed_amount_is_an_error) {
  const auto amounts = boost::json::parse(
      R"(["", "12.50", "1e3", " 1", "-0", "1x", "9223372036854775808", "[withheld]", 1.5, null, true, [], {}])");
  for (const boost::json::value& amount : amounts.as_array()) {
    fields()["total_minor"] = amount;
    expect_refused("total_minor");
    EXPECT_FALSE(amount_at(fields(), "total_minor")) << amount;
  }
}

TEST_F(ReportedContract, with_a_withheld_amount_serves_a_caller_that_uses_none) {
  fields()["total_minor"] = "[withheld]";
  EXPECT_EQ(decode_subject<ContractState>(view_, Amounts::kUnused).value().seller(), contract_.seller());
}

TEST_F(ReportedContract, without_an_amount_is_an_error) {
  ASSERT_EQ(milestone().erase("amount_minor"), 1U);
  expect_refused("amount_minor");
  EXPECT_FALSE(amount_at(milestone(), "amount_minor"));
  EXPECT_FALSE(count_at(milestone(), "amount_minor"));
}

TEST_F(ReportedContract, without_fields_is_an_error) {
  view_.erase("fields");
  expect_refused("fields");
}

TEST_F(ReportedContract, from_a_newer_node_keeps_what_this_release_knows) {
  fields()["a_later_field"] = "1";
  milestone()["a_later_field"] = boost::json::array{1};
  fields()["status"] = "a_later_status";
  contract_.clear_status();
  expect_decoded();
}

TEST_F(ReportedContract, with_withheld_values_keeps_the_others) {
  fields()["forum"] = "[withheld]";
  fields()["product"] = "[withheld]";
  fields()["agreements"] = boost::json::array{"[withheld]"};
  contract_.set_forum("[withheld]");
  contract_.clear_product();
  fields()["signed_at_s"] = "[withheld]";
  contract_.clear_signed_at_s();
  expect_decoded();
}

TEST_F(ReportedContract, with_a_withheld_amount_is_still_metered) {
  fields()["total_minor"] = "[withheld]";
  milestone()["trigger"] = "usage";
  EXPECT_EQ(metered_in(view_, {0, INT64_MAX}).value().value().milestone, 1U);
}

}  // namespace
}  // namespace circula::cli::testing
