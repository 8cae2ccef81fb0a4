// Reduces the cells of spreadsheets and the values of JSON catalogues to text that the ledger accepts.
// All functions require valid UTF-8.
#pragma once

#include <boost/json/fwd.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace circula::node::imports {

struct CellTexts {
  std::vector<std::string> texts;  // none is blank
  bool is_array = false;           // the texts are whole items, even if they contain separators
  bool is_understood = true;
};
// Resolves arrays, language maps and JSON-LD objects. An object with the member `preferred` stands for that member.
[[nodiscard]] CellTexts cell_texts(const boost::json::value& cell, std::string_view language,
                                   std::string_view preferred = {});

// The first text of a row's cell; empty if it has none.
[[nodiscard]] std::string first_text(const boost::json::object& cells, std::string_view column);

// In NFC, with single spaces and without invisible characters.
[[nodiscard]] std::string clean_text(std::string_view text);
// How clean_text() changes a text, other than by trimming it, as keys of `changes` in definitions/import/words.json.
[[nodiscard]] std::set<std::string> text_changes(std::string_view text);

[[nodiscard]] bool has_chinese(std::string_view text);

// Splits at line breaks, and at the given characters outside brackets. No item is blank.
[[nodiscard]] std::vector<std::string> split_items(std::string_view text, std::u32string_view separators);

// The other spellings of a number, with more or fewer leading zeros, which spreadsheets drop. Empty for other texts.
[[nodiscard]] std::vector<std::string> zero_padded_variants(std::string_view text);

// Cuts between characters, and ends with an ellipsis. A text within the limit is unchanged.
[[nodiscard]] std::string shortened(std::string_view text, std::size_t bytes_max);

struct Redaction {
  std::string first;     // finding; empty if the text is unchanged
  bool has_cut = false;  // there were too many findings, so the end of the text is gone
};
// Replaces the personal data that the ledger would refuse with asterisks, and removes the links to it.
Redaction redact(std::string& text, std::uint32_t rules);

}  // namespace circula::node::imports
