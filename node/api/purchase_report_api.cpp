// GET /v1/reports/purchases: what changed a member's funds at one exchange (docs/reference/api.md, "Reports").
//
// Funds are the available balance and the member's holds, so placing or releasing a hold makes no line.
// Invariant: the lines of a log entry sum to its change of the funds.
#include <boost/json/value_from.hpp>

#include "crypto/try.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/settlement.h"
#include "node/api/followed_names.h"
#include "node/api/parameters.h"
#include "node/api/record_reader.h"
#include "node/api/stored_fields.h"
#include "node/api/views.h"
#include "node/views/related_lists.h"
#include "node/views/sale_postings.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
namespace proto = ledger::proto;
using ledger::Code;
using ledger::ObjectKind;
using ledger::Result;
using ledger::SubjectKey;

constexpr std::size_t kStatementEntriesMax = 100'000, kStatementHoldsMax = 500'000;

ledger::Error statement_too_long() {
  return ledger::error(
      Code::E_LIMIT, UserMessage("the statement needs more than {} log entries, or {} holds since its start; "
                                 "choose a shorter or later period",
                                 kStatementEntriesMax, kStatementHoldsMax));
}

// The changes that one log entry made to the member's accounts and holds.
struct FundsChange {
  proto::MoneyCause cause = proto::MONEY_CAUSE_SETTLE;  // a full settlement touches no account of its buyer
  std::string counter = {};
  std::int64_t funds_minor = 0, spent_minor = 0, suspense_minor = 0, receivable_minor = 0, payable_minor = 0;
};

// The kind of a line, and the total that includes it.
using LineKind = std::pair<std::string_view, std::string_view>;

LineKind kind_of_change(const FundsChange& change, std::int64_t minor, bool is_buyer) {
  switch (change.cause) {
    case proto::MONEY_CAUSE_FUNDS_IN:
      return {minor > 0 ? "deposit" : "deposit_corrected", "deposits"};
    case proto::MONEY_CAUSE_SETTLE:
      return {"income", "income"};
    case proto::MONEY_CAUSE_PERIOD_CLOSE:
      return {"guarantee", "income"};
    case proto::MONEY_CAUSE_REFUND:
      return is_buyer ? LineKind{"refund", "refunds"} : LineKind{"income_refunded", "income"};
    case proto::MONEY_CAUSE_PAYOUT:
      return {"payout", "payouts"};
    case proto::MONEY_CAUSE_PAYOUT_RETURNED:
      return {"payout_returned", "payouts"};
    default:
      break;
  }
  if (change.counter.starts_with("position/")) return {"move", "other"};
  if (change.counter.starts_with("seizure/")) return {"seizure", "other"};
  return {change.counter.starts_with("waiver/") ? "waiver" : "other", "other"};
}

class PurchaseReport {
 public:
  // Of the log entries [first, end).
  PurchaseReport(const Backend& backend, std::string owner, ledger::Venue venue, std::uint64_t first,
                 std::uint64_t end)
      : backend_(backend), owner_(std::move(owner)), venue_(std::move(venue)), first_(first), end_(end) {}

  Result<json::object> make(const std::set<SubjectKey>& holds) {
    CIRCULA_TRY(add_account("susp", "suspense_minor", &FundsChange::suspense_minor));
    CIRCULA_TRY(add_account("due", "receivable_minor", &FundsChange::receivable_minor));
    CIRCULA_TRY(add_account("claw", "payable_minor", &FundsChange::payable_minor));
    CIRCULA_TRY(add_account("avail", "available_minor", &FundsChange::funds_minor));
    for (const SubjectKey& hold : holds) {
      if (changes_.size() > kStatementEntriesMax) break;
      CIRCULA_TRY(add_hold(hold));
    }
    if (changes_.size() > kStatementEntriesMax) return statement_too_long();
    balance_minor_ = opening_["available_minor"] + opening_["reserved_minor"];
    for (const auto& [index, change] : changes_) {
      CIRCULA_TRY(add_lines(index, change));
    }
    for (const std::string& oid : {owner_, venue_.exchange}) {
      CIRCULA_TRY(add_name(oid));
    }
    return json::object{{"org", owner_},
                        {"exchange", venue_.exchange},
                        {"currency", venue_.currency},
                        {"opening", as_texts(opening_)},
                        {"totals", as_texts(totals_)},
                        {"closing", as_texts(closing_)},
                        {"lines", std::move(lines_)},
                        {"names", json::value_from(names_)}};
  }

