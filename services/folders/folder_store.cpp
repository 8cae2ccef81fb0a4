#include "services/folders/folder_store.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <fmt/format.h>
#include <filesystem>
#include <sstream>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli::folders {
namespace {

// Empty if the directory does not exist.
Result<std::vector<std::string>> names_in(const std::string& directory) {
  std::vector<std::string> names;
  if (ledger::system_disk().list(directory, names) != 0 && errno != ENOENT)
    return ledger::disk_error("cannot list {}", directory);
  return names;
}

Result<void> store_text(const std::string& path, std::string_view text) {
  return ledger::write_file_durably(ledger::system_disk(), path, crypto::as_bytes(text));
}

Error damaged_revision(const std::string& path) {
  return error(Code::E_FILE, UserMessage("{} is missing or damaged; restore it from a backup", path));
}

// Gives each file the time of the revision that last changed it.
void date_files(FileList& files, const FileList& previous, Seconds time_s) {
  for (const Entry& file : previous) time_s = std::max(time_s, file.modified_s + 1);
  for (Entry& file : files) {
    const Entry* earlier = find_entry(previous, file.path);
    file.modified_s = earlier != nullptr && earlier->sha256 == file.sha256 ? earlier->modified_s : time_s;
  }
}

}  // namespace

std::string FolderStore::folder_path(const FolderId& id) const {
  return fmt::format("{}/revisions/{}/{}", directory_, id.id, id.version);
}

std::string FolderStore::statement_path(const FolderId& id, std::uint32_t n) const {
  return fmt::format("{}/{}.jwt", folder_path(id), n);
}

std::string FolderStore::index_path(const FolderId& id, std::uint32_t n) const {
  return fmt::format("{}/{}.files", folder_path(id), n);
}

bool FolderStore::has_revisions() const { return exists(directory_ + "/revisions"); }

bool FolderStore::knows(const std::string& id) const {
  return ledger::parse_object_name(id) && exists(directory_ + "/revisions/" + id);
}

Result<std::vector<FolderId>> FolderStore::ids(const std::string& id) const {
  CIRCULA_TRY(const auto names, id.empty() ? names_in(directory_ + "/revisions") : std::vector{id});
  std::vector<FolderId> all;
  for (const std::string& name : names) {
    if (!knows(name)) continue;
    CIRCULA_TRY(const auto versions, names_in(directory_ + "/revisions/" + name));
    for (const std::string& text : versions) {
      const auto version = crypto::u64_from_decimal(text);
      const FolderId found{name, static_cast<std::uint32_t>(version ? *version : 0)};
      if (version && exists(statement_path(found, 1))) all.push_back(found);
    }
  }
  std::ranges::sort(all);
  return all;
}

Result<std::uint32_t> FolderStore::first_kept(const FolderId& id) const {
  const std::string path = folder_path(id) + "/first";
  if (!exists(path)) return 1U;
  CIRCULA_TRY(const auto text, read_text(path));
  const auto number = crypto::u64_from_decimal(text);
  if (!number || *number > kRevisionsMax) return damaged_revision(path);
  return static_cast<std::uint32_t>(*number);
}

std::optional<std::set<std::uint32_t>> parse_withdrawn(const std::string& text) {
  std::set<std::uint32_t> revisions;
  std::istringstream lines(text);
  for (std::uint32_t n = 0; lines >> n && n != 0;) revisions.insert(n);
  return lines.eof() && text.ends_with('\n') ? std::optional(revisions) : std::nullopt;
}

Result<std::set<std::uint32_t>> FolderStore::withdrawn(const FolderId& id) const {
  const std::string path = folder_path(id) + "/withdrawn";
  if (!exists(path)) return std::set<std::uint32_t>();
  CIRCULA_TRY(const auto text, read_text(path));
  if (auto revisions = parse_withdrawn(text)) return *std::move(revisions);
  return damaged_revision(path);
}

Seconds FolderStore::withdrawal_time_s(const FolderId& id) const {
  struct stat status {};
  return ::stat((folder_path(id) + "/withdrawn").c_str(), &status) == 0 ? status.st_mtim.tv_sec : 0;
}

