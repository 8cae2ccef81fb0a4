// Documents of what a node is asked: `history`, `show` and `title` with -o FILE.html.
#pragma once

#include <string>

#include "cli/shell/shell.h"
#include "client/nodes/names.h"

namespace circula::cli {

// By the ending of -o FILE.
[[nodiscard]] bool wants_document(Shell& shell, const Arguments& arguments);

// Of the subject at this path below /v1/subjects: a right's chain of title; an asset's or a product's with all that
// happened to it; else the history alone. --as-of makes it a dated extract. E_USAGE for --from and --through.
[[nodiscard]] Result<int> history_document(Shell& shell, NodeClient& client, Names& names,
                                           const std::string& path, const Arguments& arguments);
// As it stands; a certificate with the holders of the rights that it gives.
[[nodiscard]] Result<int> state_document(Shell& shell, NodeClient& client, Names& names,
                                         const std::string& path);
// The receipt of a record.
[[nodiscard]] Result<int> record_document(Shell& shell, NodeClient& client, const std::string& id);

}  // namespace circula::cli
