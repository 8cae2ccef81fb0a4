// The portal's directory: portal.sqlite, whose tables are in schema.cpp, and files/SHA256.
//
// Invariants
//  1. a write transaction is durable when write() returns;
//  2. files are added and removed only inside write(), whose lock also excludes other processes;
//  3. a file is durable before a row names it, and is removed only after the last such row's deletion has committed.
// Thread rule: any thread; transactions run one at a time.
#pragma once

#include <SQLiteCpp/SQLiteCpp.h>
#include <atomic>
#include <memory>

#include "crypto/try.h"
#include "services/common/file_store.h"

namespace circula::cli::portal {

// A connection inside a transaction. Its functions throw SQLite::Exception, which Store turns into an error.
class Sql {
 public:
  explicit Sql(SQLite::Database& database) : database_(database) {}

  [[nodiscard]] SQLite::Statement query(const char* text, const auto&... values) {
    SQLite::Statement statement(database_, text);
    [[maybe_unused]] int at = 0;
    (bind(statement, ++at, values), ...);
    return statement;
  }
  // Returns the number of rows changed.
  int run(const char* text, const auto&... values) { return query(text, values...).exec(); }
  // The first column of the first row; 0 or empty if there is none.
  [[nodiscard]] std::int64_t number(const char* text, const auto&... values) {
    SQLite::Statement row = query(text, values...);
    return row.executeStep() ? row.getColumn(0).getInt64() : 0;
  }
  [[nodiscard]] std::vector<std::string> texts(const char* text, const auto&... values) {
    std::vector<std::string> column;
    for (SQLite::Statement row = query(text, values...); row.executeStep();)
      column.push_back(row.getColumn(0).getString());
    return column;
  }

 private:
  static void bind(SQLite::Statement& statement, int at, std::string_view text) {
    statement.bind(at, std::string(text));
  }
  static void bind(SQLite::Statement& statement, int at, std::integral auto number) {
    statement.bind(at, static_cast<std::int64_t>(number));
  }
  template <class T>
  static void bind(SQLite::Statement& statement, int at, const std::optional<T>& value) {
    value ? bind(statement, at, *value) : statement.bind(at);
  }

  SQLite::Database& database_;
};

[[nodiscard]] inline std::string text_in(const SQLite::Statement& row, const char* column) {
  return row.getColumn(column).getString();
}
[[nodiscard]] inline std::int64_t number_in(const SQLite::Statement& row, const char* column) {
  return row.getColumn(column).getInt64();
}

// Whether an upload has this file.
[[nodiscard]] bool is_in_use(Sql& sql, const std::string& sha256);

struct StoreOwner {
  std::string chain_id, oid;
};

class Store {
 public:
  enum class Waits : std::uint8_t { kNo, kYes };

  [[nodiscard]] static std::string database_in(const std::string& directory) {
    return directory + "/portal.sqlite";
  }
  // Creates or migrates it. E_FORMAT_VERSION if a newer binary wrote it, E_CHAIN if it is another chain's or operator's.
  [[nodiscard]] static Result<std::unique_ptr<Store>> open(const std::string& directory,
                                                           const StoreOwner& owner);

  // `work` takes a Sql and returns a Result. An error rolls the transaction back.
  template <class Work>
  [[nodiscard]] auto read(const Work& work) {
    return transact(Access::kRead, work);
  }
  template <class Work>
  [[nodiscard]] auto write(const Work& work) {
    return transact(Access::kWrite, work);
  }

  // Removes the files of deleted uploads, and all copies of erased rows from the database and its write-ahead log.
  // Without waiting, the latter is left to a later call while another process reads, or soon after the last time.
  [[nodiscard]] Result<void> purge(Waits waits);
  // Removes the files of uploads that never committed.
  [[nodiscard]] Result<void> remove_orphans();
  // Writes a consistent copy of the database into a new directory, without blocking other processes.
  [[nodiscard]] Result<void> copy_database(const std::string& directory);
  [[nodiscard]] const std::string& directory() const { return directory_; }
  [[nodiscard]] std::uint64_t free_bytes() const;
  [[nodiscard]] service::FileStore& files() { return files_; }

 private:
  enum class Access : std::uint8_t { kRead, kWrite };

  explicit Store(std::string directory) : directory_(std::move(directory)) {}

  [[nodiscard]] Result<void> guarded(Access access,
                                     const std::function<Result<void>(SQLite::Database&)>& work);
  [[nodiscard]] Result<void> rebuild(Waits waits);

  template <class Work>
  [[nodiscard]] auto transact(Access access, const Work& work) -> std::invoke_result_t<Work, Sql&> {
    std::optional<std::invoke_result_t<Work, Sql&>> result;
    CIRCULA_TRY(guarded(access, [&](SQLite::Database& database) -> Result<void> {
      Sql sql(database);
      database.exec(access == Access::kRead ? "BEGIN" : "BEGIN IMMEDIATE");
      if (!result.emplace(work(sql))) return result->error();
      database.exec("COMMIT");
      return {};
    }));
    return std::move(*result);
  }

  const std::string directory_;
  service::FileStore files_{directory_ + "/files"};
  std::atomic<std::uint64_t> next_rebuild_ms_ = 0;
  node::Mutex mutex_;
  std::optional<SQLite::Database> database_ CIRCULA_GUARDED_BY(mutex_);
};

// The statements that lead from each schema version to the next, starting with an empty database.
[[nodiscard]] std::span<const char* const> schema_migrations();
// Statements that follow the migrations whenever a store is opened.
[[nodiscard]] const char* schema_additions();

}  // namespace circula::cli::portal
