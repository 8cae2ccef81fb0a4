// Supplies the import planner's facts about deposits (node/imports/plan.h). Only a deposit's record has its value date.
#pragma once

#include <map>

#include "node/api/access.h"
#include "node/api/record_reader.h"

namespace circula::node::api {

class RecordedDeposits {
 public:
  RecordedDeposits(const Backend& backend, const Caller& caller)
      : backend_(backend), caller_(caller), records_(backend) {}

  // Nothing if the caller may not read the deposit or the account. REQUIRES: the key starts with kDepositsPrefix.
  [[nodiscard]] ledger::Result<std::optional<std::string>> fact(const std::string& key);

 private:
  // The deposits among the account's newest 200 postings, by their amounts in decimal.
  using ByAmount = std::multimap<std::string, ledger::SubjectKey>;
  [[nodiscard]] ledger::Result<const ByAmount*> recent(const ledger::SubjectKey& account);

  const Backend& backend_;
  const Caller& caller_;
  RecordReader records_;
  std::map<ledger::SubjectKey, ByAmount> accounts_;
};

}  // namespace circula::node::api
