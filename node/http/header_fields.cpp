#include "node/http/header_fields.h"

#include <sstream>

#include "node/http/http_message.h"

namespace circula::node {

bool lists_as_acceptable(std::string_view header, std::string_view name) {
  constexpr std::string_view kWeight = ";q=";
  std::istringstream items(lower_case(header));
  for (std::string item; std::getline(items, item, ',');) {
    std::erase_if(item, [](char c) { return c == ' ' || c == '\t'; });
    if (item.substr(0, item.find(';')) != name) continue;
    const std::size_t weight = item.find(kWeight);
    if (weight == std::string::npos) return true;
    const std::size_t digit = item.find_first_not_of("0.", weight + kWeight.size());
    if (digit != std::string::npos && item[digit] != ';') return true;
  }
  return false;
}

// A tag cannot contain a quote, so a match that includes both quotes is a whole list item.
bool matches_entity_tag(std::string_view if_none_match, std::string_view tag) {
  return if_none_match == "*" || if_none_match.find(tag) != std::string_view::npos;
}

}  // namespace circula::node
