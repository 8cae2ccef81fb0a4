#include "readers/statements/statement_iso20022.h"

#include <algorithm>

#include "readers/tables/cell_amount.h"
#include "readers/tables/cell_date.h"
#include "readers/tables/vocabulary.h"
#include "readers/tables/xml.h"

namespace circula::cli::bank {
namespace {

using Element = pugi::xml_node;
using Paths = std::initializer_list<const char*>;

// The first text that is not empty.
std::string element_text(Element parent, Paths paths) {
  for (const char* path : paths) {
    if (tables::Cell cell = tables::text_cell(tables::text_of(parent.first_element_by_path(path)), 0);
        !cell.text.empty())
      return cell.text;
  }
  return {};
}

void find_reports(Element parent, std::vector<Element>& reports) {
  for (const Element child : parent) {
    const std::string_view name = child.name();
    if (name == "Stmt" || name == "Rpt" || name == "Ntfctn") {
      reports.push_back(child);
    } else {
      find_reports(child, reports);
    }
  }
}

void add_references(std::vector<std::string>& references, Element parent, Paths paths) {
  for (const char* path : paths) {
    std::string text = element_text(parent, {path});
    if (!tables::matches("placeholder", tables::normalized(text))) references.push_back(std::move(text));
  }
}

void add_detail_references(std::vector<std::string>& references, Element detail) {
  add_references(
      references, detail,
      {"Refs/AcctSvcrRef", "Refs/EndToEndId", "Refs/TxId", "Refs/InstrId", "Refs/UETR", "Refs/Prtry/Ref"});
}

class CamtReader {
 public:
  explicit CamtReader(const ReadOptions& options) : options_(options), amounts_(options.currency, ".") {}

  Statement read(const std::vector<Element>& reports) {
    std::vector<std::string> accounts;
    for (const Element report : reports) {
      if (has_currency(report)) accounts.push_back(account_of(report));
    }
    if (accounts.empty()) throw tables::Refusal("other_currency", {}, options_.currency);
    const std::string account = choose_account(accounts, options_.account);
    std::multimap<Day, std::vector<Item>> by_start;
    for (const Element report : reports) {
      if (has_currency(report) && tables::word_key(account_of(report)) == account) {
        by_start.insert(read_report(report));
        continue;
      }
      const char* reason = has_currency(report) ? "account" : "currency";
      for (Element entry = report.child("Ntry"); entry; entry = entry.next_sibling("Ntry"))
        statement_.reading.skipped[reason].insert(++entry_);
    }
    std::vector<Item> items;
    for (const auto& [start, part] : by_start) items.insert(items.end(), part.begin(), part.end());
    set_items(statement_, items);
    return std::move(statement_);
  }

 private:
  static std::string account_of(Element report) {
    return element_text(report, {"Acct/Id/IBAN", "Acct/Id/Othr/Id"});
  }
  static tables::Location in_header(std::string_view element) { return {0, element, {}, true}; }
  [[nodiscard]] tables::Location in_entry(std::string_view element) const {
    return {entry_, element, {}, true};
  }

  [[nodiscard]] bool is_foreign(Element amount) const {
    const std::string code = tables::currency_named(amount.attribute("Ccy").value());
    return !code.empty() && code != options_.currency;
  }

  [[nodiscard]] bool has_currency(Element report) const {
    bool has_amounts = false;
    for (const Element child : report) {
      if (!child.child("Amt")) continue;
      if (!is_foreign(child.child("Amt"))) return true;
      has_amounts = true;
    }
    const std::string code = element_text(report, {"Acct/Ccy"});
    return !has_amounts && (code.empty() || code == options_.currency);
  }

  // CdtDbtInd gives the effect on the balance, also for a reversal (RvslInd).
  [[nodiscard]] std::int64_t signed_amount(Element amount, const std::string& direction,
                                           std::size_t entry) const {
    const auto invalid = [entry](std::string_view element, std::string_view value) {
      return tables::Refusal("camt_value", {entry, element, {}, true}, tables::excerpt(value));
    };
    const tables::Cell cell = tables::text_cell(tables::text_of(amount), 0);
    if (cell.text.find_first_not_of("+0123456789.") != std::string::npos) throw invalid("Amt", cell.text);
    const std::int64_t minor = amounts_.parse(cell, {entry, "Amt", {}, true});
    if (tables::currency_named(amount.attribute("Ccy").value()).empty())
      throw invalid("Ccy", amount.attribute("Ccy").value());
    if (direction != "CRDT" && direction != "DBIT") throw invalid("CdtDbtInd", direction);
    return direction == "DBIT" ? -minor : minor;
  }

  // The last balance of the first of these types that the report has.
  [[nodiscard]] Element find_balance(Element report, Paths types) const {
    Element found;
    for (const char* type : types) {
      for (const Element balance : report.children("Bal")) {
        if (element_text(balance, {"Tp/CdOrPrtry/Cd"}) == type && !is_foreign(balance.child("Amt")))
          found = balance;
      }
      if (found) break;
    }
    return found;
  }