Result<FolderPtr> FolderStore::folder(const FolderId& id) {
  if (!knows(id.id)) return std::make_shared<const Folder>(Folder{id});
  const node::Lock lock(mutex_);
  FolderPtr& known = folders_[id];
  if (const Statement* last = known ? known->chain.at(known->chain.newest()) : nullptr) {
    const auto text = read_text(statement_path(id, last->n));
    if (!text || crypto::sha256(*text) != last->digest) known.reset();  // as after a restore
  }
  CIRCULA_TRY(const auto first, first_kept(id));
  CIRCULA_TRY(auto hidden, withdrawn(id));
  if (known && known->first_kept == first && known->chain.withdrawn == hidden &&
      !exists(statement_path(id, known->chain.newest() + 1)))
    return known;

  Folder folder = known ? *known : Folder{id};
  folder.first_kept = first;
  folder.chain.withdrawn = std::move(hidden);
  for (std::uint32_t n = folder.chain.newest() + 1; exists(statement_path(id, n)); ++n) {
    CIRCULA_TRY(const auto text, read_text(statement_path(id, n)));
    const auto statement = parse_statement(text);
    if (!statement || statement->n != n || statement->folder != id || !folder.chain.append(*statement))
      return damaged_revision(statement_path(id, n));
  }
  folder.newest_for.clear();
  for (const Statement& statement : folder.chain.all()) {
    if (!folder.chain.withdrawn.contains(statement.n))
      folder.newest_for[{statement.labels.milestone, statement.labels.due}] = statement.n;
  }
  // Publishing into a gap would fork the history.
  const std::uint32_t next = folder.chain.newest() + 1;
  if (exists(statement_path(id, next + 1)) && !exists(statement_path(id, next)))
    return damaged_revision(statement_path(id, next));
  return known = std::make_shared<const Folder>(std::move(folder));
}

Result<FileList> FolderStore::files(const Statement& statement) const {
  const std::string path = index_path(statement.folder, statement.n);
  const auto text = read_text(path);
  FileList files = parse_list(text ? std::string_view(*text) : "");
  if (sums_digest(files) != statement.sums || total_bytes(files) != statement.size_bytes)
    return damaged_revision(path);
  return files;
}

Result<ListFile> FolderStore::open_list(const Statement& statement) const {
  const std::string path = index_path(statement.folder, statement.n);
  ledger::Descriptor file(ledger::system_disk(), ledger::system_disk().open(path, O_RDONLY));
  struct stat status {};
  if (!file.is_open() || ::fstat(file.number(), &status) != 0) return damaged_revision(path);
  if (!service::is_sealed(status)) {
    CIRCULA_TRY(files(statement));
    (void)service::seal(file.number());
  }
  return ListFile(std::move(file), static_cast<std::uint64_t>(status.st_size));
}

Result<std::set<std::uint32_t>> FolderStore::revisions_with(const Folder& folder,
                                                            const std::string& path) const {
  std::set<std::uint32_t> revisions;
  for (const Statement& statement : folder.chain.all()) {
    // Nothing of a revision with a damaged list is served.
    const auto list = folder.keeps(statement.n) ? open_list(statement) : damaged_revision(path);
    CIRCULA_TRY(const auto file, list ? list->find(path) : std::optional<Entry>());
    if (file) revisions.insert(statement.n);
  }
  return revisions;
}

Result<void> FolderStore::check_complete(const Statement& statement, bool asks_bucket) {
  CIRCULA_TRY(const auto all, files(statement));
  for (const Entry& file : all) {
    CIRCULA_TRY(const auto content, contents_.open_intact({file.sha256, file.size_bytes}));
    if (!content.is_remote() || !std::exchange(asks_bucket, false)) continue;
    if (const auto read = content.read(0, 1); !read)
      return error(read.error().code, read.error().detail, "bucket");
  }
  return {};
}

Result<void> FolderStore::add(const std::string& signed_statement, FileList files) {
  CIRCULA_TRY(const auto statement, parse_statement(signed_statement));
  CIRCULA_TRY(const auto current, folder(statement.folder));
  const Statement* previous = current->chain.at(current->chain.newest());
  if (previous == nullptr ? statement.n != 1 : !follows(statement, *previous))
    return error(Code::E_CONFLICT,
                 UserMessage("the statement does not follow revision {}, the newest; publish again",
                             current->chain.newest()));
  // A damaged index must not prevent the publication that replaces it.
  const auto earlier = previous == nullptr ? FileList() : this->files(*previous);
  date_files(files, earlier ? *earlier : FileList(), statement.time_s);
  CIRCULA_TRY(write_index(statement, files));
  return store_text(statement_path(statement.folder, statement.n), signed_statement);
}

