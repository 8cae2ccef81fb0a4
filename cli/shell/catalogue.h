// Translations of messages, keyed by their English text. CONTRIBUTING.md describes the files.
//
// A key marks each value with {}. Its translation places the values with {0}, {1} and so on, or with {0:t}
// if the value is itself a message. All other values are copied unchanged, so user text is never translated.
// Spaces and newlines around a message are layout: they are kept, and are not part of the key.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace circula::cli {

class Catalogue {
 public:
  using Entries = std::map<std::string, std::string, std::less<>>;

  explicit Catalogue(Entries entries) : entries_(std::move(entries)) {}

  [[nodiscard]] const Entries& entries() const { return entries_; }

  // Translates `key` and fills in the values. A missing key falls back to English.
  [[nodiscard]] std::string format(std::string_view key, const std::vector<std::string>& values) const;

  // Translates English text whose values are already filled in, by matching it against the keys. Errors need
  // this because nodes store and send them as English text. Messages may be joined by ": ", "; " or a
  // newline. Unknown parts, such as the wording of another version, stay English.
  [[nodiscard]] std::string translate(std::string_view text) const;

 private:
  Entries entries_;
};

// The catalogue built in from a directory of cli/locale, such as "zh/".
[[nodiscard]] Catalogue load_catalogue(std::string_view directory);

}  // namespace circula::cli
