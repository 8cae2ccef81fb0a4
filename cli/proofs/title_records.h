// Adds to a title's events the facts that only its private records and effects contain: signers, prices and deciders.
#pragma once

#include "cli/proofs/title_story.h"

namespace circula::cli {

// `requests` has the entry in which each title request was made. An event whose record or effect the node did not
// disclose gets the fact "undisclosed". REQUIRES: `story.entries` covers the events and the requests.
[[nodiscard]] Result<void> add_private_facts(HistorySource& source,
                                             const std::map<std::string, std::uint64_t>& requests,
                                             TitleStory& story);

}  // namespace circula::cli
