#include "ledger/assets/joint_signatures.h"

#include <algorithm>

#include "ledger/assets/asset.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/members/identity.h"

namespace circula::ledger {
namespace {

// The signatures that add `missing_ppm`: first of the holders that are signing already, then of the largest.
std::vector<Requirement> quorum_shortfall(const Execution& execution, std::vector<proto::Holder> absent,
                                          std::uint64_t missing_ppm, std::span<const Usages> keys) {
  std::ranges::stable_sort(absent, std::greater(), [&](const proto::Holder& holder) {
    return std::pair(execution.has_signed(holder.oid(), kBusiness), holder.ppm());
  });
  std::vector<Requirement> missing;
  std::uint64_t added_ppm = 0;
  for (const proto::Holder& holder : absent) {
    if (added_ppm >= missing_ppm) break;
    added_ppm += holder.ppm();
    for (const Usages usages : keys)
      missing.push_back({holder.oid(), usages, execution.has_signed(holder.oid(), usages)});
  }
  return missing;
}

}  // namespace

Result<void> require_operators(Execution& execution, const std::string& product, std::uint32_t grade,
                               Usages usages, std::string_view field, std::uint64_t quorum_ppm) {
  return require_holders(execution, short_id(product), proto::RIGHT_KIND_OPERATION, grade, usages, field,
                         quorum_ppm);
}

Result<void> require_holders(Execution& execution, const ShortId& subject, proto::RightKind right,
                             std::uint32_t grade, Usages usages, std::string_view field,
                             std::uint64_t quorum_ppm) {
  const auto counts = [&](const std::string& oid) {
    if (grade < kGradeImportant) return execution.has_signed(oid, usages);
    return execution.has_signed(oid, kCdo) && execution.has_signed(oid, kOfficer);
  };
  const proto::RightState table = right_table(execution, subject, right);
  std::uint64_t held = 0;
  for (const proto::Holder& holder : table.holders()) {
    if (!counts(holder.oid())) continue;
    held += holder.ppm();
    execution.note_signed(holder.oid(), usages);
  }
  if (held >= quorum_ppm) return {};
  if (execution.is_dry_run()) {
    std::vector<proto::Holder> absent(table.holders().begin(), table.holders().end());
    std::erase_if(absent, [&](const proto::Holder& holder) { return counts(holder.oid()); });
    const auto keys = grade < kGradeImportant ? std::vector{usages} : std::vector{kCdo, kOfficer};
    execution.set_shortfall(quorum_shortfall(execution, std::move(absent), quorum_ppm - held, keys));
  }
  return error(Code::E_NO_RIGHT,
               UserMessage("the signers hold {} ppm of right {}, but {} ppm are required", held,
                           right_letter(right), quorum_ppm),
               std::string(field));
}

Result<void> require_each(Execution& execution, const std::set<std::string>& oids, Usages usages,
                          std::string_view field, Code code) {
  for (const std::string& oid : oids) {
    if (auto active = active_organisation(execution, oid, field); !active) return active.error();
  }
  for (const std::string& oid : oids) {
    if (auto signed_by = execution.require(oid, usages, field, code); !signed_by) return signed_by;
  }
  return {};
}

}  // namespace circula::ledger
