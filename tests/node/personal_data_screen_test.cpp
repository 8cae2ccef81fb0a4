#include "node/personal_data_screen.h"

#include <gtest/gtest.h>

#include "ledger/approvals/approval.h"
#include "tests/ledger/trade_chain.h"

namespace circula::node {
namespace {

class PersonalDataScreen : public ::testing::Test {
 protected:
  using RecordSpec = ledger::testing::RecordSpec;

  std::string verdict(const std::vector<RecordSpec>& records) {
    const ledger::EnvelopePtr envelope = chain.envelope(records);
    if (!may_contain_personal_data(*envelope)) return "not screened";
    const auto screened = screen_personal_data(chain.ledger(), *envelope, chain.time_ms());
    return screened ? "admitted" : screened.error().detail.text();
  }
  RecordSpec asset(const std::function<void(ledger::proto::AssetDescription&)>& alter = [](auto&) {}) {
    RecordSpec record = chain.asset_spec("provider", "Roads");
    ledger::proto::AssetRegister body;
    EXPECT_TRUE(body.ParseFromArray(record.body.data(), static_cast<int>(record.body.size())));
    alter(*body.mutable_description());
    record.body = ledger::serialise_canonical(body);
    return record;
  }
  RecordSpec sent_to_inbox(const RecordSpec& draft) {
    ledger::proto::Approval body;
    body.mutable_ask()->set_draft(std::string(crypto::as_text(chain.record_bytes(draft))));
    return ledger::testing::spec("provider", ledger::kRecordApproval, body);
  }

  ledger::testing::TradeChain chain{{.rules = ledger::testing::TestChain::rules_from(3)}};
  const RecordSpec with_mobile = chain.asset_spec("provider", "Call 13812345678");
  const std::string mobile =
      " was not stored: the text appears to contain personal information (mobile number)";
};

TEST_F(PersonalDataScreen, refuses_a_whole_envelope_for_one_record) {
  EXPECT_EQ(verdict({asset(), asset()}), "not screened");
  EXPECT_EQ(verdict({asset(), with_mobile}), "record 2" + mobile + " at byte 5");
}

TEST_F(PersonalDataScreen, refuses_a_record_that_fails_for_another_reason_first) {
  EXPECT_EQ(verdict({asset([](auto& description) { description.set_region("13812345678"); })}),
            "record 1" + mobile);
}

TEST_F(PersonalDataScreen, refuses_an_unsalted_digest_of_personal_data) {
  const auto personal = [this](bool is_salted) {
    return asset([is_salted](auto& description) {
      description.set_personal_information(ledger::proto::PERSONAL_INFORMATION_PERSONAL);
      description.mutable_content()->set_salted(is_salted);
    });
  };
  EXPECT_TRUE(verdict({personal(false)}).starts_with("record 1 was not stored"));
  EXPECT_EQ(verdict({personal(true)}), "not screened");
}

TEST_F(PersonalDataScreen, looks_into_a_draft_for_the_inbox) {
  EXPECT_EQ(verdict({sent_to_inbox(asset())}), "not screened");
  EXPECT_EQ(verdict({sent_to_inbox(with_mobile)}), "record 1" + mobile);
}

}  // namespace
}  // namespace circula::node
