// The names of the organisations, assets and products in statements.
#pragma once

#include <map>
#include <span>
#include <string>

#include "cli/statements/proven_statement.h"
#include "client/nodes/names.h"

namespace circula::cli {

// With a policy, each name is proven as of its statement's checkpoint; without one, the node reports it.
class StatementNames {
 public:
  StatementNames(Names& names, const crypto::Policy* policy) : names_(names), policy_(policy) {}

  // Also gives each line's product its prefix: an effect does not tell an asset from a product.
  [[nodiscard]] Result<void> add_products(ProvenStatement& statement);
  [[nodiscard]] Result<void> add_organisations(const ProvenStatement& statement);

  // As registered; empty if unknown.
  [[nodiscard]] std::string recorded(const std::string& id) const;
  // "@vendor-b", "\"Harbour Exchange\" (9199…)" or "\"Traffic index\" (pd-3c9x2m)"
  [[nodiscard]] std::string described(const std::string& id) const;
  [[nodiscard]] ledger::ObjectKind kind_of(const ledger::ObjectId& id) const;

 private:
  // None if the subject does not exist.
  [[nodiscard]] Result<std::optional<std::string>> look_up(const ProvenStatement& statement,
                                                           const ledger::SubjectKey& key,
                                                           const std::string& id);
  [[nodiscard]] Result<void> add_product(const ProvenStatement& statement, const ledger::ObjectId& id);

  Names& names_;
  const crypto::Policy* policy_;
  std::map<std::string, std::string> recorded_;
  std::map<ledger::ObjectId, ledger::ObjectKind> kinds_;
};

}  // namespace circula::cli
