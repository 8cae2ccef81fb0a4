// A seller's side of a publication: from a directory to the next signed revision.
#pragma once

#include <functional>

#include "services/folders/folder_store.h"
#include "services/folders/local_tree.h"

namespace circula::cli::folders {

struct Revising {
  crypto::Digest chain_id;
  FolderId folder;
  Labels labels;  // without a publisher, the previous one stays
  Source source;
  ledger::KeyHandle key;
  bool allows_shrink = false;
  // Receives a hazard's name and cause, and returns an error unless the user accepts it.
  std::function<Result<void>(const std::string&, const UserMessage&)> check_accepted = {};

  // The unsigned statement that follows `previous`, which may be null. Nothing if it would repeat that revision.
  [[nodiscard]] Result<std::optional<Statement>> draft(const Statement* previous, bool is_withdrawn) const;
  // Fails if the source has changed since its scan.
  [[nodiscard]] Result<std::string> sign(Statement draft, Seconds now_s) const;
};

struct Revised {
  Statement statement;
  bool is_new = false;
};

// Also repairs the stored files of an unchanged revision. `clock` is read once the files are copied.
[[nodiscard]] Result<Revised> revise(FolderStore& store, const Revising& revising,
                                     const std::function<Result<Seconds>()>& clock);

}  // namespace circula::cli::folders
