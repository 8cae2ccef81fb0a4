// circula buy: a purchase under a standing offer, or a purchase order, its acceptance, contract and holds.
// Deposits, acceptance and settlement are separate steps, because each attests a fact outside the ledger.
#include <fmt/ranges.h>
#include <algorithm>

#include "cli/display/subscription_text.h"
#include "cli/records/contract_defaults.h"
#include "cli/records/deal_amount.h"
#include "cli/records/offer_kinds.h"
#include "cli/sale/offered_purchase.h"
#include "cli/sale/purchase_dates.h"
#include "cli/sale/sale_commands.h"
#include "cli/sale/sale_run.h"
#include "cli/sale/subscription_terms.h"
#include "cli/summaries/summary.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/text/amount.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "client/text/typed_text.h"
#include "crypto/try.h"
#include "ledger/assets/product.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/money/account.pb.h"
#include "ledger/trade/monthly.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::SubscriptionPeriod;

bool is_finished(proto::ContractStatus status) {
  return status == proto::CONTRACT_STATUS_SETTLED || status == proto::CONTRACT_STATUS_CLOSED ||
         status == proto::CONTRACT_STATUS_TERMINATED;
}

bool is_purchase(const LedgerObject<proto::ContractState>& contract) {
  return contract.id_in(proto::ContractState::kOrderFieldNumber).substr(2) == contract.id.substr(2);
}

std::string comma_list(const auto& texts) { return fmt::to_string(fmt::join(texts, ", ")); }

// `months` is "2026-03" or "2026-03..2026-05".
std::string budget_terms(const std::string& months, std::uint32_t days) {
  const std::size_t dots = months.find("..");
  const std::string first = date_text(months.substr(0, dots));
  const std::string last = dots == std::string::npos ? first : date_text(months.substr(dots + 2));
  if (first == last)
    return tr("The budget is for {}. A bill is accepted unless you contest it within {} days.", first, days);
  return tr(
      "The budget is divided equally among the months from {} to {}. A bill is accepted unless you contest "
      "it within {} days.",
      first, last, days);
}

// For an option: without separators or the currency.
std::string bare_amount(std::int64_t minor, const std::string& currency) {
  std::string text = amount_text(minor, currency);
  std::erase(text, ',');
  return text.substr(0, text.find(' '));
}

Result<std::vector<std::string>> products_titled(SaleRun& run, const std::string& title) {
  CIRCULA_TRY(const auto found,
              run.self().client.get_all("/v1/search?kind=product&q=" + percent_encoded(title), "found"));
  std::vector<std::string> ids;
  for (const api::FoundObject one : found) {
    if (one.kind() == "product" && one.title() == title) ids.push_back(one.id());
  }
  return ids;
}

Result<std::string> listing_named(SaleRun& run, const std::string& typed) {
  std::vector<std::string> products;
  if (const std::string id = pasted_id(typed); id.starts_with("ls-") || id.starts_with("pd-")) {
    CIRCULA_TRY(auto whole, run.names().object(id));
    if (whole.starts_with("ls-")) return whole;
    products = {whole};
  } else {
    CIRCULA_TRY(products, products_titled(run, typed_name(typed)));
  }
  std::vector<std::string> ids;
  for (const std::string& product : products) {
    CIRCULA_TRY(const auto listings, run.related<proto::ListingState>("listing", "product/" + product));
    for (const auto& listing : listings) {
      if (is_live_listing(listing.state, run.now())) ids.push_back(listing.id);
    }
  }
  if (ids.size() == 1) return ids.front();
  if (ids.empty())
    return error(
        Code::E_NOT_FOUND,
        UserMessage(
            "no listed product has the title or id {}; search with `circula find`, and pass the listing's id",
            quoted_text(typed)));
  return error(Code::E_USAGE, UserMessage("{} matches several listings; pass one of {}", quoted_text(typed),
                                          comma_list(ids)));
}

