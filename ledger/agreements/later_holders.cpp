#include "ledger/agreements/later_holders.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/frozen_consent.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/pledged_shares.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/royalties.h"
#include "ledger/assets/title_request.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

std::optional<Veto> newer_product_veto(Execution& execution, const ShortId& title) {
  const Revision change = last_product_change(execution, title);
  if (!execution.changed_since_draft(change)) return std::nullopt;
  return Veto{error(
      Code::E_CONFLICT,
      UserMessage("the product gained a version or was retired at {}; review it, and create a new draft",
                  format_time(change.changed_s)))};
}

std::optional<Veto> newer_agreement_veto(Execution& execution, const ShortId& title) {
  const LedgerAgreements agreements(execution);
  const auto id = agreements.governing(product_name(title));
  if (!id) return std::nullopt;
  const proto::AgreementState& agreement = must(agreements.state(agreement_name(*id)));
  const std::int64_t from_s = agreement.versions(agreement.versions_size() - 1).from_s();
  if (!execution.changed_since_draft({agreement_key(*id), std::to_string(agreement.versions_size()), from_s}))
    return std::nullopt;
  return Veto{error(Code::E_CONFLICT, UserMessage("the revenue agreement has a version that starts at {}; "
                                                  "review it, and create a new draft after that time",
                                                  format_time(from_s)))};
}

}  // namespace

bool is_imposed_by_regulator(Execution& execution, const ShortId& title) {
  if (!execution.rules().has(Feature::kProtectedHolders)) return false;
  const std::vector<StandingOrder> orders = standing_orders(execution, Target::title(title));
  if (orders.empty()) return false;
  // A freeze can be inherited from an input in another region.
  const RegionAndIndustry place = supervised_place(execution, must(read_registered(execution, title)));
  return std::ranges::any_of(execution.signers(), [&](const Signer& signer) {
    const auto can_lift = [&](const StandingOrder& order) {
      return can_lift_freeze(execution, signer.oid, order.regulator);
    };
    return usage(signer.usage) == kOfficer && execution.has_signed(signer.oid, kCdo) &&
           std::ranges::all_of(orders, can_lift) && has_jurisdiction_in(execution, signer.oid, place);
  });
}

Result<void> require_later_holders(Execution& execution, const Registered& title, const std::string& field) {
  if (!execution.rules().has(Feature::kProtectedHolders)) return {};
  for (const StandingOrder& order : standing_orders(execution, Target::title(title.id()))) {
    CIRCULA_TRY(require_freeze_regulator(execution, order.regulator, field));
  }
  CIRCULA_TRY(require_signers_lenders(execution, title.id(), field));
  return require_signers_transferees(execution, title, field);
}

std::optional<Veto> outdated_draft_guard(Execution& execution, const Target& target) {
  if (target.ppm == 0 || !execution.has_draft()) return std::nullopt;
  const auto product = execution.read<proto::ProductState>(product_key(target.id));
  // The other holders could add versions without a smaller holder, and thus lock its shares. They can retire only once.
  const proto::RightState table = right_table(execution, target.id, proto::RIGHT_KIND_OPERATION);
  // The recipients' shares count, or the seller could complete the sale of a majority after giving away its other shares.
  std::uint32_t ppm = held_ppm(table, target.oid);
  for (const std::string& recipient : target.recipients) ppm += held_ppm(table, recipient);
  const bool signs_versions = ppm >= kHolderQuorumPpm - 1;
  if (product && (signs_versions || product->retired())) {
    if (auto veto = newer_product_veto(execution, target.id)) return veto;
  }
  return signs_versions && target.right == 'O' ? newer_agreement_veto(execution, target.id) : std::nullopt;
}

}  // namespace circula::ledger
