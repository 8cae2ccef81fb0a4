// Displays a title's story: as labelled rows for the extract, and as text and JSON for commands.
#pragma once

#include "cli/proofs/proven_content.h"
#include "cli/proofs/title_story.h"
#include "client/text/language.h"

namespace circula::cli {

// The values of title.html (definitions/documents/README.md).
[[nodiscard]] boost::json::object story_values(const TitleStory& story, Language language);

// An organisation or title in a sentence: the reader's alias, or else its quoted name and its id.
[[nodiscard]] std::string described(const std::string& id, const std::string& name, const Aliases& aliases);
// The suffix of a heading. Empty unless a date was requested.
[[nodiscard]] std::string as_of_text(const Cutoff& cutoff);

// Either the JSON or the text, since a long history takes seconds for each. The JSON has the field "unverified", which
// lists the events whose records the node did not disclose.
[[nodiscard]] ProvenContent proven_content(const TitleStory& story, const Aliases& aliases, bool as_json);

}  // namespace circula::cli
