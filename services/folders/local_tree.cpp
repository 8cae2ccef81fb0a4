#include "services/folders/local_tree.h"

#include <fmt/core.h>
#include <sys/stat.h>
#include <filesystem>
#include <fstream>

#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"
#include "services/common/jwt.h"

namespace circula::cli::folders {
namespace {

using Kind = TreeNode::Kind;

// File systems round their times, so a file that was written this recently can change again unnoticed.
constexpr ledger::Seconds kSettlingSeconds = 2;

TreeNode node_of(const struct stat& status) {
  if (!S_ISREG(status.st_mode)) return {S_ISDIR(status.st_mode) ? Kind::kDirectory : Kind::kOther};
  return {Kind::kFile, static_cast<std::uint64_t>(status.st_size),
          fmt::format("{}:{}:{}.{}:{}.{}", status.st_ino, status.st_size, status.st_mtim.tv_sec,
                      status.st_mtim.tv_nsec, status.st_ctim.tv_sec, status.st_ctim.tv_nsec),
          status.st_ctim.tv_sec};
}

Error unreadable(const std::string& path) {
  return error(Code::E_FILE, ledger::disk_error("cannot open {}", path).detail);
}

Result<void> add_directory(const std::string& root, const std::string& prefix,
                           bool (*is_closed)(std::string_view), Tree& tree) {
  std::vector<std::string> names;
  if (ledger::system_disk().list(root + "/" + prefix, names) != 0) return unreadable(root + "/" + prefix);
  for (const std::string& name : names) {
    const std::string path = prefix + name;
    struct stat status {};
    if (::lstat((root + "/" + path).c_str(), &status) != 0) return unreadable(root + "/" + path);
    tree[path] = node_of(status);
    if (!S_ISDIR(status.st_mode) || is_closed(name)) continue;
    CIRCULA_TRY(add_directory(root, path + "/", is_closed, tree));
  }
  return {};
}

// Without directories, and without the names that it appends to `skipped`.
Result<Tree> published_part(const std::string& path, bool follows_links, std::vector<std::string>& skipped) {
  struct stat status {};
  if (::stat(path.c_str(), &status) != 0) return unreadable(path);
  if (!S_ISDIR(status.st_mode)) return Tree{{std::filesystem::path(path).filename(), node_of(status)}};
  CIRCULA_TRY(auto tree, read_tree(path, &is_litter));
  std::erase_if(tree, [&](const auto& one) {
    const bool is_skipped = is_litter(std::string_view(one.first).substr(one.first.rfind('/') + 1));
    if (is_skipped) skipped.push_back(one.first);
    return is_skipped || one.second.kind == Kind::kDirectory;
  });
  for (auto& [name, node] : tree) {
    if (node.kind != Kind::kOther || !follows_links) continue;
    if (::stat((path + "/" + name).c_str(), &status) != 0) return unreadable(path + "/" + name);
    node = node_of(status);
  }
  return tree;
}

}  // namespace

Result<Tree> read_tree(const std::string& directory, bool (*is_closed)(std::string_view)) {
  Tree tree;
  CIRCULA_TRY(add_directory(directory, "", is_closed, tree));
  return tree;
}

DigestCache::DigestCache(std::string path) : path_(std::move(path)) {
  std::ifstream file(path_);
  for (std::string stamp, hex; file >> stamp >> hex;) {
    if (const auto digest = crypto::fixed_from_hex<crypto::Digest>(hex)) known_.emplace(stamp, *digest);
  }
}

Result<crypto::Digest> DigestCache::digest_of(const std::string& file, const TreeNode& node) {
  if (const auto known = known_.find(node.stamp); known != known_.end())
    return used_[node.stamp] = known->second;
  const bool has_settled = node.changed_s + kSettlingSeconds <= service::wall_seconds();
  CIRCULA_TRY(const auto digest, plain_digest(file));
  if (has_settled) used_[node.stamp] = digest;
  return digest;
}

void DigestCache::add_moved(const std::string& file, const crypto::Digest& digest) {
  struct stat status {};
  if (::lstat(file.c_str(), &status) == 0 &&
      status.st_mtim.tv_sec + kSettlingSeconds <= service::wall_seconds())
    used_[node_of(status).stamp] = digest;
}

void DigestCache::save() const {
  if (path_.empty() || used_ == known_) return;
  std::string text;
  for (const auto& [stamp, digest] : used_) text += stamp + " " + crypto::to_hex(digest.view()) + "\n";
  (void)write_text(path_, text);
}

Result<Source> Source::scan(const std::string& path, const std::string& cache_directory, bool follows_links) {
  Source source{path, std::filesystem::is_directory(path) ? path : ledger::parent_directory(path),
                follows_links};
  CIRCULA_TRY(source.tree, published_part(path, follows_links, source.skipped));
  if (source.tree.empty())
    return error(Code::E_FILE, UserMessage("{} is empty; check the export that wrote it", path));
  for (const auto& [name, node] : source.tree) {
    if (node.kind != Kind::kFile)
      return error(Code::E_FILE, UserMessage("{} is a symbolic link or a special file; remove it, or follow "
                                             "links to files with --follow-links",
                                             quoted_text(source.directory + "/" + name)));
    source.files.push_back({name, {}, node.size_bytes});
  }
  CIRCULA_TRY(check_new_paths(source.files));
  std::error_code unresolved;
  const std::string absolute = std::filesystem::canonical(path, unresolved);
  DigestCache cache(cache_directory + "/" + crypto::to_hex(crypto::sha256(absolute).view()));
  for (Entry& file : source.files) {
    CIRCULA_TRY(file.sha256, cache.digest_of(source.directory + "/" + file.path, source.tree[file.path]));
  }
  cache.save();
  return source;
}

Result<void> Source::check_unchanged() const {
  std::vector<std::string> ignored;
  CIRCULA_TRY(const auto now, published_part(path, follows_links, ignored));
  const auto is_same = [](const auto& one, const auto& other) {
    return one.first == other.first && one.second.stamp == other.second.stamp;
  };
  return std::ranges::equal(now, tree, is_same) ? Result<void>() : changed();
}

Error Source::changed() const {
  return error(
      Code::E_FILE,
      UserMessage("{} changed while it was being published; publish it after the export has ended", path));
}

}  // namespace circula::cli::folders
