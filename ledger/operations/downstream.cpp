#include "ledger/operations/downstream.h"

#include <set>

#include "ledger/assets/cleared_titles.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/operated.h"
#include "ledger/members/affiliation.h"

namespace circula::ledger {
namespace {

std::set<std::string> upstream_operations(Execution& execution, const Target& target) {
  std::set<std::string> ids;
  for (const ShortId& title : upstream_titles(execution, target)) {
    ClearedTitles::examine(execution, ClearedTitles::Of::kOperations, title, [&] {
      const auto operated = operated_product(execution, title);
      if (operated) ids.insert(operated->operation_id());
      return !operated;
    });
  }
  return ids;
}

std::optional<Veto> operator_veto(Execution& execution, const std::set<std::string>& operations,
                                  const std::string& actor) {
  for (const std::string& id : operations) {
    const std::string oid = operation_of(execution, id).operator_();
    if (are_affiliated(execution, actor, oid))
      return Veto{error(Code::E_REDEVELOP, UserMessage("the operator {} and its affiliates cannot make, hold "
                                                       "or sell derivatives of the operation's products",
                                                       oid))};
  }
  return std::nullopt;
}

}  // namespace

std::optional<Veto> ended_operation_guard(Execution& execution, const Target& target) {
  for (const std::string& id : upstream_operations(execution, target)) {
    if (operation_of(execution, id).ended_at_s() != 0)
      return Veto{error(Code::E_LICENCE_INACTIVE,
                        UserMessage("the product derives from {}, which was ended early; it can no longer be "
                                    "sold, licensed or used as an input",
                                    object_text(ObjectKind::kOperation, short_id(id))))};
  }
  return std::nullopt;
}

std::optional<Veto> redevelopment_guard(Execution& execution, const Target& target) {
  auto operations = upstream_operations(execution, target);
  if (const auto operated = operated_product(execution, target.id))
    operations.insert(operated->operation_id());
  return operator_veto(execution, operations, target.oid);
}

std::optional<Veto> operator_stake_guard(Execution& execution, const Target& target) {
  const auto operations = upstream_operations(execution, target);
  if (target.kind != Target::Kind::kTitle) return operator_veto(execution, operations, target.provider);
  if (auto veto = operator_veto(execution, operations, target.oid)) return veto;
  const bool is_licence = !target.purposes.empty();  // the operator can still give up its shares
  return is_licence ? operator_veto(execution, operations, target.provider) : std::nullopt;
}

}  // namespace circula::ledger
