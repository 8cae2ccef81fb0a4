#include "cli/display/statement_sheet.h"

#include <algorithm>
#include <limits>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/proof/statement.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::ObjectId;
using ledger::ObjectKind;

struct SheetBounds {
  std::uint64_t from_ms = 0;
  std::uint64_t to_ms = std::numeric_limits<std::uint64_t>::max();
};

std::vector<std::string> key_parts_of(std::string_view key) {
  std::vector<std::string> parts;
  for (;;) {
    const auto slash = key.find('/');
    parts.emplace_back(key.substr(0, slash));
    if (slash == std::string_view::npos) return parts;
    key.remove_prefix(slash + 1);
  }
}

std::string object_id(ObjectKind kind, const std::string& bytes) {
  if (bytes.size() != ObjectId::kSize) return {};
  return ledger::object_text(kind, ledger::short_id(bytes));
}

// What a line of income is, after the steps of the agreement (docs/reference/income.md).
std::string_view words_of(proto::IncomeKind kind, bool is_given) {
  switch (kind) {
    case proto::INCOME_KIND_TAX:
      return "tax";
    case proto::INCOME_KIND_FIXED:
      return "fixed amount";
    case proto::INCOME_KIND_PERCENT:
      return "percentage";
    case proto::INCOME_KIND_TIERED:
      return "percentage by tiers";
    case proto::INCOME_KIND_RECOUP:
      return "investment recouped";
    case proto::INCOME_KIND_OVERFLOW:
      return "above the cap of another party";
    case proto::INCOME_KIND_ADVANCE:
      return "advance repaid";
    case proto::INCOME_KIND_WITHHOLD:
      return "withheld from another party";
    case proto::INCOME_KIND_SHARE:
      return "share";
    case proto::INCOME_KIND_TOP_UP:
      return is_given ? "paid as guarantor" : "topped up by a guarantor";
    default:
      return "income";
  }
}

std::string_view place_of(proto::MoneyPlace went) {
  switch (went) {
    case proto::MONEY_PLACE_REPORTED:
      return "reported";
    case proto::MONEY_PLACE_SUSPENSE:
      return "suspense";
    default:
      return "paid";
  }
}

std::string_view words_of(proto::IncomeCause cause) {
  switch (cause) {
    case proto::INCOME_CAUSE_REFUND:
      return "refunds";
    case proto::INCOME_CAUSE_PERIOD_CLOSE:
      return "guarantees";
    default:
      return "sales";
  }
}

struct MoneyWords {
  std::string_view what;                // of one line
  std::string_view kind;                // of all of them
  std::optional<ObjectKind> reference;  // none: a record
};

MoneyWords words_of(proto::MoneyCause cause) {
  switch (cause) {
    case proto::MONEY_CAUSE_FUNDS_IN:
      return {"deposit", "deposits", {}};
    case proto::MONEY_CAUSE_HOLD:
      return {"reserved for a contract", "reserved for contracts", ObjectKind::kContract};
    case proto::MONEY_CAUSE_HOLD_VOIDED:
      return {"reservation released", "reservations released", ObjectKind::kContract};
    case proto::MONEY_CAUSE_HOLD_EXPIRED:
      return {"reservation expired", "reservations expired", ObjectKind::kContract};
    case proto::MONEY_CAUSE_SETTLE:
      return {"sale", "sales", ObjectKind::kEvent};
    case proto::MONEY_CAUSE_REFUND:
      return {"refund", "refunds", {}};
    case proto::MONEY_CAUSE_PERIOD_CLOSE:
      return {"guarantee", "guarantees", {}};
    case proto::MONEY_CAUSE_PAYOUT:
      return {"payout ordered", "payouts ordered", ObjectKind::kPayout};
    case proto::MONEY_CAUSE_PAYOUT_PAID:
      return {"payout paid", "payouts paid", ObjectKind::kPayout};
    case proto::MONEY_CAUSE_PAYOUT_RETURNED:
      return {"payout returned", "payouts returned", ObjectKind::kPayout};
    default:
      return {"other", "other", {}};
  }
}

// The organisation whose account "account/avail/<oid>@<exchange>/<currency>" is.
std::string owner_of(const std::string& counter) {
  const auto parts = key_parts_of(counter);
  if (parts.size() == 3 && parts.front() == "position") return parts[1];  // the other exchange of a move
  if (parts.size() != 4 || parts.front() != "account") return {};
  return parts[2].substr(0, parts[2].find('@'));
}

