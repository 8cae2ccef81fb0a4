// The codes of decisions about the chain.
#include "ledger/decisions/resolution.pb.h"
#include "ledger/members/govern.pb.h"
#include "tests/ledger/record_numbers.h"
#include "tests/node/codes.h"

namespace circula::node::testing {
namespace {

using ledger::testing::kGovern;
using ledger::testing::spec;
namespace bodies = ledger::proto;

// The regulator proposes a node of its own, which an exchange with a voter has to agree to.
ledger::ShortId proposed(ledger::testing::TradeChain& chain) {
  bodies::Govern body;
  *body.mutable_propose()->mutable_members()->add_add() =
      chain.member(9, bodies::MEMBER_ROLE_LEARNER, "regulator");
  return chain.made_by(spec("regulator", kGovern, body));
}

TEST_F(Codes, E_QUORUM) {
  bodies::Govern body;
  body.mutable_enact()->set_decision(std::string(proposed(chain).text()));
  refuses(spec("regulator", kGovern, body), "body.enact.decision");
}

TEST_F(Codes, E_VETOED) {
  const std::string decision(proposed(chain).text());
  bodies::Govern veto;
  veto.mutable_veto()->set_decision(decision);
  veto.mutable_veto()->set_reason("no machine for it");
  chain.must(spec("regulator", kGovern, veto));
  bodies::Govern body;
  body.mutable_vote()->set_decision(decision);
  refuses(spec("exchange", kGovern, body), "body.vote.decision");
}

// Everybody who is needed signs one record.
TEST_F(Codes, E_STOPPED) {
  chain.upgrade_to(2);
  bodies::Resolution body;
  bodies::StopChange& stop = *body.mutable_propose()->mutable_stop();
  stop.set_type(ledger::testing::kOrg);
  stop.set_until_ms(chain.time_ms() + 3'600'000);
  ledger::testing::RecordSpec stopped = spec("exchange", kGovern, body, {"regulator"});
  stopped.version = 2;
  chain.must(stopped);
  refuses(registration("member", 500), "type");
}

}  // namespace
}  // namespace circula::node::testing
