// The connector's closures: revocations, withdrawals and prunings (docs/reference/folders.md, "Restores").
#pragma once

#include "services/common/closure_list.h"
#include "services/folders/folder_store.h"

namespace circula::cli::connector {

class Closures : public service::ClosureList {
 public:
  using ClosureList::ClosureList;

  [[nodiscard]] Result<void> add_revocation(const std::string& id, ledger::Seconds before_s) const;
  [[nodiscard]] Result<void> add_key(const std::string& deal, const boost::json::object& key) const;
  [[nodiscard]] Result<void> add_withdrawal(const std::string& id, const crypto::Digest& sha256) const;
  [[nodiscard]] Result<void> add_pruning(const std::string& seller, const folders::FolderId& id,
                                         std::uint32_t before) const;
  // Withdraws the revisions from the seller's store, lists that, and deletes their files.
  [[nodiscard]] Result<void> withdraw(folders::FolderStore& store, const std::string& seller,
                                      const folders::FolderId& id,
                                      const std::set<std::uint32_t>& revisions) const;

  [[nodiscard]] Result<void> apply(const boost::json::object& closure) const;
};

}  // namespace circula::cli::connector
