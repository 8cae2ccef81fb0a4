#include "ledger/controls/stake.h"

#include <algorithm>

#include "ledger/assets/registered.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

Stake stake_of(Execution& execution) {
  Stake stake;
  for (const AppliedEffect& effect : execution.effects()) {
    const SubjectStake item = execution.stake_in(effect.subject);
    if (!item.currency.empty() && item.amount_minor >= stake.amount_minor)
      stake = {effect.subject, item.currency, item.amount_minor, stake.grade};
    if (item.grade > stake.grade) {
      stake.subject = effect.subject;
      stake.grade = item.grade;
    }
    if (item.title.empty()) continue;
    if (const auto title = read_registered(execution, short_id(item.title))) {
      stake.grade = std::max(stake.grade, title->grade());
      if (stake.subject.empty()) stake.subject = title->key();
    }
  }
  return stake;
}

}  // namespace circula::ledger
