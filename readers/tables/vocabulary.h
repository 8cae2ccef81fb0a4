// The word lists, patterns and limits of definitions/reconciliation/vocabulary.json, which the web UI reads too.
//
// Thread rule: any thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace circula::cli::tables {

// NFKC and upper case, with single spaces. REQUIRES valid UTF-8.
[[nodiscard]] std::string normalized(std::string_view text);
// Also without spaces and punctuation: the form in which words are compared.
[[nodiscard]] std::string word_key(std::string_view text);

// Replaces the traditional forms of the vocabulary's characters. Words and patterns match either script.
[[nodiscard]] std::string simplified(std::string_view text);

struct Word {
  std::string meaning;   // empty: the word is unknown
  std::size_t rank = 0;  // position in its list
};
// For example, find_word("headings", "Booking date") has the meaning "date".
[[nodiscard]] Word find_word(std::string_view table, std::string_view text);
[[nodiscard]] std::vector<std::string> meanings_of(std::string_view table);
// The ISO 4217 code for a currency's code or name; empty if unknown.
[[nodiscard]] std::string currency_named(std::string_view text);
// Also accepts symbols that several currencies share, such as ¥.
[[nodiscard]] bool denotes_currency(std::string_view text, const std::string& currency);

[[nodiscard]] bool matches(std::string_view pattern, std::string_view text);
// The groups of the first match; empty if there is none.
[[nodiscard]] std::vector<std::string> captures(std::string_view pattern, std::string_view text);
// The first group of every match.
[[nodiscard]] std::vector<std::string> all_matches(std::string_view pattern, std::string_view text);

[[nodiscard]] std::size_t limit(std::string_view name);
// The valid values of a setting; empty if it is free text.
[[nodiscard]] std::vector<std::string> choices_of(std::string_view setting);

}  // namespace circula::cli::tables
