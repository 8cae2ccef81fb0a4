#include "services/folders/mirror.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <filesystem>
#include <fstream>

#include "client/files/local_file.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "services/folders/bulk_sync.h"

namespace circula::cli::folders {
namespace {

// Empty if the file is missing.
std::vector<std::string> lines_of(const std::string& path) {
  std::vector<std::string> lines;
  std::ifstream file(path);
  for (std::string line; std::getline(file, line);) lines.push_back(line);
  return lines;
}

Error local_failure(const char* action, const std::string& path, const std::error_code& cause = {}) {
  if (cause) errno = cause.value();
  return error(Code::E_FILE, ledger::disk_error(action, path).detail);
}

Result<void> sync_local(const std::vector<std::string>& paths) {
  const auto synced = sync_all(paths);
  return synced ? synced : error(Code::E_FILE, synced.error().detail);
}

// Of a relative path, from the innermost outwards.
std::vector<std::string> ancestors_of(std::string path) {
  std::vector<std::string> all;
  for (std::size_t slash = 0; (slash = path.rfind('/')) != std::string::npos;)
    all.push_back(path.erase(slash));
  return all;
}

}  // namespace

std::string Mirror::own(std::string_view name) const {
  return fmt::format("{}/.circula/{}", directory_, name);
}

std::string Mirror::list_path(const crypto::Digest& sums) const {
  return own("lists/" + crypto::to_hex(sums.view()));
}

std::string Mirror::proof_path(std::string subject) const {
  std::ranges::replace(subject, '/', '-');
  return own("proofs/" + subject + ".json");
}

std::string Mirror::staged(const crypto::Digest& sha256) const {
  return own("staging/" + crypto::to_hex(sha256.view()));
}

Result<ledger::Descriptor> Mirror::lock() const {
  std::error_code failed;
  std::filesystem::create_directories(own("staging"), failed);
  if (failed) return local_failure("cannot create directory {}", own("staging"), failed);
  ledger::DiskCalls& disk = ledger::system_disk();
  ledger::Descriptor lock(disk, disk.open(own("staging/.lock"), O_WRONLY | O_CREAT));
  if (!lock.is_open()) return local_failure("cannot create {}", own("staging/.lock"));
  if (disk.lock(lock.number()) == 0) return lock;
  return error(Code::E_FILE, UserMessage("another download is writing {}; wait for it to end", directory_));
}

Result<Mirror::Statements> Mirror::statements() const {
  Statements all;
  for (std::string& line : lines_of(own("statements"))) {
    const auto statement = parse_statement(line);
    if (!statement)
      return ledger::proof_error(UserMessage("{}: {}", own("statements"), statement.error().detail));
    all[statement->n] = std::move(line);
  }
  return all;
}

std::optional<Statement> Mirror::revision() const {
  const auto text = read_text(own("revision"));
  const auto statement = parse_statement(text ? *text : "");
  return statement ? std::optional(*statement) : std::nullopt;
}

Result<Mirror::Owned> Mirror::owned_files() const {
  std::vector<std::string> paths;
  for (const std::string& name : lines_of(own("pending"))) paths.push_back(own("lists/" + name));
  if (exists(own("sha256sums"))) paths.push_back(own("sha256sums"));
  Owned owned;
  for (const std::string& path : paths) {
    CIRCULA_TRY(const auto text, read_text(path));
    const auto files = parse_sums(text);
    if (!files) return error(Code::E_FILE, UserMessage("{}: {}", path, files.error().detail));
    for (const Entry& file : *files) owned[file.path].insert(file.sha256);
  }
  return owned;
}

Result<Mirror::Update> Mirror::plan(const FileList& files) {
  using enum TreeNode::Kind;
  CIRCULA_TRY(const auto tree, read_tree(directory_));
  CIRCULA_TRY(auto owned, owned_files());
  const auto in_the_way = [&](const std::string& path) {
    return error(Code::E_FILE,
                 UserMessage("{} was changed or added here, and the download would destroy it; move it "
                             "away, or choose another directory with -o",
                             quoted_text(directory_ + "/" + path)));
  };
  Update update;
  std::set<std::string> kept;
  for (const auto& [path, node] : tree) {
    const Entry* wanted = find_entry(files, path);
    if (node.kind != kFile || (wanted == nullptr && !owned.contains(path))) continue;
    CIRCULA_TRY(const auto digest, digests_.digest_of(directory_ + "/" + path, node));
    if (wanted != nullptr && wanted->sha256 == digest) {
      kept.insert(path);
      update.kept_bytes += node.size_bytes;
    } else if (!owned[path].contains(digest)) {
      return in_the_way(path);
    } else if (wanted == nullptr) {
      update.removed.insert(path);
    }
  }
  for (const Entry& file : files) {
    if (kept.contains(file.path)) continue;
    update.written.push_back(file);
    for (const std::string& parent : ancestors_of(file.path)) {
      const auto node = tree.find(parent);
      if (node != tree.end() && node->second.kind != kDirectory && !update.removed.contains(parent))
        return in_the_way(parent);
    }
    const auto node = tree.find(file.path);
    if (node == tree.end() || node->second.kind == kFile) continue;
    if (node->second.kind == kOther) return in_the_way(file.path);
    update.removed.insert(file.path);
    for (auto inner = tree.lower_bound(file.path + "/");
         inner != tree.end() && inner->first.starts_with(file.path + "/"); ++inner) {
      if (inner->second.kind != kDirectory && !update.removed.contains(inner->first))
        return in_the_way(inner->first);
      update.removed.insert(inner->first);
    }
  }
  return update;
}

Result<std::vector<std::string>> Mirror::stage_copies(const FileList& files) const {
  std::vector<std::string> sources;
  std::set<crypto::Digest> taken;
  for (const Entry& file : files) {
    std::string& source = sources.emplace_back(staged(file.sha256));
    if (taken.insert(file.sha256).second) continue;
    source += fmt::format(".{}", sources.size());
    std::error_code failed;
    std::filesystem::copy_file(staged(file.sha256), source, std::filesystem::copy_options::overwrite_existing,
                               failed);
    if (failed) return local_failure("cannot write {}", source, failed);
  }
  CIRCULA_TRY(sync_local(sources));
  return sources;
}

Result<void> Mirror::move_files(const Update& update) {
  CIRCULA_TRY(const auto sources, stage_copies(update.written));
  std::set<std::string> changed{""};
  for (auto path = update.removed.rbegin(); path != update.removed.rend(); ++path) {
    if (std::remove((directory_ + "/" + *path).c_str()) != 0 && errno != ENOENT)
      return local_failure("cannot remove {}", directory_ + "/" + *path);
    for (const std::string& parent : ancestors_of(*path)) {
      changed.insert(parent);
      ledger::system_disk().rmdir(directory_ + "/" + parent);  // if it is empty now
    }
  }
  for (auto source = sources.begin(); const Entry& file : update.written) {
    const std::string target = directory_ + "/" + file.path;
    std::error_code failed;
    std::filesystem::create_directories(ledger::parent_directory(target), failed);
    if (!failed) std::filesystem::rename(*source++, target, failed);
    if (failed) return local_failure("cannot write {}", target, failed);
    digests_.add_moved(target, file.sha256);
    for (const std::string& parent : ancestors_of(file.path)) changed.insert(parent);
  }
  std::vector<std::string> directories;
  for (const std::string& path : changed) {
    if (exists(directory_ + "/" + path)) directories.push_back(directory_ + "/" + path);
  }
  return sync_local(directories);
}

Result<void> Mirror::apply(const Update& update, const std::string& signed_statement,
                           const std::string& sums) {
  const crypto::Digest digest = crypto::sha256(sums);
  CIRCULA_TRY(write_text(list_path(digest), sums));
  if (!update.written.empty() || !update.removed.empty()) {
    std::string pending = crypto::to_hex(digest.view()) + "\n";
    for (const std::string& name : lines_of(own("pending"))) pending += name + "\n";
    std::remove(own("revision").c_str());
    CIRCULA_TRY(write_text(own("pending"), pending));
    CIRCULA_TRY(move_files(update));
  }
  CIRCULA_TRY(write_text(own("sha256sums"), sums));
  CIRCULA_TRY(write_text(own("revision"), signed_statement));
  std::remove(own("pending").c_str());
  digests_.save();
  std::error_code ignored;
  std::filesystem::remove_all(own("staging"), ignored);
  return {};
}

Result<Chain> chain_of(const Mirror::Statements& statements) {
  Chain chain;
  for (const auto& [n, text] : statements) {
    CIRCULA_TRY(auto statement, parse_statement(text));
    if (statement.n != n)
      return ledger::proof_error(UserMessage("the statement of revision {} has another number", n));
    CIRCULA_TRY(chain.append(std::move(statement)));
  }
  return chain;
}

}  // namespace circula::cli::folders