  [[nodiscard]] std::optional<DayRange> period_of(Element report, Element opening, Element closing) const {
    if (const Element range = report.child("FrToDt"))
      return dates_.parse_period({element_text(range, {"FrDtTm"})}, {element_text(range, {"ToDtTm"})},
                                 in_header("FrToDt"));
    const tables::Cell from{element_text(opening, {"Dt/Dt", "Dt/DtTm"})},
        to{element_text(closing, {"Dt/Dt", "Dt/DtTm"})};
    if (to.text.empty()) return std::nullopt;
    DayRange period = dates_.parse_period(from.text.empty() ? to : from, to, in_header("Bal"));
    // The previous statement's closing balance carries that statement's date.
    if (element_text(opening, {"Tp/CdOrPrtry/Cd"}) == "PRCD" && period.first < period.last) ++period.first;
    return period;
  }

  std::pair<Day, std::vector<Item>> read_report(Element report) {
    const Element opening = find_balance(report, {"OPBD", "PRCD"}),
                  closing = find_balance(report, {"CLBD", "ITBD"});
    std::vector<Item> items;
    const auto add_balance = [&](Element balance) {
      if (balance)
        items.push_back({{entry_, 0, 0, {}},
                         signed_amount(balance.child("Amt"), element_text(balance, {"CdtDbtInd"}), 0)});
    };
    add_balance(opening);
    std::optional<DayRange> days = period_of(report, opening, closing);
    if (days) {
      widen(statement_.period, days->first);
      widen(statement_.period, days->last);
    }
    for (const Element entry : report.children("Ntry")) {
      tables::check_limit("rows", ++entry_);
      for (Line& line : read_entry(entry)) {
        widen(days, line.day);
        items.push_back({std::move(line), {}});
      }
    }
    add_balance(closing);
    if (tables::matches("ledger_account", element_text(report, {"Acct/Nm"})))
      statement_.is_ledger_export = true;
    return {days ? days->first : 0, std::move(items)};
  }

  std::vector<Line> read_entry(Element entry) {
    const auto skip = [this](const char* reason) {
      statement_.reading.skipped[reason].insert(entry_);
      return std::vector<Line>();
    };
    if (options_.skip_rows.contains(entry_)) return skip("requested");
    if (is_foreign(entry.child("Amt"))) return skip("currency");
    if (entry.child("Ntry")) throw tables::Refusal("camt_value", in_entry("Ntry"), tables::excerpt("Ntry"));
    if (entry.child("Sts")) {
      const std::string code = element_text(entry, {"Sts/Cd", "Sts/Prtry", "Sts"});
      if (options_.ignores(code)) return skip("ignored");
      const std::string status = options_.meaning("statuses", code);
      if (status.empty()) throw tables::Refusal("status", in_entry("Sts"), tables::excerpt(code));
      if (status != "booked") return skip("unbooked");
    }
    const tables::Cell date{element_text(entry, {"BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm"})};
    Line whole{entry_,
               dates_.parse(date, in_entry("BookgDt")),
               signed_amount(entry.child("Amt"), element_text(entry, {"CdtDbtInd"}), entry_),
               {}};
    add_references(whole.references, entry, {"AcctSvcrRef", "NtryRef"});
    std::vector<Line> lines = split_batch(entry, std::move(whole));
    std::erase_if(lines, [](const Line& line) { return line.amount_minor == 0; });
    return lines.empty() ? skip("zero") : lines;
  }

  // One line for each transaction of a batch, and one for any remainder, such as a fee.
  [[nodiscard]] std::vector<Line> split_batch(Element entry, Line whole) const {
    std::vector<Element> details;
    for (const Element group : entry.children("NtryDtls")) {
      for (const Element detail : group.children("TxDtls")) details.push_back(detail);
    }
    const auto amount_of = [](Element detail) {
      return detail.child("Amt") ? detail.child("Amt") : detail.first_element_by_path("AmtDtls/TxAmt/Amt");
    };
    const bool is_itemized = details.size() > 1 && std::ranges::all_of(details, [&](Element detail) {
                               return amount_of(detail) && !is_foreign(amount_of(detail));
                             });
    const std::string entry_direction = element_text(entry, {"CdtDbtInd"});
    std::vector<Line> lines;
    for (const Element detail : details) {
      if (!is_itemized) {
        add_detail_references(whole.references, detail);
        continue;
      }
      const std::string direction = element_text(detail, {"CdtDbtInd"});
      Line line{entry_,
                whole.day,
                signed_amount(amount_of(detail), direction.empty() ? entry_direction : direction, entry_),
                {}};
      add_detail_references(line.references, detail);
      line.references.insert(line.references.end(), whole.references.begin(), whole.references.end());
      whole.amount_minor -= line.amount_minor;
      tables::check_limit("amount_digits", std::to_string(std::abs(whole.amount_minor)).size());
      lines.push_back(std::move(line));
    }
    lines.push_back(std::move(whole));
    return lines;
  }

  const ReadOptions& options_;
  tables::AmountParser amounts_;
  tables::DateParser dates_;
  Statement statement_;
  std::size_t entry_ = 0;  // number of the current entry, counted over the whole file
};

}  // namespace

Statement camt_statement(std::string_view text, const ReadOptions& options) {
  const pugi::xml_document document = tables::parse_xml(text);
  std::vector<Element> reports;
  find_reports(document, reports);
  if (reports.empty()) throw tables::Refusal("not_camt");
  return CamtReader(options).read(reports);
}

}  // namespace circula::cli::bank
