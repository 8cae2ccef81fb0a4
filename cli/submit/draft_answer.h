// Tells the user about a new draft.
#pragma once

#include "cli/shell/shell.h"
#include "cli/summaries/telling.h"
#include "client/drafts/drafting.h"

namespace circula::cli {

// Writes the draft and answers the shell: who must sign, and what would happen now.
struct DraftIntro {
  std::string text;          // comes first
  boost::json::object more;  // further fields
};
[[nodiscard]] Result<int> answer_draft(Shell& shell, const Drafted& drafted, const std::string& path,
                                       DraftIntro intro = {});

// "now it would succeed", or why not, as a line.
[[nodiscard]] std::string forecast_text(const boost::json::object& dry_run, const Telling& telling,
                                        std::size_t width);

}  // namespace circula::cli
