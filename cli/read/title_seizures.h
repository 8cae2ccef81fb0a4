// The seizures of a title that were announced, but have moved no share. They are private, and no subject of the title
// lists them, so only the node can report them.
#pragma once

#include "cli/read/history_answer.h"

namespace circula::cli {

void add_reported_seizures(Names& names, const TitleStory& story, HistoryAnswer& answer);

}  // namespace circula::cli
