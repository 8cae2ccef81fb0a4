#include "ledger/trade/contract_terms.h"

#include "crypto/try.h"
#include "ledger/agreements/agreement.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/rights.h"
#include "ledger/trade/hold.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

Result<void> check_milestone(const Rules& rules, const proto::Milestone& milestone, int item, bool is_free,
                             bool on_exchange, const std::string& at) {
  if (milestone.n() != static_cast<std::uint32_t>(item + 1))
    return error(Code::E_FORMAT, "milestones must be numbered consecutively from 1", at + ".n");
  if (milestone.trigger() == proto::MILESTONE_TRIGGER_UNSPECIFIED)
    return error(Code::E_FORMAT, "the milestone requires a trigger", at + ".trigger");
  const bool is_usage =
      rules.has(Feature::kMeteredUse) && milestone.trigger() == proto::MILESTONE_TRIGGER_USAGE;
  if (on_exchange && !is_usage && milestone.trigger() != proto::MILESTONE_TRIGGER_DELIVERY)
    return error(Code::E_TERMS, "the trigger must be delivery for a deal at an exchange", at + ".trigger");
  if (on_exchange == (milestone.due_s() == 0))
    return error(Code::E_FORMAT,
                 on_exchange ? "the milestone requires a due date"
                             : "the milestones of a reported deal cannot have due dates",
                 at + ".due_s");
  // A hold for it ends within what times can say.
  const std::int64_t due_max_s = kTimeMax - (kAcceptanceDaysMax + kHoldSlackDays) * kSecondsPerDay;
  if (milestone.due_s() < 0 || milestone.due_s() > due_max_s)
    return error(Code::E_FORMAT,
                 UserMessage("the due date must be between 1970 and {}", format_time(due_max_s)),
                 at + ".due_s");
  const std::int64_t least = is_free ? 0 : 1;
  const std::int64_t most = is_free ? 0 : kAmountMax;
  if (milestone.amount_minor() >= least && milestone.amount_minor() <= most) return {};
  return error(Code::E_AMOUNT,
               is_free ? "the milestones of a free contract cannot have amounts"
                       : UserMessage("the amount must be 1 to {} minor units", kAmountMax),
               at + ".amount_minor");
}

}  // namespace

Result<void> check_schedule(const Rules& rules, const Milestones& milestones, std::int64_t total_minor,
                            bool on_exchange, const std::string& field) {
  const std::string list = field + ".milestones";
  if (milestones.empty()) return error(Code::E_FORMAT, "at least one milestone is required", list);
  if (milestones.size() > kMilestonesMax)
    return error(Code::E_LIMIT, UserMessage("at most 32 milestones are allowed, not {}", milestones.size()),
                 list);
  const bool is_free = on_exchange && total_minor == 0;
  Wide sum = 0;
  for (int item = 0; item < milestones.size(); ++item) {
    const std::string at = list + "[" + std::to_string(item) + "]";
    CIRCULA_TRY(check_milestone(rules, milestones[item], item, is_free, on_exchange, at));
    sum += milestones[item].amount_minor();
  }
  if (!is_free && (total_minor < 1 || total_minor > kAmountMax))
    return error(Code::E_AMOUNT, UserMessage("the amount must be 1 to {} minor units", kAmountMax),
                 field + ".total_minor");
  if (sum == total_minor) return {};
  return error(Code::E_SCHEDULE_SUM, "the milestone amounts do not add up to the total",
               field + ".total_minor");
}

Result<void> check_sides(Execution& execution, const Sides& sides, const std::string& field) {
  if (sides.seller == sides.buyer)
    return error(Code::E_TERMS, "the buyer cannot be the seller", field + ".buyer");
  for (const auto& [oid, side] : {std::pair(&sides.seller, ".seller"), std::pair(&sides.buyer, ".buyer")}) {
    if (auto signed_by = require_each(execution, {*oid}, kExecutive, field + side, Code::E_POLICY);
        !signed_by)
      return signed_by;
    if (sides.grade < kGradeImportant) continue;
    if (auto signed_by = require_for_grade(execution, *oid, sides.grade, field + side); !signed_by)
      return signed_by;
  }
  const proto::RightState table =
      right_table(execution, ShortId::from(crypto::as_bytes(sides.product)), proto::RIGHT_KIND_OPERATION);
  if (held_ppm(table, sides.seller) == 0)
    return error(Code::E_NO_RIGHT, UserMessage("{} holds no share of right O", sides.seller),
                 field + ".seller");
  return require_operators(execution, sides.product, sides.grade, kExecutive, field + ".product");
}

}  // namespace circula::ledger
