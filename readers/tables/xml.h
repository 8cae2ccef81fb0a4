// XML within the vocabulary's limits, with namespace prefixes removed from element and attribute names.
#pragma once

#include <pugixml.hpp>
#include <string>
#include <string_view>

namespace circula::cli::tables {

// Parses UTF-8. It must be well-formed, except for bare ampersands and control characters. Throws Refusal.
[[nodiscard]] pugi::xml_document parse_xml(std::string_view text);
// The text directly inside an element, including CDATA sections.
[[nodiscard]] std::string text_of(pugi::xml_node element);

}  // namespace circula::cli::tables
