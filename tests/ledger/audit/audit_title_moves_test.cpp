// I19 of titles: what holders have agreed to moves once, when the registrar has answered.
#include <gtest/gtest.h>

#include "ledger/assets/title.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/title_records.h"

namespace circula::ledger::testing {
namespace {

class PlantedMoves : public ::testing::Test {
 protected:
  // The registrar's answer to what the holders have agreed to.
  void answer() {
    proto::TitleDecision body;
    body.mutable_answer()->set_title_request(id_text(asked_));
    chain_.must(title_spec("registrar", kCertify, 2, body));
  }
  // By a record that says the registrar has agreed.
  void plant_answer(std::uint32_t ppm) {
    chain_.plant(
        [this, ppm](Execution& execution) {
          auto request = execution.read<proto::TitleRequestState>(title_request_key(asked_)).value();
          request.set_status(proto::TITLE_REQUEST_STATUS_COUNTED);
          execution.change(title_request_key(asked_), kEffectRequestDecided, request, request);
          plant_move(execution, ppm);
        },
        {"registrar.cdo"});
  }
  void plant_move(Execution& execution, std::uint32_t ppm) {
    write_planted_transfer(execution, asset_, chain_.oid("provider"), chain_.oid("vendor-b"), ppm);
  }

  PlantedChain chain_;
  ShortId asset_ = certified(chain_, "provider", asset_body("a"));
  ShortId asked_ = chain_.made_by(spec("provider.cdo", kRights,
                                       transfer_body(chain_, asset_, "provider", {{"vendor-b", 100}}, 100),
                                       {"vendor-b.cdo"}));
};

TEST_F(PlantedMoves, are_good_with_all_who_sign) {
  answer();
  chain_.must(spec("provider.cdo", kRights,
                   transfer_body(chain_, asset_, "provider", {{"vendor-b", 100}}, 100),
                   {"vendor-b.cdo", "registrar.cdo"}));
  EXPECT_EQ(table(chain_, asset_, 'O')["vendor-b"], 200U);
  EXPECT_EQ(chain_.findings(), "");
}

TEST_F(PlantedMoves, are_found_before_the_registrar_has_answered) {
  chain_.plant([this](Execution& execution) { plant_move(execution, 100); },
               {"provider.cdo", "vendor-b.cdo"});
  EXPECT_EQ(chain_.findings(), "I19 * was transferred without the signature of its registrar");
}

TEST_F(PlantedMoves, are_found_without_their_holder) {
  chain_.plant([this](Execution& execution) { plant_move(execution, 100); }, {"registrar.cdo"});
  EXPECT_EQ(chain_.findings(), "I19 * was transferred without the signature of its holder");
}

TEST_F(PlantedMoves, are_found_when_they_are_not_what_was_agreed) {
  plant_answer(101);
  EXPECT_EQ(chain_.findings(), "I19 the shares transferred do not match *");
}

TEST_F(PlantedMoves, are_found_the_second_time) {
  answer();
  plant_answer(100);
  EXPECT_EQ(chain_.findings(), "I19 * was decided although it was not pending");
}

}  // namespace
}  // namespace circula::ledger::testing
