#include "cli/feed/postgres.h"

#include <fmt/core.h>
#include <libpq-fe.h>

#include <algorithm>
#include <sstream>

#include "cli/shell/passwords.h"
#include "crypto/try.h"
#include "ledger/values/text.h"

namespace circula::cli {
namespace {

using PostgresResult = std::unique_ptr<PGresult, decltype(&PQclear)>;
using PostgresOptions = std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)>;

constexpr std::string_view kTransientSqlStates[] = {
    "08",     // connection failure
    "25006",  // read-only transaction: a standby, or a primary during a switchover
    "40",     // deadlock or serialisation failure
    "53",     // insufficient resources
    "55006",  // object in use
    "55P03",  // lock timeout
    "57",     // shutdown or statement timeout
    "58030",  // I/O error
};

// libpq reports each host of a list on a line of its own, and indents advice.
std::string postgres_message(const std::string& report) {
  std::istringstream lines(report);
  std::string message;
  for (std::string line; std::getline(lines, line);) {
    if (line.empty() || line.starts_with('\t')) continue;
    if (const auto gap = line.find(":  "); gap != std::string::npos)
      line.erase(gap + 1, 1);  // after "FATAL:"
    message += (message.empty() ? "" : "; ") + line;
  }
  return "PostgreSQL: " + ledger::shown_text(message);
}

Error postgres_error(PGconn* connection, const PGresult* result = nullptr) {
  const char* state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
  const bool is_transient = state == nullptr || PQstatus(connection) != CONNECTION_OK ||
                            std::ranges::any_of(kTransientSqlStates, [state](std::string_view prefix) {
                              return std::string_view(state).starts_with(prefix);
                            });
  const char* primary = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
  return error(is_transient ? Code::E_CONNECT : Code::E_CONFIG,
               UserMessage(postgres_message(primary != nullptr ? primary : PQerrorMessage(connection))),
               "database");
}

// Null for a malformed URL. libpq's own message would quote it.
PostgresOptions postgres_options(const std::string& url) {
  return {PQconninfoParse(url.c_str(), nullptr), PQconninfoFree};
}

// An unescaped delimiter moves a password, or part of it, into a setting that libpq sends and prints.
bool has_stray_password(const PQconninfoOption* options) {
  for (const PQconninfoOption* option = options; option->keyword != nullptr; ++option) {
    if (option->val == nullptr || option->dispchar[0] == '*') continue;
    const std::string_view name = option->keyword, value = option->val;
    if (name == "port" && value.find_first_not_of("0123456789, ") != std::string_view::npos) return true;
    if (name == "host" && !value.starts_with('/') && value.find('@', 1) != std::string_view::npos)
      return true;
    if (with_passwords_masked(value) != value) return true;
  }
  return false;
}

// In postgresql://user:123/abc@host, libpq reads the password as a port and a database. Such a URL can also be valid,
// as in postgresql://host:5432/db?user=me@example.
bool may_misread_password(std::string_view url) {
  const std::size_t scheme = url.find("://"), at = url.rfind('@');
  if (scheme == std::string_view::npos || at == std::string_view::npos) return false;
  const std::string_view user = url.substr(0, at).substr(std::min(at, scheme + 3));
  return user.find(':') != std::string_view::npos &&
         (user.find_first_of("/@") != std::string_view::npos || with_passwords_masked(user) != user);
}

Result<std::string> first_value(PGconn* connection, PGresult* owned) {
  const PostgresResult result(owned, PQclear);
  const ExecStatusType status = PQresultStatus(owned);
  if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK && status != PGRES_COPY_IN)
    return postgres_error(connection, owned);
  return std::string(PQntuples(owned) > 0 && PQnfields(owned) > 0 ? PQgetvalue(owned, 0, 0) : "");
}

}  // namespace

bool has_postgres_password(const std::string& url) {
  const PostgresOptions options = postgres_options(url);
  for (const auto* option = options.get(); option != nullptr && option->keyword != nullptr; ++option) {
    if (option->keyword == std::string_view("password")) return option->val != nullptr && *option->val != 0;
  }
  return false;
}

Postgres::Postgres(pg_conn* connection) : connection_(connection, PQfinish) {}

Result<Postgres> Postgres::connect(const std::string& url) {
  if (const auto options = postgres_options(url); !options || has_stray_password(options.get()))
    return error(Code::E_USAGE,
                 "--to requires a URL such as postgresql://USER@HOST:PORT/DATABASE. Percent-encode special "
                 "characters, and put the password in ~/.pgpass or PGPASSWORD");
  // The URL overrides the settings before it. The timeouts detect a server that has vanished.
  const char* const names[] = {
      "application_name",     "connect_timeout", "keepalives_idle", "tcp_user_timeout",
      "target_session_attrs", "dbname",          "client_encoding", nullptr};
  const char* const values[] = {"circula-feed", "30",        "30",   "120000",
                                "read-write",   url.c_str(), "UTF8", nullptr};
  Postgres database(PQconnectdbParams(names, values, 1));
  if (PQstatus(database.connection_.get()) != CONNECTION_OK) {
    if (!may_misread_password(url)) return postgres_error(database.connection_.get());
    return error(Code::E_CONNECT,
                 "cannot connect, and PostgreSQL's message could reveal a password. In --to, write @ as %40 "
                 "except before the host, and / in a password as %2F",
                 "database");
  }
  PQsetNoticeProcessor(
      database.connection_.get(), [](void*, const char*) {}, nullptr);
  return database;
}

Result<std::string> Postgres::query(const std::string& sql, std::initializer_list<std::string> parameters) {
  PGconn* connection = connection_.get();
  if (parameters.size() == 0) return first_value(connection, PQexec(connection, sql.c_str()));
  std::vector<const char*> values;
  values.reserve(parameters.size());
  for (const std::string& parameter : parameters) values.push_back(parameter.c_str());
  return first_value(connection, PQexecParams(connection, sql.c_str(), static_cast<int>(values.size()),
                                              nullptr, values.data(), nullptr, nullptr, 0));
}

Result<void> Postgres::copy(std::string_view table, std::string_view rows) {
  constexpr std::size_t kChunkBytes = std::size_t{64} << 10;
  if (rows.empty()) return {};
  PGconn* connection = connection_.get();
  CIRCULA_TRY(query(fmt::format("COPY {} FROM STDIN", table)));
  for (std::size_t at = 0; at < rows.size(); at += kChunkBytes) {
    const std::string_view chunk = rows.substr(at, kChunkBytes);
    if (PQputCopyData(connection, chunk.data(), static_cast<int>(chunk.size())) != 1)
      return postgres_error(connection);
  }
  if (PQputCopyEnd(connection, nullptr) != 1) return postgres_error(connection);
  while (PGresult* result = PQgetResult(connection)) {
    CIRCULA_TRY(first_value(connection, result));
  }
  return {};
}

}  // namespace circula::cli
