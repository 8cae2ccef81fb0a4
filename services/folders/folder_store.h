// One seller's folders (docs/reference/folders.md, "Store").
//
// Invariants: 1. paths consist of digests, numbers and parsed ids; 2. a revision exists once its statement does, which
// is written after its files and its index; 3. pruning and withdrawing hide revisions before they delete anything.
// Thread rule: any thread and process. Callers of add() hold contents().lock().
#pragma once

#include <memory>

#include "services/folders/contents.h"
#include "services/folders/list_file.h"
#include "services/folders/statement.h"

namespace circula::cli::folders {

// A folder at one time.
struct Folder {
  FolderId id;
  Chain chain = {};  // empty if nothing is published
  std::uint32_t first_kept = 1;
  // The newest revision that is not withdrawn, for each milestone and due date of Labels.
  std::map<std::pair<std::uint32_t, std::string>, std::uint32_t> newest_for = {};

  [[nodiscard]] bool keeps(std::uint32_t n) const {
    return chain.at(n) != nullptr && n >= first_kept && !chain.withdrawn.contains(n);
  }
};
using FolderPtr = std::shared_ptr<const Folder>;

struct Pruned {
  std::uint64_t revisions = 0, size_bytes = 0;
};

class FolderStore {
 public:
  FolderStore(std::string directory, Bucket& bucket, std::string prefix)
      : directory_(std::move(directory)), contents_(directory_ + "/files", bucket, std::move(prefix)) {}

  [[nodiscard]] const std::string& directory() const { return directory_; }
  [[nodiscard]] Contents& contents() { return contents_; }

  [[nodiscard]] bool has_revisions() const;
  [[nodiscard]] bool knows(const std::string& id) const;
  // Ascending. With `id`, only its versions.
  [[nodiscard]] Result<std::vector<FolderId>> ids(const std::string& id = {}) const;
  // Reads only the statements that are new since the last call. E_FILE if one is damaged.
  [[nodiscard]] Result<FolderPtr> folder(const FolderId& id);
  // The first revision that is not pruned. E_FILE.
  [[nodiscard]] Result<std::uint32_t> first_kept(const FolderId& id) const;
  [[nodiscard]] Result<std::set<std::uint32_t>> withdrawn(const FolderId& id) const;
  // Of the latest withdrawal; 0 without one.
  [[nodiscard]] Seconds withdrawal_time_s(const FolderId& id) const;
  [[nodiscard]] std::string statement_path(const FolderId& id, std::uint32_t n) const;
  // E_FILE if the index is missing or damaged.
  [[nodiscard]] Result<FileList> files(const Statement& statement) const;
  // The same, but reads the whole index only if something has written to it.
  [[nodiscard]] Result<ListFile> open_list(const Statement& statement) const;
  // The kept revisions that have this file.
  [[nodiscard]] Result<std::set<std::uint32_t>> revisions_with(const Folder& folder,
                                                               const std::string& path) const;
  // E_DIGEST or E_FILE unless every file of the revision can be served. With `asks_bucket`, it also reads from one file
  // there, and E_UNAVAILABLE has the field "bucket".
  [[nodiscard]] Result<void> check_complete(const Statement& statement, bool asks_bucket = false);

  // Appends a revision, whose files are in contents(). E_CONFLICT unless it follows the newest.
  [[nodiscard]] Result<void> add(const std::string& signed_statement, FileList files);
  // Replaces a revision's list if it is damaged.
  [[nodiscard]] Result<void> repair(const Statement& statement, FileList files);
  // REQUIRES: `before` is at most the newest revision, or after a restore the next one.
  [[nodiscard]] Result<Pruned> prune(const FolderId& id, std::uint32_t before);
  // Stops serving and delivering the revisions for good. Their files stay until free_space().
  [[nodiscard]] Result<void> withdraw(const FolderId& id, std::set<std::uint32_t> revisions);
  // Deletes the lists of the folder's pruned and withdrawn revisions, and the files that no revision uses. Returns their size.
  [[nodiscard]] Result<std::uint64_t> free_space(const FolderId& id);
  // Of everything in the directory and the bucket, or in one subdirectory, as a quota counts it.
  [[nodiscard]] Result<std::uint64_t> used_bytes(const std::string& subdirectory = {}) const;

 private:
  [[nodiscard]] std::string folder_path(const FolderId& id) const;
  [[nodiscard]] std::string index_path(const FolderId& id, std::uint32_t n) const;
  [[nodiscard]] Result<void> write_index(const Statement& statement, const FileList& files) const;
  [[nodiscard]] Result<std::set<crypto::Digest>> contents_in_use();

  const std::string directory_;
  Contents contents_;
  node::Mutex mutex_;
  std::map<FolderId, FolderPtr> folders_ CIRCULA_GUARDED_BY(mutex_);
};

// The file `withdrawn`, which has a number on each line.
[[nodiscard]] std::optional<std::set<std::uint32_t>> parse_withdrawn(const std::string& text);

// A small file also occupies a block and an inode.
[[nodiscard]] inline std::uint64_t counted_bytes(std::uint64_t size_bytes) {
  return std::max<std::uint64_t>(size_bytes, 4096);
}

// The stores of all sellers, in the directory `folders` of a connector's store.
class FolderStores {
 public:
  FolderStores(const std::string& store, BucketConfig bucket)
      : directory_(store + "/folders"), bucket_(std::move(bucket)) {}

  // Creates nothing. REQUIRES: `seller` is an organisation's code from the ledger, the home or sellers().
  [[nodiscard]] FolderStore& of(const std::string& seller);
  [[nodiscard]] bool has(const std::string& seller) const;
  [[nodiscard]] Result<std::vector<std::string>> sellers() const;

 private:
  const std::string directory_;
  Bucket bucket_;
  node::Mutex mutex_;
  std::map<std::string, FolderStore> stores_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::folders
