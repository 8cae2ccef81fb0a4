#include "cli/records/chain_parameter.h"

#include <fmt/core.h>
#include <algorithm>

#include "cli/records/drafting.h"
#include "cli/shell/amount.h"
#include "crypto/encoding.h"
#include "ledger/assets/title.pb.h"

namespace circula::cli {
namespace {

using Unit = ChainParameter::Unit;

constexpr ChainParameter kChainParameters[] = {
    {"notice", "notice_working_days", Unit::kWorkingDays, "The notice before a certificate lasts"},
    {"veto-window", "veto_window_ms", Unit::kTime, "Regulators may object to a decision for"},
    {"key-recovery", "key_recovery_delay_ms", Unit::kTime, "A recovered officer key begins after"},
    {"activation-lead", "activation_lead_ms", Unit::kTime,
     "New rules begin at the earliest when they have been agreed for"},
    {"stop-max", "stop_max_ms", Unit::kTime, "A stop of a type of records lasts at most"},
    {"two-finance-above", "two_finance_above_minor", Unit::kAmount, "Two finance keys must sign for"},
    {"title-accept", "accept_working_days", Unit::kWorkingDays, "An application counts as accepted after"},
    {"title-examine", "examine_working_days", Unit::kWorkingDays,
     "A registrar examines an application within"},
    {"title-answer", "answer_working_days", Unit::kWorkingDays,
     "A registrar answers requests and objections within"},
    {"title-length", "title_days_max", Unit::kDays, "A title ends at the latest after"},
    {"title-renewal", "renewal_days", Unit::kDays, "A title can be renewed in its last"},
};

std::string counted(std::uint64_t number, std::string_view unit) {
  return std::to_string(number) + " " + std::string(unit) + (number == 1 ? "" : "s");
}

}  // namespace

std::span<const ChainParameter> chain_parameters() { return kChainParameters; }

bool is_of_titles(const ChainParameter& parameter) {
  return ledger::proto::TitleTerms::descriptor()->FindFieldByName(std::string(parameter.field)) != nullptr;
}

std::string duration_text(std::uint64_t time_ms) {
  constexpr std::uint64_t kSecondMs = 1000, kMinuteMs = 60 * kSecondMs, kHourMs = 60 * kMinuteMs,
                          kDayMs = 24 * kHourMs;
  if (time_ms % kDayMs == 0 && time_ms > 3 * kDayMs) return counted(time_ms / kDayMs, "day");
  if (time_ms % kHourMs == 0) return counted(time_ms / kHourMs, "hour");
  if (time_ms % kMinuteMs == 0) return counted(time_ms / kMinuteMs, "minute");
  if (time_ms % kSecondMs == 0) return counted(time_ms / kSecondMs, "second");
  return std::to_string(time_ms) + " ms";
}

std::string value_text(const ChainParameter& parameter, std::int64_t value) {
  const auto number = static_cast<std::uint64_t>(value);
  switch (parameter.unit) {
    case Unit::kWorkingDays:
      return counted(number, "working day");
    case Unit::kDays:
      return counted(number, "day");
    case Unit::kTime:
      return duration_text(number);
    case Unit::kAmount:
      break;
  }
  return value == 0 ? "no amount" : "more than " + amount_text(value, "CNY");
}

ledger::Result<std::int64_t> value_of_text(const ChainParameter& parameter, const std::string& text) {
  const auto space = text.find(' ');
  const std::string number = text.substr(0, space);
  const std::string typed_unit = space == std::string::npos ? std::string() : text.substr(space + 1);
  if (parameter.unit == Unit::kTime) {
    const auto time_ms = parse_duration_ms(number + typed_unit);
    if (!time_ms) return time_ms.error();
    if (number.empty()) return error(ledger::Code::E_USAGE, "expected a duration such as 72h");
    return static_cast<std::int64_t>(*time_ms);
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
