// Keeps the seller's own words for a value that the ledger has no code or no room for. Requires Feature::kOwnWords.
#pragma once

#include "node/imports/plan.h"

namespace circula::node::imports {

struct Category {
  std::string value;  // a standard code, or the words as they are
  bool is_standard = false;
};
// The items of a list such as "金融业,房地产业". The names of GB/T 4754 contain "、", so it separates nothing.
[[nodiscard]] std::vector<Category> categories_in(const CodeLabels& labels, std::string_view text);

// For each column with a `kept_in`, replaces a refusal or an approximation in `plan` with a note, and adds the cell's text
// to the value of that other column. `values` has the cell_value() of each of the `cells`.
void keep_own_words(const PlanRequest& request, std::uint32_t rules, const boost::json::object& cells,
                    boost::json::object& values, RowPlan& plan);

}  // namespace circula::node::imports