class Buying {
 public:
  Buying(SaleRun& run, const Arguments& arguments) : run_(run), arguments_(arguments), buyer_(run.self()) {}

  // Reads the options and the ledger, and reports conflicts between them before anything is signed.
  Result<void> prepare() {
    if (arguments_.has("months")) {
      CIRCULA_TRY(subscription_months(arguments_));
    }
    CIRCULA_TRY(const auto id, listing_named(run_, arguments_.text("LISTING")));
    CIRCULA_TRY(run_.load(listing_, id));
    product_ = listing_.id_in(proto::ListingState::kProductFieldNumber);
    currency_ = listing_->currency();
    CIRCULA_TRY(sellers_, run_.operators(product_));
    CIRCULA_TRY(find_order());
    if (!order_.exists()) {
      CIRCULA_TRY(offered_, plan_offered_purchase(run_, arguments_, listing_));
    }
    if (offered_) {
      order_.state.set_total_minor(offered_->total_minor);
    } else {
      CIRCULA_TRY(order_.exists() ? check_order() : prepare_order());
      CIRCULA_TRY(contract_.exists() ? read_modes() : prepare_contract());
    }
    const std::int64_t needed = contract_.exists() ? unfunded_minor() : order_->total_minor();
    if (needed == 0) return {};
    CIRCULA_TRY(const auto available, balance());
    run_.plan(
        tr("Reserve {} for {}. Your balance at {} is {}. Once delivery starts, you cannot release the money "
           "yourself.",
           money(needed), run_.names().titled(product_), run_.described({listing_->exchange()}),
           money(available)));
    return {};
  }

  Result<void> advance() {
    if (offered_) return buy_offered();
    for (const auto stage :
         {&Buying::place_order, &Buying::accept_order, &Buying::sign_contract, &Buying::fund}) {
      if (run_.is_waiting()) break;
      CIRCULA_TRY((this->*stage)());
    }
    return {};
  }

  void answer() {
    boost::json::object more;
    if (obtained_) more[has_files() ? "download" : "token"] = obtained_->object;
    if (!subscription().json().empty()) more["subscription"] = subscription().json();
    run_.answer("purchase",
                {{"listing", tr("Listing"), listing_.id},
                 {"order", tr("Purchase order"), order_.id},
                 {"contract", tr("Contract"), contract_.id}},
                run_.is_waiting() ? ""
                : obtained_       ? obtained_->text
                                  : conclusion(),
                more);
  }

 private:
  [[nodiscard]] bool has_files() const {
    return std::ranges::count(modes_, "file") + std::ranges::count(modes_, "report") != 0;
  }

  [[nodiscard]] api::Subscription subscription() const {
    return api::RelatedSubject(contract_.view).subscription();
  }
  [[nodiscard]] bool is_renewed() const { return subscription().contracts().size() > 1; }

  Result<void> read_modes() {
    CIRCULA_TRY(const auto licence, run_.read<proto::LicenceState>("licence/lc" + contract_.id.substr(2)));
    modes_ = mode_names(licence.terms().modes());
    return {};
  }

  Result<void> buy_offered() {
    CIRCULA_TRY(const auto available, balance());
    if (available < order_->total_minor()) return wait_for_deposit(order_->total_minor() - available);
    CIRCULA_TRY(const auto id, run_.submit(buyer_, {"buy", tr("Buy"), offered_->record, {"/buy/listing"}}));
    if (run_.is_waiting()) return {};
    order_.id = "or" + id.substr(2);
    CIRCULA_TRY(run_.load(contract_, "ct" + id.substr(2)));
    CIRCULA_TRY(read_modes());
    if (is_renewed() && !arguments_.has("output")) return {};
    if (has_files() || std::ranges::count(modes_, "api") != 0)
      obtained_ = obtain_purchase(buyer_.shell, contract_.id, has_files(), arguments_.text("output"));
    return {};
  }

