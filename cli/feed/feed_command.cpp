// circula feed: copies the change feed into PostgreSQL or a pipe (docs/guides/sql.md).
#include <fmt/core.h>

#include <boost/json.hpp>
#include <future>
#include <set>
#include <thread>

#include "cli/feed/feed_sink.h"
#include "cli/feed/postgres.h"
#include "cli/feed/value_checker.h"
#include "client/text/language.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

constexpr std::chrono::milliseconds kFeedPoll{10'000};
constexpr std::chrono::seconds kFeedProgressInterval{10};
constexpr std::chrono::seconds kFeedRetryMin{1}, kFeedRetryMax{16};

class FeedRun {
 public:
  FeedRun(FeedNodes& nodes, Terminal& terminal, FeedSink& sink, bool once)
      : nodes_(nodes), terminal_(terminal), sink_(sink), once_(once) {}

  // Outages are retried only after the first page, so that a wrong address fails at once.
  Result<void> run() {
    for (;;) {
      auto done = follow();
      if (done || !has_started_) return done;
      const Code code = done.error().code;
      if (!ledger::outcome_row(code).retryable && code != Code::E_SESSION) return done;
      if (once_ && retry_ == kFeedRetryMax) return done;
      terminal_.complain(
          tr("warning: {}; retrying in {} s\n", translated(done.error().detail), retry_.count()));
      std::this_thread::sleep_for(retry_);
      retry_ = std::min(2 * retry_, kFeedRetryMax);
    }
  }

  [[nodiscard]] std::uint64_t changes() const { return changes_; }
  [[nodiscard]] std::uint64_t log_size() const { return log_size_; }

 private:
  // While the feed is behind, the next page is read during the write of this one.
  std::future<Result<FeedPage>> read(const FeedCursor& cursor, bool is_behind) {
    return std::async(is_behind ? std::launch::async : std::launch::deferred, &FeedNodes::read, &nodes_,
                      cursor, is_behind ? std::chrono::milliseconds() : kFeedPoll);
  }

  Result<void> follow() {
    CIRCULA_TRY(const auto start, sink_.open());
    ValueChecker values;
    bool is_following = false;
    for (auto next = read(start, true); !terminal_.reader_is_gone();) {
      CIRCULA_TRY(const auto page, next.get());
      has_started_ = true;
      next = read(page.cursor, page.has_more());
      CIRCULA_TRY(write(page, values));
      if (page.has_more()) {
        retry_ = kFeedRetryMin;
        continue;
      }
      CIRCULA_TRY(sink_.caught_up(nodes_));
      if (once_) break;
      retry_ = kFeedRetryMin;
      if (!std::exchange(is_following, true))
        terminal_.note(tr("Up to date at {} entries; following new changes", log_size_));
    }
    return {};
  }

  Result<void> write(const FeedPage& page, ValueChecker& values) {
    for (const UserMessage& warning : page.warnings) {
      if (warned_.insert(warning.text()).second) terminal_.complain(tr("warning: {}\n", translated(warning)));
    }
    if (!page.is_empty()) {
      CIRCULA_TRY(const auto stored, sink_.begin(values.missing_subjects(page)));
      CIRCULA_TRY(values.check(page, stored));
      CIRCULA_TRY(sink_.write(page));
    }
    changes_ += page.changes().size();
    log_size_ = page.cursor.log_size;
    if (const auto now = std::chrono::steady_clock::now();
        page.has_more() && now - reported_ >= kFeedProgressInterval) {
      reported_ = now;
      terminal_.note(
          tr("Copied {} of {} entries", log_size_, number_at(object_in(page.response), "log_size")));
    }
    return {};
  }

  FeedNodes& nodes_;
  Terminal& terminal_;
  FeedSink& sink_;
  bool once_;
  bool has_started_ = false;
  std::set<std::string> warned_;
  std::chrono::seconds retry_ = kFeedRetryMin;
  std::chrono::steady_clock::time_point reported_ = std::chrono::steady_clock::now();
  std::uint64_t changes_ = 0;
  std::uint64_t log_size_ = 0;
};

Result<std::unique_ptr<FeedSink>> chosen_feed_sink(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--to", "--format"}));
  CIRCULA_TRY(at_most_one(arguments, {"--to", "--cursor", "--after"}));
  if (const std::string url = arguments.text("to"); !url.empty()) {
    if (has_postgres_password(url))
      shell.terminal().complain(
          tr("warning: --to contains a password, which your shell's history can reveal; "
             "put it in ~/.pgpass or PGPASSWORD\n"));
    return postgres_sink(url);
  }
  if (arguments.text("format") != "jsonl")
    return error(Code::E_USAGE, "specify --to postgresql://USER@HOST/DATABASE or --format jsonl");
  if (arguments.has("output"))
    return error(Code::E_USAGE, "a feed cannot use --output; append to a file with >> FILE");
  CIRCULA_TRY(const auto after, arguments.number("after"));
  return jsonl_sink(shell.terminal(), arguments.text("cursor"),
                    arguments.has("after") ? std::min(after, UINT64_MAX - 1) + 1 : 0);
}

Result<int> run_feed(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto sink, chosen_feed_sink(shell, arguments));
  CIRCULA_TRY(auto nodes, FeedNodes::connect(shell));
  CIRCULA_TRY(shell.trust_policy());
  FeedRun feed(nodes, shell.terminal(), *sink, arguments.has("once"));
  CIRCULA_TRY(feed.run());
  if (arguments.has("to"))
    shell.answer("feed",
                 {{"changes", std::to_string(feed.changes())}, {"log_size", std::to_string(feed.log_size())}},
                 tr("The database is up to date (log entries: {}, new changes: {})\n", feed.log_size(),
                    feed.changes()));
  return 0;
}

constexpr Option kFeedOptions[] = {
    {"--to", "URL", "Write to the schema \"circula\" of this PostgreSQL database"},
    {"--format", "jsonl", "Print one change per line instead"},
    {"--cursor", "FILE", "With jsonl: resume from FILE, and save the position there"},
    {"--after", "INDEX", "With jsonl: start after this log entry (default: at genesis)"},
    {"--once", "", "Exit at the end of the log, instead of following it", Take::kFlag},
};
const Command kFeedCommands[] = {
    {"feed", "Copy the ledger's changes into PostgreSQL or a pipe", kFeedOptions, &run_feed,
     "--to postgresql://analyst@db.example/market",
     "The feed contains everything that your organisation may read. You can stop it at any time: the "
     "database stores its position. Put the database's password in ~/.pgpass or PGPASSWORD. "
     "Changes are checked against the log's proofs and, if the context or --url names several nodes, against "
     "a second node."},
};

}  // namespace

std::span<const Command> feed_commands() { return kFeedCommands; }

}  // namespace circula::cli