Result<void> FolderStore::repair(const Statement& statement, FileList files) {
  CIRCULA_TRY(const auto current, folder(statement.folder));
  if (!current->keeps(statement.n) || this->files(statement)) return {};
  date_files(files, {}, statement.time_s);
  return write_index(statement, files);
}

Result<void> FolderStore::write_index(const Statement& statement, const FileList& files) const {
  CIRCULA_TRY(ledger::create_directory(ledger::system_disk(), folder_path(statement.folder)));
  const std::string path = index_path(statement.folder, statement.n), text = format_list(files);
  return ledger::replace_file_durably(ledger::system_disk(), path, [&](int file) -> Result<void> {
    if (ledger::write_all(ledger::system_disk(), file, text.data(), text.size()) == 0 &&
        service::seal(file) == 0)
      return {};
    return ledger::disk_error("cannot write {}", path);
  });
}

Result<std::set<crypto::Digest>> FolderStore::contents_in_use() {
  std::set<crypto::Digest> used;
  CIRCULA_TRY(const auto all, ids());
  for (const FolderId& id : all) {
    CIRCULA_TRY(const auto one, folder(id));
    for (const Statement& statement : one->chain.all()) {
      CIRCULA_TRY(const auto list, one->keeps(statement.n) ? files(statement) : FileList());
      for (const Entry& file : list) used.insert(file.sha256);
    }
  }
  return used;
}

Result<Pruned> FolderStore::prune(const FolderId& id, std::uint32_t before) {
  Pruned pruned;
  {
    CIRCULA_TRY([[maybe_unused]] const auto locked, contents_.lock());
    CIRCULA_TRY(const auto first, first_kept(id));
    pruned.revisions = std::max(before, first) - first;
    CIRCULA_TRY(store_text(folder_path(id) + "/first", std::to_string(std::max(before, first))));
  }
  CIRCULA_TRY(pruned.size_bytes, free_space(id));
  return pruned;
}

Result<void> FolderStore::withdraw(const FolderId& id, std::set<std::uint32_t> revisions) {
  CIRCULA_TRY([[maybe_unused]] const auto locked, contents_.lock());
  CIRCULA_TRY(auto earlier, withdrawn(id));
  revisions.merge(earlier);
  return store_text(folder_path(id) + "/withdrawn", fmt::format("{}\n", fmt::join(revisions, "\n")));
}

Result<std::uint64_t> FolderStore::free_space(const FolderId& id) {
  CIRCULA_TRY([[maybe_unused]] const auto locked, contents_.lock());
  CIRCULA_TRY(const auto current, folder(id));
  for (std::uint32_t n = 1; n <= current->chain.newest(); ++n) {
    if (!current->keeps(n) && ledger::system_disk().unlink(index_path(id, n)) != 0 && errno != ENOENT)
      return ledger::disk_error("cannot remove {}", index_path(id, n));
  }
  CIRCULA_TRY(ledger::sync_directory(ledger::system_disk(), folder_path(id)));
  CIRCULA_TRY(const auto used, contents_in_use());
  return contents_.keep_only(used);
}

Result<std::uint64_t> FolderStore::used_bytes(const std::string& subdirectory) const {
  const std::string top = directory_ + "/" + subdirectory;
  std::uint64_t used = 0;
  std::error_code failed, vanished;
  for (std::filesystem::recursive_directory_iterator at(top, failed), end; at != end; at.increment(failed)) {
    const std::string& path = at->path().native();
    if (at->is_regular_file(vanished) && !path.ends_with(kStaleSuffix))
      used += counted_bytes(Contents::size_at(path).value_or(0));
  }
  if (!failed || !exists(top)) return used;
  errno = failed.value();
  return ledger::disk_error("cannot list {}", top);
}

FolderStore& FolderStores::of(const std::string& seller) {
  std::string prefix = seller + "/";
  std::ranges::replace(prefix, ':', '-');  // of an LEI; servers disagree on how to sign it
  const node::Lock lock(mutex_);
  return stores_.try_emplace(seller, directory_ + "/" + seller, bucket_, prefix).first->second;
}

bool FolderStores::has(const std::string& seller) const {
  return ledger::check_oid(seller) && exists(directory_ + "/" + seller);
}

Result<std::vector<std::string>> FolderStores::sellers() const {
  CIRCULA_TRY(auto names, names_in(directory_));
  std::erase_if(names, [](const std::string& name) { return !ledger::check_oid(name); });
  return names;
}

}  // namespace circula::cli::folders
