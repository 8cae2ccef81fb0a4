#include "ledger/agreements/shared_counters.h"

#include <algorithm>
#include <functional>
#include <map>

#include "crypto/try.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/interested_exchange.h"
#include "ledger/agreements/pins.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"
#include "ledger/revenue/revenue_book.h"

namespace circula::ledger {
namespace {

struct ExposedPayees {
  std::set<std::string> oids;
  bool has_royalty = false;
  bool operator==(const ExposedPayees&) const = default;

  static ExposedPayees all_of(const RevenueAgreement& terms) {
    return {payees_of(terms), !royalty_products_of(terms).empty()};
  }
  void add(ExposedPayees more) {
    oids.merge(more.oids);
    has_royalty = has_royalty || more.has_royalty;
  }
};

// The payees whose income falls as a counter rises. They follow from the terms, and not from a sale's lines, because a
// sham sale can be sized to pay its victim nothing.
struct CounterExposure {
  std::string id;
  std::optional<std::int64_t> total_minor;  // the value from which they lose; absent for tiers
  ExposedPayees payees;
  std::vector<Tier> tiers = {};
  TierPeriod period = TierPeriod::kUnknown;
  bool operator==(const CounterExposure&) const = default;
};

CounterExposure exposure_to_tiers(const TieredStep& step, std::vector<RevenueStep> later_steps) {
  CounterExposure exposure{step.id, std::nullopt, {}, step.tiers, step.period};
  const bool falls = !std::ranges::is_sorted(step.tiers, std::less(), &Tier::rate_ppm);
  const bool rises = !std::ranges::is_sorted(step.tiers, std::greater(), &Tier::rate_ppm);
  if (falls) exposure.payees.oids.insert(step.payee);
  if (rises) {
    RevenueAgreement rest;
    rest.steps = std::move(later_steps);
    exposure.payees.add(ExposedPayees::all_of(rest));
  }
  return exposure;
}

// REQUIRES: the share has a cap.
CounterExposure exposure_to_cap(const SplitPayee& share) {
  const ShareCap& cap = must(share.cap);
  CounterExposure exposure{cap.id, cap.total_minor, {.oids = {share.party}}};
  if (share.advance) exposure.payees.oids.insert(share.advance->to);
  if (share.withhold) exposure.payees.oids.insert(share.withhold->payee);
  return exposure;
}

std::vector<CounterExposure> counter_exposures(const RevenueAgreement& terms) {
  std::vector<CounterExposure> found;
  for (const Claim& claim : claims_of(terms))
    found.push_back({claim.id, claim.total_minor, {.oids = {claim.creditor}}});
  for (const auto* steps : {&terms.steps, &terms.royalty_steps}) {
    for (auto step = steps->begin(); step != steps->end(); ++step) {
      if (const auto* tiered = std::get_if<TieredStep>(&*step))
        found.push_back(exposure_to_tiers(*tiered, {std::next(step), steps->end()}));
      if (const auto* percent = std::get_if<PercentStep>(&*step); percent != nullptr && percent->cap)
        found.push_back({percent->cap->id, percent->cap->total_minor, {.oids = {percent->payee}}});
      const auto* split = std::get_if<SplitStep>(&*step);
      if (split == nullptr) continue;
      for (const SplitPayee& share : split->payees) {
        if (share.cap) found.push_back(exposure_to_cap(share));
      }
    }
  }
  // A guarantor pays for its beneficiary's loss.
  for (CounterExposure& exposure : found) {
    for (const Guarantee& guarantee : terms.guarantees) {
      if (exposure.payees.oids.contains(guarantee.party)) exposure.payees.oids.insert(guarantee.guarantor);
    }
  }
  return found;
}

// The ids of the counters that a sale has advanced, by agreement.
std::map<std::string, std::set<std::string>> advanced_counters(const std::vector<IncomeNode>& nodes,
                                                               const AgreementSource& agreements) {
  std::map<std::string, std::set<std::string>> advanced;
  for (const IncomeNode& node : nodes) {
    const auto& steps = must(agreements.version(node.agreement, node.version)).list(node.is_royalty());
    for (const RevenueStep& step : steps) {
      if (const auto* tiered = std::get_if<TieredStep>(&step)) advanced[node.agreement].insert(tiered->id);
    }
    for (const IncomeLine& line : node.lines) {
      for (const std::string& id : counter_ids_of(line, steps)) advanced[node.agreement].insert(id);
    }
  }
  return advanced;
}

// Covers every version, because other sales may have settled under any of them since this one.
ExposedPayees exposed_by_counters(const std::vector<IncomeNode>& nodes, const LedgerAgreements& agreements,
                                  const LedgerBook& book) {
  ExposedPayees found;
  for (const auto& [agreement, ids] : advanced_counters(nodes, agreements)) {
    for (int version = 1; version <= must(agreements.state(agreement)).versions_size(); ++version) {
      const RevenueAgreement& terms = must(agreements.version(agreement, version));
      for (const CounterExposure& counter : counter_exposures(terms)) {
        if (!ids.contains(counter.id)) continue;
        if (!counter.total_minor) {
          found.add(counter.payees);
        } else if (book.counter({agreement, counter.id, {}}) >= *counter.total_minor) {
          // Its payee lost while it was full, and the others lose when it reopens.
          found.add(ExposedPayees::all_of(terms));
        }
      }
    }
  }
  return found;
}

// A partial refund scales a fixed or bounded fee down, although a smaller sale would have paid it in full.
ExposedPayees exposed_by_partial_refund(const std::vector<IncomeNode>& nodes,
                                        const AgreementSource& agreements) {
  ExposedPayees found;
  for (const IncomeNode& node : nodes) {
    for (const RevenueStep& step :
         must(agreements.version(node.agreement, node.version)).list(node.is_royalty())) {
      if (const auto* fixed = std::get_if<FixedStep>(&step)) found.oids.insert(fixed->payee);
      const auto* percent = std::get_if<PercentStep>(&step);
      if (percent != nullptr && (percent->min_minor > 0 || percent->max_minor))
        found.oids.insert(percent->payee);
    }
  }
  return found;
}

// Adds the payees of `terms` who lose by a sale under `other`.
Result<void> add_exposed_payees(const RevenueAgreement& terms, const RevenueAgreement& other,
                                std::set<std::string>& payees) {
  const std::set<std::string> shared = counters_of(other);
  for (CounterExposure& exposure : counter_exposures(terms)) {
    if (!shared.contains(exposure.id)) continue;
    if (exposure.payees.has_royalty)
      return error(
          Code::E_DUP_ID,
          UserMessage("counter \"{}\" can reduce a royalty and is still in use; use a new id", exposure.id),
          "register.terms");
    payees.merge(exposure.payees.oids);
  }
  return {};
}

// The number of tiers or totals that the value has used up; empty for none.
std::string stage_reached(const CounterExposure& counter, std::int64_t value) {
  const auto is_used_up = [&](const std::optional<std::int64_t>& end) { return end && value >= *end; };
  const auto stage = std::ranges::count_if(counter.tiers, is_used_up, &Tier::upto_minor) +
                     (is_used_up(counter.total_minor) ? 1 : 0);
  return stage == 0 ? "" : std::to_string(stage);
}

}  // namespace

Result<std::set<std::string>> payees_of_shared_counters(Execution& execution, const RevenueAgreement& next,
                                                        std::uint32_t versions_over) {
  std::set<std::string> payees;
  if (!execution.rules().has(Feature::kPinnedParties) || counters_of(next).empty()) return payees;
  const LedgerAgreements agreements(execution);
  for (std::uint32_t version = 1; version < next.version; ++version) {
    const bool can_be_pinned = version > versions_over && next.effective_from_s > execution.time_s();
    if (!can_be_pinned && !is_pinned(execution, agreement_of(next.id), version)) continue;
    const RevenueAgreement& earlier = must(agreements.version(next.id, version));
    CIRCULA_TRY(add_exposed_payees(earlier, next, payees));
    CIRCULA_TRY(add_exposed_payees(next, earlier, payees));
  }
  // These cannot sign. The caller reports an unknown payee.
  std::erase_if(payees, [&](const std::string& oid) {
    const auto organisation = execution.read<proto::OrgState>(org_key(oid));
    return !organisation || organisation->status() == proto::ORG_STATUS_EXITED ||
           exchange_in_charge(execution, oid) != oid;
  });
  return payees;
}

void bind_shared_counters(Execution& execution, const RevenueAgreement& previous,
                          const RevenueAgreement& next) {
  if (!execution.rules().has(Feature::kReviewedState)) return;
  const std::vector<CounterExposure> unchanged = counter_exposures(previous);
  for (const CounterExposure& counter : counter_exposures(next)) {
    if (std::ranges::count(unchanged, counter) != 0) continue;
    const RevenueCounterKey key{
        next.id, counter.id,
        counter.total_minor ? "" : tier_period_key(counter.period, next.effective_from_s)};
    // A payee that the old version omits could lose its best tier to a sham sale that pays it nothing.
    const bool binds_stage = execution.rules().has(Feature::kLastingDrafts) &&
                             std::ranges::any_of(unchanged, [&](const CounterExposure& old) {
                               return old.id == counter.id && old.payees == counter.payees;
                             });
    for (const IncomeOrigin origin : {IncomeOrigin::kPosted, IncomeOrigin::kReported}) {
      const SubjectKey subject = subject_of(key, origin);
      execution.bind(
          binds_stage ? Revision{subject, stage_reached(counter, LedgerBook(execution, origin).counter(key))}
                      : execution.revision_of(subject));
    }
  }
}

Result<void> require_exposed_payees(Execution& execution, const proto::Refund& body,
                                    const std::string& field) {
  if (!execution.rules().has(Feature::kTierRefunds)) return {};
  const ShortId event = short_id(body.event());
  const auto sale = execution.must_read<proto::EventState>(event_key(event));
  const std::vector<IncomeNode> nodes = read_nodes(execution, event);
  const LedgerAgreements agreements(execution);
  ExposedPayees exposed =
      exposed_by_counters(nodes, agreements, LedgerBook(execution, IncomeOrigin::kPosted));
  if (body.amount_minor() < left_of(nodes.at(0))) exposed.add(exposed_by_partial_refund(nodes, agreements));
  std::set<std::string>& payees = exposed.oids;
  // These two sign anyway, but may not yet be among the signers of a dry run.
  payees.erase(sale.seller());
  payees.erase(exchange_of_deal(execution, sale.exchange(), sale.seller(), sale.buyer()));
  // A dry run suggests the regulator, because the payees may be confidential.
  if (exposed.has_royalty ||
      !std::ranges::all_of(payees, [&](const auto& oid) { return execution.has_signed(oid, kBusiness); }))
    return require_exchange_regulator(
        execution, {sale.exchange(), sale.seller(), sale.buyer(), sale.product()},
        error(Code::E_POLICY,
              "this refund affects a tier, a total that has been reached or a fixed fee, so the affected "
              "payees or the exchange's regulator must also sign; otherwise ask the forum for a ruling",
              field));
  for (const std::string& oid : payees) {
    CIRCULA_TRY(execution.require(oid, kBusiness, field));
  }
  return {};
}

}  // namespace circula::ledger
