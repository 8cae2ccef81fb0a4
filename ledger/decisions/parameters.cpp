// The calendar of the chain, and its periods and limits.
#include <algorithm>
#include <set>
#include <span>

#include "ledger/assets/title.h"
#include "ledger/decisions/matter.h"
#include "ledger/format/canonical.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/outage.h"
#include "ledger/members/terms.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

constexpr std::int64_t kDayMs = 24LL * 3600 * 1000;
constexpr int kDaysMax = 4000;  // of all years, so that config/parameters has room for them

proto::Parameters parameters_now(Execution& execution) {
  return execution.read<proto::Parameters>(config_key("parameters")).value_or(proto::Parameters());
}

void write(Execution& execution, const proto::Parameters& parameters) {
  proto::ParametersSet effect;
  *effect.mutable_parameters() = parameters;
  execution.change(config_key("parameters"), kEffectParametersSet, effect, parameters);
}

using Days = google::protobuf::RepeatedField<std::uint32_t>;
using Dates = google::protobuf::RepeatedPtrField<std::string>;

bool is_of_year(std::uint32_t day, std::uint32_t year) {
  return civil_date(static_cast<DayNumber>(day)).year == static_cast<std::int32_t>(year);
}

proto::WorkingYear working_year(const proto::Parameters& parameters, std::uint32_t year) {
  proto::WorkingYear found;
  const auto copy = [year](const Days& days, Dates& dates) {
    for (const std::uint32_t day : days) {
      if (is_of_year(day, year)) *dates.Add() = format_date(static_cast<DayNumber>(day));
    }
  };
  copy(parameters.holidays(), *found.mutable_holidays());
  copy(parameters.workdays(), *found.mutable_workdays());
  return found;
}

// Dates of the year, ascending. Those that are new are all weekdays, or all weekend days: genesis takes any.
Result<void> check_dates(const Dates& now, const Dates& after, std::uint32_t year, bool weekdays,
                         const std::string& field) {
  if (!std::ranges::is_sorted(after, std::ranges::less_equal()))
    return error(Code::E_FORMAT, "dates must be in ascending order, without duplicates", field);
  for (const std::string& text : after) {
    const auto day = parse_date(text, field);
    if (!day) return day.error();
    if (format_date(*day) != text || !is_of_year(static_cast<std::uint32_t>(*day), year))
      return error(Code::E_FORMAT, UserMessage("{} is not a date in {}", text, year), field);
    if (WorkCalendar().is_working_day(*day) != weekdays && std::ranges::count(now, text) == 0)
      return error(Code::E_FORMAT,
                   weekdays ? UserMessage("{} falls on a weekend and is already a day off", text)
                            : UserMessage("{} is already a working day", text),
                   field);
  }
  return {};
}

// What has passed, and so each deadline that has, stays as it was.
Result<void> check_coming(const Dates& before, const Dates& after, const std::string& today) {
  std::set<std::string> changed;
  std::ranges::set_symmetric_difference(before, after, std::inserter(changed, changed.end()));
  if (changed.empty() || *changed.begin() > today) return {};
  return error(Code::E_TIME, UserMessage("only future dates can be changed, not {}", *changed.begin()),
               "calendar.after");
}

void replace_year(Days& days, std::uint32_t year, const Dates& dates) {
  std::set<std::uint32_t> all;
  std::ranges::copy_if(days, std::inserter(all, all.end()),
                       [year](std::uint32_t day) { return !is_of_year(day, year); });
  for (const std::string& text : dates) all.insert(static_cast<std::uint32_t>(parse_date(text).value()));
  days.Assign(all.begin(), all.end());
}

// Parameters that a decision changes, with their largest values. Others stay as they were founded: who checks
// receipts, and nodes before they execute anything, have them from genesis.
struct Changeable {
  std::string_view name;
  std::int64_t max;
  std::int64_t min = 0;
};
constexpr Changeable kChangeable[] = {
    {"notice_working_days", 250},
    {"key_recovery_delay_ms", 90 * kDayMs},
    {"veto_window_ms", 14 * kDayMs},  // shorter than a decision stays open
    {"activation_lead_ms", 90 * kDayMs},
    {"stop_max_ms", 7 * kDayMs},
    {"two_finance_above_minor", kAmountMax},
};

