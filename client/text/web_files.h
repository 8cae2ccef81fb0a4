// Files that are part of the program (scripts/cmake/web_files): the pages that nodes serve, verify.html and
// circula.html, which no node serves, and the texts of documents.
//
// Thread rule: any thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "node/pages/pages.h"

namespace circula::cli {

// "pages/index.html", "verify.html"; nothing when the program was built without it.
[[nodiscard]] std::optional<std::string_view> web_file(std::string_view path);

// What a node serves. Who writes pages names their directory in CIRCULA_PAGES, and need not build the program again.
[[nodiscard]] node::PageFiles pages();

}  // namespace circula::cli
