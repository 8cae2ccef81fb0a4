// Every transaction first locks the cursor's row and checks its position. A second feed, or a retry after a commit
// whose response was lost, therefore cannot apply a page twice.
#include <fmt/core.h>

#include <boost/json.hpp>

#include "cli/feed/feed_sink.h"
#include "cli/feed/postgres.h"
#include "cli/feed/sql_rows.h"
#include "cli/shell/web_files.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

constexpr std::uint64_t kSqlSchemaVersion = 1;
constexpr std::chrono::minutes kDutiesInterval{1};
constexpr int kDutiesPauseFactor = 10;  // a slow refresh is followed by a pause this many times as long

class PostgresSink final : public FeedSink {
 public:
  explicit PostgresSink(std::string url) : url_(std::move(url)) {}

  Result<FeedCursor> open() override {
    database_.reset();  // rolls back an unfinished transaction
    CIRCULA_TRY(auto connection, Postgres::connect(url_));
    database_ = std::make_unique<Postgres>(std::move(connection));
    // Releases the cursor's lock if this host fails during a transaction.
    CIRCULA_TRY(database_->query("SET idle_in_transaction_session_timeout = '10min'"));
    CIRCULA_TRY(create_schema());
    // Waits for the commit of a feed that has just been killed.
    CIRCULA_TRY(const auto row, database_->query("SELECT to_json(feed) FROM circula.feed FOR UPDATE"));
    boost::system::error_code failed;
    const boost::json::value stored = boost::json::parse(row, failed);
    if (number_at(object_in(stored), "schema_version") != kSqlSchemaVersion)
      return error(Code::E_CONFIG,
                   "the schema \"circula\" was not created by this version; use another database, or drop "
                   "the schema to reload it",
                   "database");
    FeedCursor cursor = FeedCursor::from_json(object_in(stored));
    log_size_ = cursor.log_size;
    return cursor;
  }

  Result<void> write(const FeedPage& page) override {
    CIRCULA_TRY(begin());
    for (const auto& [table, rows] : sql_rows(page)) {
      const std::string name = "circula." + std::string(table);
      if (!rows.replaced.empty()) {
        CIRCULA_TRY(database_->query(
            fmt::format("DELETE FROM {} WHERE {} = ANY (ARRAY(SELECT json_array_elements_text($1)))", name,
                        rows.key),
            {boost::json::serialize(rows.replaced)}));
      }
      CIRCULA_TRY(database_->copy(name, rows.text));
    }
    const FeedCursor& cursor = page.cursor;
    CIRCULA_TRY(
        database_->query("UPDATE circula.feed SET (log_size, root, chain_id, reader, scope, checkpoint, "
                         "ledger_time) = ($1, $2, $3, $4, $5, $6, $7)",
                         {std::to_string(cursor.log_size), cursor.root, cursor.chain_id, cursor.reader,
                          cursor.scope, cursor.checkpoint, ledger::format_time_ms(page.time_ms)}));
    CIRCULA_TRY(database_->query("COMMIT"));
    log_size_ = cursor.log_size;
    return {};
  }

  Result<void> caught_up(NodeClient& client) override {
    const auto began = Clock::now();
    if (duties_log_size_ == log_size_ || began < next_duties_) return {};
    CIRCULA_TRY(replace_duties(client));
    duties_log_size_ = log_size_;
    const auto ended = Clock::now();
    next_duties_ = ended + std::max<Clock::duration>(kDutiesInterval, (ended - began) * kDutiesPauseFactor);
    return {};
  }

 private:
  using Clock = std::chrono::steady_clock;

  Result<void> create_schema() {
    CIRCULA_TRY(const auto encoding, database_->query("SHOW server_encoding"));
    if (encoding != "UTF8")
      return error(Code::E_CONFIG,
                   fmt::format("the database's encoding is {}; create one with ENCODING 'UTF8'", encoding),
                   "database");
    CIRCULA_TRY(database_->query("BEGIN; SELECT pg_advisory_xact_lock(hashtext('circula.feed'))"));
    CIRCULA_TRY(
        const auto table,
        database_->query("SELECT 1 FROM pg_tables WHERE schemaname = 'circula' AND tablename = 'feed'"));
    if (table.empty()) {
      CIRCULA_TRY(database_->query(std::string(web_file("schema.sql").value_or(""))));
      CIRCULA_TRY(database_->query("INSERT INTO circula.feed (schema_version) VALUES ($1)",
                                   {std::to_string(kSqlSchemaVersion)}));
    }
    CIRCULA_TRY(database_->query("COMMIT"));
    return {};
  }

  Result<void> begin() {
    CIRCULA_TRY(const auto stored, database_->query("BEGIN; SELECT log_size FROM circula.feed FOR UPDATE"));
    if (stored == std::to_string(log_size_)) return {};
    return error(Code::E_CONFIG, "another feed is writing to this database; run only one", "database");
  }

  // Duties are not subjects: the node derives them from the state and ledger time.
  Result<void> replace_duties(NodeClient& client) {
    CIRCULA_TRY(begin());
    CIRCULA_TRY(database_->query("DELETE FROM circula.duties"));
    std::string time;
    for (std::string target = "/v1/duties?limit=1000"; !target.empty();) {
      CIRCULA_TRY(const auto page, client.get(target));
      CIRCULA_TRY(database_->copy("circula.duties", duty_rows(array_at(page, "duties"))));
      if (time.empty()) time = text_at(page, "ledger_time");
      target = text_at(page, "next");
    }
    CIRCULA_TRY(database_->query("UPDATE circula.feed SET duties_time = $1", {time}));
    CIRCULA_TRY(database_->query("COMMIT"));
    return {};
  }

  std::string url_;
  std::unique_ptr<Postgres> database_;
  std::uint64_t log_size_ = 0;
  std::uint64_t duties_log_size_ = 0;
  Clock::time_point next_duties_;
};

}  // namespace

std::unique_ptr<FeedSink> postgres_sink(std::string url) {
  return std::make_unique<PostgresSink>(std::move(url));
}

}  // namespace circula::cli
