#include "readers/tables/unit.h"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>

#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

constexpr std::size_t kUnitWordBytesMax = 18;
constexpr int kExponentMax = 12;

// Reads "万元/千次" word by word, as the parts 万元 and 千次.
class UnitParser {
 public:
  // False for an unknown word, which leaves the state unchanged.
  bool add(const std::string& word) {
    Unit& part = parts_.back();
    if (const std::string measure = find_word("measures", word).meaning; !measure.empty()) {
      if (measure == "per") {
        if (parts_.size() == 1 || part != Unit{}) parts_.emplace_back();
      } else if (measure != "none") {
        is_valid_ = is_valid_ && (part.counted.empty() || part.counted == measure);
        part.counted = measure;
      }
    } else if (const std::string scale = find_word("scales", word).meaning; !scale.empty()) {
      scale_by(std::stoi(scale));
    } else if (const auto zeros = captures(parts_.size() == 1 ? "thousands" : "power_of_ten", word);
               !zeros.empty()) {
      scale_by(static_cast<int>(zeros[0].size()));
    } else {
      return add_currency(word);
    }
    return true;
  }

  [[nodiscard]] std::optional<Unit> unit() const {
    Unit unit = parts_.front();
    if (!is_valid_ || parts_.size() > 2 || (!unit.currency.empty() && !unit.counted.empty())) return {};
    if (parts_.size() == 1) return unit;
    const Unit& per = parts_.back();
    if (per == Unit{} || !per.currency.empty() || per.exponent.value_or(0) < 0) return {};
    unit.per = per.counted.empty() ? "item" : per.counted;
    unit.per_exponent = per.exponent.value_or(0);
    return unit;
  }

 private:
  void scale_by(int exponent) {
    std::optional<int>& total = parts_.back().exponent;
    total = total.value_or(0) + exponent;
    is_valid_ = is_valid_ && std::abs(*total) <= kExponentMax;
  }

  bool add_currency(const std::string& word) {
    const bool is_yuan = matches("yuan", word);
    const std::string code = currency_named(word);
    if (code.empty() && !is_yuan && !matches("currency_symbol", word)) return false;
    if (is_yuan) scale_by(0);
    std::string& currency = parts_.back().currency;
    is_valid_ = is_valid_ && (code.empty() || currency_named(currency).empty() || currency == code);
    if (!code.empty() || currency.empty()) currency = !code.empty() ? code : (is_yuan ? "元" : word);
    return true;
  }

  std::vector<Unit> parts_{1};
  bool is_valid_ = true;
};

}  // namespace

std::optional<Unit> parse_unit(std::string_view text) {
  std::string key = word_key(boost::replace_all_copy(normalized(text), "/", "PER"));
  std::erase_if(key, [](char c) { return std::string_view(",()[]").find(c) != std::string_view::npos; });
  UnitParser parser;
  for (std::size_t at = 0, size = 0; at < key.size(); at += size) {
    // The longest word wins.
    for (size = std::min(key.size() - at, kUnitWordBytesMax); size > 0; --size) {
      const bool ends_character = (static_cast<unsigned char>(key[at + size]) & 0xC0U) != 0x80U;
      if (ends_character && parser.add(key.substr(at, size))) break;
    }
    if (size == 0) return std::nullopt;
  }
  return parser.unit();
}

bool hints_at_unit(std::string_view text) { return matches("unit_hint", text); }

HeadingParts split_heading(std::string_view heading) {
  std::string form = normalized(heading);
  // "金额/万元" has a separator where "单价/千次" has a unit.
  for (const char* pattern : {"heading_with_unit", "heading_with_per"}) {
    const auto parts = captures(pattern, form);
    if (!parts.empty() && parse_unit(parts[1]).value_or(Unit{}) != Unit{}) return {parts[0], parts[1]};
  }
  const auto parts = captures("qualified_heading", form);
  if (parts.empty()) return {std::move(form)};
  return {parts[0], parts[2], parts[1] == "-"};
}

}  // namespace circula::cli::tables
