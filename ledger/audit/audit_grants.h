// The licences without a sale that run (record 12), as rules of the audit follow them by the effects on grant/<id>.
#pragma once

#include <map>
#include <string>

#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_table.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {

class RunningGrants {
 public:
  using OfTitle = std::map<std::string, proto::GrantState>;  // by id

  // Takes what an effect has written, and drops what is over.
  void follow(const SubjectKey& key, const proto::GrantState& grant, std::int64_t time_s) {
    OfTitle& all = titles_[id_in_field(grant.subject())];
    std::erase_if(all, [&](const auto& one) { return one.second.terms().to_s() <= time_s; });
    grant.ended_at_s() == 0 ? (void)(all[id_in_key(key)] = grant) : (void)all.erase(id_in_key(key));
    if (all.empty()) titles_.erase(id_in_field(grant.subject()));
  }
  // Some of them may be over by now.
  [[nodiscard]] const OfTitle& of(const std::string& title) const { return titles_.value_or_empty(title); }
  void remember(AuditMemory& memory) { memory(titles_); }

 private:
  AuditTable<std::string, OfTitle> titles_;
};

}  // namespace circula::ledger
