#include "services/portal/store.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <sqlite3.h>
#include <sys/file.h>
#include <unistd.h>
#include <filesystem>

#include "node/runtime/clock.h"

namespace circula::cli::portal {
namespace {

constexpr int kBusyTimeoutMs = 20'000;

Code code_of_failure(const SQLite::Exception& failure) {
  switch (failure.getErrorCode()) {
    case SQLITE_FULL:
      return Code::E_DISK_FULL;
    case SQLITE_BUSY:
      return Code::E_UNAVAILABLE;
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
      return Code::E_STORAGE_CORRUPT;
    default:
      return Code::E_STORAGE_FAILED;
  }
}

// SQLite would let every user read it, and gives its journals the same mode.
Result<void> create_database_file(const std::string& directory) {
  const std::string path = Store::database_in(directory);
  CIRCULA_TRY(ledger::create_directory(ledger::system_disk(), directory));
  const ledger::Descriptor file(ledger::system_disk(),
                                ::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR));
  if (!file.is_open()) return ledger::disk_error("cannot create {}", path);
  return ledger::sync_directory(ledger::system_disk(), directory);
}

Error unusable_database(Code code, const std::string& reason) {
  return error(code, UserMessage("cannot use the portal's database: {}", reason));
}

// Before 3.51.3, SQLite can corrupt a database that one process writes while another checkpoints it.
Result<ledger::Descriptor> lock_for_writing(const std::string& directory) {
  const auto failure = [](Code code) {
    return unusable_database(code, std::generic_category().message(errno));
  };
  // SQLite would go on writing to a deleted file.
  if (::access(Store::database_in(directory).c_str(), F_OK) != 0) return failure(Code::E_STORAGE_FAILED);
  const std::string path = directory + "/write.lock";
  ledger::Descriptor file(ledger::system_disk(),
                          ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR));
  if (!file.is_open()) return failure(Code::E_STORAGE_FAILED);
  for (int waited_ms = 0; ::flock(file.number(), LOCK_EX | LOCK_NB) != 0; waited_ms += sqlite3_sleep(2)) {
    if (errno != EWOULDBLOCK || waited_ms >= kBusyTimeoutMs) return failure(Code::E_UNAVAILABLE);
  }
  return file;
}

}  // namespace

bool is_in_use(Sql& sql, const std::string& sha256) {
  return sql.number("SELECT 1 FROM uploads WHERE sha256 = ?", sha256) != 0;
}

// One connection suffices, because writes are short and rare.
Result<void> Store::guarded(Access access, const std::function<Result<void>(SQLite::Database&)>& work) {
  const node::Lock lock(mutex_);
  std::optional<ledger::Descriptor> write_lock;
  if (access == Access::kWrite) {
    CIRCULA_TRY(auto taken, lock_for_writing(directory_));
    write_lock.emplace(std::move(taken));
  }
  Result<void> done;
  try {
    if (!database_) database_.emplace(database_in(directory_), SQLite::OPEN_READWRITE, kBusyTimeoutMs);
    done = work(*database_);
  } catch (const SQLite::Exception& failure) {
    done = unusable_database(code_of_failure(failure), failure.what());
  }
  if (database_ && sqlite3_get_autocommit(database_->getHandle()) == 0) database_->tryExec("ROLLBACK");
  return done;
}

