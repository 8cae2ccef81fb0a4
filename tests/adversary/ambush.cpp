#include "tests/adversary/ambush.h"

#include <tuple>

#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/trade/lending.pb.h"
#include "tests/adversary/move.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {
namespace {

auto burdens_of(Turn& t) {
  Ids licences;
  const auto title = t.read<proto::TitleState>("title", t.id);
  for (const proto::LentRight& lent : title.lent()) {
    if (lent.below().empty() &&
        t.read<proto::GrantState>("grant", lent.grant()).terms().exclusivity() != proto::EXCLUSIVITY_NONE)
      licences.push_back(lent.grant());
  }
  return std::tuple(licences, t.registration(t.id).versions(),
                    t.read<proto::AgreementState>("agreement", t.agreement_of(t.id)).versions_size());
}

bool would_succeed(World& world, const ChainStep& step) {
  return step.envelope && world.chain.ledger()
                                  .dry_run(*step.envelope, step.envelope->latest_created_at_ms())
                                  .value()
                                  .front()
                                  .error.code == Code::E_OK;
}

bool changes_kind(const std::vector<SubjectKey>& changed, SubjectKind kind) {
  return std::ranges::count(changed, kind, kind_of) != 0;
}

}  // namespace

void keep_signed_sale(World& world, const std::string& title, const std::function<void()>& burden) {
  Turn t{world, title};
  const Ids holders = t.holders(title);
  if (holders.size() != 1) return;
  proto::Rights body;
  proto::RightsTransfer& sale = *body.mutable_transfer();
  sale.set_subject(title);
  sale.set_right(proto::RIGHT_KIND_OPERATION);
  sale.set_from(t.signer(holders[0]));
  sale.set_ppm(1'000'000);
  sale.add_to()->set_oid(t.signer(t.trader()));
  sale.mutable_to(0)->set_ppm(sale.ppm());
  t.signer(t.registration(title).registrar());
  t.attempt.record = spec("", kRights, body);
  t.attempt.record.created_at_ms = (t.in_days(0) + 240) * 1000;
  t.attempt.record.binds_state = !t.one_in(4);
  const ChainStep step = world.sign(t.attempt);
  if (!would_succeed(world, step)) return;
  const auto reviewed = burdens_of(t);
  burden();
  if (burdens_of(t) == reviewed) return;
  ++world.outdated_drafts;
  if (changes_kind(world.chain.apply(step), SubjectKind::kRight))
    world.chain.report("drafts", "a sale succeeded although the title was burdened after it was signed");
}

void flood_deadlines(World& world, const std::string& listing) {
  Turn t{world, listing};
  const auto offer = t.read<proto::ListingState>("listing", listing);
  const std::int64_t now_s = t.in_days(0);
  const auto order = [&](const char* buyer, std::int64_t open_s) {
    proto::Order body;
    body.mutable_place()->set_listing(listing);
    body.mutable_place()->set_price_version(offer.price_version());
    body.mutable_place()->set_quantity(1);
    body.mutable_place()->set_total_minor(offer.price_minor());
    body.mutable_place()->set_open_until_s(now_s + open_s);
    return world.sign({spec("", kOrder, body), {t.named({buyer})}});
  };
  const ChainStep victims = order("tax", 20);
  if (!would_succeed(world, order("broker", 10)) || !would_succeed(world, victims)) return;
  for (std::size_t count = 0; count <= kDueRowsPerBlockMax; ++count) {
    ChainStep step = order("broker", 10);
    step.joins_next = true;
    world.chain.apply(step);
  }
  world.chain.apply(victims);
  world.wait_until(now_s + 20);
  ++world.floods;
  const std::string id(victims.envelope->records().front().id.text().substr(0, ShortId::kSize));
  if (t.read<proto::OrderState>("order", id).status() == proto::ORDER_STATUS_OPEN)
    world.chain.report("deadlines", "one buyer's purchase orders delayed the expiry of another's");
}

}  // namespace circula::ledger::testing
