#include "cli/proofs/operation_report.h"

#include "cli/display/subject_words.h"
#include "crypto/try.h"
#include "ledger/operations/operation.h"
#include "ledger/operations/operation_year.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/apportion.h"

namespace circula::cli {
namespace {

struct OperationProofs {
  OperationReport& report;
  const ProveSubject& prove;

  Result<const ledger::BundleFacts*> facts(const ledger::SubjectKey& key,
                                           const ledger::BundleQuestion& question = ledger::AskState{}) {
    CIRCULA_TRY(const auto* verdict, prove(key, question));
    report.proven_ms = std::min(report.proven_ms, verdict->bundle->block.entry.time_ms);
    if (verdict->facts->value) report.names.add_proven(key, verdict->facts->value->fields);
    return &*verdict->facts;
  }

  // Returns false if the subject is absent.
  Result<bool> read(const ledger::SubjectKey& key, google::protobuf::Message& state) {
    CIRCULA_TRY(const auto* proven, facts(key));
    return proven->value && state.ParseFromString(proven->value->fields);
  }

  static Result<ledger::ShortId> listed_id(const std::string& bytes) {
    if (bytes.size() == ledger::ShortId::kSize) return ledger::short_id(bytes);
    return error(Code::E_PROOF, "the id must be 16 bytes");
  }

  Result<void> add_titles() {
    for (const auto& resource : report.operation.resources()) {
      CIRCULA_TRY(const auto id, listed_id(resource.asset()));
      CIRCULA_TRY(facts(ledger::asset_key(id)));
      report.resources.push_back(ledger::object_text(ledger::ObjectKind::kAsset, id));
    }
    for (const std::string& product : report.operation.products()) {
      CIRCULA_TRY(const auto id, listed_id(product));
      CIRCULA_TRY(const auto* proven,
                  facts(ledger::operated_key(id), ledger::AskBefore{ledger::ledger_ms(report.year.to)}));
      if (proven->answer.empty()) break;  // this product and the following ones are newer than the year
      CIRCULA_TRY(const auto effect, ledger::decode_effect(proven->answer.back().effect));
      ledger::proto::OperatedState operated;
      (void)operated.ParseFromString(effect.fields);
      CIRCULA_TRY(facts(ledger::product_key(id)));
      report.products.emplace_back(ledger::object_text(ledger::ObjectKind::kProduct, id),
                                   std::move(operated));
    }
    return {};
  }
};

Error incomplete_operation_report() {
  return error(Code::E_PROOF, "the proofs do not form an operation's report; ask for the original file");
}

}  // namespace

std::string OperationReport::last_day() const {
  return ledger::day_key(operation.ended_at_s() != 0 ? operation.ended_at_s() : operation.to_s() - 1);
}

std::vector<OperationFigure> OperationReport::figures() const {
  std::vector<OperationFigure> all{{"settled", totals.settled_minor()},
                                   {"refunded", totals.refunded_minor()},
                                   {"income", totals.settled_minor() - totals.refunded_minor()}};
  if (!totals.has_revenue_cap()) return all;
  const auto& cap = totals.revenue_cap();
  const auto& costs = cap.costs();
  const std::int64_t excess = ledger::revenue_excess(totals);
  all.insert(all.end(), {{"cost", costs.cost_minor()},
                         {"subsidies", costs.subsidies_minor()},
                         {"profit_rate", costs.bond_yield_ppm() + costs.margin_ppm(), true},
                         {"profit", cap.profit_minor()},
                         {"tax", costs.tax_minor()},
                         {"deduction", costs.deduction_minor()},
                         {"revenue_cap", cap.cap_minor()},
                         {excess > 0 ? "excess" : "shortfall", std::abs(excess)}});
  // In hundredths of a percent, and only below 1,000 times the cap.
  if (const ledger::Wide distance = std::abs(excess); distance < ledger::Wide{cap.cap_minor()} * 1'000)
    all.push_back({"deviation", ledger::round_nearest(distance * 10'000, cap.cap_minor()) * 100, true});
  all.push_back({"tolerance", cap.tolerance_ppm(), true});
  return all;
}

std::string OperationReport::figure_text(const OperationFigure& figure) const {
  return figure.is_ppm ? share_text(static_cast<std::uint64_t>(figure.value))
                       : ledger::amount_text(figure.value, operation.currency());
}

std::string_view OperationReport::conclusion() const {
  if (is_provisional()) return "provisional";
  if (!totals.has_revenue_cap()) return "no_revenue_cap";
  return ledger::is_beyond_tolerance(totals) ? "beyond_tolerance" : "within_tolerance";
}

Result<OperationReport> compute_operation_report(const ledger::ShortId& id, const ledger::Period& year,
                                                 const ProveSubject& prove) {
  OperationReport report{ledger::object_text(ledger::ObjectKind::kOperation, id), year};
  OperationProofs proofs{report, prove};
  CIRCULA_TRY(proofs.read(ledger::operation_year_key(id, ledger::year_key(year.from)), report.totals));
  CIRCULA_TRY(const bool exists, proofs.read(ledger::operation_key(id), report.operation));
  if (!exists) return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", report.id));
  CIRCULA_TRY(proofs.facts(ledger::org_key(report.operation.department())));
  CIRCULA_TRY(proofs.facts(ledger::org_key(report.operation.operator_())));
  CIRCULA_TRY(proofs.add_titles());
  return report;
}

Result<OperationReport> operation_report_from(std::span<const ledger::BundleVerdict* const> bundles) {
  const std::string first = bundles.empty() ? "" : bundles.front()->bundle->subject;
  const auto id =
      crypto::fixed_from_hex<ledger::ShortId>(first.substr(first.find('/') + 1, 2 * ledger::ShortId::kSize));
  const auto year = ledger::parse_period(first.substr(first.rfind('/') + 1));
  if (!id || !year || year->from <= 0) return incomplete_operation_report();
  const ProveSubject next =
      [&](const ledger::SubjectKey& key,
          const ledger::BundleQuestion& question) -> Result<const ledger::BundleVerdict*> {
    if (bundles.empty() || bundles.front()->bundle->subject != key ||
        !(bundles.front()->bundle->question == question))
      return incomplete_operation_report();
    const ledger::BundleVerdict* verdict = bundles.front();
    bundles = bundles.subspan(1);
    return verdict;
  };
  auto report = compute_operation_report(*id, *year, next);
  if (!report || !bundles.empty()) return incomplete_operation_report();
  return report;
}

}  // namespace circula::cli
