// Every transaction first locks the cursor's row and checks its position. A second feed, or a retry after a commit
// whose response was lost, therefore cannot apply a page twice. No session state is set, because a pooler may
// give each transaction another connection.
#include <fmt/core.h>

#include <boost/json.hpp>

#include "cli/feed/feed_sink.h"
#include "cli/feed/postgres.h"
#include "cli/feed/sql_rows.h"
#include "client/text/web_files.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

constexpr std::uint64_t kSqlSchemaVersion = 1;
constexpr std::chrono::minutes kDutiesInterval{1};
constexpr int kDutiesPauseFactor = 10;  // a slow refresh is followed by a pause this many times as long
// The timeout releases the transaction's locks if this host fails.
constexpr const char* kBeginFeedTransaction =
    "BEGIN; SET LOCAL idle_in_transaction_session_timeout = '10min'";

class PostgresSink final : public FeedSink {
 public:
  explicit PostgresSink(std::string url) : url_(std::move(url)) {}

  Result<FeedCursor> open() override {
    database_.reset();  // rolls back an unfinished transaction
    CIRCULA_TRY(auto connection, Postgres::connect(url_));
    database_ = std::make_unique<Postgres>(std::move(connection));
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
    duties_log_size_ = 0;  // a promoted standby may lack the last refresh
    return cursor;
  }

  Result<boost::json::object> begin(const boost::json::array& subjects) override {
    CIRCULA_TRY(lock_cursor());
    if (subjects.empty()) return boost::json::object();
    CIRCULA_TRY(
        const auto text,
        database_->query("SELECT json_object_agg(wanted, coalesce((SELECT json_build_object('version', "
                         "version, 'value', value) FROM circula.subjects WHERE subject = wanted), '{}')) "
                         "FROM json_array_elements_text($1) wanted",
                         {boost::json::serialize(subjects)}));
    boost::system::error_code failed;
    return object_in(boost::json::parse(text, failed));
  }

  Result<void> write(const FeedPage& page) override {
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
    CIRCULA_TRY(database_->query(
        "UPDATE circula.feed SET (log_size, root, chain_id, reader, scope, checkpoint, "
        "ledger_time) = ($1, $2, $3, $4, $5, $6, $7)",
        {std::to_string(cursor.log_size), cursor.root, cursor.chain_id, cursor.reader, cursor.scope,
         cursor.checkpoint, ledger::format_time_ms(page.entries.back().time_ms)}));
    CIRCULA_TRY(database_->query("COMMIT"));
    log_size_ = cursor.log_size;
    return {};
  }

  Result<void> caught_up(FeedNodes& nodes) override {
    CIRCULA_TRY(check_position());  // detects a failover even while the ledger is idle
    const auto began = Clock::now();
    if (duties_log_size_ == log_size_ || began < next_duties_) return {};
    CIRCULA_TRY(replace_duties(nodes));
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
                   UserMessage("the database's encoding is {}; create one with ENCODING 'UTF8'", encoding),
                   "database");
    CIRCULA_TRY(database_->query(kBeginFeedTransaction));
    CIRCULA_TRY(database_->query("SELECT pg_advisory_xact_lock(hashtext('circula.feed'))"));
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

  // Release 0.3.0 created `duties` without a replica identity, which a published table requires for DELETE. The change
  // requires ownership and an exclusive lock, so it is made only when needed.
  Result<void> allow_published_duties() {
    CIRCULA_TRY(
        const auto is_needed,
        database_->query("SELECT 1 FROM pg_class WHERE oid = 'circula.duties'::regclass AND "
                         "relreplident = 'd' AND pg_has_role(relowner, 'USAGE') AND ('circula', 'duties') "
                         "IN (SELECT schemaname, tablename FROM pg_publication_tables)"));
    if (is_needed.empty()) return {};
    CIRCULA_TRY(database_->query("ALTER TABLE circula.duties REPLICA IDENTITY FULL"));
    return {};
  }

  Result<void> lock_cursor() {
    CIRCULA_TRY(database_->query(kBeginFeedTransaction));
    return check_position();
  }

  // Behind a pooler or proxy, the connection can outlive a failover.
  Result<void> check_position() {
    CIRCULA_TRY(const auto stored, database_->query("SELECT log_size FROM circula.feed FOR UPDATE"));
    if (stored == std::to_string(log_size_)) return {};
    if (const auto size = crypto::u64_from_decimal(stored); size && *size < log_size_)
      return error(
          Code::E_CONNECT,
          UserMessage("the database lost its latest transactions, and went from {} entries back to {}",
                      log_size_, *size),
          "database");
    return error(Code::E_CONFIG, "another feed is writing to this database; run only one", "database");
  }

  // Duties are not subjects: the node derives them from the state and ledger time.
  Result<void> replace_duties(FeedNodes& nodes) {
    CIRCULA_TRY(allow_published_duties());
    CIRCULA_TRY(lock_cursor());
    CIRCULA_TRY(database_->query("DELETE FROM circula.duties"));
    std::string time;
    for (std::string target = "/v1/duties?limit=1000"; !target.empty();) {
      CIRCULA_TRY(const auto page, nodes.get(target));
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
