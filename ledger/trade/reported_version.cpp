#include "ledger/trade/reported_version.h"

#include "crypto/try.h"
#include "ledger/agreements/asked_royalties.h"
#include "ledger/assets/product_lineage.h"
#include "ledger/trade/operated_deals.h"

namespace circula::ledger {
namespace {

constexpr EffectType kReportedVersionEffects[] = {
    effect_type<proto::ReportedVersionState>(kEffectVersionReported, "version pinned")};
constexpr SubjectFields kReportedVersionSubjects[] = {subject_fields<proto::ReportedVersionState>(
    SubjectKind::kReportedVersion, "reported_version/", nothing_at_stake)};

}  // namespace

const Family kReportedVersionFamily = {
    "reported version", {}, kReportedVersionEffects, kReportedVersionSubjects, {}};

Result<void> pin_reported_version(Execution& execution, const proto::ContractReport& report) {
  if (!execution.rules().has(Feature::kCheckedReports)) return {};
  const ShortId id = short_id(report.product());
  const auto product = execution.read<proto::ProductState>(product_key(id));
  CIRCULA_TRY(execution.permit(
      Action::kProvide,
      Target::at_version(id, product ? product->versions() : 0).provided(report.seller(), report.buyer()),
      "report.product"));
  if (!product) return check_clean_lineage(execution, Target::title(id), "report.product");
  CIRCULA_TRY(check_operated_report(execution, report));
  CIRCULA_TRY(check_ancestors(execution, Action::kSell, id, product->versions(), "report.product"));
  CIRCULA_TRY(
      check_royalties_at(execution, id, product->versions(), report.signed_at_s(), "report.agreement"));
  proto::ReportedVersionState pinned;
  pinned.set_product_version(product->versions());
  execution.change(reported_version_key(execution.new_id()), kEffectVersionReported, pinned, pinned);
  return {};
}

Target reported_target(Execution& execution, const ShortId& id, const proto::ContractState& contract) {
  const ShortId product = short_id(contract.product());
  const auto pinned = execution.rules().has(Feature::kCheckedReports)
                          ? execution.read<proto::ReportedVersionState>(reported_version_key(id))
                          : std::nullopt;
  return pinned ? Target::at_version(product, pinned->product_version()) : Target::newest(product);
}

Result<void> permit_reported_settlement(Execution& execution, const ShortId& id,
                                        const proto::ContractState& contract, std::int64_t accepted_at_s,
                                        const std::string& field) {
  const Target sold = reported_target(execution, id, contract);
  CIRCULA_TRY(execution.permit(Action::kSettle, sold, field));
  if (sold.kind != Target::Kind::kVersion || !contract.follows_versions()) return {};
  return check_royalties_at(execution, sold.id, sold.version, accepted_at_s, field);
}

}  // namespace circula::ledger