  [[nodiscard]] std::string money(std::int64_t minor) const { return amount_text(minor, currency_); }
  // A free order for a public purpose is not metered.
  [[nodiscard]] bool is_metered() const {
    return listing_->model() == proto::PRICING_MODEL_TIERED && order_->total_minor() != 0;
  }

  // Whether the buyer has received data, and has nothing left to fund. A purchase is funded only once.
  [[nodiscard]] bool is_in_use(const LedgerObject<proto::ContractState>& contract) const {
    const auto has_started = [](const proto::MilestoneState& one) {
      return one.status() >= proto::CONTRACT_STATUS_DELIVERING;
    };
    return std::ranges::any_of(contract->milestones(), has_started) &&
           (is_purchase(contract) ||
            std::ranges::none_of(contract->milestones(), [&](const auto& one) { return needs_hold(one); }));
  }

  // Continues a purchase that is in progress. One that is in use or has ended is repeated only with --again.
  Result<void> find_order() {
    CIRCULA_TRY(const auto orders, run_.related<proto::OrderState>("order", "org/" + buyer_.oid()));
    std::optional<std::pair<decltype(order_), decltype(contract_)>> ended;
    for (const auto& listed : orders) {
      const LedgerObject<proto::OrderState> order{listed};
      if (order.id_in(proto::OrderState::kListingFieldNumber) != listing_.id ||
          order->buyer() != buyer_.oid())
        continue;
      const auto status = order->status();
      bool is_open = (status == proto::ORDER_STATUS_OPEN || status == proto::ORDER_STATUS_ACCEPTED) &&
                     run_.now() < order->open_until_s();
      LedgerObject<proto::ContractState> contract;
      if (status == proto::ORDER_STATUS_CONTRACTED) {
        CIRCULA_TRY(run_.load(contract, order.id_in(proto::OrderState::kContractFieldNumber)));
        is_open = !is_finished(contract->status()) && !(arguments_.has("again") && is_in_use(contract));
        if (const auto subscription = api::RelatedSubject(contract.view).subscription();
            subscription.status() == "running" || subscription.status() == "cancelled")
          running_ = subscription_text(subscription);
      }
      if (is_open) {
        order_ = order;
        contract_ = contract;
        return {};
      }
      if (!ended) ended.emplace(order, contract);
    }
    if (!ended || arguments_.has("again")) return {};
    std::tie(order_, contract_) = *ended;
    if (contract_.exists() && contract_->status() != proto::CONTRACT_STATUS_TERMINATED) return {};
    if (order_->status() == proto::ORDER_STATUS_REJECTED) return rejection();
    return error(
        Code::E_STATE,
        UserMessage("your earlier purchase {} expired or was cancelled; use --again to place a new order",
                    contract_.exists() ? contract_.id : order_.id));
  }

  [[nodiscard]] Result<void> rejection() const {
    CIRCULA_TRY(const auto history,
                buyer_.client.get("/v1/history/order/" + order_.id + "?order=desc&limit=1"));
    const boost::json::array& rows = array_at(history, "rows");
    CIRCULA_TRY(const auto rejected, rows.empty()
                                         ? proto::OrderRejected()
                                         : decode_subject<proto::OrderRejected>(object_in(rows.front())));
    return error(
        Code::E_STATE,
        UserMessage("the seller rejected your order {}, with the reason {}; use --again to place a new order",
                    order_.id, quoted_text(rejected.reason())));
  }

  [[nodiscard]] Result<void> check_order() const {
    bool differs = arguments_.has("purpose") && arguments_.text("purpose") != order_->purpose();
    if (const std::string typed = arguments_.text("budget", arguments_.text("total")); !typed.empty()) {
      CIRCULA_TRY(const auto total, amount_of_deal(run_.names(), order_.id, typed));
      differs = differs || !std::cmp_equal(total, order_->total_minor());
    }
    CIRCULA_TRY(const auto months, arguments_.number("months", order_->quantity()));
    differs = differs || months != order_->quantity();
    if (!differs || is_finished(contract_->status())) return {};
    return error(
        Code::E_DUPLICATE,
        UserMessage("your order {} is in progress, for {} and the purpose {}; continue with these terms, or "
                    "place another with `circula submit order place`",
                    order_.id, money(order_->total_minor()), quoted_text(order_->purpose())));
  }

