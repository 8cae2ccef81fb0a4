// What a regulatory order leaves unchanged: the freezes that outlast a lifting, and the titles that a freeze leaves out.
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/own_bytes.h"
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

void find_unfrozen_titles(RecordChanges& changes) {
  Execution& now = changes.now;
  for (const auto& [key, is_new, before, after] : changes.of<proto::RegOrderState>()) {
    if (!is_new || !after.freeze().has_subject()) continue;
    const Registered frozen = must(read_registered(now, short_id(after.freeze().subject())));
    const auto asset = frozen.product() != nullptr
                           ? own_bytes_of(now, frozen.id(), frozen.product()->versions())
                           : frozen.id();
    if (!asset) continue;
    const proto::TitleState title = title_of(now, must(read_registered(now, *asset)));
    std::set<ShortId> same{*asset};
    for (const std::string& data : {title.data(), title.grouped()}) {
      if (!data.empty()) std::ranges::copy(listed_titles(now, data), std::inserter(same, same.end()));
    }
    boost::json::array titles;
    for (const ShortId& id : same) {
      const Registered other = must(read_registered(now, id));
      if (other.is_in_force(now.time_s()) && covering_orders(now, id).empty())
        titles.emplace_back(other.text());
    }
    if (!titles.empty())
      changes.add(Consequence::Kind::kNext, "left_out", key, {{"titles", std::move(titles)}});
  }
}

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
