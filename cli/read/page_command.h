// page: the link that signs somebody in to the pages of a node, or with --app the signing app.
//
// Its session is one of an audit key, which reads what the organisation may read and counts for no record
// (docs/reference/records/common.md, "Signatures"): whoever gets hold of the link can sign nothing.
#pragma once

#include "cli/shell/shell.h"

namespace circula::cli {

inline constexpr Option kPageOptions[] = {
    {"--open", "", "Open the link in a browser", Take::kFlag},
    {"--app", "", "Write the signing app for browsers to -o FILE (default: circula.html)", Take::kFlag},
};

// With the audit key of the home; the first time one is made, and registered with the home's officer key.
[[nodiscard]] Result<int> page(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli
