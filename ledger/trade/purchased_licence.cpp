#include "ledger/trade/purchased_licence.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/milestone.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kLicenceEndReasonMax = 200;

proto::Purchase purchase_of(const proto::LicenceState& licence) {
  proto::Purchase purchase;
  purchase.set_contract(licence.contract());
  purchase.set_product(licence.product());
  purchase.set_product_version(licence.product_version());
  purchase.set_to_s(licence.terms().to_s());
  return purchase;
}

// The buyer's index, without this licence and without expired ones.
proto::PurchasesState other_purchases(Execution& execution, const proto::LicenceState& licence) {
  proto::PurchasesState kept;
  const auto stored = execution.read<proto::PurchasesState>(purchases_key(licence.licensee()));
  if (!stored) return kept;
  for (const proto::Purchase& purchase : stored->purchases()) {
    if (purchase.contract() != licence.contract() && execution.time_s() < purchase.to_s())
      *kept.add_purchases() = purchase;
  }
  return kept;
}

// Delivery alone is not enough: the buyer could register its product, then reject the delivery. Refunds are ignored,
// because they need no signature from the buyer.
bool has_paid_milestone(Execution& execution, const std::string& id) {
  const auto contract = must(live_contract(execution, id, {}));
  return std::ranges::any_of(contract.state.milestones(), [&](const proto::MilestoneState& milestone) {
    return milestone.status() == proto::CONTRACT_STATUS_SETTLED ||
           (contract.is_free() && milestone.status() == proto::CONTRACT_STATUS_CLOSED);
  });
}

std::optional<Veto> purchase_guard(Execution& execution, const Target& target) {
  if (!purchased_terms(execution, target).empty()) return std::nullopt;
  return Veto{
      error(Code::E_INPUT_BASIS,
            UserMessage("{} has no licence to derive from version {} of the input; a purchased licence must "
                        "be paid for, and an older one may need `circula submit licence claim`",
                        target.oid, target.version))};
}

Result<void> end_by_agreement(Execution& execution, const proto::LicenceEnd& body) {
  const std::string field = "end.contract";
  if (body.reason().empty()) return error(Code::E_FORMAT, "a reason is required", "end.reason");
  CIRCULA_TRY(check_text(execution.rules().number(), body.reason(), kLicenceEndReasonMax, "end.reason"));
  CIRCULA_TRY(const auto licence, execution.find_object<proto::LicenceState>(body.contract(), field));
  CIRCULA_TRY(execution.require(licence.licensee(), kExecutive, field));
  CIRCULA_TRY(execution.require(licence.licensor(), kExecutive, field));
  CIRCULA_TRY(const auto contract, live_contract(execution, body.contract(), field));
  CIRCULA_TRY(check_not_over(execution, contract.id, field));
  if (!std::ranges::all_of(contract.state.milestones(), has_ended))
    return error(Code::E_STATE, "the contract has open milestones; settle or terminate them first", field);
  CIRCULA_TRY(permit_on_contract(execution, Action::kTerminate, contract.id, field));
  end_purchased_licence(execution, contract.id);
  return {};
}

Result<void> claim_purchase(Execution& execution, const proto::LicenceClaim& body) {
  const std::string field = "claim.contract";
  CIRCULA_TRY(const auto licence, execution.find_object<proto::LicenceState>(body.contract(), field));
  CIRCULA_TRY(execution.require(licence.licensee(), kExecutive, field));
  CIRCULA_TRY(check_not_over(execution, short_id(body.contract()), field));
  if (!has_act(licence.terms(), proto::LICENCE_ACT_DERIVE))
    return error(Code::E_SCOPE_EXCEEDS, "the licence does not permit derivation; buy one with the act derive",
                 field);
  index_purchase(execution, licence);
  return {};
}

Result<void> apply_purchased_licence(Execution& execution, const proto::PurchasedLicence& body) {
  switch (body.op_case()) {
    case proto::PurchasedLicence::kEnd:
      return end_by_agreement(execution, body.end());
    case proto::PurchasedLicence::kClaim:
      return claim_purchase(execution, body.claim());
    case proto::PurchasedLicence::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

constexpr RecordType kPurchaseRecords[] = {
    record_type<proto::PurchasedLicence, apply_purchased_licence>(12, 2, "LICENCE")};
constexpr EffectType kPurchaseEffects[] = {
    effect_type<proto::PurchaseAdded>(kEffectPurchaseAdded, "purchase added"),
    effect_type<proto::PurchaseEnded>(kEffectPurchaseEnded, "purchase ended"),
};
constexpr SubjectFields kPurchaseSubjects[] = {
    subject_fields<proto::PurchasesState>(SubjectKind::kPurchases, "purchases/", nothing_at_stake)};
constexpr Action kPurchaseActions[] = {Action::kUsePurchase};
constexpr Guard kPurchaseGuards[] = {{kPurchaseActions, purchase_guard}};

}  // namespace

const Family kPurchasedLicenceFamily = {"purchases", kPurchaseRecords, kPurchaseEffects, kPurchaseSubjects,
                                        {},          kPurchaseGuards};

void end_purchased_licence(Execution& execution, const ShortId& contract) {
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(contract));
  terminate_licence(execution, contract);
  if (!has_act(licence.terms(), proto::LICENCE_ACT_DERIVE)) return;
  proto::PurchaseEnded effect;
  *effect.mutable_purchase() = purchase_of(licence);
  execution.change(purchases_key(licence.licensee()), kEffectPurchaseEnded, effect,
                   other_purchases(execution, licence));
}

void index_purchase(Execution& execution, const proto::LicenceState& licence) {
  if (!execution.rules().has(Feature::kPurchasedLicences) ||
      !has_act(licence.terms(), proto::LICENCE_ACT_DERIVE))
    return;
  proto::PurchasesState state = other_purchases(execution, licence);
  if (state.purchases_size() == kPurchasesMax) state.mutable_purchases()->DeleteSubrange(0, 1);
  proto::PurchaseAdded effect;
  *effect.mutable_purchase() = purchase_of(licence);
  *state.add_purchases() = effect.purchase();
  execution.change(purchases_key(licence.licensee()), kEffectPurchaseAdded, effect, state);
}

std::vector<proto::LicenceTerms> purchased_terms(Execution& execution, const Target& target) {
  std::vector<proto::LicenceTerms> found;
  if (target.version == 0) return found;  // contracts license only products
  const auto index = execution.read<proto::PurchasesState>(purchases_key(target.oid));
  if (!index) return found;
  for (const proto::Purchase& purchase : index->purchases()) {
    if (purchase.product() != target.id.text() || purchase.product_version() != target.version ||
        purchase.to_s() <= execution.time_s())
      continue;
    const auto licence = execution.read<proto::LicenceState>(licence_key(short_id(purchase.contract())));
    if (licence && licence->status() == proto::LICENCE_STATUS_ACTIVE &&
        has_paid_milestone(execution, purchase.contract()))
      found.push_back(licence->terms());
  }
  return found;
}

}  // namespace circula::ledger