// Money that came is told first, and reports, behind which no money stands, last.
std::size_t rank_of(const SheetTotal& total) {
  constexpr std::string_view kOrder[] = {"paid", "suspense", "reported", "in", "out"};
  return static_cast<std::size_t>(std::ranges::find(kOrder, total.where) - std::begin(kOrder));
}

void add_line(StatementSheet& sheet, SheetLine line) {
  const std::int64_t before_minor =
      sheet.lines.empty() ? sheet.opening_minor : sheet.lines.back().balance_minor;
  line.balance_minor = before_minor + line.amount_minor;
  const auto same = std::ranges::find_if(sheet.totals, [&](const SheetTotal& total) {
    return total.where == line.where && total.kind == line.kind;
  });
  if (same == sheet.totals.end()) {
    SheetTotal total{line.where, line.kind, line.amount_minor, 1};
    const auto place = std::ranges::upper_bound(sheet.totals, rank_of(total), {}, rank_of);
    sheet.totals.insert(place, std::move(total));
  } else {
    same->amount_minor += line.amount_minor;
    ++same->lines;
  }
  sheet.lines.push_back(std::move(line));
}

void add_entry(StatementSheet& sheet, const ledger::StatementEntry<proto::IncomeBooked>& entry) {
  const proto::IncomeBooked& booked = entry.booked;
  for (const proto::IncomeLine& one : booked.lines()) {
    SheetLine line;
    line.entry = entry.log_index;
    line.posted_ms = entry.time_ms;
    line.sold = booked.event_time_s();
    line.late = booked.late();
    line.amount_minor = one.amount_minor();
    line.where = place_of(one.went());
    line.kind = words_of(booked.cause());
    line.what = words_of(one.kind(), one.amount_minor() < 0);
    line.product = object_id(ObjectKind::kProduct, one.product());
    const bool is_closed_period = booked.cause() == proto::INCOME_CAUSE_PERIOD_CLOSE;
    line.party = is_closed_period ? one.for_party() : booked.payer();
    line.exchange = booked.exchange();
    line.reference = is_closed_period ? crypto::to_hex(crypto::as_bytes(booked.event()))
                                      : object_id(ObjectKind::kEvent, booked.event());
    line.contract = object_id(ObjectKind::kContract, booked.contract());
    line.agreement = object_id(ObjectKind::kAgreement, one.agreement()) + "@" + std::to_string(one.version());
    if (!one.path().empty()) line.place = UserMessage("node {} step {}", one.path(), one.step());
    add_line(sheet, std::move(line));
  }
}

void add_entry(StatementSheet& sheet, const ledger::StatementEntry<proto::Posted>& entry) {
  const bool is_deposit = entry.booked.cause() == proto::MONEY_CAUSE_FUNDS_IN;
  for (const proto::PostingLine& one : entry.booked.lines()) {
    MoneyWords words = words_of(entry.booked.cause());
    // What is owed grows when a deposit is taken back.
    if (is_deposit && (one.amount_minor() < 0) != sheet.is_debt()) words.what = "deposit corrected";
    // Before rules 2 a deposit was no object.
    if (is_deposit && one.counter().starts_with("deposit/")) words.reference = ObjectKind::kDeposit;
    if (one.counter().starts_with("position/"))
      words = {"move between exchanges", "moves between exchanges", {}};
    if (one.counter().starts_with("cycle/"))
      words = {"clearing payment", "clearing payments", ObjectKind::kCycle};
    if (one.counter().starts_with("seizure/")) words = {"seizure", "seizures", ObjectKind::kSeizure};
    if (one.counter().starts_with("waiver/")) words = {"debt waived", "waivers", ObjectKind::kWaiver};
    SheetLine line;
    line.entry = entry.log_index;
    line.posted_ms = entry.time_ms;
    line.amount_minor = one.amount_minor();
    line.where = one.amount_minor() < 0 ? "out" : "in";
    line.kind = words.kind;
    line.what = words.what;
    line.party = owner_of(one.counter());
    line.exchange = sheet.exchange;
    line.reference = words.reference ? object_id(*words.reference, entry.booked.reference())
                                     : crypto::to_hex(crypto::as_bytes(entry.booked.reference()));
    add_line(sheet, std::move(line));
  }
}

