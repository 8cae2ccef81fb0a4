// Streams the content of a log as UTF-8, in bounded memory. Compression and UTF-16 are recognised by their
// signatures, never by the file's name.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "client/result.h"

namespace circula::cli {

using LogChunkSink = std::function<Result<void>(std::string_view)>;

// "-" is standard input. Stops at the first error of `sink`. E_FILE, E_FORMAT.
[[nodiscard]] Result<void> read_log_bytes(const std::string& path, const LogChunkSink& sink);

// E_FORMAT if a line is the start of another file that is not plain text, as after `cat a.log b.log.gz`.
[[nodiscard]] Result<void> check_no_embedded_file(std::string_view line);

}  // namespace circula::cli
