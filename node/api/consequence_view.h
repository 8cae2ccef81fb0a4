// The consequences and hazards of a dry run that a caller may see (docs/reference/api.md, "Consequences").
#pragma once

#include <boost/json/array.hpp>

#include "ledger/ledger.h"
#include "node/api/access.h"

namespace circula::node::api {

// One for each envelope, whose later records can change the subjects that earlier ones created.
class ConsequenceView {
 public:
  ConsequenceView(const Backend& backend, const Caller& caller) : backend_(backend), caller_(caller) {}

  // Called for every effect that the caller is shown.
  void note_shown(const ledger::SubjectKey& subject) { shown_.insert(subject); }
  // `policies` are the disclosed requirements of approval policies.
  [[nodiscard]] boost::json::array of(const ledger::DryRun& run,
                                      std::span<const ledger::Requirement> policies,
                                      bool omits_accounts) const;
  [[nodiscard]] boost::json::array hazards_of(const ledger::DryRun& run) const;

 private:
  [[nodiscard]] bool may_see(const ledger::SubjectKey& subject) const;

  const Backend& backend_;
  const Caller& caller_;
  std::set<ledger::SubjectKey> shown_;
};

[[nodiscard]] boost::json::array usages_view(ledger::Usages usages);

}  // namespace circula::node::api
