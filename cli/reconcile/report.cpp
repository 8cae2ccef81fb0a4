#include "cli/reconcile/report.h"

#include <algorithm>
#include <array>

#include "cli/reconcile/refusal.h"
#include "cli/shell/amount.h"

namespace circula::cli::bank {
namespace {

constexpr std::size_t kExamplesMax = 10;  // in a warning; --json lists all

// In the order of Difference::Kind.
constexpr std::array kDifferenceNames{"missing in the ledger", "missing in your list", "another amount",
                                      "another reference"};

void put_movement(boost::json::object& json, const Posting& movement) {
  json["entry"] = std::to_string(movement.entry);
  json["posted"] = ledger::format_date(movement.day);
  json["posted_minor"] = std::to_string(movement.amount_minor);
}

boost::json::object balances_json(const Balances& balances) {
  return {{"opening_minor", std::to_string(balances.opening_minor)},
          {"closing_minor", std::to_string(balances.closing_minor)}};
}

std::string count_of(std::size_t count, const std::string& singular, const std::string& plural) {
  return std::to_string(count) + " " + (count == 1 ? singular : plural);
}

std::string omitted(std::size_t count) {
  return "and " + std::to_string(count - kExamplesMax) + " more (see --json)";
}

}  // namespace

std::string Report::money(std::int64_t minor) const { return amount_text(minor, books_.currency); }

std::string Report::movement_text(const Posting& movement) const {
  return "    entry " + std::to_string(movement.entry) + "  " + ledger::format_date(movement.day) + "  " +
         money(movement.amount_minor) + "  " + movement.description + "\n";
}

void Report::add_warning(const std::string& text) {
  text_ += books_.shell.terminal().attention() + " " + text + "\n";
}

void Report::add_failure(const std::string& text, boost::json::object json) {
  text_ += books_.shell.terminal().bad() + " " + text + "\n";
  differences_.push_back(std::move(json));
  ++failures_;
}

void Report::add_period(const ComparedPeriod& period) {
  const std::string from = ledger::format_date(period.days.first), to = ledger::format_date(period.days.last);
  fields_["period"] = {{"from", from}, {"to", to}, {"source", period.source}};
  text_ += "  Period           " + from + " to " + to;
  if (period.source == "statement") text_ += ", as stated in the file";
  if (period.source == "lines") text_ += ", from the first and last line of the file";
  text_ += "\n";
}

void Report::add_balances(const Statement& statement, const Comparison& comparison) {
  fields_["ledger_balances"] = balances_json(comparison.ledger);
  if (comparison.bank) fields_["bank_balances"] = balances_json(*comparison.bank);
  for (const auto& [label, field] :
       {std::pair("Opening", &Balances::opening_minor), std::pair("Closing", &Balances::closing_minor)}) {
    text_ += "  " + std::string(label) + " balance  ledger " + money(comparison.ledger.*field) +
             (comparison.bank ? ", bank " + money((*comparison.bank).*field) : ", not in the file") + "\n";
  }
  if (comparison.opening_differs()) {
    const std::int64_t bank = comparison.bank->opening_minor, ledger = comparison.ledger.opening_minor;
    add_failure("another opening balance\n    the bank has " + money(std::abs(bank - ledger)) +
                    (bank > ledger ? " more" : " less") + "; reconcile the previous period",
                {{"difference", "another opening balance"},
                 {"balance_minor", std::to_string(bank)},
                 {"ledger_minor", std::to_string(ledger)}});
  }
  for (const BalanceGap& gap : statement.gaps) {
    add_failure("inconsistent balance\n    after your row " + std::to_string(gap.row) + " the file states " +
                    money(gap.stated_minor) + ", but its lines add up to " + money(gap.computed_minor),
                {{"difference", "inconsistent balance"},
                 {"row", gap.row},
                 {"balance_minor", std::to_string(gap.stated_minor)},
                 {"computed_minor", std::to_string(gap.computed_minor)}});
  }
}

void Report::add_difference(const Difference& difference) {
  const std::string name = kDifferenceNames.at(static_cast<std::size_t>(difference.kind));
  boost::json::object json{{"difference", name}};
  std::string details;
  if (const auto& line = difference.line) {
    json["row"] = line->row;
    json["date"] = ledger::format_date(line->day);
    json["amount_minor"] = std::to_string(line->amount_minor);
    details = "    your row " + std::to_string(line->row) + "  " + ledger::format_date(line->day) + "  " +
              money(line->amount_minor) +
              (line->references.empty() ? "" : "  " + excerpts(line->references)) + "\n";
  }
  if (difference.movement) {
    put_movement(json, *difference.movement);
    details += movement_text(*difference.movement);
  }
  if (difference.kind == Difference::Kind::kOtherReference) {
    add_warning(name);
    differences_.push_back(std::move(json));
  } else {
    add_failure(name, std::move(json));
  }
  text_ += details;
}

void Report::add_movements(std::string_view field, const std::string& heading,
                           const std::vector<Posting>& movements) {
  if (!movements.empty())
    add_warning(count_of(movements.size(), "ledger movement ", "ledger movements ") + heading);
  boost::json::array list;
  for (const Posting& movement : movements) {
    if (list.size() < kExamplesMax) text_ += movement_text(movement);
    put_movement(list.emplace_back(boost::json::object()).get_object(), movement);
  }
  if (list.size() > kExamplesMax) text_ += "    " + omitted(list.size()) + "\n";
  fields_[field] = std::move(list);
}

void Report::add_comparison(const Statement& statement, const Comparison& comparison,
                            const ComparedPeriod& period) {
  agree_ = comparison.agree;
  if (!books_.member.empty()) {
    text_ += "  Account          available balance of " + books_.names.described(books_.member) + "\n";
  } else if (statement.is_ledger_export) {
    text_ += "  Account          the exchange's bank account; use --member for a member's export\n";
  }
  add_period(period);
  add_balances(statement, comparison);
  for (const Difference& difference : comparison.differences) add_difference(difference);
  add_movements("timing", "booked by the bank in another period", comparison.timing);
  if (period.source == "lines")
    add_movements("unchecked", "of the same month not compared; use --month for a monthly statement",
                  comparison.unchecked);
  fields_["lines_outside_period"] = comparison.lines_outside;
  if (comparison.lines_outside > 0)
    add_warning(count_of(comparison.lines_outside, "line", "lines") + " of the file outside the period");
  if (!statement.lines.empty() &&
      std::ranges::all_of(statement.lines, [](const Line& line) { return line.references.empty(); }))
    add_warning(
        "no references found, so lines were matched by amount and date; use --column reference=HEADING");
}

void Report::add_member(std::size_t row, const std::string& oid, std::int64_t listed_minor,
                        std::int64_t ledger_minor) {
  if (listed_minor == ledger_minor) {
    if (row != 0) ++agree_;
    return;
  }
  const std::string listed =
      row == 0 ? "not in your list" : "your row " + std::to_string(row) + "  " + money(listed_minor);
  add_failure(books_.names.described(oid) + "\n    " + listed + "\n    the ledger  " + money(ledger_minor),
              {{"row", row},
               {"org", oid},
               {"balance_minor", std::to_string(listed_minor)},
               {"ledger_minor", std::to_string(ledger_minor)}});
}

void Report::add_skipped(const Statement& statement) {
  const std::map<std::string, std::string> reasons{{"account", "another account"},
                                                   {"currency", "another currency"},
                                                   {"note", "not a transaction"},
                                                   {"requested", "--skip-row"},
                                                   {"total", "total"},
                                                   {"unbooked", "not booked"},
                                                   {"zero", "zero amount"}};
  fields_["skipped_rows"] = boost::json::value_from(statement.skipped);
  for (const auto& [reason, rows] : statement.skipped) {
    text_ += "  Skipped (" + reasons.at(reason) + (rows.size() == 1 ? "): row " : "): rows ");
    for (std::size_t at = 0; at < std::min(rows.size(), kExamplesMax); ++at)
      text_ += (at == 0 ? "" : ", ") + std::to_string(rows[at]);
    text_ += rows.size() > kExamplesMax ? " " + omitted(rows.size()) + "\n" : "\n";
  }
}

Result<int> Report::finish() {
  const std::string summary = books_.names.described(books_.exchange) + ", " + books_.currency + ": " +
                              count_of(agree_, "line agrees", "lines agree") + ", " +
                              count_of(differences_.size(), "differs", "differ") + "\n";
  boost::json::object json{{"exchange", books_.exchange},
                           {"currency", books_.currency},
                           {"agree", agree_},
                           {"differences", std::move(differences_)}};
  for (auto& field : fields_) json[field.key()] = std::move(field.value());
  books_.shell.answer("reconciliation", json, summary + text_);
  if (failures_ == 0) return 0;
  return error(Code::E_FINDINGS, count_of(failures_, "line is", "lines are") + " missing or different");
}

}  // namespace circula::cli::bank
