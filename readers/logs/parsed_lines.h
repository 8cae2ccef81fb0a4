// Reads a log while other threads parse the lines ahead. The visitor runs on the caller's thread, in their order.
#pragma once

#include "readers/logs/contract_keys.h"
#include "readers/logs/log_file.h"
#include "readers/logs/log_line.h"

namespace circula::cli {

// Receives a line, the result of parse_log_line(), and the call's contract.
using ParsedLineVisitor = std::function<Result<void>(const LogLine&, const Result<std::optional<LoggedCall>>&,
                                                     ContractKeys::Match)>;

// Like read_log_lines(), it reports the error that comes first in the file.
[[nodiscard]] Result<void> read_parsed_lines(const std::string& path, const LogLayout& layout,
                                             const ContractKeys& keys, const ParsedLineVisitor& visit);

}  // namespace circula::cli
