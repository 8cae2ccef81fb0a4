#include "cli/metering/log_file.h"

#include <fmt/core.h>
#include <zlib.h>
#include <memory>

#include "crypto/try.h"

namespace circula::cli {
namespace {

std::string_view bare_log_line(std::string_view line) {
  if (line.starts_with("\xEF\xBB\xBF")) line.remove_prefix(3);
  line.remove_prefix(std::min(line.size(), line.find_first_not_of(" \t\r")));
  return line.substr(0, line.find_last_not_of(" \t\r") + 1);
}

Result<std::size_t> read_log_part(gzFile file, std::span<char> into) {
  const int size = gzread(file, into.data(), static_cast<unsigned>(into.size()));
  int fault = Z_OK;
  const char* cause = gzerror(file, &fault);
  if (fault != Z_OK) return error(Code::E_FILE, fmt::format("cannot read the whole log: {}", cause));
  return static_cast<std::size_t>(size);
}

}  // namespace

Result<void> read_log_lines(const std::string& path,
                            const std::function<Result<void>(const LogLine&)>& visit) {
  const std::unique_ptr<gzFile_s, decltype(&gzclose)> file(
      gzopen(path == "-" ? "/dev/stdin" : path.c_str(), "rbe"), &gzclose);
  if (!file) return error(Code::E_FILE, fmt::format("cannot open {}", path));
  std::uint64_t number = 0;
  const auto pass = [&](std::string_view text, bool is_terminated) -> Result<void> {
    if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF"))
      return error(Code::E_FORMAT, fmt::format("{} is in UTF-16; convert the log to UTF-8", path));
    const LogLine line{bare_log_line(text), ++number, is_terminated};
    if (line.text.find('\r') != std::string_view::npos)
      return error(Code::E_FORMAT, fmt::format("{} separates lines with CR alone; convert them to LF", path));
    return line.text.empty() ? Result<void>() : visit(line);
  };
  std::string buffer(kLogLineBytesMax, '\0');
  for (std::size_t kept = 0; kept < buffer.size();) {
    CIRCULA_TRY(const auto added, read_log_part(file.get(), std::span(buffer).subspan(kept)));
    std::string_view rest(buffer.data(), kept + added);
    if (added == 0) return pass(rest, false);
    for (std::size_t end = rest.find('\n'); end != std::string_view::npos; end = rest.find('\n')) {
      CIRCULA_TRY(pass(rest.substr(0, end), true));
      rest.remove_prefix(end + 1);
    }
    kept = rest.size();
    std::char_traits<char>::move(buffer.data(), rest.data(), kept);
  }
  return error(Code::E_FORMAT, fmt::format("line {} of {} exceeds 1 MiB; a log must have one call per line",
                                           number + 1, path));
}

}  // namespace circula::cli
