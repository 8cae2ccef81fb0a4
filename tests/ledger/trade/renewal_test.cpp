// Which purchases renew a subscription, and until when it is then paid.
#include "ledger/trade/renewal.h"

#include <gmock/gmock.h>

#include <random>

#include "ledger/trade/subscription.h"
#include "tests/ledger/offer_records.h"

namespace circula::ledger::testing {
namespace {

// The parameter is the mode of delivery. The offer has the standard terms.
class Renewals : public ::testing::TestWithParam<proto::DeliveryMode> {
 protected:
  static constexpr std::int64_t kMonthMinor = 100;

  Renewals() {
    chain.sell_by(proto::PRODUCT_UNIT_MONTH);
    listing = chain.put_on_sale("provider", "roads", kMonthMinor, all_to(chain.oid("provider"))).listing;
    chain.fund("buyer", 1000 * kMonthMinor);
    offer(410);
  }

  void offer(std::uint32_t licence_days) {
    proto::OfferTerms terms = offer_terms(chain);
    terms.set_modes(0, GetParam());
    terms.set_licence_days(licence_days);
    terms.set_period_months(1);
    terms.set_snapshot_months(1);
    terms.set_quantity_max(12);
    chain.must(offer_spec(listing, terms));
  }
  [[nodiscard]] bool is_api() const { return GetParam() == proto::DELIVERY_MODE_API; }
  void deliver(const ShortId& id, std::uint32_t n) {
    proto::Delivery body;
    body.ParseFromString(std::string(crypto::as_text(chain.start_spec("provider", id, n).body)));
    body.mutable_start()->set_mode(GetParam());
    chain.must(chain.delivery_spec("provider", body));
    *(is_api() ? body.mutable_complete()->mutable_endpoint() : body.mutable_complete()->mutable_content()) =
        data_digest("data");
    chain.must(chain.delivery_spec("provider", body));
  }
  ShortId buy(std::uint32_t months) {
    const ShortId id = bought.emplace_back(chain.made_by(buy_spec(buy_body(chain, listing, months))));
    deliver(id, 1);
    return id;
  }
  // Meanwhile, the seller delivers each period that has ended.
  void serve_until(Seconds time_s) {
    while (chain.now_s() < time_s) {
      advance_to(std::min(time_s, chain.now_s() + 5 * kSecondsPerDay));
      for (const ShortId& id : bought) {
        const auto contract = chain.read<proto::ContractState>(contract_key(id)).value();
        for (std::uint32_t n = 1; const proto::MilestoneState& milestone : contract.milestones()) {
          if (milestone.status() == proto::CONTRACT_STATUS_FUNDED && period_end(contract, n) <= chain.now_s())
            deliver(id, n);
          ++n;
        }
      }
    }
  }
  std::string cancel(const ShortId& id) { return chain.submit_name(chain.terminate_spec({"buyer"}, id)); }
  void advance_to(Seconds time_s) { chain.advance_ms(ledger_ms(time_s) - chain.time_ms()); }
  [[nodiscard]] Seconds tomorrow() const { return start_of_day(day_of(chain.now_s()) + 1); }

  [[nodiscard]] SubjectReader reader() {
    return [this](const SubjectKey& key) { return chain.ledger().subject(key); };
  }
  PaidSubscription of(const ShortId& id) {
    BlockState state(reader());
    return must(SubscriptionFinder(state, [this](const auto&, const auto&) { return bought; }).of(id));
  }