  Result<void> prepare_order() {
    CIRCULA_TRY(const auto purpose, chosen_purpose(listing_.state, arguments_.text("purpose")));
    if (!running_.empty())
      run_.plan(
          tr("You already subscribe to this product. {} A purchase order does not renew that subscription, "
             "so its months overlap.",
             running_));
    const ledger::Seconds end = order_end(run_.now());
    CIRCULA_TRY(placing_,
                buyer_.record("order place", record_arguments({{"LISTING", listing_.id},
                                                               {"purpose", purpose},
                                                               {"quantity", arguments_.text("months")},
                                                               {"budget", arguments_.text("budget")},
                                                               {"total", arguments_.text("total")},
                                                               {"through", ledger::format_time(end)}})));
    // The review describes the record that is signed, even if the price has changed since the listing was read.
    proto::Order placed;
    CIRCULA_TRY(ledger::message_from_json(placing_.body, placed));
    order_.state.set_total_minor(placed.place().total_minor());
    order_.state.set_quantity(placed.place().quantity());
    order_.state.set_open_until_s(end);
    const std::string product = run_.names().titled(product_), total = money(order_->total_minor());
    if (!is_metered()) {
      run_.plan(tr("Order {} from {} for {}, for the purpose {}.", product, run_.described(sellers_), total,
                   labelled_code("purposes", purpose)));
      return {};
    }
    CIRCULA_TRY(const auto tariff, run_.tariff(listing_.id, placed.place().price_version()));
    run_.plan(tr("Order {} from {} with a budget of {}, for the purpose {}. {}.", product,
                 run_.described(sellers_), total, labelled_code("purposes", purpose),
                 summary_phrase("tariff", ledger::json_view(tariff), {}, currency_)));
    return {};
  }

  Result<std::string> forum() const {
    if (!arguments_.has("forum")) return only_arbitrator(run_.names());
    CIRCULA_TRY(auto oid, run_.names().oid(arguments_.text("forum")));
    CIRCULA_TRY(run_.check_kind(oid, proto::ORG_KIND_ARBITRATOR, "--forum"));
    return oid;
  }

  [[nodiscard]] Result<bool> is_sold_by_month() const {
    CIRCULA_TRY(const auto version, run_.read<proto::ProductVersionState>(
                                        fmt::format("product/{}/{}", product_, listing_->product_version())));
    return version.description().unit() == proto::PRODUCT_UNIT_MONTH && !is_metered();
  }

  // A negotiated licence gives access for its whole term, so that of a monthly API covers only the months ordered. 0 for
  // other products.
  [[nodiscard]] Result<std::uint32_t> api_months() const {
    CIRCULA_TRY(const bool is_monthly, is_sold_by_month());
    const bool has_price = listing_->price_minor() != 0;
    return is_monthly && has_price && std::ranges::count(modes_, "api") != 0 ? order_->quantity() : 0;
  }

  // Empty unless --months subscribes to more than a folder's snapshot.
  Result<std::vector<SubscriptionPeriod>> subscribed_periods() const {
    if (!arguments_.has("months")) {
      if (arguments_.has("period-months") || arguments_.has("snapshot-months"))
        return error(Code::E_USAGE, "--period-months and --snapshot-months require --months");
      return std::vector<SubscriptionPeriod>();
    }
    CIRCULA_TRY(const bool is_monthly, is_sold_by_month());
    if (!is_monthly)
      return error(Code::E_USAGE,
                   "--months requires a product that is sold by the month; omit it for this product");
    if (!has_files()) return std::vector<SubscriptionPeriod>();
    CIRCULA_TRY(const auto months, subscription_months(arguments_));
    CIRCULA_TRY(const auto ordered, order_time());
    return ordered_periods(months, order_->total_minor(), ordered, order_->open_until_s(), run_.now());
  }

