#include "cli/audit/turnover_text.h"

#include <fmt/format.h>

#include <chrono>
#include <ctime>
#include <format>

#include "client/text/amount.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"

namespace circula::cli {

std::string class_label(std::size_t kind) {
  const std::array labels{tr("Refunded"),
                          tr("Reported, not paid here"),
                          tr("Within a group"),
                          tr("Shared back to the buyer"),
                          tr("Offset by purchases in return"),
                          tr("Returned through main partners"),
                          tr("Returned through the wider market"),
                          tr("Remaining")};
  return labels.at(kind);
}

std::string turnover_amount(ledger::Wide minor, const std::string& currency) {
  return minor <= INT64_MAX ? amount_text(static_cast<std::int64_t>(minor), currency)
                            : tr("{} minor units of {}", fmt::to_string(minor), currency);
}

std::string months_text(const ledger::Turnover& turnover) {
  const auto month_text = [](const std::string& key) {
    const std::string year = key.substr(0, 4);
    const auto month = static_cast<unsigned>(std::stoi(key.substr(5)));
    return output_language() == Language::kChinese ? std::format("{}年{}月", year, month)
                                                   : std::format("{:%B} {}", std::chrono::month(month), year);
  };
  return tr("from {} through {}", month_text(turnover.from), month_text(turnover.to));
}

std::string exchange_label(const ledger::Turnover& turnover, const std::string& exchange) {
  return exchange.empty() ? tr("Deals without an exchange")
                          : with_remark(quoted_text(turnover.names.at(exchange)), exchange);
}

std::string turnover_text(const ledger::Turnover& turnover) {
  constexpr std::size_t kIndirect = std::to_underlying(ledger::TurnoverClass::kIndirect);
  std::string text = tr("\nTurnover {}\n", months_text(turnover));
  if (!turnover.regulator.empty())
    text += tr("  Only the sales that {} covers. Observations and the details of findings are omitted.\n",
               exchange_label(turnover, turnover.regulator));
  if (turnover.exchanges.empty()) return text + "  " + term_text("none") + "\n";
  for (const auto& [place, row] : turnover.exchanges) {
    std::vector<std::vector<std::string>> rows;
    const auto add = [&](const std::string& label, ledger::Wide minor) {
      if (minor != 0) rows.push_back({label, turnover_amount(minor, place.first)});
    };
    for (std::size_t kind = 0; kind < kIndirect; ++kind) add(class_label(kind), row.minor[kind]);
    add(tr("Ordinary trade"), row.minor[kIndirect] + row.minor.back());
    add(tr("Total"), row.gross_minor);
    right_align_column(rows, 1);
    text += "  " + exchange_label(turnover, place.second) + "\n" + aligned_rows(rows, 4);
  }
  return text + tr("  A class describes payments, not motives. -o FILE.html lists the sales.\n");
}

std::string audit_metrics(const ledger::AuditReport& report, bool is_complete) {
  static constexpr std::string_view kType = "# TYPE circula_audit_{} gauge\n";
  const auto gauge = [](std::string_view name, auto value) {
    return fmt::format(kType, name) + fmt::format("circula_audit_{} {}\n", name, value);
  };
  std::string text = gauge("findings", report.findings.count() + report.earlier.count) +
                     gauge("complete", is_complete ? 1 : 0) + gauge("last_run_seconds", std::time(nullptr));
  if (!report.turnover) return text;
  text += fmt::format(kType, "turnover_minor");
  for (const auto& [place, row] : report.turnover->exchanges) {
    for (std::size_t kind = 0; kind < row.minor.size(); ++kind)
      text += fmt::format("circula_audit_turnover_minor{{currency=\"{}\",exchange=\"{}\",class=\"{}\"}} {}\n",
                          place.first, place.second, ledger::kTurnoverClasses[kind], row.minor[kind]);
  }
  return text;
}

}  // namespace circula::cli
