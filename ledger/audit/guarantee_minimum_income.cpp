// G4: an agreement's guarantee pays at most its amount, and at most once per period.
#include <fmt/core.h>

#include <algorithm>

#include "ledger/agreements/income.h"
#include "ledger/agreements/period_close.h"
#include "ledger/audit/guarantee_checks.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

// "<id>/<version>" of agreement/<id>/<version>, terms/<id>/<version> and the subjects below them.
std::string agreement_version_in(const SubjectKey& key) {
  return id_in_key(key) + "/" + id_in_key(std::string_view(key).substr(key.find('/') + 1));
}

std::int64_t period_number(std::int64_t time_s, proto::GuaranteePeriod period) {
  const CivilDate date = civil_date(day_of(time_s));
  if (period == proto::GUARANTEE_PERIOD_YEAR) return date.year;
  const std::int64_t month = std::int64_t{date.year} * 12 + date.month - 1;
  return period == proto::GUARANTEE_PERIOD_QUARTER ? month / 3 : month;
}

std::map<std::string, std::int64_t> top_ups_received(const CheckedEntry& entry) {
  std::map<std::string, std::int64_t> received_minor;
  entry.each<proto::IncomeBooked>(kEffectIncomeBooked, [&](const auto& key, const auto& booked) {
    for (const proto::IncomeLine& line : booked.lines()) {
      if (line.kind() == proto::INCOME_KIND_TOP_UP && line.amount_minor() > 0)
        received_minor[id_in_key(key)] += line.amount_minor();
    }
  });
  return received_minor;
}

}  // namespace

void MinimumIncomeCheck::check(const CheckedEntry& entry, const GuaranteeFacts&, const ViolationSink& sink) {
  entry.each<proto::AgreementVersionRegistered>(
      effect_number::kAgreementTerms, [&](const auto& key, const auto& registered) {
        for (const proto::Guarantee& guarantee : registered.terms().guarantees())
          versions_[agreement_version_in(key)].amounts_minor[guarantee.party()] += guarantee.amount_minor();
      });
  entry.each<proto::GuaranteePeriodState>(effect_number::kGuaranteePeriod,
                                          [&](const auto& key, const auto& stated) {
                                            versions_[agreement_version_in(key)].period = stated.period();
                                          });
  entry.each<proto::AgreementPeriodClosed>(kEffectPeriodClosed, [&](const auto& key, const auto& closed) {
    const auto received_minor = top_ups_received(entry);
    if (received_minor.empty()) return;
    Guaranteed& guaranteed = versions_[id_in_key(key) + "/" + std::to_string(closed.version())];
    for (const auto& [party, amount_minor] : received_minor) {
      if (amount_minor > value_or_empty(guaranteed.amounts_minor, party))
        sink.add("overpaid",
                 fmt::format("a top-up under {} paid {} more than the guaranteed amount", key, party));
    }
    const std::int64_t first = period_number(closed.from_s(), guaranteed.period);
    const std::int64_t last = period_number(closed.to_s() - 1, guaranteed.period);
    // Under older rules, honest parties could close from the 15th to the 15th, so sharing a month proves nothing.
    const bool repeated = entry.is_legacy() ? first == last && guaranteed.paid.contains({first, last})
                                            : std::ranges::any_of(guaranteed.paid, [&](const auto& paid) {
                                                return paid.first <= last && first <= paid.second;
                                              });
    if (repeated)
      sink.add("repeated", fmt::format("the guarantees of {} paid again for the period that includes {}", key,
                                       day_key(closed.from_s())));
    guaranteed.paid.emplace(first, last);
  });
}

}  // namespace circula::ledger