Result<std::unique_ptr<Store>> Store::open(const std::string& directory, const StoreOwner& owner) {
  const std::string path = database_in(directory);
  CIRCULA_TRY(service::check_own_store(directory));
  if (!ledger::file_exists(ledger::system_disk(), path)) {
    CIRCULA_TRY(create_database_file(directory));
  }
  std::unique_ptr<Store> store(new Store(directory));
  CIRCULA_TRY(store->guarded(Access::kWrite, [&](SQLite::Database& database) -> Result<void> {
    database.exec(
        "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON; PRAGMA "
        "foreign_keys = ON;"
        "PRAGMA temp_store = MEMORY; BEGIN IMMEDIATE");
    Sql sql(database);
    const auto migrations = schema_migrations();
    const auto version = static_cast<std::size_t>(sql.number("PRAGMA user_version"));
    if (version > migrations.size())
      return error(Code::E_FORMAT_VERSION, UserMessage("{} has schema version {}, but this binary knows only "
                                                       "{}; use the newer binary, or restore a backup",
                                                       path, version, migrations.size()));
    for (std::size_t next = version; next < migrations.size(); ++next)
      database.exec(fmt::format("{}; PRAGMA user_version = {}", migrations[next], next + 1));
    if (version == 0) sql.run("INSERT INTO portal VALUES (?, ?, 0)", owner.chain_id, owner.oid);
    if (sql.number("SELECT chain_id = ? AND operator = ? FROM portal", owner.chain_id, owner.oid) == 0)
      return error(
          Code::E_CHAIN,
          UserMessage("{} belongs to another chain or operator; use its home, or another store", path));
    database.exec(schema_additions());
    database.exec("COMMIT");
    return {};
  }));
  return store;
}

// secure_delete misses the copies that SQLite leaves when it moves rows between pages.
Result<void> Store::rebuild(Waits waits) {
  // Any applicant can cause a rebuild by withdrawing, and all requests wait for it.
  constexpr std::uint64_t kRestFactor = 100;
  if (waits == Waits::kNo && node::mono_ms() < next_rebuild_ms_) return {};
  std::optional<std::uint64_t> began_ms;
  auto rebuilt = guarded(Access::kWrite, [&](SQLite::Database& database) -> Result<void> {
    if (waits == Waits::kNo && Sql(database).number("SELECT is_due FROM rebuild") == 0) return {};
    began_ms = node::mono_ms();
    database.exec("VACUUM");
    database.exec("UPDATE rebuild SET is_due = 0");
    return {};
  });
  if (began_ms) next_rebuild_ms_ = *began_ms + kRestFactor * (node::mono_ms() - *began_ms);
  return rebuilt;
}

Result<void> Store::purge(Waits waits) {
  CIRCULA_TRY(write([&](Sql& sql) -> Result<void> {
    for (const std::string& name : sql.texts("DELETE FROM deleted_files RETURNING sha256")) {
      if (is_in_use(sql, name)) continue;
      CIRCULA_TRY(files_.remove(name));
    }
    return {};
  }));
  // The checkpoint also frees the space that a failed rebuild has taken.
  auto rebuilt = rebuild(waits);
  CIRCULA_TRY(guarded(Access::kWrite, [&](SQLite::Database& database) -> Result<void> {
    if (waits == Waits::kNo) {
      database.setBusyTimeout(0);
      database.tryExec("PRAGMA wal_checkpoint(TRUNCATE)");
      database.setBusyTimeout(kBusyTimeoutMs);
      return {};
    }
    if (Sql(database).number("PRAGMA wal_checkpoint(TRUNCATE)") == 0) return {};
    return error(Code::E_UNAVAILABLE,
                 "another process is reading the portal's database; repeat the command when it has finished");
  }));
  return rebuilt;
}

Result<void> Store::remove_orphans() {
  return write([&](Sql& sql) -> Result<void> {
    CIRCULA_TRY(const auto names, files_.names());
    for (const std::string& name : names) {
      if (is_in_use(sql, name)) continue;
      CIRCULA_TRY(files_.remove(name));
    }
    return {};
  });
}

Result<void> Store::copy_database(const std::string& directory) {
  CIRCULA_TRY(create_database_file(directory));
  return guarded(Access::kRead, [&](SQLite::Database& database) -> Result<void> {
    Sql(database).run("VACUUM INTO ?", database_in(directory));
    return {};
  });
}

std::uint64_t Store::free_bytes() const {
  std::error_code failed;
  const auto space = std::filesystem::space(directory_, failed);
  return failed ? 0 : space.available;
}

}  // namespace circula::cli::portal
