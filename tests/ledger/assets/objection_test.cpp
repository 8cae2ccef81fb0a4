// Objections to a title: what they stop, who decides, and what becomes of the title.
#include "ledger/assets/objection.h"

#include <gtest/gtest.h>

#include "ledger/assets/title.h"
#include "ledger/members/clock.pb.h"
#include "tests/ledger/title_records.h"

namespace circula::ledger {
namespace {

using namespace testing;

constexpr std::uint16_t kObjectionType = 9;

class Objections : public ::testing::Test {
 protected:
  std::string open(const ShortId& asset, const std::string& by,
                   proto::ObjectionGround ground = proto::OBJECTION_GROUND_OWNERSHIP) {
    proto::Objection body;
    body.mutable_open()->set_subject(id_text(asset));
    body.mutable_open()->set_ground(ground);
    body.mutable_open()->set_note("it is ours");
    Error said;
    newest = ShortId::from(
        chain.submit_for_id(spec(by, kObjectionType, body), &said).view().first(ShortId::kSize));
    return std::string(name(said.code));
  }
  std::string resolve(const ShortId& objection, const std::string& by, bool upheld) {
    proto::Objection body;
    body.mutable_resolve()->set_objection(id_text(objection));
    body.mutable_resolve()->set_upheld(upheld);
    body.mutable_resolve()->set_reason("as the papers show");
    if (upheld) *body.mutable_resolve()->mutable_document() = data_digest("ruling");
    return outcome(chain, spec(by, kObjectionType, body));
  }
  std::string issue(const ShortId& asset) {
    const NamedShares all = {{"provider", 1'000'000}};
    return outcome(chain, spec("registrar", kCertify, issue_body(chain, asset, all, all, all)));
  }
  std::string transfer(const ShortId& asset) {
    return outcome(
        chain, spec("provider.cdo", kRights, transfer_body(chain, asset, "provider", {{"vendor-b", 1}}, 1),
                    {"vendor-b.cdo", "registrar"}));
  }

  TestChain chain{{.clock = proto::CLOCK_SCRIPTED, .rules = TestChain::rules_from(2)}};
  ShortId newest{};
};

TEST_F(Objections, stop_the_certificate_until_the_registrar_has_decided) {
  const ShortId asset = registered(chain, "provider", asset_body("a"));
  EXPECT_EQ(open(asset, "vendor-b"), "E_STATE") << "nothing is published yet";
  EXPECT_EQ(outcome(chain, spec("registrar", kCertify, notice_body(asset))), "E_OK");
  EXPECT_EQ(open(asset, "provider"), "E_STANDING");
  EXPECT_EQ(open(asset, "vendor-b"), "E_OK");
  const ShortId first = newest;
  EXPECT_EQ(open(asset, "vendor-b"), "E_DUPLICATE");
  EXPECT_EQ(issue(asset), "E_OBJECTION_OPEN");
  EXPECT_EQ(resolve(first, "registrar-2", false), "E_SCOPE");
  EXPECT_EQ(resolve(first, "registrar", false), "E_OK");
  EXPECT_EQ(issue(asset), "E_OK");

  EXPECT_EQ(open(asset, "merchant"), "E_OK") << "also after the issue";
  EXPECT_EQ(transfer(asset), "E_OBJECTION_OPEN");
  EXPECT_EQ(resolve(newest, "registrar", true), "E_OK");
  EXPECT_EQ(asset_state(chain, asset).status(), proto::ASSET_STATUS_REVOKED);
  EXPECT_EQ(chain.open_items("provider"), 0U);
}

// Or its holders would be counted off twice.
TEST_F(Objections, end_with_the_title) {
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  EXPECT_EQ(open(asset, "vendor-b"), "E_OK");
  const ShortId first = newest;
  EXPECT_EQ(open(asset, "merchant"), "E_OK");
  EXPECT_EQ(resolve(newest, "registrar", true), "E_OK");
  EXPECT_EQ(chain.read<proto::ObjectionState>(objection_key(first))->status(), proto::OBJECTION_STATUS_ENDED);
  EXPECT_EQ(resolve(first, "registrar", true), "E_STATE");
  EXPECT_EQ(chain.open_items("provider"), 0U);
}

// Nobody holds a title up for ever.
TEST_F(Objections, are_heard_once_on_each_ground) {
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  EXPECT_EQ(open(asset, "vendor-b"), "E_OK");
  EXPECT_EQ(resolve(newest, "registrar", false), "E_OK");
  EXPECT_EQ(open(asset, "vendor-b"), "E_DUPLICATE");
  EXPECT_EQ(open(asset, "vendor-b", proto::OBJECTION_GROUND_PRIVACY), "E_OK");
}

TEST_F(Objections, that_are_upheld_end_an_application) {
  const ShortId asset = registered(chain, "provider", asset_body("a"));
  EXPECT_EQ(outcome(chain, spec("registrar", kCertify, notice_body(asset))), "E_OK");
  EXPECT_EQ(open(asset, "vendor-b"), "E_OK");
  EXPECT_EQ(resolve(newest, "registrar", true), "E_OK");
  EXPECT_EQ(asset_state(chain, asset).status(), proto::ASSET_STATUS_REFUSED);
  EXPECT_EQ(issue(asset), "E_STATE");
}

TEST_F(Objections, are_decided_by_a_regulator_when_the_registrar_is_late) {
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  EXPECT_EQ(open(asset, "vendor-b"), "E_OK");
  EXPECT_EQ(resolve(newest, "regulator", false), "E_ROLE");
  chain.advance_ms(20 * kDayMs);
  EXPECT_EQ(resolve(newest, "registrar", false), "E_LATE");
  EXPECT_EQ(resolve(newest, "regulator", false), "E_OK");
  EXPECT_EQ(transfer(asset), "E_OK");
}

TEST_F(Objections, are_answered_and_withdrawn) {
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  EXPECT_EQ(open(asset, "vendor-b"), "E_OK");
  proto::Objection reply;
  reply.mutable_reply()->set_objection(id_text(newest));
  reply.mutable_reply()->set_note("we collected it in 2020");
  EXPECT_EQ(outcome(chain, spec("merchant", kObjectionType, reply)), "E_STANDING");
  EXPECT_EQ(outcome(chain, spec("provider", kObjectionType, reply)), "E_OK");
  proto::Objection withdrawal;
  withdrawal.mutable_withdraw()->set_objection(id_text(newest));
  EXPECT_EQ(outcome(chain, spec("provider", kObjectionType, withdrawal)), "E_POLICY");
  EXPECT_EQ(outcome(chain, spec("vendor-b", kObjectionType, withdrawal)), "E_OK");
  const auto state = chain.read<proto::ObjectionState>(objection_key(newest));
  EXPECT_EQ(state->answers(0).note(), "we collected it in 2020");
  EXPECT_EQ(transfer(asset), "E_OK");
}

}  // namespace
}  // namespace circula::ledger
