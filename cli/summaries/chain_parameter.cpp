#include "cli/summaries/chain_parameter.h"

#include <fmt/core.h>
#include <algorithm>

#include "cli/shell/amount.h"
#include "cli/shell/duration.h"
#include "cli/shell/language.h"
#include "cli/summaries/summary.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/title.pb.h"

namespace circula::cli {
namespace {

using Unit = ChainParameter::Unit;

constexpr ChainParameter kChainParameters[] = {
    {"notice", "notice_working_days", Unit::kWorkingDays},
    {"veto-window", "veto_window_ms", Unit::kTime},
    {"key-recovery", "key_recovery_delay_ms", Unit::kTime},
    {"activation-lead", "activation_lead_ms", Unit::kTime},
    {"stop-max", "stop_max_ms", Unit::kTime},
    {"two-finance-above", "two_finance_above_minor", Unit::kAmount},
    {"title-accept", "accept_working_days", Unit::kWorkingDays},
    {"title-examine", "examine_working_days", Unit::kWorkingDays},
    {"title-answer", "answer_working_days", Unit::kWorkingDays},
    {"title-length", "title_days_max", Unit::kDays},
    {"title-renewal", "renewal_days", Unit::kDays},
};

}  // namespace

std::span<const ChainParameter> chain_parameters() { return kChainParameters; }

bool is_of_titles(const ChainParameter& parameter) {
  return ledger::proto::TitleTerms::descriptor()->FindFieldByName(std::string(parameter.field)) != nullptr;
}

std::string duration_text(std::uint64_t time_ms) {
  const LanguageScope english(Language::kEnglish);
  return summary_phrase("duration", time_ms);
}

ledger::Result<std::int64_t> value_of_text(const ChainParameter& parameter, const std::string& text) {
  const auto space = text.find(' ');
  const std::string number = text.substr(0, space);
  const std::string typed_unit = space == std::string::npos ? std::string() : text.substr(space + 1);
  if (parameter.unit == Unit::kTime) {
    CIRCULA_TRY(const auto time_ms, parse_duration_ms(number + typed_unit));
    if (number.empty()) return error(ledger::Code::E_USAGE, "expected a duration such as 72h");
    return static_cast<std::int64_t>(time_ms);
  }
  if (parameter.unit == Unit::kAmount) {
    if (text == "0") return 0;
    auto amount = parse_amount(text, "CNY");
    if (amount) return amount;
    return error(
        ledger::Code::E_USAGE,
        fmt::format("{}; enter the limit in yuan (other currencies use the same number of minor units)",
                    amount.error().detail));
  }
  const auto days = crypto::u64_from_decimal(number);
  const bool is_unit =
      typed_unit.empty() || typed_unit == "day" || typed_unit == "days" || typed_unit.starts_with("working");
  if (!days || *days > UINT32_MAX || !is_unit)
    return error(ledger::Code::E_USAGE, "expected a number of days, such as 7");
  return static_cast<std::int64_t>(*days);
}

}  // namespace circula::cli
