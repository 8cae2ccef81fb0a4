// A connection to PostgreSQL, through libpq. Data travels only as parameters or COPY rows, never as SQL.
//
// Errors have the field "database". They are E_CONNECT if a retry can succeed, and E_CONFIG otherwise. They never
// contain a password.
// Thread rule: one thread.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "cli/shell/command.h"

struct pg_conn;

namespace circula::cli {

class Postgres {
 public:
  [[nodiscard]] static Result<Postgres> connect(const std::string& url);

  // Returns the first value of the result, or an empty string. With no parameters, `sql` may hold several statements.
  [[nodiscard]] Result<std::string> query(const std::string& sql,
                                          std::initializer_list<std::string> parameters = {});
  // `table` may be followed by its columns. `rows` are in the text format of COPY.
  [[nodiscard]] Result<void> copy(std::string_view table, std::string_view rows);

 private:
  explicit Postgres(pg_conn* connection);

  std::unique_ptr<pg_conn, void (*)(pg_conn*)> connection_;
};

[[nodiscard]] bool has_postgres_password(const std::string& url);

}  // namespace circula::cli
