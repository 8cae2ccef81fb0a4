#include "ledger/pledges/encumbrance.h"

#include <fmt/core.h>

#include "crypto/try.h"
#include "ledger/assets/rights.h"
#include "ledger/pledges/pledge.h"

namespace circula::ledger {
namespace {

Veto encumbered_by(const proto::PledgedShare& share) {
  return {error(Code::E_ENCUMBERED,
                fmt::format("{} has pledged {} ppm of right {}; the lender {} must release {} first",
                            share.holder(), share.ppm(), right_letter(share.right()), share.lender(),
                            object_text(ObjectKind::kPledge, short_id(share.pledge()))))};
}

// The pledges, of any right, whose holders have a share of `right`.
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

constexpr Action kDisposalActions[] = {Action::kDispose};
constexpr Action kDeregistrationActions[] = {Action::kDeregister};
constexpr Action kRetirementActions[] = {Action::kRetire};
constexpr Guard kEncumbranceGuards[] = {{kDisposalActions, pledged_shares_guard},
                                        {kDeregistrationActions, pledged_title_guard},
                                        {kRetirementActions, pledged_product_guard}};

}  // namespace

const Family kEncumbranceFamily = {"encumbrance", {}, {}, {}, {}, kEncumbranceGuards};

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
  }
  return {};
}

}  // namespace circula::ledger
