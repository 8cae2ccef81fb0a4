// The frame of `title` and `history`: the checkpoint above the answer, and the statement of its proof below.
#pragma once

#include <functional>

#include "cli/proofs/node_histories.h"
#include "cli/shell/shell.h"

namespace circula::cli {

struct HistoryAnswer {
  std::string_view kind;  // of the JSON
  boost::json::object json;
  std::string text;
  std::string reported = {};  // lines that no proof covers
};

// Lists a field of the JSON as unverified, whether or not it is present.
void mark_unverified(HistoryAnswer& answer, std::string_view field);

// If no proof is possible, because it would be too long, contains a withheld text or has other signers, this prints
// the node's unverified answer and returns the reason.
[[nodiscard]] Result<int> answer_from_histories(
    Shell& shell, NodeClient& client, const Arguments& arguments,
    const std::function<Result<HistoryAnswer>(NodeHistories&)>& read);

// Adds the restrictions on a sale other than freezes, which only the node can evaluate.
[[nodiscard]] Result<void> add_reported_restriction(Names& names, const std::string& path,
                                                    HistoryAnswer& answer);

}  // namespace circula::cli
