// The regulatory orders that have covered a title, following the scope in ledger/assets/freeze_scope.h.
#pragma once

#include "cli/proofs/title_story.h"

namespace circula::cli {

// The values of a history's list field, each with the entry that first contains it, in that order. `member` selects
// a field of the list's objects.
[[nodiscard]] std::vector<std::pair<std::string, std::uint64_t>> ever_listed(const SubjectHistory& history,
                                                                             std::string_view list,
                                                                             std::string_view member = {});

// The lists data/<digest> that the title is on, each with the entries from which and until which it was.
struct DataList {
  std::string digest;
  const SubjectHistory* history;
  std::uint64_t since, until;
};
[[nodiscard]] Result<std::vector<DataList>> data_lists(HistorySource& source, const std::string& title);

// Each freeze and recall, whether direct or inherited, and each lifting with the orders that remained.
[[nodiscard]] Result<std::vector<StoryEvent>> freeze_events(HistorySource& source, const std::string& title);

// Copies a field, if it is present.
void copy_fact(boost::json::object& facts, std::string_view name, const boost::json::object& fields,
               std::string_view field);

}  // namespace circula::cli
