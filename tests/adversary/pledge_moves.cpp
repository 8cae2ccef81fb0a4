// PLEDGE.
#include "tests/adversary/move.h"
#include "tests/ledger/pledge_records.h"

namespace circula::ledger::testing {
namespace {

void pledge_open(Turn& t, proto::Pledge& body) {
  t.signer(t.among(t.holders(t.id)));
  const std::string lender = t.signer(t.one_in(4) ? t.anybody() : t.trader());
  const std::uint32_t ppm = t.one_of({1U, 400'000U, 700'000U, 1'000'000U});
  body = pledge_open_body(short_id(t.id), ppm, lender, t.in_days(t.one_of({0, 0, 30})));
  if (t.one_in(4))
    body.mutable_open()->set_right(t.one_of({proto::RIGHT_KIND_HOLDING, proto::RIGHT_KIND_USE}));
}

void pledge_release(Turn& t, proto::Pledge& body) {
  const auto pledge = t.read<proto::PledgeState>("pledge", t.id);
  const std::string author = t.signer(t.one_of({pledge.lender(), pledge.holder(), t.regulator()}));
  t.honest_if(author != pledge.holder());
  body = pledge_release_body(short_id(t.id), t.one_in(2));
}

void pledge_enforce(Turn& t, proto::Pledge& body) {
  const auto pledge = t.read<proto::PledgeState>("pledge", t.id);
  t.signer(pledge.lender());
  if (pledge.maturity_s() <= t.in_days(0) && t.one_in(2))
    t.world.wait_until(enforceable_from(pledge.maturity_s()));
  if (t.one_in(6)) t.world.wait_until(t.registration(pledge.subject()).valid_to_s());
  body = pledge_enforce_body(short_id(t.id), pledge, t.signer(t.one_in(3) ? pledge.lender() : t.trader()));
  if (t.one_in(4)) body.mutable_enforce()->set_ppm(t.one_of({1U, pledge.ppm() + 1}));
  if (t.one_in(2)) body.mutable_enforce()->set_regulator(t.cheats() ? t.anybody() : t.regulator());
}

}  // namespace

Moves pledge_moves() {
  return {
      {"PLEDGE 1 open", "title", 2, pledge_open},
      {"PLEDGE 1 release", "pledge", 1, pledge_release},
      {"PLEDGE 1 enforce", "pledge", 1, pledge_enforce},
  };
}

}  // namespace circula::ledger::testing
