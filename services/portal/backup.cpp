#include "services/portal/backup.h"

#include <sys/stat.h>
#include <unistd.h>
#include <filesystem>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "services/portal/closures.h"
#include "services/portal/devices.h"
#include "services/portal/mailed_codes.h"
#include "services/portal/payment_runs.h"

namespace circula::cli::portal {
namespace {

constexpr const char* kReplaceableMarker = "/REPLACEABLE";

Result<void> copy_database_file(const std::string& from, const std::string& draft) {
  service::FileStore directory(draft);
  CIRCULA_TRY(const auto file, directory.copy_in(Store::database_in(from)));
  const std::string path = directory.path_of(file.sha256);
  if (::chmod(path.c_str(), S_IRUSR | S_IWUSR) == 0 &&
      ledger::system_disk().rename(path, Store::database_in(draft)) == 0)
    return {};
  return ledger::disk_error("cannot rename {}", path);
}

// Returns false if the source is at fault, and an error if the destination is.
Result<bool> copy_document(Sql& sql, const std::string& path, const std::string& name,
                           service::FileStore& files) {
  if (std::error_code failed; !std::filesystem::is_regular_file(path, failed)) return false;
  const auto file = files.copy_in(path);
  if (!file && file.error().code == Code::E_FILE) return false;
  if (!file) return file.error();
  const std::string found = crypto::to_hex(file->sha256.view());
  if (!is_in_use(sql, found)) {
    CIRCULA_TRY(files.remove(found));
  }
  return found == name;
}

// Without `live`, the source is only read, so that a backup can be on read-only media.
Result<CopiedStore> fill_copy(const std::string& from, Store* live, const std::string& draft,
                              const std::string& to, const StoreOwner& owner, const std::string& earlier) {
  CIRCULA_TRY(live != nullptr ? live->copy_database(draft) : copy_database_file(from, draft));
  const service::FileStore source(from + "/files");
  CIRCULA_TRY(const auto copy, Store::open(draft, owner));
  service::FileStore files(to + "/files"), reusable(earlier + "/files");
  CIRCULA_TRY(ledger::create_directory(ledger::system_disk(), to + "/files"));
  const auto is_reused = [&](const crypto::Digest& sha256, const std::string& original) {
    std::uint64_t size = 0;
    return !earlier.empty() && ledger::system_disk().file_size(original, size) == 0 &&
           reusable.open({sha256, size}) &&
           ::link(reusable.path_of(sha256).c_str(), files.path_of(sha256).c_str()) == 0;
  };
  return copy->write([&](Sql& sql) -> Result<CopiedStore> {
    if (sql.texts("PRAGMA integrity_check") != std::vector<std::string>{"ok"})
      return error(Code::E_STORAGE_CORRUPT, "the portal's database is damaged; use an earlier backup");
    CopiedStore copied{0, sql.number("SELECT count(*) FROM messages")};
    for (const std::string& name : sql.texts("SELECT DISTINCT sha256 FROM uploads")) {
      const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(name);
      const std::string path = source.path_of(sha256 ? *sha256 : crypto::Digest());
      CIRCULA_TRY(const bool is_intact,
                  sha256&& is_reused(*sha256, path) ? true : copy_document(sql, path, name, files));
      if (is_intact) {
        ++copied.documents;
        continue;
      }
      // It may have been erased since the database was copied.
      const auto is_listed = [&](Sql& now) -> Result<bool> { return is_in_use(now, name); };
      CIRCULA_TRY(const bool is_needed, live != nullptr ? live->read(is_listed) : true);
      if (is_needed) {
        copied.damaged.push_back(path);
      } else {
        sql.run("DELETE FROM uploads WHERE sha256 = ?", name);
      }
    }
    CIRCULA_TRY(ledger::sync_directory(ledger::system_disk(), to + "/files"));
    // The original may send more notices before this copy takes its place.
    sql.run("UPDATE notices SET maybe_sent = 1");
    sql.run("UPDATE portal SET is_restored = 1");
    // A device may be removed, or a code used, after this copy.
    for (const char* statement : {"DELETE FROM devices", "DELETE FROM codes", "DELETE FROM guesses"})
      sql.run(statement);
    for (const std::string& account : sql.texts("SELECT id FROM accounts")) end_tokens(sql, account);
    forget_expired_codes(sql);
    return copied;
  });
}

// The portal removes the erased files, and finishes the erasures that need the ledger, when it starts.
Result<service::Repeated> repeat_closures(const std::string& draft, const std::string& to,
                                          const StoreOwner& owner,
                                          const std::optional<std::string>& closures) {
  CIRCULA_TRY(const auto store, Store::open(draft, owner));
  CIRCULA_TRY(const auto repeated,
              service::ClosureList(to).repeat(closures, std::bind_front(&close_again, std::ref(*store))));
  CIRCULA_TRY(store->write([&](Sql& sql) -> Result<void> {
    note_lost_payment_runs(sql);
    return {};
  }));
  CIRCULA_TRY(repeated.closures == 0 ? Result<void>() : store->purge(Store::Waits::kYes));
  return repeated;
}

}  // namespace

Result<CopiedStore> copy_store(Source source, const std::string& from, const std::string& to,
                               const StoreOwner& owner, const std::string& earlier,
                               const std::optional<std::string>& closures) {
  namespace fs = std::filesystem;
  std::error_code failed;
  if (!exists(Store::database_in(from)))
    return error(Code::E_FILE, UserMessage("{} is not a portal's store or a complete backup", from));
  if (source == Source::kBackup && exists(to + kReplaceableMarker) && !fs::equivalent(from, to, failed)) {
    CIRCULA_TRY(service::check_own_store(to));
    for (const fs::directory_entry& entry : fs::directory_iterator(to, failed)) fs::remove_all(entry, failed);
  }
  if (exists(to) && !(fs::is_directory(to, failed) && fs::is_empty(to, failed)))
    return error(Code::E_FILE,
                 UserMessage("{} is not an empty directory; move it aside, or choose another", to));
  CIRCULA_TRY(service::check_own_store(to));
  std::unique_ptr<Store> live;
  if (source == Source::kStore || exists(Store::database_in(from) + "-wal")) {
    CIRCULA_TRY(live, Store::open(from, owner));
  }
  const std::string draft = to + "/incomplete";
  const auto listed = service::ClosureList::read(from);
  auto copied = fill_copy(from, live.get(), draft, to, owner, earlier);
  if (const auto written =
          copied && listed ? write_text(to + service::kClosuresName, *listed) : Result<void>();
      !written)
    copied = written.error();
  if (copied && source == Source::kBackup) {
    const auto repeated = repeat_closures(draft, to, owner, closures);
    copied->repeated = repeated ? *repeated : service::Repeated();
    if (!repeated) copied = repeated.error();
  }
  if (copied && ledger::system_disk().rename(Store::database_in(draft), Store::database_in(to)) != 0)
    copied = ledger::disk_error("cannot rename {}", Store::database_in(draft));
  fs::remove_all(draft, failed);
  if (!copied) {
    for (const fs::directory_entry& entry : fs::directory_iterator(to, failed)) fs::remove_all(entry, failed);
    return copied;
  }
  if (source == Source::kBackup && !copied->damaged.empty()) {
    CIRCULA_TRY(write_text(to + kReplaceableMarker, ""));
  }
  CIRCULA_TRY(ledger::sync_directory(ledger::system_disk(), to));
  return copied;
}

Result<void> claim_store(const std::string& store) {
  const std::string marker = store + kReplaceableMarker;
  if (!exists(marker)) return {};
  if (ledger::system_disk().unlink(marker) != 0) return ledger::disk_error("cannot remove {}", marker);
  return ledger::sync_directory(ledger::system_disk(), store);
}

}  // namespace circula::cli::portal