constexpr Changeable kOutageBounds[] = {{"outage_after_ms", 7 * kDayMs, 10'000}};

// The registrar's clocks, and how long titles last.
constexpr Changeable kTitleTerms[] = {
    {"accept_working_days", 250}, {"examine_working_days", 250}, {"answer_working_days", 250},
    {"title_days_max", 36'525},   {"renewal_days", 3'650},
};
bool is_of_titles(std::string_view name) {
  return std::ranges::find(kTitleTerms, name, &Changeable::name) != std::end(kTitleTerms);
}

constexpr Changeable kTermBounds[] = {
    {"risk_required", 1},
    {"compliance_required", 1},
    {"operation_required", 1},
    {"operation_years_max", 10, 1},
    {"operation_margin_percent_max", 100},
    {"operation_tolerance_percent", 100},
    {"erasure_working_days", 250, 1},
    {"clearing_working_days", 30, 1},
    {"dispute_reply_working_days", 250, 1},
    {"dispute_ruling_working_days", 250, 1},
    {"assessor_years_max", 10, 1},  // the rotation check reads one filing per year
    {"export_contract_persons", 1'000'000'000, 1},
    {"export_assessment_persons", 1'000'000'000, 1},
    {"export_assessment_sensitive_persons", 1'000'000'000, 1},
    {"credential_days_max", 3'653, 1},
    {"cdo_days_max", 3'653, 1},
    {"conformity_days_max", 3'653, 1},
    {"quality_days_max", 3'653, 1},
    {"compliance_days_max", 3'653, 1},
    {"valuation_days_max", 3'653, 1},
    {"deidentification_days_max", 3'653, 1},
    {"basis_days_max", 3'653, 1},
    {"risk_days_max", 3'653, 1},
    {"export_days_max", 3'653, 1},
    {"catalogue_review_working_days", 250, 1},
    {"share_unconditional_working_days", 250, 1},
    {"share_conditional_working_days", 250, 1},
    {"share_extension_working_days", 250, 1},
    {"share_provision_working_days", 250, 1},
    {"share_correction_working_days", 250, 1},
};
bool is_term(const Execution& execution, std::string_view name) {
  return execution.rules().has(Feature::kTerms) &&
         std::ranges::find(kTermBounds, name, &Changeable::name) != std::end(kTermBounds);
}

std::span<const Changeable> bounds_for(const Execution& execution, std::string_view name) {
  if (is_term(execution, name)) return kTermBounds;
  if (is_of_titles(name)) return kTitleTerms;
  if (execution.rules().has(Feature::kOutageGrace) && name == kOutageBounds[0].name) return kOutageBounds;
  return kChangeable;
}

UserMessage why_not_changed(const std::string& name) {
  const auto* field = proto::Parameters::descriptor()->FindFieldByName(name);
  if (field == nullptr || name == kOutageBounds[0].name) return UserMessage("unknown parameter \"{}\"", name);
  if (field->is_repeated()) return UserMessage("{} can be changed only by a calendar proposal", name);
  return UserMessage("{} is fixed at genesis and cannot be changed", name);
}

std::int64_t value_of(const google::protobuf::Message& parameters, const std::string& name) {
  const auto& field = must(parameters.GetDescriptor()->FindFieldByName(name));
  const auto& reflection = *parameters.GetReflection();
  using Field = google::protobuf::FieldDescriptor;
  if (field.cpp_type() == Field::CPPTYPE_BOOL) return reflection.GetBool(parameters, &field) ? 1 : 0;
  if (field.cpp_type() == Field::CPPTYPE_UINT32) return reflection.GetUInt32(parameters, &field);
  if (field.cpp_type() == Field::CPPTYPE_INT64) return reflection.GetInt64(parameters, &field);
  return static_cast<std::int64_t>(reflection.GetUInt64(parameters, &field));
}

void set_value(google::protobuf::Message& parameters, const std::string& name, std::int64_t value) {
  const auto& field = must(parameters.GetDescriptor()->FindFieldByName(name));
  const auto& reflection = *parameters.GetReflection();
  using Field = google::protobuf::FieldDescriptor;
  if (field.cpp_type() == Field::CPPTYPE_BOOL) {
    reflection.SetBool(&parameters, &field, value != 0);
  } else if (field.cpp_type() == Field::CPPTYPE_UINT32) {
    reflection.SetUInt32(&parameters, &field, static_cast<std::uint32_t>(value));
  } else if (field.cpp_type() == Field::CPPTYPE_INT64) {
    reflection.SetInt64(&parameters, &field, value);
  } else {
    reflection.SetUInt64(&parameters, &field, static_cast<std::uint64_t>(value));
  }
}

std::int64_t current_value(Execution& execution, const std::string& name) {
  if (name == kOutageBounds[0].name)
    return static_cast<std::int64_t>(outage_gap_ms(parameters_now(execution)));
  if (is_term(execution, name)) return value_of(chain_terms(execution), name);
  if (is_of_titles(name)) return value_of(title_terms(execution), name);
  return value_of(parameters_now(execution), name);
}

void change_term(Execution& execution, const proto::ParameterChange& change) {
  proto::Terms terms = chain_terms(execution);
  set_value(terms, change.parameter(), change.after());
  // A switch starts at the block's time, which can be later than the end of the veto window.
  if (const std::string since = change.parameter() + "_since_s";
      proto::Terms::descriptor()->FindFieldByName(since) != nullptr)
    set_value(terms, since, change.after() == 0 ? 0 : static_cast<Seconds>(execution.chain().time_ms / 1000));
  write_terms(execution, terms);
}

}  // namespace

Result<void> check_calendar(Execution& execution, const proto::CalendarChange& change) {
  const proto::WorkingYear& after = change.after();
  const proto::Parameters parameters = parameters_now(execution);
  const proto::WorkingYear now = working_year(parameters, change.year());
  if (auto good =
          check_dates(now.holidays(), after.holidays(), change.year(), true, "calendar.after.holidays");
      !good)
    return good;
  if (auto good =
          check_dates(now.workdays(), after.workdays(), change.year(), false, "calendar.after.workdays");
      !good)
    return good;
  if (serialise_canonical(now) != serialise_canonical(change.before()))
    return error(Code::E_CONFLICT, "the calendar has changed since the proposal was made; propose it again",
                 "calendar.before");
  if (serialise_canonical(now) == serialise_canonical(after))
    return error(Code::E_DUPLICATE, "nothing would change", "calendar.after");
  // Of the block: the decision may count late.
  const std::string today = format_date(day_of(static_cast<Seconds>(execution.chain().time_ms / 1000)));
  if (auto good = check_coming(now.holidays(), after.holidays(), today); !good) return good;
  if (auto good = check_coming(now.workdays(), after.workdays(), today); !good) return good;
  const int days = parameters.holidays_size() + parameters.workdays_size() + after.holidays_size() +
                   after.workdays_size() - now.holidays_size() - now.workdays_size();
  if (days <= kDaysMax) return {};
  return error(Code::E_LIMIT, UserMessage("the calendar can list at most 4,000 days, not {}", days),
               "calendar.after");
}

void change_calendar(Execution& execution, const proto::CalendarChange& change) {
  proto::Parameters parameters = parameters_now(execution);
  replace_year(*parameters.mutable_holidays(), change.year(), change.after().holidays());
  replace_year(*parameters.mutable_workdays(), change.year(), change.after().workdays());
  write(execution, parameters);
}

Result<void> check_parameter(Execution& execution, const proto::ParameterChange& change) {
  const std::string_view name = change.parameter();
  const std::span<const Changeable> rows = bounds_for(execution, name);
  const auto changeable = std::ranges::find(rows, name, &Changeable::name);
  if (changeable == rows.end())
    return error(Code::E_FORMAT, why_not_changed(change.parameter()), "parameter.parameter");
  if (change.after() < changeable->min || change.after() > changeable->max)
    return error(
        Code::E_FORMAT,
        UserMessage("the value must be {} to {}, not {}", changeable->min, changeable->max, change.after()),
        "parameter.after");
  const std::int64_t now = current_value(execution, change.parameter());
  if (now != change.before())
    return error(Code::E_CONFLICT,
                 UserMessage("the current value is {}, but the proposal expects {}; propose it again", now,
                             change.before()),
                 "parameter.before");
  if (now == change.after()) return error(Code::E_DUPLICATE, "nothing would change", "parameter.after");
  return {};
}

void change_parameter(Execution& execution, const proto::ParameterChange& change) {
  if (is_term(execution, change.parameter())) return change_term(execution, change);
  if (is_of_titles(change.parameter())) {
    proto::TitleTerms terms = title_terms(execution);
    set_value(terms, change.parameter(), change.after());
    execution.change(config_key("title_terms"), kEffectTitleTerms, terms, terms);
    return;
  }
  proto::Parameters parameters = parameters_now(execution);
  set_value(parameters, change.parameter(), change.after());
  write(execution, parameters);
}

}  // namespace circula::ledger
