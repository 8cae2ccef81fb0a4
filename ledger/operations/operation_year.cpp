#include "ledger/operations/operation_year.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/attestations/parties.h"
#include "ledger/operations/operation.h"
#include "ledger/state/task.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

constexpr std::uint32_t kPpmPerPoint = 10'000;

// The start of a month of the following year.
Seconds following_year_s(std::uint32_t year, std::uint32_t month = 1) {
  return start_of_day(day_number({static_cast<std::int32_t>(year) + 1, month, 1}));
}

Result<void> check_permitted_costs(const proto::PermittedCosts& costs, const proto::Terms& terms) {
  const std::string field = "revenue_cap.costs";
  for (const std::int64_t minor :
       {costs.cost_minor(), costs.subsidies_minor(), costs.tax_minor(), costs.deduction_minor()}) {
    if (minor < 0 || minor > kAmountMax)
      return error(Code::E_AMOUNT, UserMessage("each amount must be 0 to {} minor units", kAmountMax), field);
  }
  if (costs.subsidies_minor() > costs.cost_minor())
    return error(Code::E_AMOUNT, "the subsidies must not exceed the cost", field + ".subsidies_minor");
  if (costs.bond_yield_ppm() > kWholePpm)
    return error(Code::E_RATE, "the bond yield must be at most 1,000,000 ppm", field + ".bond_yield_ppm");
  const std::uint32_t margin_max = terms.operation_margin_percent_max() * kPpmPerPoint;
  if (costs.margin_ppm() <= margin_max) return {};
  return error(Code::E_RATE,
               UserMessage("the margin above the bond yield must be at most {} ppm, not {}", margin_max,
                           costs.margin_ppm()),
               field + ".margin_ppm");
}

Result<proto::RevenueCap> calculate_revenue_cap(Execution& execution,
                                                const proto::OperationRevenueCap& body) {
  const proto::Terms terms = chain_terms(execution);
  const proto::PermittedCosts& costs = body.costs();
  CIRCULA_TRY(check_permitted_costs(costs, terms));
  const std::int64_t net_minor = costs.cost_minor() - costs.subsidies_minor();
  proto::RevenueCap cap;
  cap.set_profit_minor(
      round_nearest(Wide{net_minor} * (costs.bond_yield_ppm() + costs.margin_ppm()), kWholePpm));
  const std::int64_t gross_minor = net_minor + cap.profit_minor() + costs.tax_minor();
  if (gross_minor > kAmountMax || gross_minor < costs.deduction_minor())
    return error(
        Code::E_AMOUNT,
        UserMessage(
            "the revenue cap must be 0 to {} minor units; spread a large deduction over several years",
            kAmountMax),
        "revenue_cap.costs");
  cap.set_cap_minor(gross_minor - costs.deduction_minor());
  cap.set_currency(body.currency());
  *cap.mutable_costs() = costs;
  cap.set_tolerance_ppm(terms.operation_tolerance_percent() * kPpmPerPoint);
  cap.set_regulator(execution.author_oid());
  cap.set_capped_at_s(execution.time_s());
  return cap;
}

bool is_reportable_year(const proto::OperationState& operation, std::uint32_t year, Seconds time_s) {
  return time_s >= following_year_s(year) || !is_operating(operation, time_s);
}

Result<void> check_year_report(Execution& execution, const proto::AttestationState*,
                               proto::AttestationState& report) {
  const proto::AttestationScope& scope = report.scope();
  CIRCULA_TRY(const auto operation,
              execution.find_object<proto::OperationState>(scope.operation_id(), "scope.operation_id"));
  if (report.issuer() != operation.department())
    return error(Code::E_ROLE, UserMessage("this attestation must be issued by {}", operation.department()),
                 "author");
  CIRCULA_TRY(check_operating_year(operation, scope.year(), "scope.year"));
  if (!is_reportable_year(operation, scope.year(), execution.time_s()))
    return error(Code::E_TOO_SOON,
                 UserMessage("the report on {} can be filed only after that year or the operation has ended",
                             scope.year()),
                 "scope.year");
  report.add_readers(operation.operator_());
  return {};
}

Obligor reporting_department(const proto::OperationState& operation) { return operation.department(); }

