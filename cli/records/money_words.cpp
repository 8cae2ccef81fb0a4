// Records 18 FUNDS_IN, 19 HOLD, 23 SETTLE, 24 REFUND, 28 PERIOD_CLOSE and 29 PAYOUT in words.
#include "cli/records/payout_freeze.h"
#include "cli/records/record_words.h"
#include "cli/shell/amount.h"
#include "cli/shell/quoted_text.h"

namespace circula::cli {
namespace {

std::string available_path(const std::string& oid, const std::string& exchange, const std::string& currency) {
  return "account/avail/" + oid + "@" + exchange + "/" + currency;
}

// What is in the account, and what remains there when this is taken from it.
std::string remaining_text(const WordedBody& account, std::int64_t taken_minor, const std::string& currency) {
  if (!account.has("balance_minor")) return {};
  const std::int64_t balance_minor = account.minor("balance_minor");
  if (balance_minor == 0) return "nothing is available there";
  const std::string balance = amount_text(balance_minor, currency);
  if (balance_minor < taken_minor) return "only " + balance + " are available there";
  return balance + " are available there, " + amount_text(balance_minor - taken_minor, currency) + " remain";
}

std::string account_text(const WordedBody& registered) {
  return quoted_text(text_at(registered.fields(), "bank_name") + " " +
                     text_at(registered.fields(), "last_four"));
}

// The registered account that the record names by its digest.
std::string account_told(const WordedBody& named) {
  const auto& fields = named.fields();
  const WordedBody state = named.told("payout_accounts/" + text_at(fields, "payee") + "@" +
                                      text_at(fields, "exchange") + "/" + text_at(fields, "currency"));
  for (std::size_t at = 0; at < array_at(state.fields(), "accounts").size(); ++at) {
    const WordedBody registered = state.item("accounts", at);
    if (text_at(object_at(registered.fields(), "account"), "digest") ==
        text_at(object_at(fields, "account"), "digest"))
      return "that bank account is registered as " + account_text(registered);
  }
  return {};
}

RecordWords order_words(const WordedBody& order, const WordedBody&) {
  const auto& fields = order.fields();
  const std::string currency = text_at(fields, "currency");
  const auto account =
      order.told(available_path(text_at(fields, "payee"), text_at(fields, "exchange"), currency));
  std::string says = order.organisation("payee") + " is paid " + order.amount("amount_minor") +
                     " out of its account at " + order.organisation("exchange") + ", to the bank account " +
                     order.paper("account");
  if (order.has("reference"))
    says += ". Its reference " + order.paper("reference") + " counts once: nothing else is paid for it";
  std::string told = remaining_text(account, order.minor("amount_minor"), code_text(currency));
  const std::string registered = account_told(order);
  if (!told.empty() && !registered.empty()) told += "; ";
  return {std::move(says), told + registered};
}

RecordWords register_account_words(const WordedBody& account, const WordedBody&) {
  return {account.organisation("payee") + " wants its " + account.code("currency") + " from " +
              account.organisation("exchange") + " paid to its bank account " + account_text(account) +
              ", once the settlement bank has confirmed it",
          ""};
}

RecordWords confirm_account_words(const WordedBody& account, const WordedBody&) {
  return {"The settlement bank has the details of the bank account " + account.paper("account") +
              ", and pays to it what " + account.organisation("payee") + " orders in " +
              account.code("currency") + " from " + account.organisation("exchange"),
          account_told(account)};
}

RecordWords withdraw_account_words(const WordedBody& account, const WordedBody&) {
  return {"No more " + account.code("currency") + " of " + account.organisation("payee") + " at " +
              account.organisation("exchange") + " are paid to the bank account " + account.paper("account"),
          account_told(account)};
}

std::string payout_told(const WordedBody& ended) {
  const WordedBody payout = ended.told("payout/" + text_at(ended.fields(), "payout"));
  if (!payout.has("payee")) return {};
  const std::string warning = payout_freeze_warning(payout);
  return "it is " + payout.amount("amount_minor") + " of " + payout.organisation("payee") +
         (warning.empty() ? "" : "; " + warning);
}

RecordWords paid_words(const WordedBody& paid, const WordedBody&) {
  return {"The settlement bank has paid out " + paid.object("payout") + ", as its transfer " +
              paid.paper("bank_reference"),
          payout_told(paid)};
}

RecordWords returned_words(const WordedBody& returned, const WordedBody&) {
  return {"The money of " + returned.object("payout") +
              " came back to the settlement bank, as its transfer " + returned.paper("bank_reference") +
              ", and is the payee's again",
          payout_told(returned)};
}

RecordWords funds_words(const WordedBody& funds, const WordedBody&) {
  const std::string to = flag_at(funds.fields(), "guarantee_fund") ? "the guarantee fund of " : "";
  return {"The settlement bank has received " + funds.amount("amount_minor") + " for " + to +
              funds.organisation("oid") + " at " + funds.organisation("exchange") + " on " +
              funds.time("value_date") + ", as the transfer " + funds.paper("bank_reference"),
          ""};
}

RecordWords correct_words(const WordedBody& correct, const WordedBody&) {
  const WordedBody deposit = correct.told("deposit/" + text_at(correct.fields(), "deposit"));
  const std::string currency = text_at(deposit.fields(), "currency");
  const std::string owner = correct.organisation("oid");
  const std::string fund = flag_at(correct.fields(), "guarantee_fund") ? "the guarantee fund of " : "";
  RecordWords words{
      "The settlement bank corrects the deposit " + correct.object("deposit") + ": " +
          (owner.empty() ? "it never came"
                         : "it was " + correct.amount("amount_minor", currency) + " for " + fund + owner) +
          ", because " + correct.quoted("reason") +
          ". What was credited wrongly is taken back. If part of it is spent, the bank pays that part, and "
          "is owed it",
      ""};
  if (!deposit.has("currency")) return words;
  const std::string before = deposit.organisation("oid");
  words.told = before.empty()
                   ? "it said until now that it never came"
                   : "it said until now " + deposit.amount("amount_minor") + " for " +
                         (flag_at(deposit.fields(), "guarantee_fund") ? "the guarantee fund of " : "") +
                         before;
  words.told += ", at " + deposit.organisation("exchange");
  return words;
}

RecordWords place_words(const WordedBody& place, const WordedBody&) {
  const std::string contract = text_at(place.fields(), "contract");
  const WordedBody deal = place.told("contract/" + contract);
  const std::string currency = text_at(deal.fields(), "currency");
  RecordWords words{place.amount("amount_minor", currency) + " of the buyer are held for milestone " +
                        place.code("milestone") + " of " + place.object("contract") + " until " +
                        place.last_valid("expires"),
                    ""};
  if (!deal.has("buyer")) return words;
  words.told = "the buyer is " + deal.organisation("buyer");
  const auto account = deal.told(
      available_path(text_at(deal.fields(), "buyer"), text_at(deal.fields(), "exchange"), currency));
  const std::string remaining = remaining_text(account, place.minor("amount_minor"), code_text(currency));
  if (!remaining.empty())
    words.told += ", with an account at " + deal.organisation("exchange") + ": " + remaining;
  return words;
}

RecordWords release_words(const WordedBody& release, const WordedBody&) {
  const WordedBody hold = release.told("hold/" + text_at(release.fields(), "contract") + "/" +
                                       text_at(release.fields(), "milestone"));
  return {
      "The money held for milestone " + release.code("milestone") + " of " + release.object("contract") +
          " is the buyer's again",
      hold.has("buyer") ? "it is " + hold.amount("amount_minor") + " of " + hold.organisation("buyer") : ""};
}

RecordWords settle_words(const WordedBody& settle, const WordedBody&) {
  const WordedBody deal = settle.told("contract/" + text_at(settle.fields(), "contract"));
  RecordWords words{settle.amount("amount_minor", text_at(deal.fields(), "currency")) + " for milestone " +
                        settle.code("milestone") + " of " + settle.object("contract") +
                        " go to those who share its income; only a refund takes them back",
                    ""};
  if (!deal.has("buyer")) return words;
  words.told = deal.organisation("buyer") + " pays, " + deal.organisation("seller") + " has sold " +
               deal.object("product");
  if (text_at(deal.fields(), "exchange").empty())
    words.told += "; the deal was made off the exchange, so this reports what was paid, and moves no money";
  return words;
}

RecordWords refund_words(const WordedBody& refund, const WordedBody&) {
  const WordedBody event = refund.told("event/" + text_at(refund.fields(), "event"));
  const std::string currency = text_at(event.fields(), "currency");
  RecordWords words{refund.amount("amount_minor", currency) + " of the income " + refund.object("event") +
                        " are given back to the buyer (" + refund.code("reason") +
                        "); whoever had a share of them returns it",
                    ""};
  if (!event.has("buyer")) return words;
  words.told = "the buyer is " + event.organisation("buyer") + ", and paid " +
               amount_text(event.minor("gross_minor"), code_text(currency));
  if (event.minor("refunded_minor") > 0)
    words.told += ", of which " + amount_text(event.minor("refunded_minor"), code_text(currency)) +
                  " were given back before";
  return words;
}

RecordWords close_words(const WordedBody& close, const WordedBody&) {
  return {"The guarantees of " + close.object("agreement") + " are settled for the days from " +
              close.time("from") + " through " + close.last_valid("to") +
              ": who guaranteed more than was earned pays the rest",
          ""};
}

constexpr WordsOfKind kMoneyWords[] = {
    {18, "correct", &correct_words},
    {29, "register", &register_account_words},
    {29, "confirm", &confirm_account_words},
    {29, "withdraw", &withdraw_account_words},
    {18, "", &funds_words},
    {19, "place", &place_words},
    {19, "release", &release_words},
    {23, "", &settle_words},
    {24, "", &refund_words},
    {28, "", &close_words},
    {29, "order", &order_words},
    {29, "paid", &paid_words},
    {29, "returned", &returned_words},
};

}  // namespace

std::span<const WordsOfKind> money_words() { return kMoneyWords; }

}  // namespace circula::cli
