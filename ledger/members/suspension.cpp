#include "ledger/members/suspension.h"

#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/members/reinstatement.h"
#include "ledger/members/successors.h"

namespace circula::ledger {
namespace {

bool is_barred_from(Execution& execution, const proto::OrgState& member, const std::string& exchange) {
  return member.has_suspending_exchange() && exchange_in_charge(execution, member.suspending_exchange()) ==
                                                 exchange_in_charge(execution, exchange);
}

constexpr EffectType kSuspensionEffects[] = {
    effect_type<proto::OrgExchangeSuspension>(kEffectSuspendedAtExchange, "suspended at an exchange"),
    effect_type<proto::OrgExchangeSuspension>(kEffectReinstatedAtExchange, "reinstated at an exchange")};

}  // namespace

const Family kSuspensionFamily = {"suspension", {}, kSuspensionEffects, {}, {}};

void suspend_at_exchange(Execution& execution, const std::string& oid, const std::string& reason) {
  auto member = execution.must_read<proto::OrgState>(org_key(oid));
  member.set_suspending_exchange(execution.author_oid());
  proto::OrgExchangeSuspension effect;
  effect.set_exchange(execution.author_oid());
  effect.set_by(execution.author_oid());
  effect.set_reason(reason);
  execution.change(org_key(oid), kEffectSuspendedAtExchange, effect, member);
}

void reinstate_at_exchange(Execution& execution, const std::string& oid) {
  auto member = execution.must_read<proto::OrgState>(org_key(oid));
  proto::OrgExchangeSuspension effect;
  effect.set_exchange(member.suspending_exchange());
  effect.set_by(execution.author_oid());
  member.clear_suspending_exchange();
  record_reinstatement(execution, oid, effect.exchange());
  execution.change(org_key(oid), kEffectReinstatedAtExchange, effect, member);
}

bool is_suspended_at(Execution& execution, const std::string& oid, const std::string& exchange) {
  const auto member = execution.must_read<proto::OrgState>(org_key(oid));
  return member.status() == proto::ORG_STATUS_SUSPENDED || is_barred_from(execution, member, exchange);
}

Result<void> check_active_at(Execution& execution, const std::string& oid, const std::string& exchange,
                             std::string_view field) {
  CIRCULA_TRY(const auto member, active_organisation(execution, oid, field));
  if (!is_barred_from(execution, member, exchange)) return {};
  return error(Code::E_ORG_SUSPENDED, UserMessage("{} is suspended at {}", oid, exchange),
               std::string(field));
}

Result<void> check_active_where_changed(Execution& execution, const std::string& oid) {
  for (const AppliedEffect& effect : execution.effects()) {
    const std::string exchange = execution.stake_in(effect.subject).exchange;
    if (exchange.empty()) continue;
    CIRCULA_TRY(
        check_active_at(execution, oid, exchange, oid == execution.author_oid() ? "author" : "signers"));
  }
  return {};
}

}  // namespace circula::ledger
