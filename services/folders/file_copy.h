// Copies a file whose digest is known.
#pragma once

#include "services/folders/contents.h"

namespace circula::cli::folders {

// E_FILE.
[[nodiscard]] Result<Content> open_content(const std::string& path);
// The copy is not yet durable. E_DIGEST if the content is not `expected`.
[[nodiscard]] Result<void> copy_checked(const Content& content, const StoredFile& expected,
                                        const std::string& to);

}  // namespace circula::cli::folders
