// Checks a page's changes against its verified log entries (docs/reference/changes.md, "Proof").
#pragma once

#include <string_view>

#include "cli/feed/change_reader.h"

namespace circula::cli {

// E_PROOF if a change contradicts its entry, or a reader of everything lacks one. Returns whether every effect was
// proven: this binary cannot decode those of newer rules. An entry with a withheld text has no proof either, and adds a warning to the page.
[[nodiscard]] Result<bool> verify_changes(FeedPage& page);

// Equality, except for the prefix of a title's id: only the node's state tells an asset from a product.
[[nodiscard]] bool is_same_view(const boost::json::value& one, const boost::json::value& other);

// The same, but a withheld text equals any other: operators do not change their lists at the same moment.
[[nodiscard]] bool is_same_unless_withheld(const boost::json::value& one, const boost::json::value& other);

// `part` is a field's name or path.
[[nodiscard]] Error false_change(const boost::json::object& change, std::string_view part);

}  // namespace circula::cli
