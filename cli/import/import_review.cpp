#include "cli/import/import_review.h"

#include <fmt/format.h>

#include <boost/json.hpp>

#include "cli/import/import_words.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "client/text/terms.h"
#include "crypto/try.h"
#include "ledger/message_view.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/currency.h"

namespace circula::cli::importing {
namespace {

Result<void> add_to_total(Totals& totals, const std::string& currency, std::uint64_t minor) {
  std::int64_t& total = totals[currency];
  if (!__builtin_add_overflow(total, minor, &total)) return {};
  return error(Code::E_AMOUNT, UserMessage("the total in {} is too large; check the amounts", currency));
}

// A new price has its listing's currency.
Result<void> add_new_prices(Importer& importer, const std::map<std::string, std::uint64_t>& prices,
                            Totals& totals) {
  constexpr std::size_t kIdsMax = 100;
  for (auto next = prices.begin(); next != prices.end();) {
    std::vector<std::string> ids;
    for (; next != prices.end() && ids.size() < kIdsMax; ++next) ids.push_back(next->first);
    CIRCULA_TRY(const auto page, api::as<api::Subjects>(importer.client.get(fmt::format(
                                     "/v1/subjects?prefix=listing/&view=1&ids={}", fmt::join(ids, ",")))));
    std::map<std::string, std::string> currencies;
    for (const auto& item : page.subjects())
      currencies[item.id()] = item.fields<api::ListingState>().currency();
    for (const std::string& id : ids) {
      if (!currencies.contains(id))
        return error(Code::E_UNAVAILABLE,
                     UserMessage("the node did not return the listing {}; try again", id));
      CIRCULA_TRY(add_to_total(totals, currencies.at(id), prices.at(id)));
    }
  }
  return {};
}

std::string amounts_text(const Totals& totals) {
  std::vector<std::string> amounts;
  for (const auto& [currency, minor] : totals) amounts.push_back(ledger::amount_text(minor, currency));
  return fmt::format("{}", fmt::join(amounts, " + "));
}

boost::json::array amounts_json(const Totals& totals) {
  boost::json::array list;
  for (const auto& [currency, minor] : totals)
    list.push_back(boost::json::object{{"currency", currency},
                                       {"amount", ledger::format_amount(minor, currency)},
                                       {"amount_minor", std::to_string(minor)}});
  return list;
}

// A record's body omits an amount of 0.
Result<std::uint64_t> drafted_amount(const boost::json::object& body, std::string_view key) {
  if (!body.contains(key)) return std::uint64_t{0};
  if (const auto minor = count_at(body, key)) return *minor;
  return error(Code::E_AMOUNT,
               UserMessage("a draft has the negative amount {}; prepare it again", text_at(body, key)));
}

}  // namespace

Result<Review> review_drafts(Importer& importer, const std::vector<DraftFile*>& drafts) {
  Review review;
  std::map<std::string, std::uint64_t> new_prices;  // by listing
  for (const DraftFile* draft : drafts) {
    CIRCULA_TRY(const auto records, draft->decode());
    review.records += records.size();
    for (const auto& record : records) {
      const boost::json::object view =
          ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body()));
      const boost::json::object& body = object_at(view, "fields");
      if (text_at(view, "name") == "FUNDS_IN" && record.version() == 1) {
        CIRCULA_TRY(const auto minor, drafted_amount(body, "amount_minor"));
        CIRCULA_TRY(add_to_total(review.deposits, text_at(body, "currency"), minor));
      }
      if (text_at(view, "name") != "LISTING") continue;
      const boost::json::object& list = object_at(body, "list");
      if (const auto& offer = record.version() == 1 ? list : object_at(list, "offer"); !offer.empty()) {
        CIRCULA_TRY(const auto minor, drafted_amount(offer, "price_minor"));
        CIRCULA_TRY(add_to_total(review.prices, text_at(offer, "currency"), minor));
      }
      if (const auto& price = object_at(body, "price"); record.version() == 1 && !price.empty()) {
        CIRCULA_TRY(new_prices[text_at(price, "listing")], drafted_amount(price, "price_minor"));
      }
    }
  }
  CIRCULA_TRY(add_new_prices(importer, new_prices, review.prices));
  return review;
}

Result<void> review_rows(Review& review, const InputSheet& sheet, const SheetPlan& plan,
                         const std::set<std::size_t>& rows) {
  // A product's earlier stages contain no price, but they lead to its listing. Nor does a payout's result have its amount.
  const bool has_totals = !review.deposits.empty() || !review.prices.empty();
  for (std::size_t at = 0; at < plan.rows.size(); ++at) {
    const imports::RowPlan& row = plan.rows[at];
    Totals* totals = has_totals ? nullptr : (row.exchange.empty() ? &review.prices : &review.payouts);
    if (!rows.contains(at)) {
      OmittedRows& omitted =
          review.omitted[std::string(row.status() == "ready" ? "other_stage" : row.status())];
      omitted.numbers.push_back(sheet.rows[at].number);
      totals = &omitted.amounts;
    }
    if (totals == nullptr || !row.amount) continue;
    CIRCULA_TRY(add_to_total(*totals, row.amount->currency, static_cast<std::uint64_t>(row.amount->minor)));
  }
  return {};
}

std::string totals_text(const Review& review) {
  std::string text = tr("{} (records: {})",
                        review.stage.empty() ? tr("Cosign an import") : import_word("stages", review.stage),
                        review.records) +
                     "\n";
  if (!review.deposits.empty()) text += tr("  Total of the deposits: {}\n", amounts_text(review.deposits));
  if (!review.payouts.empty()) text += tr("  Total of the payouts: {}\n", amounts_text(review.payouts));
  if (!review.prices.empty()) text += tr("  Total of the prices: {}\n", amounts_text(review.prices));
  return text;
}

std::string review_text(const Review& review) {
  std::string text = totals_text(review);
  for (const auto& [status, omitted] : review.omitted) {
    const std::string rows = row_ranges(omitted.numbers);
    text += tr("  Left out ({}): {}\n", import_word("statuses", status),
               omitted.amounts.empty() ? rows : with_remark(rows, amounts_text(omitted.amounts)));
  }
  return text;
}

boost::json::object review_json(const Review& review) {
  boost::json::object omitted;
  for (const auto& [status, rows] : review.omitted)
    omitted[status] = {{"rows", boost::json::value_from(rows.numbers)},
                       {"totals", amounts_json(rows.amounts)}};
  boost::json::object json{{"records", review.records},
                           {"deposits", amounts_json(review.deposits)},
                           {"prices", amounts_json(review.prices)}};
  if (review.stage.empty()) return json;
  json["stage"] = review.stage;
  if (!review.payouts.empty()) json["payouts"] = amounts_json(review.payouts);
  json["left_out"] = std::move(omitted);
  return json;
}

}  // namespace circula::cli::importing
