// Renewals are derived, because a purchase cannot be amended, and a link in its record would need new rules.
// The cost is that the date until which a subscription is paid has no proof.
#include "ledger/trade/renewal.h"

#include <algorithm>
#include <ranges>

#include "ledger/assets/product.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/trade/paid_months.h"
#include "ledger/trade/subscription.h"

namespace circula::ledger {
namespace {

constexpr std::uint64_t kAfterEveryEntry = UINT64_MAX;

Seconds first_day(const MonthlyContract& one) {
  return end_of_day_after(one.contract.state.signed_at_s(), 0);
}

// Any other API has a licence that ends with its months.
bool can_renew(const MonthlyContract& one) {
  return one.contract.is_purchase() &&
         (!one.is_api ||
          (!one.contract.is_free() &&
           ends_with_paid_months((one.licence.terms().to_s() - first_day(one)) / kSecondsPerDay)));
}

// The months from the first day to the end of this milestone's period.
std::uint32_t months_through(const MonthlyContract& one, std::uint32_t n) {
  if (n == 1) return 0;
  const CivilDate from = civil_date(day_of(first_day(one))),
                  to = civil_date(day_of(period_end(one.contract.state, n)));
  return static_cast<std::uint32_t>(to.year - from.year) * 12 + to.month - from.month;
}

// The last milestone that was paid when this entry executed. A folder's period without revisions can end without
// ending the later ones.
std::uint32_t last_paid_milestone(BlockState& state, const MonthlyContract& one, std::uint64_t entry) {
  if (one.licence.status() == proto::LICENCE_STATUS_TERMINATED) return 0;
  std::uint32_t last = 0;
  for (std::uint32_t n = 0; const proto::MilestoneState& milestone : one.contract.state.milestones()) {
    ++n;
    bool is_paid = milestone.status() != proto::CONTRACT_STATUS_TERMINATED &&
                   (one.contract.is_free() || !is_untouched(milestone));
    if (!is_paid && entry != kAfterEveryEntry) {
      const SubjectPtr hold = state.subject(hold_key(one.contract.id, n));
      is_paid = hold && hold->newest_entry > entry;
    }
    if (is_paid)
      last = n;
    else if (one.is_api || n == 1)
      break;
  }
  return last;
}

PaidTerm paid_term(BlockState& state, const MonthlyContract& one, const PaidTerm* renewed,
                   std::uint64_t entry) {
  const auto milestones = static_cast<std::uint32_t>(one.contract.state.milestones_size());
  const std::uint32_t last = last_paid_milestone(state, one, entry);
  const Seconds licence_end_s = one.licence.terms().to_s();
  PaidTerm term{one, renewed != nullptr ? renewed->until_s : first_day(one)};
  term.until_s = term.from_s;
  if (last == 0) return term;
  term.from_s = std::max(term.from_s, first_day(one));
  if (renewed != nullptr || (one.is_api && can_renew(one))) {
    const Seconds end_s = same_day_months_later(
        term.from_s, one.months - months_through(one, milestones) + months_through(one, last));
    term.until_s = std::min(end_s, licence_end_s);
    term.is_cut_by_licence = end_s > licence_end_s;
  } else if (one.is_api ? last == milestones : last > 1) {
    term.until_s = one.is_api ? licence_end_s : period_end(one.contract.state, last);
  }
  return term;
}

Seconds paid_until_at(BlockState& state, const PaidSubscription& subscription, std::uint64_t entry) {
  std::optional<PaidTerm> last;
  for (const PaidTerm& term : subscription.terms)
    last = paid_term(state, term, last ? &*last : nullptr, entry);
  return must(last).until_s;
}

bool renews(BlockState& state, const MonthlyContract& one, const PaidSubscription& earlier) {
  const PaidTerm& last = earlier.terms.back();
  const Seconds signed_s = one.contract.state.signed_at_s();
  return can_renew(one) && !earlier.is_single_sale() && one.is_api == last.is_api &&
         one.contract.state.seller() == last.contract.state.seller() &&
         one.licence.product_version() == last.licence.product_version() &&
         signed_s >= last.until_s - kRenewalWindow &&
         (signed_s < last.until_s ||
          (signed_s < last.licence.terms().to_s() && signed_s < paid_until_at(state, earlier, one.entry)));
}

// `all` has the oldest first.
std::vector<PaidSubscription> joined_subscriptions(BlockState& state,
                                                   const std::vector<MonthlyContract>& all) {
  std::vector<PaidSubscription> joined;
  for (const MonthlyContract& one : all) {
    const auto renewed = std::ranges::find_last_if(joined, [&](const PaidSubscription& earlier) {
                           return renews(state, one, earlier);
                         }).begin();
    if (renewed != joined.end()) {
      renewed->terms.push_back(paid_term(state, one, &renewed->terms.back(), kAfterEveryEntry));
      continue;
    }
    PaidSubscription next{{paid_term(state, one, nullptr, kAfterEveryEntry)}};
    for (const PaidSubscription& other : joined) {
      const PaidTerm& last = other.terms.back();
      if (last.until_s <= std::max(first_day(one), next.overlap_until_s) ||
          !std::ranges::equal(last.licence.terms().purposes(), one.licence.terms().purposes()))
        continue;
      next.overlapped = last.key();
      next.overlap_until_s = last.until_s;
    }
    joined.push_back(std::move(next));
  }
  return joined;
}

}  // namespace

std::optional<MonthlyContract> monthly_contract(BlockState& state, const ShortId& id) {
  const auto load = [&](const SubjectKey& key, google::protobuf::Message& fields) {
    const SubjectPtr subject = state.subject(key);
    return subject && fields.ParseFromString(subject->fields) ? subject : nullptr;
  };
  MonthlyContract one{{id, {}}, {}};
  proto::ProductVersionState version;
  proto::OrderState order;
  if (!load(licence_key(id), one.licence) ||
      !load(product_key(short_id(one.licence.product()), one.licence.product_version()), version) ||
      version.description().unit() != proto::PRODUCT_UNIT_MONTH ||
      !load(contract_key(id), one.contract.state) ||
      one.contract.state.milestones(0).trigger() != proto::MILESTONE_TRIGGER_DELIVERY)
    return std::nullopt;
  one.entry = must(load(order_key(short_id(one.contract.state.order())), order).get()).newest_entry;
  one.version = must(state.subject(contract_key(id)).get()).count();
  one.months = order.quantity();
  const auto& modes = one.licence.terms().modes();
  one.is_api = std::ranges::contains(modes, proto::DELIVERY_MODE_API) &&
               (modes.size() == 1 || version.description().kind() == proto::PRODUCT_KIND_API);
  return one;
}

std::vector<SubjectKey> PaidSubscription::keys() const {
  return terms | std::views::transform(&PaidTerm::key) | std::ranges::to<std::vector>();
}

const PaidTerm& PaidSubscription::term_of(const ShortId& contract) const {
  const auto term = std::ranges::find(terms, contract, [](const PaidTerm& one) { return one.contract.id; });
  assume(term != terms.end(), "the contract is a term of its subscription");
  return *term;
}

const PaidSubscription* SubscriptionFinder::of(const ShortId& contract) {
  if (found_.contains(contract)) return found_[contract].get();
  const auto own = monthly_contract(state_, contract);
  if (!own) return nullptr;
  const auto ids =
      others_ ? others_(own->contract.state.buyer(), own->contract.state.listing()) : std::vector<ShortId>();
  std::vector<MonthlyContract> all{*own};
  for (const ShortId& id : ids ? *ids : std::vector<ShortId>()) {
    if (auto other = id != contract ? monthly_contract(state_, id) : std::nullopt)
      all.push_back(*std::move(other));
  }
  std::ranges::sort(all, {}, &MonthlyContract::entry);
  for (PaidSubscription& joined : joined_subscriptions(state_, all)) {
    if (!ids) joined.lookup = ids.error();
    const auto subscription = std::make_shared<const PaidSubscription>(std::move(joined));
    for (const PaidTerm& term : subscription->terms) found_.emplace(term.contract.id, subscription);
  }
  return found_[contract].get();
}

}  // namespace circula::ledger
