#include "ledger/agreements/later_holders.h"

#include <fmt/core.h>
#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/pledged_shares.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title_request.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

Result<void> require_freezing_regulators(Execution& execution, const ShortId& title,
                                         const std::string& field) {
  for (const StandingOrder& order : standing_orders(execution, Target::title(title))) {
    const auto signer = std::ranges::find_if(execution.signers(), [&](const Signer& one) {
      return can_lift_freeze(execution, one.oid, order.regulator);
    });
    const std::string& regulator = signer == execution.signers().end() ? order.regulator : signer->oid;
    CIRCULA_TRY(execution.require(regulator, kExecutive, field, Code::E_FROZEN));
  }
  return {};
}

}  // namespace

bool is_imposed_by_regulator(Execution& execution, const ShortId& title) {
  if (!execution.rules().has(Feature::kProtectedHolders)) return false;
  const std::vector<StandingOrder> orders = standing_orders(execution, Target::title(title));
  return !orders.empty() && std::ranges::any_of(execution.signers(), [&](const Signer& signer) {
    const auto can_lift = [&](const StandingOrder& order) {
      return can_lift_freeze(execution, signer.oid, order.regulator);
    };
    return usage(signer.usage) == kOfficer && execution.has_signed(signer.oid, kCdo) &&
           std::ranges::all_of(orders, can_lift);
  });
}

Result<void> require_later_holders(Execution& execution, const Registered& title, const std::string& field) {
  if (!execution.rules().has(Feature::kProtectedHolders)) return {};
  CIRCULA_TRY(require_freezing_regulators(execution, title.id(), field));
  CIRCULA_TRY(require_signers_lenders(execution, title.id(), field));
  return require_signers_transferees(execution, title, field);
}

std::optional<Veto> newer_agreement_guard(Execution& execution, const Target& target) {
  if (target.right != 'O' || execution.created_at_ms() == 0) return std::nullopt;
  // The other holders could schedule versions without a smaller holder, and thus lock its shares.
  const proto::RightState table = right_table(execution, target.id, proto::RIGHT_KIND_OPERATION);
  if (held_ppm(table, target.oid) < kHolderQuorumPpm - 1) return std::nullopt;
  const LedgerAgreements agreements(execution);
  const auto id = agreements.governing(product_name(target.id));
  if (!id) return std::nullopt;
  const std::int64_t from_s = agreements.state(agreement_name(*id))->versions().rbegin()->from_s();
  if (ledger_ms(from_s) <= execution.created_at_ms()) return std::nullopt;
  return Veto{error(Code::E_EFFECTIVE, fmt::format("the revenue agreement has a version that starts at {}; "
                                                   "review it, and create a new draft after that time",
                                                   format_time(from_s)))};
}

}  // namespace circula::ledger
