// The language of terminal output.
//
// Use tr() for text that is only printed. Errors and other messages that also reach JSON or files are a
// UserMessage, and pass through translated() if they are printed.
#pragma once

#include <fmt/core.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "crypto/user_message.h"

namespace circula::cli {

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

// A message in the output language.
[[nodiscard]] std::string translated(const UserMessage& message);

// The same for a sentence of a report or of a node's status, which are kept only as English text.
[[nodiscard]] std::string translated_report(std::string_view sentence);

// Formats a message in the output language: tr("Saved {} records", count).
template <class... Values>
[[nodiscard]] std::string tr(fmt::format_string<const Values&...> key, const Values&... values) {
  if constexpr (sizeof...(values) == 0) {
    const fmt::string_view phrase = key;
    return translated(std::string_view(phrase.data(), phrase.size()));
  } else {
    return translated(UserMessage(key, values...));
  }
}

}  // namespace circula::cli
