// The normal form in which references and names are compared (docs/reference/formats.md). All functions require UTF-8.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace circula::node {

// NFKC and upper case, with one kind of hyphen, and without white space or invisible characters.
[[nodiscard]] std::string one_form(std::string_view text);
// Removes white space and invisible characters.
[[nodiscard]] std::string without_blanks(std::string_view text);
// The first character whose normal form depends on the version of Unicode.
[[nodiscard]] std::optional<char32_t> first_unstable_character(std::string_view text);

}  // namespace circula::node
