// A directory of the user's: its entries, and their digests without reading unchanged files again.
#pragma once

#include <map>

#include "services/folders/file_list.h"

namespace circula::cli::folders {

struct TreeNode {
  enum class Kind : std::uint8_t { kFile, kDirectory, kOther };
  Kind kind = Kind::kOther;
  std::uint64_t size_bytes = 0;
  std::string stamp = {};         // of a file; every write changes it
  ledger::Seconds changed_s = 0;  // its ctime
};
// By relative path.
using Tree = std::map<std::string, TreeNode, std::less<>>;

// Follows no link, and enters no directory whose name `is_closed`. E_FILE.
[[nodiscard]] Result<Tree> read_tree(const std::string& directory,
                                     bool (*is_closed)(std::string_view) = &is_reserved);

class DigestCache {
 public:
  // A missing or damaged file only costs time. Without a path, nothing is cached.
  explicit DigestCache(std::string path = {});

  [[nodiscard]] Result<crypto::Digest> digest_of(const std::string& file, const TreeNode& node);
  // For a file that was hashed, and has only been renamed since.
  void add_moved(const std::string& file, const crypto::Digest& digest);
  // Keeps the digests that were asked for or added.
  void save() const;

 private:
  std::string path_;
  std::map<std::string, crypto::Digest> known_, used_;  // by stamp
};

// A directory or a single file to publish.
struct Source {
  std::string path, directory;  // the latter contains `files`
  bool follows_links = false;   // to files
  FileList files = {};
  std::vector<std::string> skipped = {};  // litter
  Tree tree = {};

  // Caches digests in `cache_directory`. E_FILE, E_FORMAT, E_LIMIT.
  [[nodiscard]] static Result<Source> scan(const std::string& path, const std::string& cache_directory,
                                           bool follows_links = false);
  // E_FILE if a file was written, added or removed since the scan.
  [[nodiscard]] Result<void> check_unchanged() const;
  [[nodiscard]] Error changed() const;
};

}  // namespace circula::cli::folders
