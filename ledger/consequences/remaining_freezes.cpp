// Lifting a regulatory order releases nothing that another order also freezes.
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/title.h"
#include "ledger/consequences/record_changes.h"
#include "ledger/money/frozen.h"

namespace circula::ledger {
namespace {

using Regulators = std::set<std::string>;

void add_remaining(RecordChanges& changes, const SubjectKey& lifted, std::string_view code,
                   const std::string& target, const Regulators& regulators) {
  if (regulators.empty()) return;
  changes.add(Consequence::Kind::kNext, code, lifted,
              {{"target", target}, {"regulators", boost::json::array(regulators.begin(), regulators.end())}});
}

void add_title(RecordChanges& changes, const SubjectKey& lifted, const ShortId& id) {
  const auto title = read_registered(changes.now, id);
  if (!title) return;
  Regulators regulators;
  for (const StandingOrder& order : covering_orders(changes.now, id)) regulators.insert(order.regulator);
  add_remaining(changes, lifted, "still_frozen", title->text(), regulators);
}

void add_money(RecordChanges& changes, const SubjectKey& lifted, const std::string& owner) {
  const auto frozen = changes.now.read<proto::FrozenState>(frozen_key(owner)).value_or(proto::FrozenState());
  Regulators regulators;
  for (const proto::FrozenAccounts& accounts : frozen.accounts()) regulators.insert(accounts.regulator());
  add_remaining(changes, lifted, "money_still_frozen", owner, regulators);
}

}  // namespace

void find_remaining_freezes(RecordChanges& changes) {
  for (const auto& [key, is_new, before, after] : changes.of<proto::RegOrderState>()) {
    if (after.lifted_at_s() == before.lifted_at_s()) continue;
    const proto::RegFreeze& freeze = after.freeze();
    if (freeze.has_subject()) {
      add_title(changes, key, short_id(freeze.subject()));
    } else if (freeze.has_data()) {
      for (const ShortId& id : listed_titles(changes.now, freeze.data())) add_title(changes, key, id);
    } else {
      add_money(changes, key, freeze.has_account() ? freeze.account().oid() : freeze.organisation());
    }
  }
}

}  // namespace circula::ledger