 private:
  using Amounts = std::map<std::string, std::int64_t>;

  static json::object as_texts(const Amounts& amounts) {
    json::object texts;
    for (const auto& [name, minor] : amounts) texts[name] = std::to_string(minor);
    return texts;
  }

  Result<void> add_account(std::string_view kind, const char* name, std::int64_t FundsChange::*part) {
    const SubjectKey key = ledger::account_key(kind, owner_, venue_.exchange, venue_.currency);
    opening_[name] = closing_[name] = 0;
    CIRCULA_TRY(const auto account, backend_.subject(key));
    if (!account) return {};
    CIRCULA_TRY(const auto begin, backend_.index().history_size_at(key, account->count(), first_));
    CIRCULA_TRY(const auto end, backend_.index().history_size_at(key, account->count(), end_));
    if (end - begin > kStatementEntriesMax) return statement_too_long();
    CIRCULA_TRY(const auto rows, backend_.index().history(key, begin == 0 ? 0 : begin - 1, end));
    for (const ledger::HistoryRow& row : rows) {
      const auto effect = ledger::decode_effect(row.effect);
      proto::Posted posted;
      if (!effect || !posted.ParseFromString(effect->fields) || posted.lines().empty())
        return unreadable_record(row.log_index);
      const std::int64_t before_minor = std::exchange(closing_[name], posted.balance_minor());
      if (row.log_index < first_) {
        opening_[name] = posted.balance_minor();
        continue;
      }
      FundsChange& change = changes_[row.log_index];
      change.*part += posted.balance_minor() - before_minor;
      change.cause = posted.cause();
      change.counter = posted.lines(0).counter();
    }
    return {};
  }

  Result<void> add_hold(const SubjectKey& key) {
    CIRCULA_TRY(const auto subject, backend_.subject(key));
    if (proto::HoldState hold; !subject || !hold.ParseFromString(subject->fields) || hold.buyer() != owner_ ||
                               hold.exchange() != venue_.exchange || hold.currency() != venue_.currency)
      return {};
    CIRCULA_TRY(const auto rows, backend_.index().history(key, 0, subject->count()));
    for (const ledger::HistoryRow& row : rows) {
      if (row.log_index >= end_) break;
      CIRCULA_TRY(const auto effect, ledger::decode_effect(row.effect));
      proto::HoldPlaced placed;
      proto::HoldEnded ended;
      if ((effect.type == ledger::kEffectHoldPlaced && !placed.ParseFromString(effect.fields)) ||
          (effect.type == ledger::kEffectHoldEnded && !ended.ParseFromString(effect.fields)))
        return unreadable_record(row.log_index);
      const std::int64_t minor = placed.amount_minor() - ended.posted_minor() - ended.freed_minor();
      closing_["reserved_minor"] += minor;
      if (row.log_index < first_) {
        opening_["reserved_minor"] += minor;
      } else if (minor != 0) {
        changes_[row.log_index].funds_minor += minor;
        changes_[row.log_index].spent_minor += ended.posted_minor();
      }
    }
    return {};
  }

