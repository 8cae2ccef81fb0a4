#include "ledger/pledges/encumbrance.h"

#include "ledger/assets/pledged_shares.h"
#include "ledger/assets/rights.h"
#include "ledger/pledges/pledge.h"
#include "ledger/pledges/pledge.pb.h"

namespace circula::ledger {
namespace {

Veto encumbered_by(const proto::PledgedShare& share) {
  return {error(Code::E_ENCUMBERED,
                UserMessage("{} has pledged {} ppm of right {}; the lender {} must release {} first",
                            share.holder(), share.ppm(), right_letter(share.right()), share.lender(),
                            object_text(ObjectKind::kPledge, short_id(share.pledge()))))};
}

std::optional<Veto> pledged_shares_guard(Execution& execution, const Target& target) {
  const proto::PledgedState listed = open_pledges(execution, target.id);
  std::uint64_t needed = target.ppm;
  for (const proto::PledgedShare& share : listed.pledges()) {
    if (share.holder() != target.oid || right_letter(share.right()) != target.right) continue;
    needed += share.ppm();
    if (needed > held_ppm(right_table(execution, target.id, share.right()), target.oid))
      return encumbered_by(share);
  }
  return std::nullopt;
}

std::optional<Veto> pledged_title_guard(Execution& execution, const Target& target) {
  const proto::PledgedState listed = open_pledges(execution, target.id);
  if (listed.pledges().empty()) return std::nullopt;
  return encumbered_by(listed.pledges(0));
}

std::optional<Veto> pledged_product_guard(Execution& execution, const Target& target) {
  const auto pledges = pledges_by_holders_of(execution, target.id, proto::RIGHT_KIND_OPERATION);
  if (pledges.empty()) return std::nullopt;
  return encumbered_by(pledges.front());
}

std::optional<Veto> collateral_expiry_guard(Execution& execution, const Target& target) {
  if (!execution.rules().has(Feature::kLastingCollateral)) return std::nullopt;
  const proto::PledgedState listed = open_pledges(execution, target.id);
  for (const proto::PledgedShare& share : listed.pledges()) {
    const auto pledge = execution.must_read<proto::PledgeState>(pledge_key(short_id(share.pledge())));
    if (execution.time_s() < secured_until(pledge.maturity_s())) return encumbered_by(share);
  }
  return std::nullopt;
}

constexpr Action kExpiryActions[] = {Action::kExpire};
constexpr Action kDisposalActions[] = {Action::kDispose};
constexpr Action kDeregistrationActions[] = {Action::kDeregister};
constexpr Action kRetirementActions[] = {Action::kRetire};
constexpr Guard kEncumbranceGuards[] = {{kDisposalActions, pledged_shares_guard},
                                        {kDeregistrationActions, pledged_title_guard},
                                        {kRetirementActions, pledged_product_guard},
                                        {kExpiryActions, collateral_expiry_guard}};

}  // namespace

const Family kEncumbranceFamily = {"encumbrance", {}, {}, {}, {}, kEncumbranceGuards};

}  // namespace circula::ledger
