// Streams the lines of a log, plain or compressed with gzip, in constant memory.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "cli/shell/command.h"

namespace circula::cli {

inline constexpr std::size_t kLogLineBytesMax = std::size_t{1024} * 1024;

struct LogLine {
  std::string_view text;  // not empty; without a byte order mark or surrounding white space
  std::uint64_t number = 0;
  bool is_terminated = true;  // if not, the gateway may still be writing it
};

// "-" is standard input. Stops at the first error of `visit`. E_FILE, E_FORMAT.
[[nodiscard]] Result<void> read_log_lines(const std::string& path,
                                          const std::function<Result<void>(const LogLine&)>& visit);

}  // namespace circula::cli
