#include "node/views/market_totals.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/agreements/income.pb.h"
#include "ledger/format/json_field.h"
#include "ledger/members/identity.pb.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/position.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/hold.pb.h"

namespace circula::node::views {
namespace {

struct VenueField {
  std::string_view name;
  std::string_view prefix;  // of the subjects that it adds up
  bool is_claim = false;    // on the money at the settlement bank
};
constexpr VenueField kVenueFields[] = {{"bank_minor", "account/bank/"},
                                       {"claimed_minor", {}},
                                       {"available_minor", "account/avail/", true},
                                       {"suspense_minor", "account/susp/", true},
                                       {"fund_minor", "account/fund/", true},
                                       {"held_minor", "hold/", true},
                                       {"transit_minor", "payout/", true},
                                       {"clearing_minor", "position/", true},
                                       {"owed_minor", "account/claw/"},
                                       {"due_minor", "account/due/"}};

template <class Enum>
std::string enum_name(Enum value) {
  const auto* known = google::protobuf::GetEnumDescriptor<Enum>()->FindValueByNumber(value);
  return known == nullptr ? "unknown" : ledger::enum_text(*known);
}

boost::json::object& child_object(boost::json::object& parent, std::string_view name) {
  return parent.emplace(name, boost::json::object()).first->value().as_object();
}

}  // namespace

MarketTotals::MarketTotals(const ledger::SubjectKey& key, const ledger::Subject& subject) {
  const auto is = [&](std::string_view prefix, auto& state) {
    return key.starts_with(prefix) && state.ParseFromString(subject.fields);
  };
  const auto add_term = [&](const Path& path, std::int64_t amount) { sums_[path] = {1, amount}; };
  const auto add_funds = [&](const std::string& venue, std::int64_t amount) {
    for (const VenueField& field : kVenueFields) {
      if (field.prefix.empty() || !key.starts_with(field.prefix)) continue;
      add_term({"venues", venue, std::string(field.name)}, amount);
      if (field.is_claim) add_term({"venues", venue, "claimed_minor"}, amount);
    }
  };
  const std::string id = key.substr(key.find('/') + 1);
  if (ledger::proto::ContractState contract; is("contract/", contract))
    add_term({"contracts", enum_name(contract.status())}, 1);
  if (ledger::proto::EventState sale; is("event/", sale)) {
    add_term({"trades"}, 1);
    add_term({"settled_minor", sale.currency()}, sale.gross_minor());
    add_term({sale.exchange().empty() ? "reported_minor" : "paid_minor", sale.currency()},
             sale.gross_minor());
    add_term({"refunded_minor", sale.currency()}, sale.refunded_minor());
  }
  if (ledger::proto::IncomeState income; is("income/", income))
    add_term({"income_minor", id.substr(0, id.find('/')), id.substr(id.find('/') + 1)}, income.total_minor());
  if (ledger::proto::AccountState account; is("account/", account))
    add_funds(id.substr(id.find('@') + 1), account.balance_minor());
  if (ledger::proto::HoldState hold; is("hold/", hold) && hold.status() == ledger::proto::HOLD_STATUS_LIVE)
    add_funds(hold.exchange() + "/" + hold.currency(), hold.amount_minor());
  if (ledger::proto::PayoutState payout;
      is("payout/", payout) && payout.status() == ledger::proto::PAYOUT_STATUS_ORDERED)
    add_funds(payout.exchange() + "/" + payout.currency(), payout.amount_minor());
  if (ledger::proto::PositionState position; is("position/", position))
    add_funds(id, -ledger::clearing_balance(position));
}

MarketTotals MarketTotals::decode(ledger::ByteView bytes) {
  MarketTotals totals;
  for (crypto::Reader in(bytes); in.ok() && in.remaining() > 0;) {
    Path path;
    for (std::string& part : path) part = crypto::as_text(in.bytes(in.u8()));
    Sum& sum = totals.sums_[path];
    sum.terms = static_cast<std::int64_t>(in.u64be());
    sum.amount = Wide{static_cast<std::int64_t>(in.u64be())} << 64;
    sum.amount += in.u64be();
  }
  return totals;
}

ledger::Bytes MarketTotals::encode() const {
  ledger::Bytes out;
  for (const auto& [path, sum] : sums_) {
    for (const std::string& part : path) {
      crypto::put_u8(out, static_cast<std::uint8_t>(part.size()));
      crypto::put_bytes(out, part);
    }
    for (const Wide number : {Wide{sum.terms}, sum.amount >> 64, sum.amount})
      crypto::put_u64be(out, static_cast<std::uint64_t>(number));
  }
  return out;
}

void MarketTotals::add(const MarketTotals& other, int sign) {
  for (const auto& [path, added] : other.sums_) {
    Sum& sum = sums_[path];
    sum = {sum.terms + sign * added.terms, sum.amount + sign * added.amount};
    if (sum.terms == 0) sums_.erase(path);
  }
}

boost::json::object MarketTotals::report(std::uint64_t height, const proto::MarketCounts& counts,
                                         const Roles& roles) const {
  std::map<Path, std::int64_t> totals;
  for (const auto& [figure, sum] : sums_) {
    Path path = figure;
    if (path[0] == "income_minor")
      path[1] = roles.contains(path[1]) ? enum_name(static_cast<ledger::proto::OrgKind>(roles.at(path[1])))
                                        : "unknown";
    totals[path] =
        static_cast<std::int64_t>(std::clamp<Wide>(totals[path] + sum.amount, INT64_MIN, INT64_MAX));
  }
  for (const auto& row : counts.institutions()) totals[{"institutions", enum_name(row.kind())}] = row.count();
  for (const auto& row : counts.listed()) totals[{"listed", row.exchange()}] = row.products();
  for (const auto& row : counts.provinces()) {
    totals[{"provinces", row.province(), "certified"}] = row.certified();
    totals[{"provinces", row.province(), "dormant"}] = row.dormant();
  }

  boost::json::object report{{"height", std::to_string(height)}};
  for (const char* name :
       {"institutions", "products", "provinces", "listed", "contracts", "trades", "settled_minor",
        "paid_minor", "reported_minor", "refunded_minor", "income_minor", "venues"})
    report[name].emplace_object();
  report["products"] = counts.products();
  report["trades"] = totals[{"trades"}];
  totals.erase(Path{"trades"});
  for (const auto& [path, total] : totals) {
    const auto& [section, row, column] = path;
    boost::json::object& rows = child_object(report, section);
    if (section == "venues" && !rows.contains(row)) {
      child_object(rows, row)["exchange"] = row.substr(0, row.find('/'));
      for (const VenueField& field : kVenueFields) child_object(rows, row)[field.name] = "0";
    }
    const bool is_amount = section.ends_with("_minor") || column.ends_with("_minor");
    (column.empty() ? rows[row] : child_object(rows, row)[column]) =
        is_amount ? boost::json::value(std::to_string(total)) : boost::json::value(total);
  }
  return report;
}

}  // namespace circula::node::views