  [[nodiscard]] Result<ledger::Seconds> order_time() const {
    if (!order_.exists()) return run_.now();
    CIRCULA_TRY(const auto history,
                api::as<api::History>(buyer_.client.get("/v1/history/order/" + order_.id + "?limit=1")));
    for (const auto row : history.rows()) return static_cast<ledger::Seconds>(row.time_ms() / 1000);
    return run_.now();
  }

  // Replaces the single milestone, and returns the review's sentence.
  std::string schedule_periods(const std::vector<SubscriptionPeriod>& periods, ledger::Seconds snapshot_due) {
    std::int64_t snapshot_minor = order_->total_minor();
    std::vector<std::string> instalments{""};
    for (const SubscriptionPeriod& period : periods) {
      snapshot_minor -= period.amount_minor;
      instalments.push_back(money(period.amount_minor) + "@" + ledger::format_time(period.due));
    }
    instalments.front() = money(snapshot_minor) + "@" + ledger::format_time(snapshot_due);
    terms_.set("instalment", instalments);
    terms_.set("cure-days", {std::to_string(contract_default("/subscription/cure_days"))});
    return tr(
        "The snapshot costs {}. Updates then arrive through {}, in {} periods of at most {} each. You can "
        "leave "
        "by releasing the money for the periods that have not started.",
        money(snapshot_minor), date_text(last_valid_text(periods.back().end)), periods.size(),
        money(periods.front().amount_minor));
  }

  Result<void> prepare_contract() {
    if (is_metered() && !arguments_.has("monthly"))
      return error(Code::E_USAGE,
                   UserMessage("the listing charges per call; specify the months, such as --monthly {}",
                               ledger::month_key(run_.now())));
    if (!is_metered() && arguments_.has("monthly"))
      return error(Code::E_USAGE, "--monthly applies only to a paid order with a tariff");
    CIRCULA_TRY(modes_, listed_modes(run_.names(), listing_.id));
    CIRCULA_TRY(const auto periods, subscribed_periods());
    CIRCULA_TRY(const auto months, api_months());
    CIRCULA_TRY(const auto dates, contract_dates(arguments_, order_->open_until_s(), run_.now(),
                                                 periods.empty() ? 0 : periods.back().due, months));
    CIRCULA_TRY(const auto arbitrator, forum());
    const std::string total = money(order_->total_minor());
    const auto days = contract_default("/acceptance_days");
    terms_ = record_arguments(
        {{"through", ledger::format_time(dates.licence_end)},
         {"acceptance-days", std::to_string(days)},
         {"forum", arbitrator},
         {"text", arguments_.text("text")},
         {"monthly", arguments_.text("monthly")},
         {"instalment", is_metered() ? "" : total + "@" + ledger::format_time(dates.delivery_due)}});
    terms_.set("modes", modes_);
    const std::string subscription = periods.empty() ? "" : schedule_periods(periods, dates.delivery_due);
    terms_.set("acts", arguments_.has("acts") ? arguments_.list("acts")
                                              : contract_default<std::vector<std::string>>("/acts"));
    // An order cannot be withdrawn once it is accepted, so the contract's options are checked first.
    CIRCULA_TRY(buyer_.check_options("contract sign", terms_, {"acts", "text"}));

    if (order_->status() != proto::ORDER_STATUS_ACCEPTED) {
      if (const Party* seller = seller_at_hand())
        run_.plan(tr("As {}, accept the order.", run_.described({seller->oid()})));
    }
    run_.plan(tr(
        "Sign a contract for {}, with a non-exclusive licence through {}. Permitted acts: {}. Disputes go "
        "to {}.",
        total, date_text(last_valid_text(dates.licence_end)),
        summary_phrase("term", boost::json::value_from(terms_.list("acts"))), run_.described({arbitrator})));
    run_.plan(
        is_metered()
            ? budget_terms(arguments_.text("monthly"), days)
            : tr("Delivery is due by {}. Once it is made, you have {} days to reject it, or it is accepted.",
                 date_text(last_valid_text(dates.delivery_due)), days));
    if (!subscription.empty()) run_.plan(subscription);
    plan_judging_host(run_, listing_->exchange(), arbitrator);
    run_.plan(arguments_.has("text")
                  ? tr("The contract document is {}.", quoted_text(arguments_.text("text")))
                  : tr("The listing's offer document, if any, applies."));
    return {};
  }

