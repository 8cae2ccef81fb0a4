// The nodes of a feed's context. One serves each page, and another, if there is one, confirms its changes.
//
// Thread rule: one thread at a time.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "cli/feed/change_reader.h"
#include "cli/shell/shell.h"

namespace circula::cli {

class FeedNodes {
 public:
  // Signs in to the first node that responds.
  [[nodiscard]] static Result<FeedNodes> connect(Shell& shell);

  // As read_feed_page(). E_PROOF also if two nodes disagree. Without a second node, the page has warnings.
  [[nodiscard]] Result<FeedPage> read(const FeedCursor& cursor, std::chrono::milliseconds wait);
  [[nodiscard]] Result<boost::json::object> get(const std::string& target);

 private:
  struct Node {
    std::string url;
    NodeClient client;
    bool has_signed_in = false;

    [[nodiscard]] Result<void> sign_in();
  };

  // Starts with the current node, and makes the node that responds current.
  template <class Ask>
  auto ask_any(const Ask& ask) -> decltype(ask(std::declval<NodeClient&>()));
  // Returns whether a second node confirmed the page.
  [[nodiscard]] Result<bool> compare(FeedPage& page);

  std::vector<Node> nodes_;
  std::size_t current_ = 0;
  std::chrono::steady_clock::time_point next_comparison_;
};

}  // namespace circula::cli