  TradeChain chain{{.rules = TestChain::rules_from(5)}};
  ShortId listing{};
  std::vector<ShortId> bought;
};

TEST_P(Renewals, add_all_their_months_only_in_the_last_30_days) {
  const Seconds start = tomorrow(), end = same_day_months_later(start, is_api() ? 3 : 2);
  const ShortId first = buy(3);
  EXPECT_EQ(of(first).paid_until_s(), end);

  serve_until(end - kRenewalWindow - 60);
  const ShortId early = buy(1);
  EXPECT_EQ(of(early).terms.size(), 1U);
  EXPECT_EQ(of(early).overlap_until_s, end);
  bought.pop_back();

  serve_until(end - kRenewalWindow);
  const ShortId renewal = buy(3);
  EXPECT_THAT(of(first).keys(), ::testing::ElementsAre(contract_key(first), contract_key(renewal)));
  EXPECT_EQ(of(renewal).paid_until_s(), same_day_months_later(end, 3));
  bought.pop_back();

  serve_until(end);
  EXPECT_EQ(of(buy(3)).terms.size(), 1U);
  EXPECT_EQ(of(first).paid_until_s(), end);
}

TEST_P(Renewals, stay_renewals_when_the_earlier_months_are_cancelled_but_do_not_keep_those) {
  const ShortId first = buy(3);
  const Seconds end = of(first).paid_until_s();
  serve_until(end - 35 * kSecondsPerDay);
  advance_to(end - 27 * kSecondsPerDay);
  const Seconds start = tomorrow();
  const ShortId renewal = buy(3);
  ASSERT_EQ(cancel(first), "E_OK");
  EXPECT_EQ(of(renewal).terms.size(), 2U);
  EXPECT_EQ(of(renewal).paid_until_s(), same_day_months_later(start, 3));
}

TEST_P(Renewals, do_not_revive_a_subscription_that_was_cancelled_before) {
  const ShortId first = buy(3);
  const Seconds scheduled_end = of(first).paid_until_s();
  ASSERT_EQ(cancel(first), "E_OK");
  serve_until(scheduled_end - 10 * kSecondsPerDay);
  EXPECT_EQ(of(buy(3)).terms.size(), 1U);
}

TEST_P(Renewals, end_with_a_short_licence_or_leave_a_whole_one_alone) {
  offer(365);
  const Seconds start = tomorrow();
  const ShortId first = buy(2);
  EXPECT_EQ(of(first).paid_until_s(),
            is_api() ? start + 365 * kSecondsPerDay : same_day_months_later(start, 1));
  serve_until(of(first).paid_until_s() - 10 * kSecondsPerDay);
  const Seconds licence_end = tomorrow() + 365 * kSecondsPerDay;
  const PaidSubscription next = of(buy(12));
  EXPECT_EQ(next.paid_until_s(), licence_end);
  EXPECT_EQ(next.terms.size(), is_api() ? 1U : 2U);
  EXPECT_EQ(next.terms.back().is_cut_by_licence, !is_api());
}

TEST_P(Renewals, are_never_assumed_absent_when_the_index_fails) {
  const ShortId first = buy(2);
  BlockState state(reader());
  SubscriptionFinder finder(
      state, [](const auto&, const auto&) { return error(Code::E_UNAVAILABLE, "rebuilding"); });
  EXPECT_FALSE(must(finder.of(first)).lookup);
}

// Whatever a buyer does, no subscription lasts longer than the months whose money the buyer has not got back.
TEST_P(Renewals, never_give_an_unpaid_month_or_separate_again) {
  std::mt19937 random(7);
  const Seconds first_day_s = tomorrow();
  std::map<ShortId, ShortId> heads;
  for (int step = 0; step < 60; ++step) {
    if (bought.empty() || random() % 3 != 0) {
      const ShortId id = buy(1 + random() % 3);
      heads[id] = of(id).terms.front().contract.id;
    } else {
      (void)cancel(bought[bought.size() - 1 - random() % std::min<std::size_t>(bought.size(), 2)]);
    }
    const PaidSubscription subscription = of(bought.back());
    Seconds covered_s = 0, paid_s = 0;
    for (const PaidTerm& term : subscription.terms) {
      if (term.contract.id != heads[term.contract.id])
        ASSERT_GT(of(term.contract.id).terms.size(), 1U) << "step " << step;
      covered_s += term.until_s - term.from_s;
      for (const proto::MilestoneState& one : term.contract.state.milestones())
        paid_s += one.status() == proto::CONTRACT_STATUS_TERMINATED ? 0 : 31 * kSecondsPerDay;
    }
    ASSERT_LE(covered_s, paid_s) << "step " << step;
    if (random() % 4 != 0)
      serve_until(
          std::max(chain.now_s(), subscription.paid_until_s() - Seconds(random() % 20) * kSecondsPerDay) +
          60);
    if (chain.now_s() > first_day_s + 300 * kSecondsPerDay) break;
  }
  EXPECT_GT(std::ranges::count_if(heads, [](const auto& one) { return one.first != one.second; }), 2);
}

INSTANTIATE_TEST_SUITE_P(, Renewals, ::testing::Values(proto::DELIVERY_MODE_FILE, proto::DELIVERY_MODE_API),
                         [](const auto& mode) { return mode.index == 0 ? "folder" : "api"; });

}  // namespace
}  // namespace circula::ledger::testing
