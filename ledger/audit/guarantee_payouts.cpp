// G6: no money reaches a state from which no record can pay it out.
#include <fmt/core.h>

#include "ledger/audit/guarantee_checks.h"
#include "ledger/members/identity.h"
#include "ledger/money/account.h"
#include "ledger/money/funds.h"
#include "ledger/money/payout_recovery.pb.h"

namespace circula::ledger {

void PayoutsCheck::check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink) {
  entry.each<proto::OrgStatusChanged>(kEffectOrgStatus, [&](const auto& key, const auto& changed) {
    suspended_.erase(id_in_key(key));
    if (changed.status() == proto::ORG_STATUS_SUSPENDED) suspended_.insert(id_in_key(key));
    if (changed.status() == proto::ORG_STATUS_EXITED) exited_.insert(id_in_key(key));
  });
  check_accounts(entry, sink);
  check_pending(entry, facts, sink);
}

void PayoutsCheck::check_accounts(const CheckedEntry& entry, const ViolationSink& sink) {
  const auto check_access = [&](const SubjectKey& key) {
    const AuditedAccount account(key);
    // PAYOUT `residual` pays out suspense accounts, but older rules lack it.
    if (exited_.contains(account.oid) && (account.kind == "avail" || entry.is_legacy()))
      sink.add("stranded",
               fmt::format("{} has exited and cannot withdraw its money at {}", account.oid, account.venue));
  };
  entry.each<proto::Posted>(kEffectPosted, [&](const auto& key, const auto& posted) {
    const AuditedAccount account(key);
    if (account.kind != "avail" && account.kind != "susp") return;
    if (posted.balance_minor() == 0) {
      funded_[account.oid].erase(key);
    } else if (funded_[account.oid].insert(key).second) {
      check_access(key);
    }
  });
  for (const SubjectKey& org : entry.subjects({kEffectOrgStatus})) {
    for (const SubjectKey& key : value_or_empty(funded_, id_in_key(org))) check_access(key);
  }
}

void PayoutsCheck::check_pending(const CheckedEntry& entry, const GuaranteeFacts& facts,
                                 const ViolationSink& sink) {
  entry.each<proto::PayoutOrdered>(kEffectPayoutOrdered, [&](const auto& key, const auto& ordered) {
    const std::string venue = ordered.order().exchange() + "/" + ordered.order().currency();
    pending_[id_in_key(key)] = {venue, facts.bank(venue, entry.time_s()), entry.is_legacy(), {}};
  });
  entry.each<proto::PayoutBankState>(effect_number::kPayoutBank, [&](const auto& key, const auto& assigned) {
    Pending& payout = pending_[id_in_key(key)];
    payout = {payout.venue, assigned.bank(), false, {}};
  });
  for (const SubjectKey& key : entry.subjects({kEffectPayoutEnded})) pending_.erase(id_in_key(key));

  if (entry.subjects({kEffectOrgStatus, kEffectBankAppointed}).empty()) return;
  for (auto& [id, payout] : pending_) {
    if (exited_.contains(payout.bank) && payout.reported.insert("bank_exited").second)
      sink.add("bank_exited",
               fmt::format("{} exited without recording the result of {}", payout.bank, payout_key(id)),
               payout.legacy);
    // Older rules lack PAYOUT `take_over`.
    if (entry.is_legacy() && suspended_.contains(payout.bank) &&
        payout.bank != facts.bank(payout.venue, entry.time_s() + 1) &&
        payout.reported.insert("bank_suspended").second)
      sink.add("bank_suspended",
               fmt::format("no bank can complete {}, because {} has been replaced and is suspended",
                           payout_key(id), payout.bank));
  }
}

}  // namespace circula::ledger
