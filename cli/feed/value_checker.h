// Checks the amounts, parties and shares in a change's value (docs/reference/changes.md, "Values"). An entry commits to
// its effects only, so each such field must either be stated by the effect, or be that of the previous version.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <unordered_map>

#include "cli/feed/change_reader.h"

namespace circula::cli {

// One instance checks consecutive pages.
class ValueChecker {
 public:
  // The subjects whose previous version the page needs, and that this checker does not remember.
  [[nodiscard]] boost::json::array missing_subjects(const FeedPage& page) const;
  // `stored` maps some of those subjects to their last "version" and "value". E_PROOF.
  [[nodiscard]] Result<void> check(const FeedPage& page, const boost::json::object& stored);

 private:
  struct Known {
    std::uint64_t version = 0;
    boost::json::object fields;
  };

  [[nodiscard]] Result<void> check_change(const FeedPage& page, const boost::json::object& change);

  std::unordered_map<std::string, Known> known_;
};

}  // namespace circula::cli
