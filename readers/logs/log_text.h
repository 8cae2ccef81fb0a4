// Scanning the text of a log line.
#pragma once

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>

namespace circula::cli {

[[nodiscard]] inline std::optional<std::uint64_t> logged_number(std::string_view text, int base = 10) {
  std::uint64_t number = 0;
  const auto [end, fault] = std::from_chars(text.begin(), text.end(), number, base);
  return fault == std::errc() && end == text.end() ? std::optional(number) : std::nullopt;
}

// The byte of an escape such as \xE6 or %E6 at the start of the text.
[[nodiscard]] inline std::optional<char> escaped_log_byte(std::string_view text, std::string_view prefix) {
  if (!text.starts_with(prefix) || text.size() < prefix.size() + 2) return std::nullopt;
  const auto byte = logged_number(text.substr(prefix.size(), 2), 16);
  return byte ? std::optional(static_cast<char>(*byte)) : std::nullopt;
}

// Removes the text up to the separator, and the separator.
inline std::string_view cut_log_text(std::string_view& rest, char separator) {
  const std::string_view first = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(rest.size(), first.size() + 1));
  return first;
}

}  // namespace circula::cli
