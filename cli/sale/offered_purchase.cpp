#include "cli/sale/offered_purchase.h"

#include <algorithm>
#include <array>

#include "cli/records/offer_kinds.h"
#include "cli/sale/purchase_dates.h"
#include "cli/summaries/summary.h"
#include "client/drafts/approver.h"
#include "client/text/amount.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/terms.h"
#include "crypto/try.h"
#include "ledger/trade/subscription.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

// Each of these proposes other terms than the offer's.
constexpr const char* kNegotiatingOptions[] = {"through", "acts",          "forum",
                                               "text",    "period-months", "snapshot-months"};

Result<Arguments> options_of_purchase(SaleRun& run, const Arguments& arguments, const std::string& listing,
                                      bool has_tariff, const proto::OfferState& offer) {
  Arguments options = record_arguments({{"LISTING", listing},
                                        {"purpose", arguments.text("purpose")},
                                        {"quantity", arguments.text("months")},
                                        {"total", arguments.text(has_tariff ? "budget" : "total")},
                                        {"offer-version", std::to_string(offer.version())}});
  if (has_tariff && arguments.has("monthly")) {
    CIRCULA_TRY(const auto months, typed_months(arguments.text("monthly"), run.now()));
    options.set("first-month", {ledger::month_key(months.from)});
    options.set("quantity", {std::to_string(count_months(months))});
  } else if (has_tariff) {
    options.set("first-month", {ledger::month_key(run.now())});
  }
  return options;
}

// Whether the offer cannot be used, but the seller may still accept an order.
bool calls_for_order(const Error& refusal) {
  return refusal.code == Code::E_NO_RIGHT || refusal.code == Code::E_TERMS ||
         refusal.code == Code::E_DUPLICATE ||
         (refusal.code == Code::E_POLICY && refusal.field.ends_with("listing"));
}

void plan_offered_terms(SaleRun& run, const proto::OfferTerms& terms, const std::string& exchange) {
  run.plan(tr("You get a non-exclusive licence through {}. Permitted acts: {}. Disputes go to {}.",
              date_text(last_valid_text(ledger::end_of_day_after(run.now(), terms.licence_days()))),
              summary_phrase("term", ledger::json_view(terms)["acts"]), run.described({terms.forum()})));
  if (!terms.territory().empty())
    run.plan(
        tr("The licence applies only in {}.", summary_phrase("code", ledger::json_view(terms)["territory"])));
  if (terms.retention_days() != 0)
    run.plan(tr("You must erase the data within {} days after the licence ends.", terms.retention_days()));
  plan_judging_host(run, exchange, terms.forum());
}

}  // namespace