  [[nodiscard]] Party* seller_at_hand() const {
    for (const std::string& oid : sellers_) {
      if (Party* seller = run_.party(oid); seller != nullptr && oid != buyer_.oid()) return seller;
    }
    return nullptr;
  }

  Result<void> place_order() {
    if (order_.exists()) return {};
    CIRCULA_TRY(order_.id,
                run_.submit(buyer_, {"place_order", tr("Place the order"), placing_, {"/place/listing"}}));
    order_.state.set_status(proto::ORDER_STATUS_OPEN);
    return {};
  }

  Result<void> accept_order() {
    if (order_->status() != proto::ORDER_STATUS_OPEN) return {};
    Party* seller = seller_at_hand();
    if (seller == nullptr) {
      run_.wait_for({"accept_order",
                     sellers_,
                     run_.advice(tr("{} must accept the order by {}:", run_.described(sellers_),
                                    date_text(last_valid_text(order_->open_until_s())))),
                     {"submit", "order", "accept", order_.id}});
      return {};
    }
    CIRCULA_TRY(auto record, seller->record("order accept", record_arguments({{"ORDER", order_.id}})));
    CIRCULA_TRY(
        run_.submit(*seller, {"accept_order", tr("Accept the order"), std::move(record), {"/accept/order"}}));
    return {};
  }

  Result<void> sign_contract() {
    if (contract_.exists()) return {};
    terms_.set("ORDER", {order_.id});
    CIRCULA_TRY(auto record, buyer_.record("contract sign", terms_));
    record.body["sign"].as_object().emplace("text", ledger::json_view(listing_->offer()));
    CIRCULA_TRY(
        const auto id,
        run_.submit(buyer_, {"sign_contract", tr("Sign the contract"), std::move(record), {"/sign/order"}}));
    return run_.is_waiting() ? Result<void>() : run_.load(contract_, id);
  }

  // A month that has passed unfunded had no calls.
  [[nodiscard]] bool needs_hold(const proto::MilestoneState& milestone) const {
    return milestone.status() == proto::CONTRACT_STATUS_SIGNED && milestone.amount_minor() != 0 &&
           (!ledger::is_metered(milestone) || run_.now() <= milestone.due_s());
  }

  [[nodiscard]] std::int64_t unfunded_minor() const {
    std::int64_t total = 0;
    for (const proto::MilestoneState& milestone : contract_->milestones()) {
      if (needs_hold(milestone)) total += milestone.amount_minor();
    }
    return total;
  }

  Result<std::int64_t> balance() const {
    const auto account = run_.read<proto::AccountState>(
        fmt::format("account/avail/{}@{}/{}", buyer_.oid(), listing_->exchange(), currency_));
    if (!account && account.error().code != Code::E_NOT_FOUND) return account.error();
    return account ? account->balance_minor() : 0;
  }

  Result<void> wait_for_deposit(std::int64_t missing_minor) {
    const std::string& exchange = listing_->exchange();
    CIRCULA_TRY(const auto bank, run_.read<proto::BankState>(fmt::format("bank/{}/{}", exchange, currency_)));
    const std::string& oid = bank.bank();
    run_.wait_for(
        {"deposit",
         {oid},
         run_.advice(tr("Your balance is {} short. Transfer that amount to the account of {} at "
                        "its settlement bank, {}. The bank then records the deposit with this command, "
                        "replacing REFERENCE and DATE with the transfer's reference and value date:",
                        money(missing_minor), run_.described({exchange}), run_.described({oid}))),
         {"submit", "funds-in", buyer_.oid(), "--exchange", exchange, "--amount",
          bare_amount(missing_minor, currency_), "--currency", currency_, "--reference", "REFERENCE",
          "--value-date", "DATE"},
         {{"amount_minor", std::to_string(missing_minor)}, {"currency", currency_}}});
    return {};
  }