  // An amount appears in full. Any part that did not reach or leave the funds follows as a line of its own.
  Result<void> add_lines(std::uint64_t index, const FundsChange& change) {
    const std::int64_t minor = change.funds_minor + change.spent_minor + change.suspense_minor +
                               change.receivable_minor - change.payable_minor;
    CIRCULA_TRY(const auto entry, backend_.index().entry(index));
    if (!entry) return unreadable_record(index);
    json::object line{{"entry", number_text(index)}};
    put_time(line, "time", block_time(backend_, entry->height()));
    bool is_buyer = false;
    // Otherwise a creditor would learn of the sale from which its debtor paid.
    if (minor != 0 || change.spent_minor != 0) {
      CIRCULA_TRY(is_buyer, put_sale(line, *entry));
    }
    const auto add = [&](const LineKind& kind, std::int64_t amount_minor) {
      if (amount_minor == 0) return;
      totals_[std::string(kind.second) + "_minor"] += amount_minor;
      line["kind"] = kind.first;
      line["amount_minor"] = std::to_string(amount_minor);
      line["balance_minor"] = std::to_string(balance_minor_ += amount_minor);
      lines_.push_back(line);
      line.erase("invoice");
    };
    add({"purchase", "spending"}, -change.spent_minor);
    add(kind_of_change(change, minor, is_buyer), minor);
    add({change.receivable_minor > 0 ? "receivable" : "receivable_cleared", "other"},
        -change.receivable_minor);
    add({change.payable_minor > 0 ? "payable" : "payable_cleared", "other"}, change.payable_minor);
    add({change.suspense_minor > 0 ? "suspense" : "suspense_cleared", "other"}, -change.suspense_minor);
    return {};
  }

  // Describes any sale that the entry settled or refunded, and returns whether the member is its buyer.
  Result<bool> put_sale(json::object& line, const proto::IndexedEntry& entry) {
    const auto found = std::ranges::find_if(entry.effects(), views::is_sale, &proto::IndexedEffect::subject);
    if (found == entry.effects().end()) return false;
    CIRCULA_TRY(const auto stored, stored_fields<proto::EventState>(backend_, found->subject()));
    const proto::EventState sale = stored.value_or(proto::EventState());
    const bool is_buyer = sale.buyer() == owner_;
    const std::string& party = is_buyer ? sale.seller() : sale.buyer();
    CIRCULA_TRY(add_name(party));
    line["party"] = party;
    CIRCULA_TRY(line["product"], named_title(ledger::short_id(sale.product())));
    line["sale"] = display_id(backend_, found->subject());
    if (!is_buyer && sale.seller() != owner_) return false;
    const ledger::ShortId id = ledger::short_id(sale.contract());
    CIRCULA_TRY(const auto contract, stored_fields<proto::ContractState>(backend_, ledger::contract_key(id)));
    line["contract"] = ledger::object_text(ObjectKind::kContract, id);
    if (contract)
      line["order"] = ledger::object_text(ObjectKind::kOrder, ledger::short_id(contract->order()));
    CIRCULA_TRY(const auto effect, ledger::decode_effect(crypto::as_bytes(found->effect())));
    if (proto::EventSettled settled;
        effect.type == ledger::kEffectEventSettled && settled.ParseFromString(effect.fields))
      line["invoice"] = hex_text(crypto::as_bytes(settled.invoice().digest()));
    return is_buyer;
  }

  Result<void> add_name(const std::string& oid) {
    if (names_.contains(oid)) return {};
    CIRCULA_TRY(names_[oid], organisation_name(backend_, oid));
    return {};
  }

  Result<std::string> named_title(const ledger::ShortId& id) {
    if (const auto known = titles_.find(id); known != titles_.end()) return known->second;
    CIRCULA_TRY(const auto product, stored_fields<proto::ProductState>(backend_, ledger::product_key(id)));
    CIRCULA_TRY(const auto asset, stored_fields<proto::AssetState>(backend_, ledger::asset_key(id)));
    std::string text = ledger::object_text(asset ? ObjectKind::kAsset : ObjectKind::kProduct, id);
    names_[text] = product ? product->title() : asset ? asset->description().title() : "";
    return titles_[id] = std::move(text);
  }