template <class Lines>
ledger::Result<StatementSheet> filled_sheet(StatementSheet sheet,
                                            const ledger::Result<ledger::Statement<Lines>>& made) {
  if (!made) return made.error();
  sheet.opening_minor = made->opening_minor;
  sheet.closing_minor = made->closing_minor;
  for (const auto& entry : made->entries) add_entry(sheet, entry);
  return sheet;
}

}  // namespace

bool has_sheet(std::string_view subject) {
  return subject.starts_with("income/") || subject.starts_with("account/");
}

ledger::Result<StatementSheet> make_sheet(std::string_view subject,
                                          std::span<const ledger::StatementRow> rows,
                                          const std::optional<ledger::Period>& period) {
  const auto parts = key_parts_of(subject);
  StatementSheet sheet;
  sheet.period = period;
  sheet.currency = parts.back();
  const SheetBounds bounds =
      period ? SheetBounds{ledger::ledger_ms(period->from), ledger::ledger_ms(period->to)} : SheetBounds{};
  if (parts.front() == "income") {
    sheet.owner = parts[1];
    return filled_sheet(std::move(sheet), ledger::make_income_statement(rows, bounds.from_ms, bounds.to_ms));
  }
  const auto at = parts[2].find('@');
  sheet.account = parts[1];
  sheet.owner = parts[2].substr(0, at);
  sheet.exchange = parts[2].substr(at + 1);
  return filled_sheet(std::move(sheet), ledger::make_account_statement(rows, bounds.from_ms, bounds.to_ms));
}

ledger::Result<std::optional<StatementSheet>> sheet_of(const ledger::Bundle& bundle,
                                                       const ledger::BundleFacts& facts) {
  const auto* asked = std::get_if<ledger::AskPeriod>(&bundle.question);
  if (!has_sheet(bundle.subject) || (asked == nullptr && bundle.kind() != "history"))
    return std::optional<StatementSheet>();
  // A sheet's period is in seconds, and rounding would claim lines that the bundle does not cover.
  if (asked != nullptr && (asked->from_ms % 1000 != 0 || asked->to_ms % 1000 != 0))
    return std::optional<StatementSheet>();
  std::optional<ledger::Period> period;
  if (asked != nullptr)
    period = ledger::Period{static_cast<ledger::Seconds>(asked->from_ms / 1000),
                            static_cast<ledger::Seconds>(asked->to_ms / 1000)};
  // The bundle proves on which side of the bounds a row stands, and not when in the period it was posted.
  const std::uint64_t inside_ms = asked == nullptr ? 0 : ledger::ledger_ms(period->from);
  std::vector<ledger::StatementRow> rows;
  if (facts.before) rows.push_back({facts.before->seq, facts.before->log_index, 0, facts.before->effect});
  for (const ledger::HistoryRow& row : facts.answer)
    rows.push_back({row.seq, row.log_index, inside_ms, row.effect});
  CIRCULA_TRY(auto sheet, make_sheet(bundle.subject, rows, period));
  for (SheetLine& line : sheet.lines) line.posted_ms = 0;
  return std::optional(std::move(sheet));
}

ledger::Period quarter_of(const std::string& year, unsigned quarter) {
  const auto month = [&year](unsigned number) {
    return *ledger::parse_period(year + (number < 10 ? "-0" : "-") + std::to_string(number));
  };
  return {month(3 * quarter - 2).from, month(3 * quarter).to};
}

std::string period_name(const std::optional<ledger::Period>& period) {
  if (!period) return "all time";
  const auto begins = [](ledger::Seconds time) { return ledger::start_of_day(ledger::day_of(time)) == time; };
  if (!begins(period->from) || !begins(period->to))
    return fmt::format("{} until {}", ledger::format_time(period->from), ledger::format_time(period->to));
  const std::string first = ledger::day_key(period->from), last = ledger::day_key(period->to - 1);
  const std::string month = first.substr(0, 7), year = first.substr(0, 4);
  for (const std::string& whole : {first, month, year}) {
    const auto named = ledger::parse_period(whole);
    if (named && *named == *period) return whole;
  }
  for (unsigned quarter = 1; quarter <= 4; ++quarter) {
    if (quarter_of(year, quarter) == *period) return year + "-Q" + std::to_string(quarter);
  }
  return fmt::format("{} to {}", first, last);
}

}  // namespace circula::cli
