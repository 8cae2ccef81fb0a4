
#include <boost/json.hpp>

#include "cli/feed/feed_sink.h"
#include "client/files/local_file.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

class JsonlSink final : public FeedSink {
 public:
  JsonlSink(Terminal& terminal, std::string cursor_path, std::uint64_t first)
      : terminal_(terminal), cursor_path_(std::move(cursor_path)), cursor_{first} {}

  Result<FeedCursor> open() override {
    if (cursor_path_.empty()) return cursor_;
    CIRCULA_TRY(check_writable(cursor_path_));
    if (!exists(cursor_path_)) return cursor_;
    CIRCULA_TRY(const auto stored, read_own_json(cursor_path_));
    cursor_ = FeedCursor::from_json(stored);
    if (cursor_.to_json() != stored)
      return error(Code::E_FILE,
                   UserMessage("{} is not the cursor of a feed; specify another file", cursor_path_));
    return cursor_;
  }

  Result<void> write(const FeedPage& page) override {
    std::string lines;
    for (const boost::json::value& change : page.changes())
      lines.append(boost::json::serialize(change)).push_back('\n');
    terminal_.print(lines);
    CIRCULA_TRY(terminal_.finish());
    if (terminal_.reader_is_gone()) return {};
    cursor_ = page.cursor;
    return cursor_path_.empty() ? Result<void>() : write_text(cursor_path_, pretty(cursor_.to_json()));
  }

 private:
  Terminal& terminal_;
  std::string cursor_path_;
  FeedCursor cursor_;
};

}  // namespace

std::unique_ptr<FeedSink> jsonl_sink(Terminal& terminal, std::string cursor_path, std::uint64_t first) {
  return std::make_unique<JsonlSink>(terminal, std::move(cursor_path), first);
}

}  // namespace circula::cli
