// XML within the vocabulary's limits, with namespace prefixes removed from element and attribute names.
#pragma once

#include <pugixml.hpp>
#include <string_view>

namespace circula::cli::tables {

// Parses UTF-8. Throws Refusal.
[[nodiscard]] pugi::xml_document parse_xml(std::string_view text);

}  // namespace circula::cli::tables
