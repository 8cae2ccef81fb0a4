#include "ledger/assets/pledged_shares.h"

#include "crypto/try.h"
#include "ledger/assets/frozen_consent.h"
#include "ledger/assets/rights.h"

namespace circula::ledger {

std::vector<proto::PledgedShare> pledges_by_holders_of(Execution& execution, const ShortId& title,
                                                       proto::RightKind right) {
  const proto::PledgedState listed = open_pledges(execution, title);
  if (listed.pledges().empty()) return {};
  const proto::RightState table = right_table(execution, title, right);
  std::vector<proto::PledgedShare> found;
  for (const proto::PledgedShare& share : listed.pledges()) {
    if (held_ppm(table, share.holder()) > 0) found.push_back(share);
  }
  return found;
}

proto::PledgedState open_pledges(Execution& execution, const ShortId& title) {
  if (!execution.rules().has(Feature::kPledges)) return {};
  return execution.read<proto::PledgedState>(pledged_key(title)).value_or(proto::PledgedState());
}

std::uint32_t pledged_ppm(Execution& execution, const ShortId& title, proto::RightKind right,
                          const std::string& holder) {
  const proto::PledgedState listed = open_pledges(execution, title);
  std::uint32_t ppm = 0;
  for (const proto::PledgedShare& share : listed.pledges()) {
    if (share.holder() == holder && share.right() == right) ppm += share.ppm();
  }
  return ppm;
}

Result<void> require_pledge_lenders(Execution& execution, const ShortId& title, proto::RightKind right,
                                    std::string_view field) {
  for (const proto::PledgedShare& share : pledges_by_holders_of(execution, title, right)) {
    CIRCULA_TRY(execution.require(share.lender(), kExecutive, field, Code::E_ENCUMBERED));
    CIRCULA_TRY(require_creditors_regulators(execution, share.lender(), field));
  }
  return {};
}

Result<void> require_signers_lenders(Execution& execution, const ShortId& title, std::string_view field) {
  const proto::PledgedState listed = open_pledges(execution, title);
  for (const proto::PledgedShare& share : listed.pledges()) {
    if (!execution.has_signed(share.holder(), kExecutive)) continue;
    CIRCULA_TRY(execution.require(share.lender(), kExecutive, field, Code::E_ENCUMBERED));
    CIRCULA_TRY(require_creditors_regulators(execution, share.lender(), field));
  }
  return {};
}

}  // namespace circula::ledger
