#include "cli/summaries/chain_parameter.h"

#include <algorithm>

#include "cli/shell/duration.h"
#include "cli/summaries/summary.h"
#include "client/text/amount.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/title.pb.h"
#include "ledger/members/terms.pb.h"

namespace circula::cli {
namespace {

using Unit = ChainParameter::Unit;

constexpr ChainParameter kChainParameters[] = {
    {"notice", "notice_working_days", Unit::kWorkingDays},
    {"veto-window", "veto_window_ms", Unit::kTime},
    {"key-recovery", "key_recovery_delay_ms", Unit::kTime},
    {"activation-lead", "activation_lead_ms", Unit::kTime},
    {"stop-max", "stop_max_ms", Unit::kTime},
    {"outage-after", "outage_after_ms", Unit::kTime},
    {"two-finance-above", "two_finance_above_minor", Unit::kAmount},
    {"title-accept", "accept_working_days", Unit::kWorkingDays},
    {"title-examine", "examine_working_days", Unit::kWorkingDays},
    {"title-answer", "answer_working_days", Unit::kWorkingDays},
    {"title-length", "title_days_max", Unit::kDays},
    {"title-renewal", "renewal_days", Unit::kDays},
    {"risk-required", "risk_required", Unit::kSwitch},
    {"compliance-required", "compliance_required", Unit::kSwitch},
    {"operation-required", "operation_required", Unit::kSwitch},
    {"operation-years", "operation_years_max", Unit::kCount},
    {"operation-margin", "operation_margin_percent_max", Unit::kCount},
    {"operation-tolerance", "operation_tolerance_percent", Unit::kCount},
    {"erasure", "erasure_working_days", Unit::kWorkingDays},
    {"clearing", "clearing_working_days", Unit::kWorkingDays},
    {"dispute-reply", "dispute_reply_working_days", Unit::kWorkingDays},
    {"dispute-ruling", "dispute_ruling_working_days", Unit::kWorkingDays},
    {"assessor-years", "assessor_years_max", Unit::kCount},
    {"export-contract", "export_contract_persons", Unit::kCount},
    {"export-assessment", "export_assessment_persons", Unit::kCount},
    {"export-sensitive", "export_assessment_sensitive_persons", Unit::kCount},
    {"credential-validity", "credential_days_max", Unit::kDays},
    {"cdo-validity", "cdo_days_max", Unit::kDays},
    {"conformity-validity", "conformity_days_max", Unit::kDays},
    {"quality-validity", "quality_days_max", Unit::kDays},
    {"compliance-validity", "compliance_days_max", Unit::kDays},
    {"valuation-validity", "valuation_days_max", Unit::kDays},
    {"deidentification-validity", "deidentification_days_max", Unit::kDays},
    {"basis-validity", "basis_days_max", Unit::kDays},
    {"risk-validity", "risk_days_max", Unit::kDays},
    {"export-validity", "export_days_max", Unit::kDays},
    {"catalogue-review", "catalogue_review_working_days", Unit::kWorkingDays},
    {"share-unconditional", "share_unconditional_working_days", Unit::kWorkingDays},
    {"share-conditional", "share_conditional_working_days", Unit::kWorkingDays},
    {"share-extension", "share_extension_working_days", Unit::kWorkingDays},
    {"share-provision", "share_provision_working_days", Unit::kWorkingDays},
    {"share-correction", "share_correction_working_days", Unit::kWorkingDays},
};

ledger::Result<std::int64_t> parse_switch_value(const std::string& text) {
  if (text == "on" || text == "1") return 1;
  if (text == "off" || text == "0") return 0;
  return error(ledger::Code::E_USAGE, UserMessage("expected on or off, not \"{}\"", text));
}

ledger::Result<std::int64_t> parse_count_value(const std::string& text) {
  const auto count = crypto::u64_from_decimal(text);
  if (count && *count <= INT64_MAX) return static_cast<std::int64_t>(*count);
  return error(ledger::Code::E_USAGE,
               UserMessage("expected a whole number without separators or a unit, not \"{}\"", text));
}

}  // namespace

std::span<const ChainParameter> chain_parameters() { return kChainParameters; }

bool is_of_titles(const ChainParameter& parameter) {
  return ledger::proto::TitleTerms::descriptor()->FindFieldByName(std::string(parameter.field)) != nullptr;
}

bool is_in_terms(const ChainParameter& parameter) {
  return ledger::proto::Terms::descriptor()->FindFieldByName(std::string(parameter.field)) != nullptr;
}

std::string duration_text(std::uint64_t time_ms) { return summary_phrase("duration", time_ms); }

ledger::Result<std::int64_t> value_of_text(const ChainParameter& parameter, const std::string& text) {
  if (parameter.unit == Unit::kSwitch) return parse_switch_value(text);
  if (parameter.unit == Unit::kCount) return parse_count_value(text);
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
        UserMessage("{}; enter the limit in yuan (other currencies use the same number of minor units)",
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
