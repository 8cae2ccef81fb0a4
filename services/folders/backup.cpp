#include "services/folders/backup.h"

#include <fcntl.h>
#include <boost/json.hpp>
#include <filesystem>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/storage/directory.h"
#include "services/folders/file_copy.h"
#include "services/folders/local_tree.h"

namespace circula::cli::folders {
namespace {

namespace fs = std::filesystem;

// STARTED claims a directory for backups, and the first complete one adds BACKUP.
constexpr const char *kStartedMarker = "STARTED", *kBackupMarker = "BACKUP", *kRestoringMarker = "RESTORING";

// A store's files, by relative path.
struct Inventory {
  std::set<std::string> data;     // without the suffix of a remote one; includes finished uploads
  std::set<std::string> indexes;  // like data, they never change
  std::vector<std::string> others;
};

bool is_upload(const fs::path& path) { return path.parent_path().filename() == "uploads"; }

// Whether one of the store's small files can be read at all.
bool is_well_formed(const std::string& path, const std::string& text) {
  boost::system::error_code malformed;
  if (path.ends_with(".jwt")) return parse_statement(text).has_value();
  if (path.ends_with("/first")) return crypto::u64_from_decimal(text).has_value();
  if (path.ends_with("/withdrawn")) return parse_withdrawn(text).has_value();
  if (path.starts_with("revocations/")) return ledger::parse_time(text).has_value();
  return !(path.ends_with(".json") || path.starts_with("api-keys/")) ||
         boost::json::parse(text, malformed).is_object();
}

// For folders/SELLER/revisions/ID/VERSION/N.files.
std::string seller_in(const fs::path& path) { return *std::next(path.begin()); }
std::string statement_beside(const std::string& index) { return fs::path(index).replace_extension(".jwt"); }

Result<Inventory> inventory_of(const std::string& store) {
  Inventory found;
  std::error_code failed;
  for (fs::recursive_directory_iterator at(store, failed), end; at != end; at.increment(failed)) {
    const fs::path path = at->path().lexically_relative(store);
    const std::string name = path.filename(), suffix = path.extension();
    if (name == "incoming" || name == "lost+found") at.disable_recursion_pending();
    std::error_code vanished;
    if (!at->is_regular_file(vanished) || suffix == ".new" || suffix == ".part" || suffix == kStaleSuffix ||
        suffix == kLostSuffix || name == "incoming" || name == "LOCK" || name == kStartedMarker ||
        name == kBackupMarker || name == kRestoringMarker)
      continue;
    if (path.parent_path().filename() == "files" || is_upload(path))
      found.data.insert(path.parent_path() / path.stem());
    else if (suffix == ".files")
      found.indexes.insert(path);
    else
      found.others.push_back(path);
  }
  // Statements ascend, so that an interruption leaves no gap.
  std::ranges::sort(found.others, {}, [](const std::string& path) { return std::pair(path.size(), path); });
  errno = failed.value();
  return failed ? Result<Inventory>(ledger::disk_error("cannot list {}", store)) : found;
}

class StoreCopy {
 public:
  StoreCopy(std::string from, const BucketConfig& bucket, std::string to)
      : from_(std::move(from)), to_(std::move(to)), stores_(from_, bucket) {}

  Result<Copied> run() {
    CIRCULA_TRY(const auto before, inventory_of(from_));
    CIRCULA_TRY(const auto existing, inventory_of(to_));
    CIRCULA_TRY(const auto changed, changed_texts(before, existing));
    // Listed again, so that it has every file that those texts name.
    CIRCULA_TRY(const auto source, inventory_of(from_));
    for (const std::string& path : source.data) {
      CIRCULA_TRY(existing.data.contains(path) ? Result<void>() : copy_data(path));
    }
    for (const std::string& path : source.indexes) {
      const bool is_copied = exists(statement_beside(to_ + "/" + path)) &&
                             Contents::size_at(to_ + "/" + path) == Contents::size_at(from_ + "/" + path);
      CIRCULA_TRY(is_copied ? Result<void>() : copy_index(path));
    }
    for (const auto& [path, text] : changed) {
      CIRCULA_TRY(put(path, text));
    }
    for (const std::string& path : source.others) {
      // A pruning or withdrawal since the first listing has hidden revisions whose files were not copied.
      const bool is_pruning = (path.ends_with("/first") || path.ends_with("/withdrawn")) &&
                              !copied_.damaged.contains(from_ + "/" + path);
      CIRCULA_TRY(path.starts_with("transfers.log") || is_pruning ? copy_as_it_is(path) : Result<void>());
    }
    CIRCULA_TRY(drop_pruned(existing, source));
    CIRCULA_TRY(find_lost_files());
    return copied_;
  }

