#include "cli/feed/postgres.h"

#include <fmt/core.h>
#include <libpq-fe.h>

#include <algorithm>
#include <array>

#include "crypto/try.h"
#include "ledger/values/text.h"

namespace circula::cli {
namespace {

using PostgresResult = std::unique_ptr<PGresult, decltype(&PQclear)>;

// Classes of SQLSTATE: connection, deadlock, resources, and operator intervention.
constexpr std::array<std::string_view, 4> kTransientSqlStates{"08", "40", "53", "57"};

Error postgres_error(PGconn* connection, const PGresult* result = nullptr) {
  const char* state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
  const bool is_transient = state == nullptr || PQstatus(connection) != CONNECTION_OK ||
                            std::ranges::count(kTransientSqlStates, std::string_view(state).substr(0, 2)) > 0;
  const char* primary = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
  std::string message = primary != nullptr ? primary : PQerrorMessage(connection);
  if (const auto gap = message.find(":  "); gap != std::string::npos)
    message.erase(gap + 1, 1);  // after "FATAL:"
  return error(is_transient ? Code::E_CONNECT : Code::E_CONFIG,
               "PostgreSQL: " + ledger::shown_text(message.substr(0, message.find('\n'))), "database");
}

Result<std::string> first_value(PGconn* connection, PGresult* owned) {
  const PostgresResult result(owned, PQclear);
  const ExecStatusType status = PQresultStatus(owned);
  if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK && status != PGRES_COPY_IN)
    return postgres_error(connection, owned);
  return std::string(PQntuples(owned) > 0 && PQnfields(owned) > 0 ? PQgetvalue(owned, 0, 0) : "");
}

}  // namespace

Postgres::Postgres(pg_conn* connection) : connection_(connection, PQfinish) {}

Result<Postgres> Postgres::connect(const std::string& url) {
  // libpq's own message would quote the URL, which can contain a password.
  const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> parsed(
      PQconninfoParse(url.c_str(), nullptr), PQconninfoFree);
  if (!parsed) return error(Code::E_USAGE, "--to requires a URL such as postgresql://USER@HOST/DATABASE");
  // The URL overrides the settings before it. The timeouts detect a server that has vanished.
  const char* const names[] = {"application_name",
                               "connect_timeout",
                               "keepalives_idle",
                               "tcp_user_timeout",
                               "dbname",
                               "client_encoding",
                               nullptr};
  const char* const values[] = {"circula-feed", "30", "30", "120000", url.c_str(), "UTF8", nullptr};
  Postgres database(PQconnectdbParams(names, values, 1));
  if (PQstatus(database.connection_.get()) != CONNECTION_OK)
    return postgres_error(database.connection_.get());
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
