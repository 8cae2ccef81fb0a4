// docs/reference/api.md, "Market".
#include "node/openapi/answer_schemas.h"

namespace circula::node::openapi {
namespace {

Schema month() { return named("Month"); }

Schema counts_schema() {
  return object("The counts at the end of a month, or to date for the current month",
                {has("month", month()),
                 has("institutions", list_of(object({has("kind", text()), has("count", number())}))),
                 has("products", number()),
                 has("listed", list_of(object({has("exchange", text()), has("products", number())}))),
                 has("provinces", list_of(object({has("province", text()), has("certified", number()),
                                                  has("dormant", number())})))});
}

Schema sales_schema() {
  const Schema period = object({has("from", month()), has("to", month()), has("sales", number()),
                                has("reported", number()), has("value_minor", decimal())});
  const Schema by_exchange = object({has("exchanges", list_of(text())), has("reported", flag()),
                                     has("sales", number()), has("value_minor", decimal())});
  const Schema by_role = object({has("roles", list_of(text())), has("value_minor", decimal())});
  const Schema quarter = object({has("from", month()), has("to", month()),
                                 has("exchanges", list_of(by_exchange)), has("roles", list_of(by_role))});
  return object("The sales in one currency", {has("currency", text()), has("periods", list_of(period)),
                                              has("quarters", list_of(quarter)), has("waiting", number())});
}

Schema keyed_by(const std::string& key, const Schema& value) {
  return {{"type", "object"}, {"description", "Keyed by " + key}, {"additionalProperties", value}};
}

Schema market_report_schema() {
  const Schema amounts = keyed_by("currency", decimal());
  const Schema assets = object({has("certified", number()), has("dormant", number())});
  Members venue = has("exchange", text());
  for (const std::string name :
       {"bank", "claimed", "available", "suspense", "fund", "held", "transit", "clearing", "owed", "due"})
    venue.push_back({name + "_minor", decimal()});
  return object(
      "Market totals as of one height",
      {has("height", decimal()), has("institutions", keyed_by("kind", number())), has("products", number()),
       has("provinces", keyed_by("province", assets)), has("listed", keyed_by("exchange", number())),
       has("contracts", keyed_by("status", number())), has("trades", number()), has("settled_minor", amounts),
       has("paid_minor", amounts), has("reported_minor", amounts), has("refunded_minor", amounts),
       has("income_minor", keyed_by("the payee's first kind", amounts)),
       has("venues", keyed_by("exchange/currency", object({venue})))});
}

Schema tax_report_schema() {
  const Schema seller = object({has("seller", text()), has("sales", number()), has("sold_minor", decimal()),
                                has("refunded_minor", decimal()), has("currency", text())});
  return object("An exchange's sales and refunds in a period, as of one height",
                {has("height", decimal()), has("exchange", text()), has("sellers", list_of(seller))});
}

Schema named_amounts(std::initializer_list<std::string> names) {
  Members members;
  for (const std::string& name : names) members.push_back({name + "_minor", decimal()});
  return object({members});
}

Schema purchase_report_schema() {
  const Schema kind =
      word_of({"deposit", "deposit_corrected", "purchase", "refund", "income", "income_refunded", "guarantee",
               "payout", "payout_returned", "move", "seizure", "waiver", "receivable", "receivable_cleared",
               "payable", "payable_cleared", "suspense", "suspense_cleared", "other"});
  const Schema line =
      object({has("entry", decimal()), time("time"), has("kind", kind), has("amount_minor", decimal()),
              has("balance_minor", decimal()), may_have("party", text()), may_have("product", text()),
              may_have("sale", text()), may_have("contract", text()), may_have("order", text()),
              may_have("invoice", hex())});
  const Schema balances = named_amounts({"available", "reserved", "suspense", "receivable", "payable"});
  return object(
      "The changes of a member's available and reserved funds in a period",
      {has("org", text()), has("exchange", text()), has("currency", text()), has("opening", balances),
       has("totals", named_amounts({"deposits", "income", "spending", "refunds", "payouts", "other"})),
       has("closing", balances), has("lines", list_of(line)), has("names", keyed_by("id", text()))});
}

Schema open_sale_schema() {
  return object(
      "An open contract. Only its first row has details, and only if it would pay the payee",
      {has("contract", text()), may_have("product", text()), may_have("seller", text()),
       may_have("exchange", text()), may_have("accepted", flag()), may_have("amount_minor", decimal()),
       may_have("share_minor", decimal()), may_have_time("since"),
       may_have("actors", list_of(word_of({"seller", "buyer", "exchange"}))), may_have("blocked", flag())});
}

Schema coverage_schema() {
  const Schema standard =
      object({has("standard", text()), has("claimed", number()), has("attested", number())});
  const Schema province =
      object({has("province", text()), has("members", number()), has("with_cdo", number())});
  return object("Current adoption of standards and of Chief Data Officers",
                {time("ledger_time"), has("standards", list_of(standard)),
                 has("provinces", list_of(province)), may_have("next", text())});
}

}  // namespace

Schemas market_schemas() {
  Schema month = text();
  month["pattern"] = "^[0-9]{4}-[0-9]{2}$";
  return {{"Month", month},
          {"MarketFigure", word_of({"institutions", "products", "listed", "certified", "dormant", "sales"})},
          {"MarketLine", together(object({has("subject", text()), has("id", text()), has("kind", text()),
                                          has("version", decimal()), has("of", text()),
                                          has("since", named("Month")), may_have("value_minor", decimal())}),
                                  {named("SubjectFields")})},
          {"MarketLines", object("A page of the subjects that a market figure counts",
                                 {time("ledger_time"), has("from", named("Month")), has("to", named("Month")),
                                  has("subjects", list_of(named("MarketLine"))), may_have("next", text())})},
          {"MarketReport", market_report_schema()},
          {"TaxReport", tax_report_schema()},
          {"AssetCandidates", object("The keys of the subjects that an asset report must examine",
                                     {has("holder", text()), has("candidates", list_of(text()))})},
          {"HeldLicences", object("The active licences of an organisation, and the titles that they cover",
                                  {has("active", number()), has("titles", list_of(text()))})},
          {"PurchaseReport", purchase_report_schema()},
          {"OpenSale", open_sale_schema()},
          {"UnsettledAgreement",
           object({has("agreement", text()), has("currency", text()), has("counter_version", decimal()),
                   has("contracts", list_of(named("OpenSale")))})},
          {"Unsettled", object("The open contracts of a payee's agreements",
                               {has("payee", text()), time("ledger_time"),
                                has("agreements", list_of(named("UnsettledAgreement")))})},
          {"Coverage", coverage_schema()},
          {"CoverageFigure", word_of({"claimed", "attested", "members", "with_cdo"})},
          {"MarketCounts", counts_schema()},
          {"MarketSales", sales_schema()},
          {"Market", object("Monthly market statistics",
                            {time("ledger_time"), has("from", named("Month")), has("to", named("Month")),
                             has("months", list_of(named("MarketCounts"))),
                             has("sales", list_of(named("MarketSales")))})}};
}

}  // namespace circula::node::openapi