 private:
  using Texts = std::vector<std::pair<std::string, std::string>>;  // by path

  // A damaged text never replaces a copy. Without one it is copied, because its absence could reopen something.
  Result<Texts> changed_texts(const Inventory& source, const Inventory& existing) {
    Texts changed;
    for (const std::string& path : source.others) {
      if (path.starts_with("transfers.log")) continue;
      const auto text = read_text(from_ + "/" + path), copy = read_text(to_ + "/" + path);
      const bool is_intact = text && is_well_formed(path, *text);
      if (!is_intact) copied_.damaged.insert(from_ + "/" + path);
      if (!text || (copy && (*copy == *text || !is_intact))) continue;
      if (copy && path.ends_with(".jwt") && is_well_formed(path, *copy)) return other_history(path);
      changed.emplace_back(path, *text);
    }
    for (const std::string& path : existing.others) {
      if (!(path.ends_with(".jwt") || path.ends_with(".json")) || exists(from_ + "/" + path)) continue;
      // Its list shows that the store had this revision.
      if (!exists(fs::path(from_ + "/" + path).replace_extension(".files"))) return other_history(path);
      copied_.damaged.insert(from_ + "/" + path);
    }
    return changed;
  }

  Result<void> copy_index(const std::string& path) {
    const auto text = read_text(statement_beside(from_ + "/" + path));
    const auto statement = parse_statement(text ? *text : "");
    // The statement is damaged, or not yet written.
    if (!statement) return exists(to_ + "/" + path) ? Result<void>() : copy_as_it_is(path);
    FolderStore& store = stores_.of(seller_in(path));
    if (store.files(*statement)) return copy_as_it_is(path);
    const auto folder = store.folder(statement->folder);
    if (!folder || (*folder)->keeps(statement->n)) copied_.damaged.insert(from_ + "/" + path);
    return {};
  }

  [[nodiscard]] Error other_history(const std::string& path) const {
    return error(Code::E_STATE,
                 UserMessage("the store lacks or contradicts {}/{}; restore that backup, or choose a "
                             "new directory",
                             to_, path));
  }

  [[nodiscard]] Result<void> put(const std::string& path, std::string_view text) const {
    CIRCULA_TRY(ledger::create_directory(ledger::system_disk(), ledger::parent_directory(to_ + "/" + path)));
    return ledger::write_file_durably(ledger::system_disk(), to_ + "/" + path, crypto::as_bytes(text));
  }

  [[nodiscard]] Result<void> copy_as_it_is(const std::string& path) const {
    const std::string target = to_ + "/" + path;
    const auto size = Contents::size_at(from_ + "/" + path);
    if (!size) return {};  // pruned or rotated meanwhile
    CIRCULA_TRY(const auto content, open_content(from_ + "/" + path));
    CIRCULA_TRY(ledger::create_directory(ledger::system_disk(), ledger::parent_directory(target)));
    return ledger::replace_file_durably(ledger::system_disk(), target, [&](int copy) -> Result<void> {
      for (std::uint64_t done = 0; done < *size;) {
        CIRCULA_TRY(const auto piece, content.read(done, *size));
        if (ledger::write_all(ledger::system_disk(), copy, piece.data(), piece.size()) != 0)
          return ledger::disk_error("cannot write {}", target);
        done += piece.size();
      }
      return {};
    });
  }

