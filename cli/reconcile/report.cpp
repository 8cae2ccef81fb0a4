#include "cli/reconcile/report.h"

#include <algorithm>
#include <array>

#include "client/text/amount.h"
#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/terms.h"
#include "readers/tables/refusal.h"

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

std::string difference_heading(Difference::Kind kind) {
  const std::array headings{tr("Missing from the ledger"), tr("Missing from the file"), tr("Amount differs"),
                            tr("Reference differs")};
  return headings.at(static_cast<std::size_t>(kind));
}

// A line of the file or of the ledger, in columns of the same width for both.
std::string compared_row(const std::string& source, Day day, const std::string& amount,
                         const std::string& remark) {
  constexpr std::size_t kSourceColumns = 16, kAmountColumns = 18;
  return aligned_rows({{align_left(source, kSourceColumns), ledger::format_date(day),
                        align_right(amount, kAmountColumns), remark}},
                      4);
}

std::string omitted(std::size_t count) { return tr("and {} more (see --json)", count - kExamplesMax); }

}  // namespace

std::string Report::money(std::int64_t minor) const { return amount_text(minor, books_.currency); }

std::string Report::movement_text(const Posting& movement) const {
  return compared_row(tr("entry {}", movement.entry), movement.day, money(movement.amount_minor),
                      movement.description);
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
  std::string row = tr("  Period: {} to {}", date_text(from), date_text(to));
  if (period.source == "statement") row = with_remark(row, tr("as stated in the file"));
  if (period.source == "lines") row = with_remark(row, tr("from the first and last line of the file"));
  text_ += row + "\n";
}

void Report::add_balances(const Statement& statement, const Comparison& comparison) {
  fields_["ledger_balances"] = balances_json(comparison.ledger);
  if (comparison.bank) fields_["bank_balances"] = balances_json(*comparison.bank);
  std::vector<std::vector<std::string>> rows{{"", tr("Ledger"), tr("Bank")}};
  for (const auto& [label, field] : {std::pair(tr("Opening balance"), &Balances::opening_minor),
                                     std::pair(tr("Closing balance"), &Balances::closing_minor)})
    rows.push_back({label, money(comparison.ledger.*field),
                    comparison.bank ? money((*comparison.bank).*field) : tr("not in the file")});
  right_align_column(rows, 1);
  right_align_column(rows, 2);
  text_ += aligned_rows(rows);
  if (comparison.opening_differs()) {
    const std::int64_t bank = comparison.bank->opening_minor, ledger = comparison.ledger.opening_minor;
    const std::string gap = money(std::abs(bank - ledger));
    add_failure(tr("Opening balance differs\n") +
                    (bank > ledger ? tr("    the bank has {} more; reconcile the previous period", gap)
                                   : tr("    the bank has {} less; reconcile the previous period", gap)),
                {{"difference", "another opening balance"},
                 {"balance_minor", std::to_string(bank)},
                 {"ledger_minor", std::to_string(ledger)}});
  }
  for (const BalanceGap& gap : statement.gaps) {
    add_failure(tr("Inconsistent balance\n    after row {} the file states {}, but its lines add up to {}",
                   gap.row, money(gap.stated_minor), money(gap.computed_minor)),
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
    details = compared_row(tr("file row {}", line->row), line->day, money(line->amount_minor),
                           tables::excerpts(line->references));
  }
  if (difference.movement) {
    put_movement(json, *difference.movement);
    details += movement_text(*difference.movement);
  }
  if (difference.kind == Difference::Kind::kOtherReference) {
    add_warning(difference_heading(difference.kind));
    differences_.push_back(std::move(json));
  } else {
    add_failure(difference_heading(difference.kind), std::move(json));
  }
  text_ += details;
}

void Report::add_movements(std::string_view field, const std::string& heading,
                           const std::vector<Posting>& movements) {
  if (!movements.empty()) add_warning(heading);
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
    text_ += tr("  Account: available balance of {}\n", books_.names.described(books_.member));
  } else if (statement.is_ledger_export) {
    text_ += tr("  Account: the exchange's bank account; use --member for a member's export\n");
  }
  add_period(period);
  add_balances(statement, comparison);
  for (const Difference& difference : comparison.differences) add_difference(difference);
  add_movements("timing",
                tr("Ledger movements booked by the bank in another period: {}", comparison.timing.size()),
                comparison.timing);
  if (period.source == "lines") {
    add_movements("unchecked",
                  tr("Ledger movements of the same month not compared: {}; state the period with --month, or "
                     "--from and --through",
                     comparison.unchecked.size()),
                  comparison.unchecked);
    // A false deposit after the bank's last line would otherwise pass.
    failures_ += comparison.unchecked.size();
  }
  fields_["lines_outside_period"] = comparison.lines_outside;
  if (comparison.lines_outside > 0)
    add_warning(tr("Lines of the file outside the period: {}", comparison.lines_outside));
  if (!statement.lines.empty() &&
      std::ranges::all_of(statement.lines, [](const Line& line) { return line.references.empty(); }))
    add_warning(
        tr("No references found, so lines were matched by amount and date; use --column reference=HEADING"));
}

void Report::add_member(std::size_t row, const std::string& oid, std::int64_t listed_minor,
                        std::int64_t ledger_minor) {
  if (listed_minor == ledger_minor) {
    if (row != 0) ++agree_;
    return;
  }
  std::vector<std::vector<std::string>> rows{
      {row == 0 ? tr("not in the file") : tr("file row {}", row), row == 0 ? "" : money(listed_minor)},
      {tr("ledger balance"), money(ledger_minor)}};
  right_align_column(rows, 1);
  add_failure(books_.names.described(oid), {{"row", row},
                                            {"org", oid},
                                            {"balance_minor", std::to_string(listed_minor)},
                                            {"ledger_minor", std::to_string(ledger_minor)}});
  text_ += aligned_rows(rows, 4);
}

void Report::add_skipped(const Statement& statement) {
  tables::add_reading_json(fields_, statement.reading);
  text_ += tables::reading_text(statement.reading, "  ");
}

Result<int> Report::finish(const std::optional<ProvenAnswer>& proof) {
  const std::string summary =
      tr("{}, {}: {} matched, {} with differences\n", books_.names.described(books_.exchange),
         books_.currency, agree_, differences_.size());
  boost::json::object json{{"exchange", books_.exchange},
                           {"currency", books_.currency},
                           {"agree", agree_},
                           {"differences", std::move(differences_)}};
  for (auto& field : fields_) json[field.key()] = std::move(field.value());
  if (proof) json["checkpoint"] = checkpoint_json(*proof);
  const std::string text = proof ? checkpoint_heading(*proof) + summary + text_ +
                                       tr("The ledger's amounts, value dates and references are proven.\n")
                                 : tr("Reported by the node, unverified:\n") + summary + text_;
  books_.shell.answer("reconciliation", json, text);
  if (failures_ == 0) return 0;
  return error(Code::E_FINDINGS, UserMessage("unreconciled items: {}", failures_));
}

}  // namespace circula::cli::bank