void year_report_duties(Execution& execution, const proto::OperationState& operation, TaskList& list) {
  constexpr std::uint32_t kApril = 4;
  const OperatingYears years = operating_years(operation);
  for (auto year = years.first; year <= years.last && is_reportable_year(operation, year, execution.time_s());
       ++year) {
    Duty duty{.action = "report_operation",
              .owed_by = operation.department(),
              .occasion = std::to_string(year),
              .due_s = following_year_s(year, kApril)};
    if (following_year_s(year) <= execution.time_s()) duty.since_s = following_year_s(year);
    proto::AttestationScope scope;
    scope.set_operation_id(std::string(list.id().text()));
    scope.set_year(year);
    if (const auto report = attestation_in_force(execution, proto::ATTESTATION_KIND_YEAR_REPORT, scope)) {
      duty.done_s = report->issued_at_s();
      duty.evidence = attested_key(proto::ATTESTATION_KIND_YEAR_REPORT, scope);
    }
    list.duties.push_back(std::move(duty));
  }
}

bool calls_for_new_caps(const proto::OperationYearState& year) {
  return year.has_revenue_cap() && is_beyond_tolerance(year);
}

// Open from the end of the year until the department sets any price cap.
void adjust_caps_task(Execution& execution, const proto::OperationYearState& year, TaskList& list) {
  const proto::OperationState operation = operation_of(execution, year.operation_id());
  const Seconds from_s = std::max(following_year_s(year.year()), year.revenue_cap().capped_at_s());
  if (execution.time_s() < from_s || !is_operating(operation, execution.time_s()) ||
      operation.products().empty())
    return;
  const bool is_adjusted = std::ranges::any_of(operation.products(), [&](const std::string& product) {
    return must(operated_product(execution, short_id(product))).capped_at_s() >= from_s;
  });
  if (!is_adjusted) list.add({.action = "adjust_price_caps", .actors = {operation.department()}});
}

}  // namespace

const AttestationRule kYearReportRule = {.kind = proto::ATTESTATION_KIND_YEAR_REPORT,
                                         .scopes = {kScopeOperation | kScopeYear},
                                         .issuer = Issuer::kCustom,
                                         .on_issue = check_year_report};

Result<void> set_revenue_cap(Execution& execution, const proto::OperationRevenueCap& body) {
  CIRCULA_TRY(const auto cap, calculate_revenue_cap(execution, body));
  CIRCULA_TRY(const auto operation,
              execution.find_object<proto::OperationState>(body.operation_id(), "revenue_cap.operation_id"));
  CIRCULA_TRY(require_operation_regulator(execution, operation));
  CIRCULA_TRY(check_operating_year(operation, body.year(), "revenue_cap.year"));
  if (body.currency() != operation.currency())
    return error(Code::E_CURRENCY,
                 UserMessage("the currency must be {}, as in the operation", operation.currency()),
                 "revenue_cap.currency");
  proto::OperationYearState year = operation_year_of(execution, body.operation_id(), body.year());
  proto::AttestationState supervised;
  supervised.add_clients(operation.department());
  if (year.has_revenue_cap() &&
      !can_overrule(execution, cap.regulator(), year.revenue_cap().regulator(), supervised))
    return error(Code::E_SCOPE,
                 UserMessage("{} set this revenue cap; only that regulator or a superior one can change it",
                             year.revenue_cap().regulator()),
                 "author");
  *year.mutable_revenue_cap() = cap;
  execution.change(operation_year_key(short_id(body.operation_id()), body.year()), kEffectRevenueCap, cap,
                   year);
  return {};
}

std::int64_t revenue_excess(const proto::OperationYearState& year) {
  return year.settled_minor() - year.refunded_minor() - year.revenue_cap().cap_minor();
}

bool is_beyond_tolerance(const proto::OperationYearState& year) {
  const proto::RevenueCap& cap = year.revenue_cap();
  return Wide{std::abs(revenue_excess(year))} * kWholePpm > Wide{cap.cap_minor()} * cap.tolerance_ppm();
}

void operation_year_tasks(TaskList& list) {
  duty_rule<proto::OperationState, reporting_department, year_report_duties>(list);
  task_rule<proto::OperationYearState, calls_for_new_caps, adjust_caps_task>(list);
}

}  // namespace circula::ledger