  Result<void> copy_data(const std::string& path) {
    const fs::path source = from_ + "/" + path;
    const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(source.filename().string());
    auto size = Contents::size_at(source);
    if (!size) size = Contents::size_at(source.string() + std::string(kRemoteSuffix));
    if (!sha256 || !size) return {};  // pruned meanwhile
    const StoredFile file{*sha256, *size};
    Contents* const contents =
        path.starts_with("folders/") && !is_upload(path) ? &stores_.of(seller_in(path)).contents() : nullptr;
    const auto content = contents != nullptr ? contents->open(file) : open_content(source);
    if (!content && is_upload(path) && !exists(source)) return {};  // published meanwhile
    const std::string target = to_ + "/" + path, directory = ledger::parent_directory(target);
    ledger::DiskCalls& disk = ledger::system_disk();
    CIRCULA_TRY(ledger::create_directory(disk, directory));
    disk.unlink(target + ".new");
    auto done = content ? copy_checked(*content, file, target + ".new") : content.error();
    if (!done) {
      disk.unlink(target + ".new");
      if (done.error().code != Code::E_DIGEST) return done;
      copied_.damaged.insert(source);
      if (contents != nullptr && marks_damage_) contents->mark_damaged(*sha256);
      return {};
    }
    const ledger::Descriptor copy(disk, disk.open(target + ".new", O_RDONLY));
    // An upload expires by its modification time.
    if ((!is_upload(path) && service::seal(copy.number()) != 0) || disk.fsync(copy.number()) != 0 ||
        disk.rename(target + ".new", target) != 0)
      return ledger::disk_error("cannot write {}", target);
    ++copied_.files;
    copied_.size_bytes += file.size_bytes;
    return ledger::sync_directory(disk, directory);
  }

  // A file that has vanished from the store is in no inventory. Reading every earlier list would take too long.
  Result<void> find_lost_files() {
    FolderStores copies(to_, {});
    CIRCULA_TRY(const auto sellers, copies.sellers());
    for (const std::string& seller : sellers) {
      FolderStore& copy = copies.of(seller);
      CIRCULA_TRY(const auto ids, copy.ids());
      for (const FolderId& id : ids) {
        const auto folder = copy.folder(id);
        // A damaged statement has been named.
        if (!folder || !(*folder)->keeps((*folder)->chain.newest_served())) continue;
        const Statement& newest = *(*folder)->chain.at((*folder)->chain.newest_served());
        const std::string index =
            fs::path(copy.statement_path(id, newest.n)).replace_extension(".files").lexically_relative(to_);
        auto files = copy.files(newest);
        if (!files) {
          CIRCULA_TRY(copy_index(index));
          if (!(files = copy.files(newest))) continue;
        }
        for (const Entry& file : *files) {
          const std::string path = "/files/" + crypto::to_hex(file.sha256.view());
          if (!exists(copy.directory() + path)) copied_.damaged.insert(stores_.of(seller).directory() + path);
        }
      }
    }
    return {};
  }

  // Only what no revision of the copy uses. A file that the store has merely lost must stay.
  [[nodiscard]] Result<void> drop_pruned(const Inventory& existing, const Inventory& source) const {
    for (const std::string& path : existing.data) {
      if (is_upload(path) && !source.data.contains(path)) ledger::system_disk().unlink(to_ + "/" + path);
    }
    FolderStores copies(to_, {});
    for (const std::string& path : existing.indexes) {
      if (source.indexes.contains(path)) continue;
      const fs::path folder = fs::path(path).parent_path();  // folders/SELLER/revisions/ID/VERSION
      const std::vector<std::string> parts(folder.begin(), folder.end());
      const auto version = crypto::u64_from_decimal(parts.back());
      if (parts.size() != 5 || !version || !exists(to_ + "/" + path) ||
          !(exists(to_ / folder / "first") || exists(to_ / folder / "withdrawn")))
        continue;
      // With a damaged list, the seller's files stay until a later pruning.
      const auto pruned = copies.of(parts[1]).free_space({parts[3], static_cast<std::uint32_t>(*version)});
      if (!pruned && pruned.error().code != Code::E_FILE) return pruned.error();
    }
    return {};
  }

