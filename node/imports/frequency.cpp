#include "node/imports/frequency.h"

#include <boost/algorithm/string/replace.hpp>
#include <cmath>
#include <limits>

#include "node/imports/cell_value.h"

namespace circula::node::imports {
namespace {

constexpr double kNoPeriod = std::numeric_limits<double>::infinity();

// Accepts P1M, R/P1M and R/2026-01-01/P1M. The empty text stands for updates without a period.
std::optional<double> period_seconds(std::string_view text) {
  constexpr double kDay = 86'400;
  static const std::map<char, double> date_units{
      {'Y', 360 * kDay}, {'M', 30 * kDay}, {'W', 7 * kDay}, {'D', kDay}};
  static const std::map<char, double> time_units{{'H', 3'600}, {'M', 60}, {'S', 1}};
  if (text.empty()) return kNoPeriod;
  if (text.starts_with('R')) text.remove_prefix(text.rfind('/') + 1);
  if (!text.starts_with('P')) return std::nullopt;
  text.remove_prefix(1);
  double seconds = 0;
  for (const auto* units = &date_units; !text.empty();) {
    if (text.starts_with('T')) {
      units = &time_units;
      text.remove_prefix(1);
    }
    const std::size_t end = text.find_first_not_of("0123456789.");
    const auto thousandths = scaled_decimal(text.substr(0, end), 3);
    if (!thousandths || end == std::string_view::npos || !units->contains(text[end])) return std::nullopt;
    seconds += static_cast<double>(*thousandths) * units->at(text[end]) / 1'000;
    text.remove_prefix(end + 1);
  }
  // Twelve months count as a year, and so do 52 weeks and 365 days.
  if (seconds > 360 * kDay && seconds <= 366 * kDay) seconds = 360 * kDay;
  return seconds > 0 ? std::optional(seconds) : std::nullopt;
}

// "每月" for "动态（每一月更新）".
std::string frequency_key(std::string_view text) {
  std::string key = choice_key(text);
  if (key.starts_with("动态(") && key.ends_with(')'))
    key = key.substr(key.find('(') + 1, key.size() - key.find('(') - 2);
  for (const std::string_view suffix : {"一次", "更新"}) {
    if (key.ends_with(suffix) && key.find("更新") != std::string::npos)
      key.resize(key.size() - suffix.size());
  }
  boost::replace_first(key, "每一", "每");
  return key;
}

}  // namespace

std::optional<Choices::Match> nearest_frequency(const Choices& choices, std::string_view text) {
  const std::string key = frequency_key(text);
  if (key.empty() || choices.scale.empty()) return std::nullopt;
  if (const auto word = choices.by_word.find(key); word != choices.by_word.end()) return word->second;
  const auto named = definition().periods.find(key);
  const auto wanted = period_seconds(named == definition().periods.end() ? key : named->second);
  if (!wanted) return std::nullopt;
  for (const auto& [position, period] : choices.scale) {
    const double seconds = period_seconds(period).value();
    if (seconds >= *wanted) return Choices::Match{position, seconds != *wanted || std::isinf(seconds)};
  }
  return std::nullopt;
}

}  // namespace circula::node::imports
