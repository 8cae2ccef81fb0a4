// AGREEMENT, REFUND and PERIOD_CLOSE.
#include "ledger/agreements/agreement_v2.pb.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/agreements/period_close.pb.h"
#include "ledger/values/calendar.h"
#include "tests/adversary/move.h"

namespace circula::ledger::testing {
namespace {

using AgreementSteps = google::protobuf::RepeatedPtrField<proto::AgreementStep>;

// The royalties that the product and its ancestors owe under their licences.
std::map<std::string, std::uint32_t> royalties_owed(Turn& t) {
  Ids titles{t.id};
  for (std::uint32_t version = t.registration(t.id).versions(); version > 0; --version) {
    const auto state = t.read<proto::ProductVersionState>("product", t.id, fmt::format("/{}", version));
    titles.insert(titles.end(), state.ancestors().begin(), state.ancestors().end());
  }
  std::map<std::string, std::uint32_t> rates;
  for (const std::string& id : titles) {
    const auto title = t.read<proto::TitleState>("title", id);
    for (const proto::LicensedInput& input : title.licensed()) {
      if (input.royalty_ppm() != 0)
        rates[input.input()] = std::max(rates[input.input()], input.royalty_ppm());
    }
  }
  return rates;
}

proto::AgreementStep some_deduction(Turn& t, const std::string& payee, std::uint32_t rate_ppm) {
  proto::AgreementStep step;
  const auto base = t.one_of({proto::SHARE_BASE_GROSS, proto::SHARE_BASE_NET, proto::SHARE_BASE_REMAINING});
  const std::string counter = fmt::format("c{}", t.world.serial());
  switch (t.world.draw.below(6)) {
    case 0:
      step.mutable_tax()->set_payee(payee);
      step.mutable_tax()->set_rate_ppm(rate_ppm);
      break;
    case 1:
      step.mutable_fixed()->set_payee(payee);
      step.mutable_fixed()->set_amount_minor(t.amount());
      break;
    case 2:
      step.mutable_recoup()->set_id(counter);
      step.mutable_recoup()->set_payee(payee);
      step.mutable_recoup()->set_rate_ppm(rate_ppm);
      step.mutable_recoup()->set_total_minor(t.amount());
      break;
    case 3:
      step.mutable_tiered()->set_id(counter);
      step.mutable_tiered()->set_payee(payee);
      step.mutable_tiered()->set_base(base);
      step.mutable_tiered()->set_period(proto::TIER_PERIOD_MONTH);
      step.mutable_tiered()->add_tiers()->set_rate_ppm(rate_ppm);
      break;
    case 4:
      step.mutable_royalty()->set_base(base);
      step.mutable_royalty()->add_items()->set_product(t.world.pick("title"));
      step.mutable_royalty()->mutable_items(0)->set_rate_ppm(rate_ppm);
      break;
    default:
      step.mutable_percent()->set_payee(payee);
      step.mutable_percent()->set_base(base);
      step.mutable_percent()->set_rate_ppm(rate_ppm);
      if (t.one_in(3)) step.mutable_percent()->set_min_minor(t.amount());
  }
  return step;
}

// Honest terms pay the royalties, then any fee, and split the rest. A cheat adds, drops and reorders steps.
void draw_steps(Turn& t, const std::string& seller, AgreementSteps& steps) {
  for (const auto& [title, rate_ppm] : royalties_owed(t)) {
    proto::RoyaltyStep& royalty = *steps.Add()->mutable_royalty();
    royalty.set_base(proto::SHARE_BASE_GROSS);
    royalty.add_items()->set_product(title);
    royalty.mutable_items(0)->set_rate_ppm(rate_ppm);
  }
  if (t.one_in(3)) *steps.Add() = some_deduction(t, t.named({"exchange", "broker", "tax"}), 20'000);
  while (t.cheats()) {
    if (steps.empty() || !t.one_in(3)) {
      *steps.Add() = some_deduction(t, seller, t.one_of({100'000U, 800'000U, 1'000'000U}));
      steps.SwapElements(steps.size() - 1, static_cast<int>(t.world.draw.below(steps.size())));
    } else {
      steps.DeleteSubrange(static_cast<int>(t.world.draw.below(steps.size())), 1);
    }
  }
  const std::set<std::string> parties{seller, t.one_in(3) ? t.anybody() : seller};
  proto::SplitStep& split = *steps.Add()->mutable_split();
  for (const std::string& party : parties) {
    proto::SplitPayee& payee = *split.add_payees();
    payee.set_party(party);
    payee.set_share_ppm(static_cast<std::uint32_t>(1'000'000 / parties.size()));
  }
}

template <class Operation>
void agreement_register(Turn& t, Operation& op) {
  const std::string seller = t.signer(t.among(t.holders(t.id)));
  t.holders_sign(t.id);
  op.set_product(t.id);
  op.set_agreement(t.agreement_of(t.id));
  const int versions = t.read<proto::AgreementState>("agreement", op.agreement()).versions_size();
  op.set_version(static_cast<std::uint32_t>(versions) + 1);
  op.set_currency(t.currency());
  if (versions != 0 && t.one_in(3)) op.set_effective_from_s(t.in_days(3));
  if (t.one_in(12)) op.set_effective_to_s(t.in_days(20));
  proto::AgreementTerms& terms = *op.mutable_terms();
  terms.set_rounding(t.one_of({proto::ROUNDING_LARGEST_REMAINDER, proto::ROUNDING_CARRY}));
  draw_steps(t, seller, *terms.mutable_steps());
  if (t.one_in(6)) draw_steps(t, seller, *terms.mutable_royalty_steps());
  if (t.one_in(2)) {
    proto::Guarantee& guarantee = *terms.add_guarantees();
    guarantee.set_party(seller);
    guarantee.set_guarantor(t.trader());
    guarantee.set_amount_minor(t.amount());
    if (t.one_in(2)) terms.set_guaranteed_at(t.exchange());
  }
}

void agreement_register_2(Turn& t, proto::AgreementRegisterV2& op) {
  agreement_register(t, op);
  op.set_confidential(t.one_in(2));
  if (!op.terms().guarantees().empty()) {
    op.set_guarantee_period(t.one_of(
        {proto::GUARANTEE_PERIOD_MONTH, proto::GUARANTEE_PERIOD_QUARTER, proto::GUARANTEE_PERIOD_YEAR}));
  }
}

void agreement_end(Turn& t, proto::AgreementEnd& op) {
  t.holders_sign(t.read<proto::AgreementState>("agreement", t.id).product());
  op.set_agreement(t.id);
  if (t.one_in(2)) op.set_effective_to_s(t.in_days(3));
}

void refund_sale(Turn& t, proto::Refund& body) {
  const auto event = t.read<proto::EventState>("event", t.id);
  t.signer(event.seller());
  body.set_event(t.id);
  body.set_amount_minor(t.one_in(2) ? event.gross_minor() - event.refunded_minor() : t.amount());
  body.set_reason(proto::REFUND_REASON_AGREED);
}

// An honest party closes calendar months.
void period_close(Turn& t, proto::PeriodClose& body) {
  const auto agreement = t.read<proto::AgreementState>("agreement", t.id);
  t.signer(t.among(t.holders(agreement.product())));
  const Seconds within =
      agreement.versions().rbegin()->from_s() + t.world.draw.between(-2, t.one_of({10, 10, 40})) * kDay;
  Period period = parse_period(month_key(within)).value();
  if (t.cheats()) {
    if (!t.one_in(4)) period.from = start_of_day(day_of(within));
    if (!t.one_in(4)) period.to = period.from + t.one_of({1, 1, 7, 30, 91}) * kDay;
  }
  if (period.to < t.in_days(15)) t.world.wait_until(period.to + t.one_of({0, 8}) * kDay);
  body.set_agreement(t.id);
  body.set_from_s(period.from);
  body.set_to_s(period.to);
}

}  // namespace

Moves agreement_moves() {
  return {
      {"AGREEMENT 1 register", "title", 5, agreement_register<proto::AgreementRegister>},
      {"AGREEMENT 2 register", "title", 3, agreement_register_2},
      {"AGREEMENT 1 end", "agreement", 1, agreement_end},
      {"REFUND 1", "event", 4, refund_sale},
      {"PERIOD_CLOSE 1", "agreement", 5, period_close},
  };
}

}  // namespace circula::ledger::testing
