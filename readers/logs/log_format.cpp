#include "readers/logs/log_format.h"

#include <fmt/core.h>
#include <re2/re2.h>
#include <algorithm>

#include "client/text/quoted_text.h"

namespace circula::cli {
namespace {

// Joins the strings of a directive, and resolves the escapes of a configuration file.
std::string bare_log_format(std::string_view text) {
  static const RE2 kDirective(R"(\s*(?:log_format\s+\S+\s+)?(?:escape=\w+\s+)?)");
  static const RE2 kString(R"re((?:'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)")\s*;?\s*)re");
  static const RE2 kTab(R"(\\t)"), kQuote(R"(\\(["']))");
  re2::StringPiece rest(text.data(), text.size());
  RE2::Consume(&rest, kDirective);
  const bool is_quoted = rest.size() != text.size() || text.starts_with('\'');
  std::string format;
  for (std::string single, twice; is_quoted && RE2::Consume(&rest, kString, &single, &twice);)
    format += single + twice;
  format.append(rest.data(), rest.size());
  RE2::GlobalReplace(&format, kTab, "\t");
  RE2::GlobalReplace(&format, kQuote, R"(\1)");
  return format.erase(format.find_last_not_of(" \t\r\n") + 1);
}

// The narrower the patterns, the less a caller can shift the fields with a space in a header.
std::string_view log_variable_pattern(const std::string& name, bool is_quoted) {
  static const RE2 kWord(R"((?:.*_)?(?:addr|host|id|length|method|msec|port|protocol|sent|status|time|uri))");
  if (name == "status") return R"(\d{1,3}|-)";
  if (name == "time_local") return R"(\d\d/\w{3}/[\d:]{13}(?: [-+]\d{4})?)";
  if (name == "time_iso8601") return R"([-\d]{10}[T ][-+:.,\dZ]+)";
  if (is_quoted) return R"((?:[^"\\]|\\.)*)";
  // After a retry, the upstream variables are lists.
  return RE2::FullMatch(name, kWord) ? R"([^\s"]*?(?:(?:,| :) [^\s"]+?)*)" : R"([^"]*?)";
}

}  // namespace

Result<LogFormat> LogFormat::parse(std::string_view text) {
  static const RE2 kVariable(R"(([^$]*)\$(?:\{(\w+)\}|(\w+)))");
  const std::string format = bare_log_format(text);
  re2::StringPiece rest(format);
  LogFormat parsed;
  std::string pattern;
  bool is_quoted = false;
  for (std::string literal, braced, bare; RE2::Consume(&rest, kVariable, &literal, &braced, &bare);) {
    is_quoted ^= std::ranges::count(literal, '"') % 2 == 1;
    parsed.names_.push_back(braced + bare);
    // Lines are trimmed, so an empty last value takes its separator with it.
    const bool may_be_absent = rest.empty() && (literal == " " || literal == "\t");
    pattern += fmt::format("(?:{}({})){}", RE2::QuoteMeta(literal),
                           log_variable_pattern(parsed.names_.back(), is_quoted), may_be_absent ? "?" : "");
  }
  parsed.pattern_ = std::make_shared<RE2>(pattern + RE2::QuoteMeta(rest), RE2::Latin1);
  if (!parsed.names_.empty() && parsed.pattern_->ok()) return parsed;
  return error(Code::E_USAGE,
               UserMessage("--log-format must contain nginx variables such as $status, not {}; use single "
                           "quotes, so that the shell does not replace them",
                           quoted_text(text)));
}

std::optional<LogFormat::Values> LogFormat::match(std::string_view line) const {
  std::vector<re2::StringPiece> groups(names_.size() + 1);
  if (!pattern_->Match({line.data(), line.size()}, 0, line.size(), RE2::ANCHOR_BOTH, groups.data(),
                       static_cast<int>(groups.size())))
    return std::nullopt;
  Values values;
  for (std::size_t at = 0; at < names_.size(); ++at)
    values.try_emplace(names_[at], groups[at + 1].data(), groups[at + 1].size());
  return values;
}

}  // namespace circula::cli