Result<std::optional<OfferedPurchase>> plan_offered_purchase(
    SaleRun& run, const Arguments& arguments, const LedgerObject<proto::ListingState>& listing) {
  Party& buyer = run.self();
  CIRCULA_TRY(const auto offer, standing_offer(buyer.client, listing.id));
  if (!offer || std::ranges::any_of(kNegotiatingOptions, [&](auto name) { return arguments.has(name); }))
    return std::nullopt;
  const proto::OfferTerms& terms = offer->terms();
  const bool has_tariff = listing->model() == proto::PRICING_MODEL_TIERED;
  // The steps of an order explain an option that does not fit the listing.
  if (arguments.has("budget") != has_tariff || (arguments.has("monthly") && !has_tariff) ||
      (arguments.has("months") && terms.period_months() == 0))
    return std::nullopt;
  CIRCULA_TRY(const auto options, options_of_purchase(run, arguments, listing.id, has_tariff, *offer));
  CIRCULA_TRY(auto record, buyer.record("contract buy", options));
  CIRCULA_TRY(const auto trial, draft_record(buyer.shell, buyer.client, buyer.names, record, {}));
  if (const auto refusal = predicted_refusal(trial.dry_run); refusal && calls_for_order(*refusal)) {
    run.plan(tr("The listing's standing offer does not apply ({}), so the seller must accept an order.",
                translated(refusal->detail)));
    return std::nullopt;
  }
  proto::OfferedContract body;
  CIRCULA_TRY(ledger::message_from_json(record.body, body));
  const proto::ContractBuy& buy = body.buy();
  const std::string product = run.names().titled(listing.id_in(proto::ListingState::kProductFieldNumber));
  const std::string seller = run.described({terms.seller()}),
                    purpose = labelled_code("purposes", buy.purpose());
  const std::string total = amount_text(buy.total_minor(), listing->currency());
  if (has_tariff) {
    CIRCULA_TRY(const auto tariff, run.tariff(listing.id, buy.price_version()));
    run.plan(tr("Buy calls to {} from {} with a budget of {}, for the purpose {}. {}.", product, seller,
                total, purpose,
                summary_phrase("tariff", ledger::json_view(tariff), {}, listing->currency())));
    run.plan(
        tr("The budget is divided equally among the months from {}. Months: {}. A bill is accepted unless "
           "you contest it within {} days.",
           date_text(buy.first_month()), buy.quantity(), terms.acceptance_days()));
  } else {
    run.plan(tr("Buy {} from {} for {}, for the purpose {}.", product, seller, total, purpose));
    run.plan(tr("Delivery is due by {}. Once it is made, you have {} days to reject it, or it is accepted.",
                date_text(last_valid_text(ledger::end_of_day_after(run.now(), terms.delivery_days()))),
                terms.acceptance_days()));
  }
  bool is_renewal = false;
  for (const api::Consequence one : api::DryRunRecordsItem(trial.dry_run).consequences()) {
    if (one.code() != "paid_until" && one.code() != "overlap") continue;
    const boost::json::object& values = object_at(one, "values");
    is_renewal = is_renewal || values.contains("renews_s");
    run.plan(summary_phrase("labelled", {{"label", tr("Subscription")},
                                         {"text", summary_phrase("consequence." + one.code(), values)}}));
  }
  if (terms.period_months() != 0 && buy.quantity() > terms.snapshot_months()) {
    if (!is_renewal && !std::ranges::contains(terms.modes(), proto::DELIVERY_MODE_API))
      run.plan(tr("The snapshot costs {}. Updates then arrive for {} more months.",
                  amount_text(listing->price_minor() * terms.snapshot_months(), listing->currency()),
                  buy.quantity() - terms.snapshot_months()));
    run.plan(
        tr("You can leave with `circula submit contract terminate`, which returns the money for the "
           "periods that have not started. The seller can cancel them too."));
  }
  plan_offered_terms(run, terms, listing->exchange());
  return std::optional(OfferedPurchase{std::move(record), buy.total_minor()});
}

void plan_judging_host(SaleRun& run, const std::string& exchange, const std::string& forum) {
  const auto group_of = [&](const std::string& oid) {
    const auto organisation = run.read<proto::OrgState>("org/" + oid);
    return std::array{oid, organisation && !organisation->profile().parent().empty()
                               ? organisation->profile().parent()
                               : oid};
  };
  const auto hosts = group_of(exchange), judges = group_of(forum);
  if (std::ranges::find_first_of(hosts, judges) != hosts.end())
    run.plan(tr(
        "The arbitrator is the exchange, or is related to it. If the exchange hosts this data, it judges its "
        "own delivery."));
}

std::optional<Shell::Answer> obtain_purchase(Shell& shell, const std::string& contract, bool has_files,
                                             const std::string& output) {
  const Command& command = (has_files ? download_commands() : token_commands()).front();
  auto answer = shell.answer_of(command, record_arguments({{"ID", contract}, {"output", output}}));
  if (answer) return *std::move(answer);
  shell.warn(tr("warning: the purchase is complete, but its data is not available yet: {}\n",
                translated(answer.error().detail)));
  return std::nullopt;
}

}  // namespace circula::cli
