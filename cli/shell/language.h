// The language of terminal output.
//
// Use tr() for text that is only printed. Errors, help tables, JSON and files are built in English, with
// fmt::format(), and pass through translated() if they are printed.
#pragma once

#include <fmt/core.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace circula::cli {

class Catalogue;

enum class Language : std::uint8_t { kEnglish, kChinese };

// Sets the calling thread's output language for its lifetime. The default is English.
class LanguageScope {
 public:
  explicit LanguageScope(Language language);
  ~LanguageScope();
  LanguageScope(const LanguageScope&) = delete;
  LanguageScope& operator=(const LanguageScope&) = delete;

 private:
  Language previous_;
};

// English with --json, so that JSON output does not depend on the locale.
[[nodiscard]] Language output_language();

// The files of cli/locale/zh, parsed on first use.
[[nodiscard]] const Catalogue& chinese_catalogue();

// A finished English message in the output language.
[[nodiscard]] std::string translated(std::string_view english);

// The implementation of tr().
[[nodiscard]] std::string format_translated(fmt::string_view key, fmt::format_args values);

// Formats a message in the output language: tr("Saved {} records", count).
template <class... Values>
[[nodiscard]] std::string tr(fmt::format_string<const Values&...> key, const Values&... values) {
  return format_translated(key, fmt::make_format_args(values...));
}

}  // namespace circula::cli