  const Backend& backend_;
  const std::string owner_;
  const ledger::Venue venue_;
  const std::uint64_t first_, end_;
  std::map<std::uint64_t, FundsChange> changes_;  // by log index
  Amounts opening_{{"reserved_minor", 0}}, closing_ = opening_;
  Amounts totals_{{"deposits_minor", 0}, {"income_minor", 0},  {"spending_minor", 0},
                  {"refunds_minor", 0},  {"payouts_minor", 0}, {"other_minor", 0}};
  std::int64_t balance_minor_ = 0;
  json::array lines_;
  std::map<std::string, std::string> names_;
  std::map<ledger::ShortId, std::string> titles_;
};

// The holds that name the member, and are live or have changed since the entry `first`.
Result<std::set<SubjectKey>> holds_since(views::Follower& followed, const std::string& owner,
                                         std::uint64_t first) {
  CIRCULA_TRY(const auto rows, followed.read());
  std::set<SubjectKey> keys;
  for (const bool is_live : {true, false}) {
    for (std::optional<views::RelatedPlace> after;;) {
      CIRCULA_TRY(const auto places, views::related_places(rows, {owner, ledger::SubjectKind::kHold, is_live},
                                                           after, kLimitMax));
      const auto is_wanted = [&](const views::RelatedPlace& place) {
        return is_live || ~place.before_end >= first;
      };
      for (const views::RelatedPlace& place : places) {
        if (is_wanted(place)) keys.insert(place.key);
      }
      if (keys.size() > kStatementHoldsMax) return statement_too_long();
      if (places.size() < kLimitMax || !is_wanted(places.back())) break;
      after = places.back();
    }
  }
  return keys;
}

Answer report_purchases(Context& context, const Request& request) {
  const Backend& backend = context.backend;
  const Caller caller = Caller::of(backend, request.caller);
  const std::string owner = request.query_value("org").value_or(caller.oid());
  if (!caller.may_read({owner}) || !read<proto::OrgState>(backend, ledger::org_key(owner)))
    return Caller::not_party();
  const ledger::Venue venue{request.query_value("exchange").value_or(""),
                            request.query_value("currency").value_or("CNY")};
  if (!read<proto::BankState>(backend, ledger::bank_key(venue)))
    return ledger::error(Code::E_NOT_FOUND,
                         "exchange must be the id of an exchange that settles in the currency", "exchange");
  const std::uint64_t final_size = std::min(backend.final_checkpoint().size, backend.status().log_size);
  CIRCULA_TRY(const auto at, point_parameter(backend, request, "at", PointSense::kAt, final_size));
  CIRCULA_TRY(const auto from, point_parameter(backend, request, "from", PointSense::kBound, 0));
  CIRCULA_TRY(const auto to, point_parameter(backend, request, "to", PointSense::kBound, at));
  const std::uint64_t end = std::min(to, at), first = std::min(from, end);
  CIRCULA_TRY(const auto holds, holds_since(context.followed, owner, first));
  CIRCULA_TRY(const auto report, PurchaseReport(backend, owner, venue, first, end).make(holds));
  return json_answer(report);
}

}  // namespace

Routes purchase_report_routes(const ContextPtr& context) {
  const Answering report = [context](const Request& request) { return report_purchases(*context, request); };
  return {
      {Method::get,
       "/v1/reports/purchases",
       Visibility::party,
       {"getPurchaseReport", "Report a member's purchases, refunds and funds at one exchange",
        "PurchaseReport"},
       queued(context, ReadQueue::kReport, report, Reads::kFinal),
       {{"org", "the member's oid (default: the caller's organisation)"},
        {"exchange", "the exchange's oid", "", true},
        {"currency", "the currency's code (default: CNY)"},
        {"from", "start of the period: a month, a date, a time, height:N or a log size (default: genesis)"},
        {"to", "end of the period, exclusive (default: now)"},
        {"at", "ignore entries after this point, such as the log size of a proof"}},
       {},
       {Code::E_NOT_PARTY, Code::E_NOT_FOUND, Code::E_LIMIT, Code::E_QUOTA, Code::E_UNAVAILABLE,
        Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
