// A recipient's copy of a folder, with its evidence in .circula/ (docs/reference/folders.md, "Downloaded folders").
//
// Invariants: 1. only a file with the digest that a saved list gives for its path is replaced or deleted; 2. nothing
// outside the staging directory changes before every new file is there; 3. while files move, `revision` is absent and
// `pending` names each list whose files may be present, so the next update completes an interrupted one.
#pragma once

#include <set>

#include "ledger/storage/durable_file.h"
#include "services/folders/local_tree.h"
#include "services/folders/statement.h"

namespace circula::cli::folders {

class Mirror {
 public:
  // Signed statements, by revision.
  using Statements = std::map<std::uint32_t, std::string>;
  struct Update {
    FileList written = {};
    std::set<std::string> removed = {};  // files, and directories that make way for a file
    std::uint64_t kept_bytes = 0;
  };

  explicit Mirror(std::string directory) : directory_(std::move(directory)) {
    while (directory_.size() > 1 && directory_.ends_with('/')) directory_.pop_back();
  }

  [[nodiscard]] const std::string& directory() const { return directory_; }
  // These are paths in .circula/.
  [[nodiscard]] std::string own(std::string_view name) const;
  [[nodiscard]] std::string list_path(const crypto::Digest& sums) const;
  [[nodiscard]] std::string proof_path(std::string subject) const;
  [[nodiscard]] std::string staged(const crypto::Digest& sha256) const;

  // Creates the staging directory. E_FILE if another download has the lock.
  [[nodiscard]] Result<ledger::Descriptor> lock() const;
  // E_PROOF if one is damaged.
  [[nodiscard]] Result<Statements> statements() const;
  // Nothing before the first download, and after an interrupted one.
  [[nodiscard]] std::optional<Statement> revision() const;

  // E_FILE, if the update would destroy anything of the user's.
  [[nodiscard]] Result<Update> plan(const FileList& files);
  // REQUIRES: the written files are staged.
  [[nodiscard]] Result<void> apply(const Update& update, const std::string& signed_statement,
                                   const std::string& sums);

 private:
  using Owned = std::map<std::string, std::set<crypto::Digest>>;  // by path

  [[nodiscard]] Result<Owned> owned_files() const;
  // A durable staged file for each entry, although several may have one digest.
  [[nodiscard]] Result<std::vector<std::string>> stage_copies(const FileList& files) const;
  [[nodiscard]] Result<void> move_files(const Update& update);

  std::string directory_;
  DigestCache digests_{own("digests")};
};

// E_PROOF.
[[nodiscard]] Result<Chain> chain_of(const Mirror::Statements& statements);

}  // namespace circula::cli::folders
