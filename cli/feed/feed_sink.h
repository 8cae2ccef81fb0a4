// The destinations of `circula feed`. A sink stores the cursor, so after any error the feed opens it again and
// continues from there.
#pragma once

#include <boost/json/object.hpp>
#include <memory>

#include "cli/feed/feed_nodes.h"

namespace circula::cli {

class FeedSink {
 public:
  virtual ~FeedSink() = default;

  [[nodiscard]] virtual Result<FeedCursor> open() = 0;
  // Precedes each write(). Maps those `subjects` that the sink can look up to their last "version" (0 if there is
  // none) and "value".
  [[nodiscard]] virtual Result<boost::json::object> begin(const boost::json::array& /*subjects*/) {
    return boost::json::object();
  }
  [[nodiscard]] virtual Result<void> write(const FeedPage& page) = 0;
  // Called whenever the feed has reached the end of the log.
  [[nodiscard]] virtual Result<void> caught_up(FeedNodes& /*nodes*/) { return {}; }
};

// Commits each page and its cursor in one transaction.
[[nodiscard]] std::unique_ptr<FeedSink> postgres_sink(std::string url);
// Prints each page, then saves its cursor if `cursor_path` is set. Without a saved cursor, it starts at entry `first`.
[[nodiscard]] std::unique_ptr<FeedSink> jsonl_sink(Terminal& terminal, std::string cursor_path,
                                                   std::uint64_t first);

}  // namespace circula::cli
