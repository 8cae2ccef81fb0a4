#include "ledger/duties/yearly_risk.h"

#include <algorithm>

#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/custody.h"
#include "ledger/assets/rights.h"
#include "ledger/attestations/attestation.h"
#include "ledger/members/terms.h"
#include "ledger/state/task.h"

namespace circula::ledger {
namespace {

Duty yearly_risk_duty(Execution& execution, const SubjectKey& title, const std::string& holder,
                      std::int32_t year) {
  Duty duty{.action = "assess_risk",
            .owed_by = holder,
            .title = shown_key(title),
            .occasion = std::to_string(year),
            .due_s = start_of_day(day_number({year + 1, 1, 1}))};
  const SubjectKey key = attested_key(proto::ATTESTATION_KIND_YEARLY_RISK,
                                      organisation_scope(holder, static_cast<std::uint32_t>(year)));
  // An expired filing still fulfils its year.
  if (const auto filing = execution.read<proto::AttestationState>(key);
      filing && filing->revoked_at_s() == 0) {
    duty.done_s = filing->issued_at_s();
    duty.evidence = key;
  }
  return duty;
}

template <class State>
void add_yearly_risk_duties(Execution& execution, const State& title, TaskList& list) {
  const auto terms = chain_terms(execution);
  if (!terms.risk_required()) return;
  const auto certificate = execution.read<proto::CertificateState>(certificate_key(title.certificate()));
  if (!certificate) return;
  const Seconds last_s = std::min(execution.time_s(), title.valid_to_s() - 1);
  const proto::RightState table = right_table(execution, list.id(), proto::RIGHT_KIND_HOLDING);
  for (const proto::Holder& holder : table.holders()) {
    const Seconds first_s = std::max({terms.risk_required_since_s(), certificate->issued_at_s(),
                                      custody_of(execution, list.id(), holder.oid()).received_at_s()});
    if (first_s > last_s) continue;
    for (auto year = civil_date(day_of(first_s)).year; year <= civil_date(day_of(last_s)).year; ++year) {
      list.duties.push_back(yearly_risk_duty(execution, list.key, holder.oid(), year));
      list.duties.back().since_s = std::max(first_s, start_of_day(day_number({year, 1, 1})));
    }
  }
}

template <class State>
Obligor holders_if_important(const State& state) {
  const bool applies =
      state.status() == proto::ASSET_STATUS_CERTIFIED && Registered({}, state).grade() >= kGradeImportant;
  return applies ? std::string() : Obligor();
}

template <class... States>
void yearly_risk_duties(TaskList& list) {
  (duty_rule<States, holders_if_important<States>, add_yearly_risk_duties<States>>(list), ...);
}

}  // namespace

const Family kYearlyRiskFamily = {
    "yearly_risk", {}, {}, {}, {}, {}, yearly_risk_duties<proto::AssetState, proto::ProductState>};

}  // namespace circula::ledger
