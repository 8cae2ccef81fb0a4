#include "node/http/header_fields.h"

#include <algorithm>
#include <charconv>
#include <sstream>

#include "node/http/http_message.h"

namespace circula::node {
namespace {

// A position beyond 64 bits is beyond every file.
std::optional<std::uint64_t> range_position(std::string_view digits) {
  if (digits.empty() || digits.find_first_not_of("0123456789") != std::string_view::npos) return std::nullopt;
  std::uint64_t position = UINT64_MAX;
  std::from_chars(digits.data(), digits.data() + digits.size(), position);
  return position;
}

}  // namespace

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

std::optional<ByteRange> selected_range(std::string_view header, std::uint64_t size) {
  constexpr std::string_view kUnit = "bytes=";
  const std::size_t dash = header.find('-');
  if (lower_case(header.substr(0, kUnit.size())) != kUnit || dash == std::string_view::npos)
    return std::nullopt;
  const std::string_view before = header.substr(kUnit.size(), dash - kUnit.size()),
                         after = header.substr(dash + 1);
  const auto first = range_position(before), last = range_position(after);
  // No range can describe the suffix of an empty file.
  if (before.empty() && last && size != 0) return ByteRange{size - std::min(*last, size), size};
  if (!first || (!after.empty() && (!last || *last < *first))) return std::nullopt;
  if (*first >= size) return ByteRange{size, size};
  return ByteRange{*first, std::min(last.value_or(size), size - 1) + 1};
}

std::string http_date(std::time_t time) {
  std::tm parts{};
  gmtime_r(&time, &parts);
  char text[32];
  return {text, std::strftime(text, sizeof text, "%a, %d %b %Y %H:%M:%S GMT", &parts)};
}

}  // namespace circula::node
