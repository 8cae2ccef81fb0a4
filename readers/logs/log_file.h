// Streams the lines that a gateway wrote, also from the log of a Docker or Kubernetes container.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "client/result.h"

namespace circula::cli {

inline constexpr std::size_t kLogLineBytesMax = std::size_t{1024} * 1024;

struct LogLine {
  std::string_view text;      // not empty; without a wrapper, a byte order mark or surrounding white space
  std::string_view evidence;  // for the digest: `text`, but an unsplit Kubernetes line keeps its prefix
  std::uint64_t number = 0;
  bool is_terminated = true;  // if not, the gateway may still be writing it
  bool follows_hole = false;  // NUL bytes, which copytruncate or a crash leaves
};

using LogLineVisitor = std::function<Result<void>(const LogLine&)>;

[[nodiscard]] Error at_log_line(const std::string& path, std::uint64_t number, const Error& fault);

// "-" is standard input. Stops at the first error of `visit`, and adds the line's position to it. E_FILE,
// E_FORMAT.
[[nodiscard]] Result<void> read_log_lines(const std::string& path, const LogLineVisitor& visit);

}  // namespace circula::cli
