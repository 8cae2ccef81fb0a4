#include "cli/records/metering_options.h"

#include <fmt/core.h>
#include <re2/re2.h>
#include <algorithm>
#include <boost/json.hpp>

#include "cli/records/deal_amount.h"
#include "cli/records/tariff_file.h"
#include "client/files/local_file.h"
#include "client/nodes/subjects.h"
#include "client/text/document_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/product.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/trade/monthly.h"

namespace circula::cli {
namespace {

struct MonthlyBudget {
  ledger::Seconds due_s = 0;
  std::uint64_t amount_minor = 0;  // 0: not specified
};

Result<void> add_months(Names& names, const std::string& deal, const std::string& text,
                        std::vector<MonthlyBudget>& months) {
  static const RE2 form(R"((?:(.+)@)?(\d{4}-\d\d)(?:\.\.(\d{4}-\d\d))?)");
  std::string amount, from, to;
  RE2::FullMatch(text, form, &amount, &from, &to);
  const auto first = ledger::parse_period(from), last = ledger::parse_period(to.empty() ? from : to);
  if (!first || !last || last->from < first->from)
    return error(
        Code::E_USAGE,
        UserMessage("--monthly must have the form 2026-03, 2026-03..2026-05 or 1500.00@2026-03, not \"{}\"",
                    text));
  std::uint64_t minor = 0;
  if (!amount.empty()) {
    CIRCULA_TRY(minor, amount_of_deal(names, deal, amount));
  }
  for (ledger::Seconds start = first->from; start < last->to; start = months.back().due_s + 1) {
    if (std::ssize(months) == ledger::kMilestonesMax)
      return error(Code::E_USAGE,
                   UserMessage("--monthly can name at most {} months", ledger::kMilestonesMax));
    months.push_back({ledger::month_around(start).to - 1, minor});
  }
  return {};
}

// The first months get the remainder.
Result<void> share_budget(Names& names, const std::string& deal, std::vector<MonthlyBudget>& months) {
  const auto total_of = [](const auto& state) -> Result<std::uint64_t> {
    CIRCULA_TRY(state);
    return static_cast<std::uint64_t>(state->total_minor());
  };
  CIRCULA_TRY(const auto total,
              deal.starts_with("or-")
                  ? total_of(read_subject<ledger::proto::OrderState>(names.client(), "order/" + deal))
                  : total_of(read_subject<ledger::proto::ContractState>(names.client(), "contract/" + deal)));
  for (std::size_t at = 0; at < months.size(); ++at) {
    if (months[at].amount_minor != 0)
      return error(Code::E_USAGE, "specify an amount either in every --monthly or in none");
    months[at].amount_minor = total / months.size() + (at < total % months.size() ? 1 : 0);
  }
  return {};
}

}  // namespace

Result<boost::json::object> tariff_option(Making& making, const boost::json::object& offer,
                                          std::uint64_t default_tolerance_ppm) {
  const Arguments& arguments = making.arguments;
  const std::string path = arguments.text("tariff"),
                    typed = arguments.text("tolerance-ppm", std::to_string(default_tolerance_ppm));
  const auto tolerance = crypto::u64_from_decimal(typed);
  if (!tolerance)
    return error(Code::E_USAGE,
                 UserMessage("--tolerance-ppm must be a number such as 10000 (1%), not \"{}\"", typed));
  CIRCULA_TRY(const auto bytes, read_text(path, kTariffBytesMax));
  CIRCULA_TRY(const auto product,
              read_subject<ledger::proto::ProductVersionState>(
                  making.names.client(), fmt::format("product/{}/{}", text_at(offer, "product"),
                                                     number_at(offer, "product_version"))));
  const auto file =
      read_tariff(bytes, text_at(offer, "currency"),
                  enum_name(product.description().unit(), ledger::proto::ProductUnit_descriptor()),
                  arguments.text("encoding"));
  if (!file) return error(Code::E_FORMAT, UserMessage("{}: {}", path, file.error().detail));
  making.record.report = report_tariff(making.shell, *file);
  return boost::json::object{{"tiers", array_at(ledger::json_view(file->tariff), "tiers")},
                             {"tolerance_ppm", *tolerance}};
}

Result<void> put_monthly_schedule(Making& making, const std::string& deal) {
  std::vector<MonthlyBudget> months;
  for (const std::string& text : making.arguments.list("monthly")) {
    CIRCULA_TRY(add_months(making.names, deal, text, months));
  }
  if (std::ranges::any_of(months, [](const MonthlyBudget& month) { return month.amount_minor == 0; })) {
    CIRCULA_TRY(share_budget(making.names, deal, months));
  }
  boost::json::array milestones;
  std::uint64_t total = 0;  // the ledger refuses amounts that could overflow it
  for (const MonthlyBudget& month : months) {
    total += month.amount_minor;
    milestones.push_back(boost::json::object{{"n", milestones.size() + 1},
                                             {"amount_minor", month.amount_minor},
                                             {"trigger", "usage"},
                                             {"due_s", month.due_s}});
  }
  making.body["milestones"] = std::move(milestones);
  making.body["total_minor"] = total;
  return {};
}

}  // namespace circula::cli
