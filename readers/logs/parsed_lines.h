// Reads a log while a second thread parses the lines ahead. The visitor runs on the caller's thread, in their order.
#pragma once

#include "readers/logs/log_file.h"
#include "readers/logs/log_line.h"

namespace circula::cli {

// Receives a line, and the result of parse_log_line().
using ParsedLineVisitor = std::function<Result<void>(const LogLine&, Result<std::optional<LoggedCall>>&)>;

// Like read_log_lines(), it reports the error that comes first in the file.
[[nodiscard]] Result<void> read_parsed_lines(const std::string& path, const LogLayout& layout,
                                             const ParsedLineVisitor& visit);

}  // namespace circula::cli
