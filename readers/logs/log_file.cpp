#include "readers/logs/log_file.h"

#include <array>
#include <boost/json.hpp>

#include "crypto/try.h"
#include "readers/logs/log_bytes.h"

namespace circula::cli {
namespace {

std::string_view bare_log_line(std::string_view line) {
  const auto is_space = [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; };
  if (line.starts_with("\xEF\xBB\xBF")) line.remove_prefix(3);
  while (!line.empty() && is_space(line.front())) line.remove_prefix(1);
  while (!line.empty() && is_space(line.back())) line.remove_suffix(1);
  return line;
}

// Container runtimes split a long line into pieces, between which the other stream can write.
struct ContainerPiece {
  std::string text;
  bool is_stderr = false;
  bool is_last = true;
};

// Docker's json-file driver: {"log":"TEXT\n","stream":"stdout","time":"…"}
std::optional<ContainerPiece> docker_piece(std::string_view line) {
  if (!line.starts_with(R"({"log":)")) return std::nullopt;
  boost::json::error_code fault;
  boost::json::monotonic_resource memory;
  const boost::json::value parsed = boost::json::parse(line, fault, &memory);
  if (fault) return std::nullopt;
  const boost::json::string* text = parsed.at("log").if_string();
  const boost::json::value* stream = parsed.get_object().if_contains("stream");
  if (text == nullptr || stream == nullptr) return std::nullopt;
  return ContainerPiece{std::string(*text), stream->is_string() && stream->get_string() == "stderr",
                        text->ends_with('\n')};
}

// Kubernetes (CRI): TIME stdout F TEXT, with P in place of F if the line continues.
std::optional<ContainerPiece> cri_piece(std::string_view line) {
  const std::size_t space = line.find(' ');
  if (space == std::string_view::npos || space < 20 || line[10] != 'T') return std::nullopt;
  const std::string_view tags = line.substr(space + 1, 8);
  const bool is_stderr = tags.starts_with("stderr"), is_last = tags.ends_with(" F");
  if (!(is_stderr || tags.starts_with("stdout")) || !(is_last || tags.ends_with(" P"))) return std::nullopt;
  return ContainerPiece{std::string(line.substr(std::min(line.size(), space + 10))), is_stderr, is_last};
}

class LogLineSplitter {
 public:
  LogLineSplitter(const std::string& path, const LogLineVisitor& visit) : path_(path), visit_(visit) {}

  Result<void> add(std::string_view chunk) {
    for (std::size_t hole = chunk.find('\0'); hole != std::string_view::npos; hole = chunk.find('\0')) {
      CIRCULA_TRY(add_text(chunk.substr(0, hole)));
      CIRCULA_TRY(end_line({}, true));
      follows_hole_ = true;
      chunk.remove_prefix(std::min(chunk.size(), chunk.find_first_not_of('\0', hole)));
    }
    return add_text(chunk);
  }

  Result<void> finish() {
    CIRCULA_TRY(end_line({}, false));
    for (const std::string& text : pieces_) {
      CIRCULA_TRY(pass(text, text, false));
    }
    if (has_lines_ || !follows_hole_) return {};
    return error(Code::E_FILE, UserMessage("{} contains only NUL bytes; copy it again", path_));
  }

 private:
  Result<void> add_text(std::string_view text) {
    for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
      CIRCULA_TRY(end_line(text.substr(0, end), true));
      ++number_;
      text.remove_prefix(end + 1);
    }
    return append(start_, text);
  }

  Result<void> append(std::string& line, std::string_view text) const {
    if (line.append(text).size() <= kLogLineBytesMax) return {};
    return error(Code::E_FORMAT, UserMessage("line {} of {} exceeds 1 MiB; a log must have one call per line",
                                             number_, path_));
  }

  Result<void> end_line(std::string_view end, bool is_terminated) {
    if (start_.empty()) return unwrap(end, is_terminated);
    CIRCULA_TRY(append(start_, end));
    return unwrap(std::exchange(start_, {}), is_terminated);
  }

  Result<void> unwrap(std::string_view line, bool is_terminated) {
    if (line.starts_with("\xEF\xBB\xBF")) line.remove_prefix(3);
    if (line.ends_with('\r')) line.remove_suffix(1);
    const bool is_json = line.starts_with('{');
    const auto piece = is_json ? docker_piece(line) : cri_piece(line);
    if (!piece) return pass(line, line, is_terminated);
    std::string& joined = pieces_[piece->is_stderr ? 1 : 0];
    if (piece->is_last && joined.empty())
      return pass(piece->text, is_json ? piece->text : line, is_terminated);
    CIRCULA_TRY(append(joined, piece->text));
    if (!piece->is_last) return {};
    const std::string text = std::exchange(joined, {});
    return pass(text, text, is_terminated);
  }

  Result<void> pass(std::string_view text, std::string_view evidence, bool is_terminated) {
    text = bare_log_line(text);
    if (text.empty()) return {};
    has_lines_ = true;
    const Result<void> visited =
        visit_({text, bare_log_line(evidence), number_, is_terminated, std::exchange(follows_hole_, false)});
    if (visited) return {};
    return at_log_line(path_, number_, visited.error());
  }

  const std::string& path_;
  const LogLineVisitor& visit_;
  std::uint64_t number_ = 1;
  bool has_lines_ = false, follows_hole_ = false;
  std::string start_;                  // of a line that continues in the next chunk
  std::array<std::string, 2> pieces_;  // of a container's unfinished lines, on stdout and stderr
};

}  // namespace

Error at_log_line(const std::string& path, std::uint64_t number, const Error& fault) {
  return error(fault.code, UserMessage("{}:{}: {}", path, number, fault.detail));
}

Result<void> read_log_lines(const std::string& path, const LogLineVisitor& visit) {
  LogLineSplitter splitter(path, visit);
  CIRCULA_TRY(read_log_bytes(path, [&](std::string_view chunk) { return splitter.add(chunk); }));
  return splitter.finish();
}

}  // namespace circula::cli
