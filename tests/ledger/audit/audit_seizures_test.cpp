// I30, and I29 under a recall: planted violations.
#include <gmock/gmock.h>

#include "ledger/assets/rights.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/duties/recall.h"
#include "ledger/money/posting.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/duty_records.h"

namespace circula::ledger::testing {
namespace {

class PlantedSeizure : public ::testing::Test {
 protected:
  PlantedSeizure() { chain.fund("provider", 100); }
  ~PlantedSeizure() override { forget_deeds(); }

  std::string plant(Deed deed, std::vector<std::string> signers = {}) {
    set_next_deed(std::move(deed));
    proto::Resolution body;
    body.mutable_enact()->set_decision(id_text({}));
    chain.must(title_spec("regulator", kGovern, 2, body, std::move(signers)));
    return findings_in(chain);
  }
  // The seizure states 10 fen.
  std::string seize(std::int64_t moved_minor,
                    std::vector<std::string> signers = {"regulator.cdo", "broker"}) {
    proto::SeizureState state;
    state.set_regulator(chain.oid("regulator"));
    *state.mutable_seize() = seizure_body(chain, order, 10);
    const auto deed = [state, moved_minor](Execution& execution) {
      const SubjectKey key = seizure_key(execution.new_id());
      Postings postings(execution, {state.seize().exchange(), "CNY"}, proto::MONEY_CAUSE_UNSPECIFIED, {});
      postings.seize(state.seize().from(), moved_minor, key, {}).value();
      postings.credit(state.seize().to(), moved_minor, key);
      postings.commit().value();
      execution.change(key, kEffectSeized, state, state);
    };
    return plant(deed, std::move(signers));
  }

  TradeChain chain{TestChain::Options{.rules = TestChain::rules_from(3), .book = &book_of_deeds()}};
  const ShortId order = chain.made_by(plain_freeze_spec(chain.oid("provider")));
};

TEST_F(PlantedSeizure, is_found_with_a_wrong_amount_signer_or_freeze) {
  EXPECT_EQ(seize(10), "");
  EXPECT_THAT(seize(11), ::testing::ContainsRegex("I30.*does not match"));
  EXPECT_THAT(seize(10, {"broker"}), ::testing::ContainsRegex("I30.*lacks a signature"));
  chain.must(lifting_spec(order));
  EXPECT_THAT(seize(10), ::testing::ContainsRegex("I30.*no standing freeze"));
}

TEST_F(PlantedSeizure, is_valid_if_the_freeze_is_lifted_later_in_its_block) {
  chain.execute({chain.envelope({seizure_spec(seizure_body(chain, order, 10)), lifting_spec(order)})});
  EXPECT_EQ(chain.available("broker"), 10);
  EXPECT_EQ(chain.available("provider"), 90);
  EXPECT_EQ(findings_in(chain), "");
}

TEST_F(PlantedSeizure, is_found_when_recalled_shares_move_without_one) {
  const ShortId title = chain.product("provider", "roads");
  chain.must(recall_spec(title));
  proto::RightSeized move;
  move.set_from(chain.oid("provider"));
  move.set_ppm(1);
  move.add_to()->set_oid(chain.oid("broker"));
  move.mutable_to(0)->set_ppm(1);
  const auto seized = [=](Execution& execution) {
    write_seized_shares(execution, title, proto::RIGHT_KIND_USE, move).value();
  };
  EXPECT_THAT(plant(seized), ::testing::ContainsRegex("I30.*without a recorded seizure"));
  const auto transferred = [=](Execution& execution) {
    write_planted_transfer(execution, title, move.from(), move.to(0).oid(), 1);
  };
  EXPECT_THAT(plant(transferred), ::testing::ContainsRegex("I29[^\n]*while frozen"));
}

}  // namespace
}  // namespace circula::ledger::testing