  const std::string from_, to_;
  FolderStores stores_;
  const bool marks_damage_ = !exists(from_ + "/" + kStartedMarker);  // a backup is only read
  Copied copied_;
};

Result<bool> has_no_files(const std::string& directory) {
  CIRCULA_TRY(const auto tree, read_tree(directory));
  return std::ranges::all_of(tree, [&](const auto& one) {
    return one.second.kind == TreeNode::Kind::kDirectory || one.first == "LOCK" ||
           (one.first == "closures.log" && Contents::size_at(directory + "/closures.log") == 0U);
  });
}

Result<void> mark(const std::string& directory, const char* marker) {
  return ledger::write_file_durably(ledger::system_disk(), directory + "/" + marker, {});
}

}  // namespace

Result<Copied> back_up(const std::string& store, const BucketConfig& bucket, const std::string& backup) {
  if (!fs::is_directory(store))
    return error(Code::E_FILE, UserMessage("there is no store in {}; select the connector's home", store));
  CIRCULA_TRY(check_restored(store));
  std::error_code unresolved;
  const auto resolved = [&](const std::string& path) {
    return (fs::weakly_canonical(fs::absolute(path), unresolved) / "").string();
  };
  Error occupied = error(
      Code::E_FILE,
      UserMessage("{} is in the store or contains other files; choose a new directory, or an earlier backup",
                  backup));
  if (resolved(backup).starts_with(resolved(store))) return occupied;
  CIRCULA_TRY(ledger::create_directory(ledger::system_disk(), backup));
  if (!exists(backup + "/" + kStartedMarker)) {
    ledger::system_disk().unlink(backup + "/" + kStartedMarker + ".new");
    CIRCULA_TRY(const bool is_empty, has_no_files(backup));
    if (!is_empty) return occupied;
    CIRCULA_TRY(mark(backup, kStartedMarker));
  }
  CIRCULA_TRY([[maybe_unused]] const auto lock, ledger::DirectoryLock::take(ledger::system_disk(), backup));
  CIRCULA_TRY(auto copied, StoreCopy(store, bucket, backup).run());
  CIRCULA_TRY(mark(backup, kBackupMarker));
  return copied;
}

Result<Copied> restore(const std::string& backup, const std::string& store,
                       const std::function<Result<void>()>& finish) {
  if (!exists(backup + "/" + kBackupMarker))
    return error(Code::E_FILE, UserMessage("{} is not a complete backup of a connector's store", backup));
  CIRCULA_TRY(service::check_own_store(store));
  const auto lock = ledger::DirectoryLock::take(ledger::system_disk(), store);
  if (!lock && lock.error().code == Code::E_STORAGE_LOCKED)
    return error(Code::E_FILE, UserMessage("the store {} is in use; stop the connector first", store));
  if (!lock) return lock.error();
  if (check_restored(store)) {
    ledger::system_disk().unlink(store + "/" + kRestoringMarker + ".new");
    CIRCULA_TRY(const bool is_empty, has_no_files(store));
    if (!is_empty)
      return error(Code::E_FILE, UserMessage("the store {} is not empty; move it away first", store));
    CIRCULA_TRY(mark(store, kRestoringMarker));
  }
  CIRCULA_TRY(auto copied, StoreCopy(backup, {}, store).run());
  CIRCULA_TRY(finish());
  if (ledger::system_disk().unlink(store + "/" + kRestoringMarker) != 0)
    return ledger::disk_error("cannot remove {}", store + "/" + kRestoringMarker);
  CIRCULA_TRY(ledger::sync_directory(ledger::system_disk(), store));
  return copied;
}

Result<void> check_restored(const std::string& store) {
  if (!exists(store + "/" + kRestoringMarker)) return {};
  return error(Code::E_FILE,
               UserMessage("the store {} is incomplete; run `circula connector restore` again", store));
}

}  // namespace circula::cli::folders