  // Funds the milestones in order, as far as the balance allows.
  Result<void> fund() {
    const auto& milestones = contract_->milestones();
    ledger::Seconds latest_due = 0;
    for (const proto::MilestoneState& milestone : milestones)
      latest_due = std::max(latest_due, milestone.due_s());
    const std::string end =
        ledger::format_time(hold_end(latest_due, contract_->acceptance_days(), run_.now()));
    std::int64_t unfunded = unfunded_minor();
    for (int at = 0; at < milestones.size() && !run_.is_waiting(); ++at) {
      if (!needs_hold(milestones[at])) continue;
      const std::int64_t amount = milestones[at].amount_minor();
      CIRCULA_TRY(const auto available, balance());
      if (available < amount) return wait_for_deposit(unfunded - available);
      CIRCULA_TRY(auto record,
                  buyer_.record("hold place", record_arguments({{"CONTRACT", contract_.id},
                                                                {"milestone", std::to_string(at + 1)},
                                                                {"amount", money(amount)},
                                                                {"through", end}})));
      CIRCULA_TRY(run_.submit(buyer_, {"fund",
                                       tr("Reserve {} for milestone {}", money(amount), at + 1),
                                       std::move(record),
                                       {"/place/contract", "/place/milestone"}}));
      unfunded -= amount;
    }
    return {};
  }

  [[nodiscard]] std::string conclusion() const {
    Shell& shell = buyer_.shell;
    const std::string id = short_id(contract_.id);
    if (is_renewed())
      return run_.advice(tr("Your subscription is renewed. {} Your API keys and downloads continue.",
                            subscription_text(subscription())));
    if (is_finished(contract_->status()))
      return run_.advice(tr("This deal is complete. To buy the product a second time, use --again."));
    if (contract_->status() == proto::CONTRACT_STATUS_ACCEPTED) {
      return run_.advice(
          tr("The delivery is accepted. {} must now settle it with `circula submit settle`.",
             run_.described({is_purchase(contract_) ? contract_->seller() : contract_->exchange()})));
    }
    std::string text;
    if (std::ranges::count(modes_, "api") != 0)
      text += run_.advice(tr("Create an API key:"), shell.next_command({"token", id}));
    if (has_files())
      text += run_.advice(tr("Download the data once the seller has delivered it:"),
                          shell.next_command({"download", id}));
    if (is_metered()) return text;
    return text + run_.advice(tr("Check the delivery and accept it, so that the seller is paid. Unless you "
                                 "reject it, it is accepted after {} days:",
                                 contract_->acceptance_days()),
                              shell.next_command({"submit", "acceptance", "accept", id}));
  }

  SaleRun& run_;
  const Arguments& arguments_;
  Party& buyer_;
  LedgerObject<proto::ListingState> listing_;
  LedgerObject<proto::ContractState> contract_;
  LedgerObject<proto::OrderState> order_;  // has the planned total and end before it has an id
  std::string product_, currency_;
  std::string running_;  // describes the buyer's running subscription, if it has one
  std::vector<std::string> sellers_, modes_;
  RecordInput placing_;
  std::optional<OfferedPurchase> offered_;
  std::optional<Shell::Answer> obtained_;
  Arguments terms_;  // of `contract sign`
};

}  // namespace

Result<int> run_buy(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto run, SaleRun::open(shell, arguments));
  Buying buying(run, arguments);
  CIRCULA_TRY(buying.prepare());
  CIRCULA_TRY(buying.advance());
  buying.answer();
  return 0;
}

}  // namespace circula::cli
