// Records 15 LISTING, 16 ORDER, 17 CONTRACT and 22 ACCEPTANCE in words.
#include <boost/json.hpp>

#include "cli/records/record_words.h"
#include "cli/shell/amount.h"
#include "cli/shell/quoted_text.h"

namespace circula::cli {
namespace {

std::string and_told(const std::string& first, const std::string& next) {
  return first.empty() || next.empty() ? first + next : first + ". " + next;
}

RecordWords list_words(const WordedBody& offer, const WordedBody&) {
  const std::string price =
      offer.minor("price_minor") == 0 ? "for nothing" : "for " + offer.amount("price_minor");
  const std::string until = offer.last_valid("to");
  return {"Version " + offer.code("product_version") + " of " + offer.object("product") + " is offered at " +
              offer.organisation("exchange") + " " + price + " a unit" +
              (until.empty() ? "" : " until " + until) + "; " + offer.object("agreement") +
              " says who shares the income",
          ""};
}

RecordWords price_words(const WordedBody& price, const WordedBody&) {
  const WordedBody listing = price.told("listing/" + text_at(price.fields(), "listing"));
  const std::string currency = text_at(listing.fields(), "currency");
  return {"A unit of " + price.object("listing") + " costs " + price.amount("price_minor", currency) +
              " from now on; orders that were placed keep their price",
          listing.has("product") ? "it offers " + listing.object("product") + ", until now for " +
                                       amount_text(listing.minor("price_minor"), code_text(currency))
                                 : ""};
}

RecordWords place_order_words(const WordedBody& order, const WordedBody&) {
  const WordedBody listing = order.told("listing/" + text_at(order.fields(), "listing"));
  return {"The buyer orders " + order.code("quantity") + " of " + order.object("listing") + " for " +
              order.amount("total_minor", text_at(listing.fields(), "currency")) +
              " in all; the seller may accept that until " + order.last_valid("open_until"),
          listing.has("product")
              ? and_told("it offers " + listing.object("product") + " at " + listing.organisation("exchange"),
                         others_of_product_told(order, text_at(listing.fields(), "product"),
                                                number_at(listing.fields(), "product_version")))
              : ""};
}

// Of an order or a contract.
std::string sides_told(const WordedBody& deal) {
  if (!deal.has("buyer")) return {};
  const std::string seller = deal.organisation("seller");
  return deal.organisation("buyer") + " buys " + deal.object("product") +
         (seller.empty() ? "" : " from " + seller) + " for " + deal.amount("total_minor");
}

RecordWords accept_order_words(const WordedBody& accept, const WordedBody&) {
  return {"The seller accepts the order " + accept.object("order") + ", at the price that it names",
          sides_told(accept.told("order/" + text_at(accept.fields(), "order")))};
}

// "6,000.00 CNY until 2088-06-01, 4,000.00 CNY until 2088-12-01"
std::string schedule_text(const WordedBody& contract, const std::string& currency) {
  std::string text;
  for (std::size_t at = 0; at < array_at(contract.fields(), "milestones").size(); ++at) {
    const WordedBody milestone = contract.item("milestones", at);
    const std::string due = milestone.last_valid("due");
    text += (text.empty() ? "" : ", ") +
            (currency.empty() ? std::to_string(milestone.minor("amount_minor")) + " minor units"
                              : amount_text(milestone.minor("amount_minor"), code_text(currency))) +
            (due.empty() ? "" : " for what is delivered by " + due);
  }
  return text;
}

RecordWords sign_words(const WordedBody& sign, const WordedBody&) {
  const WordedBody order = sign.told("order/" + text_at(sign.fields(), "order"));
  const std::string currency = text_at(order.fields(), "currency");
  const WordedBody licence = sign.below("licence");
  return {"The order " + sign.object("order") + " becomes a contract about " +
              sign.amount("total_minor", currency) + ": " + schedule_text(sign, currency) +
              ". The buyer may use the data (" + licence.listed("acts") + ") for " +
              licence.listed("purposes") + " until " + licence.last_valid("to") +
              ". A delivery counts as accepted after " + sign.code("acceptance_days") + " days; " +
              sign.organisation("forum") + " rules on disputes",
          sides_told(order)};
}

RecordWords lend_words(const WordedBody& grant, const WordedBody&) {
  const WordedBody terms = grant.below("terms");
  const WordedBody above = grant.told("grant/" + text_at(grant.fields(), "grant"));
  const std::string exclusivity = text_at(terms.fields(), "exclusivity");
  const std::uint64_t royalty_ppm = number_at(grant.fields(), "royalty_ppm");
  return {grant.organisation("licensee") + " may use " +
              grant.object(grant.has("grant") ? "grant" : "subject") + " (" + terms.listed("acts") +
              ") for " + terms.listed("purposes") + " until " + terms.last_valid("to") +
              (exclusivity == "exclusive" ? ", and nobody else may"
               : exclusivity == "sole"    ? ", and no other licensee may"
                                          : "") +
              (royalty_ppm == 0
                   ? ""
                   : ". What is made of it pays " + percent_text(royalty_ppm) + " of its gross income"),
          and_told(above.has("subject") ? "it is a licence to " + above.object("subject") : "",
                   exclusivity == "none" ? "" : others_told(grant, text_at(grant.fields(), "subject")))};
}

RecordWords take_back_words(const WordedBody& revoke, const WordedBody&) {
  const WordedBody grant = revoke.told("grant/" + text_at(revoke.fields(), "grant"));
  return {"The licence " + revoke.object("grant") + " ends at once, with all that was passed on from it (" +
              revoke.quoted("reason") + ")",
          grant.has("licensee")
              ? "it lets " + grant.organisation("licensee") + " use " + grant.object("subject")
              : ""};
}

RecordWords amend_words(const WordedBody& amend, const WordedBody&) {
  const WordedBody contract = amend.told("contract/" + text_at(amend.fields(), "contract"));
  const std::string currency = text_at(contract.fields(), "currency");
  return {"The contract " + amend.object("contract") + " is about " + amend.amount("total_minor", currency) +
              " from now on: " + schedule_text(amend, currency),
          contract.has("buyer") ? "until now " + sides_told(contract) : ""};
}

RecordWords terminate_words(const WordedBody& terminate, const WordedBody&) {
  return {"What is not delivered yet of " + terminate.object("contract") +
              " is given up, and money held for it is the buyer's again",
          sides_told(terminate.told("contract/" + text_at(terminate.fields(), "contract")))};
}

RecordWords report_words(const WordedBody& report, const WordedBody&) {
  return {report.organisation("seller") + " has sold " + report.object("product") + " to " +
              report.organisation("buyer") + " for " + report.amount("total_minor") + ", off the exchange; " +
              report.object("agreement") + " says who shares the income",
          ""};
}

RecordWords accept_delivery_words(const WordedBody&, const WordedBody& acceptance) {
  const WordedBody contract = acceptance.told("contract/" + text_at(acceptance.fields(), "contract"));
  const std::uint64_t number = number_at(acceptance.fields(), "milestone");
  const WordedBody milestone = contract.item("milestones", number - 1);  // none for 0, either
  return {"The buyer accepts what was delivered for milestone " + acceptance.code("milestone") + " of " +
              acceptance.object("contract") + ", so that the money held for it can be paid",
          milestone.has("amount_minor")
              ? "that is " + amount_text(milestone.minor("amount_minor"), contract.code("currency")) +
                    " of " + contract.organisation("buyer") + " for " + contract.object("product")
              : ""};
}

constexpr WordsOfKind kDealWords[] = {
    {12, "grant", &lend_words},
    {12, "revoke", &take_back_words},
    {15, "list", &list_words},
    {15, "price", &price_words},
    {16, "place", &place_order_words},
    {16, "accept", &accept_order_words},
    {17, "sign", &sign_words},
    {17, "amend", &amend_words},
    {17, "terminate", &terminate_words},
    {17, "report", &report_words},
    {22, "accept", &accept_delivery_words},
};

}  // namespace

std::span<const WordsOfKind> deal_words() { return kDealWords; }

}  // namespace circula::cli
