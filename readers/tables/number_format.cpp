#include "readers/tables/number_format.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <utility>

#include "ledger/values/calendar.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

// The part of a format code between semicolons.
class FormatSection {
 public:
  void read(const std::string& token) {
    const char first = token.front();
    if (first == '"') {
      literal_ += token.substr(1, token.find('"', 1) - 1);
    } else if (first == '\\' || first == '!') {
      literal_ += token.substr(1);
    } else if (first == '[') {
      read_bracket(token);
    } else if (first == '0' || first == '#' || first == '?') {
      read_digit(first == '0');
    } else if (matches("format_general", token)) {
      read_digit(false);
      has_all_decimals_ = true;
    } else if (matches("format_ratio", token)) {
      has_all_decimals_ = true;
    } else if (first == '.') {
      format_.scale -= 3 * std::exchange(commas_, 0);
      has_point_ = true;
    } else if (first == ',') {
      commas_ += has_digits ? 1 : 0;
    } else if (first == '%') {
      format_.scale += 2;
      // 0.00,,"万"% with a line break before the % is a known way to scale by 10,000. The second line is not visible.
      format_.is_percent = literal_.find('\n') == std::string::npos;
    } else if (first == '@') {
      has_text = true;
    } else if (first != '_' && first != '*') {
      has_date_letter_ |= matches("format_date", token);
      literal_ += token;
    }
  }

  [[nodiscard]] NumberFormat format(const std::string& code) const {
    if (!has_digits && !has_text) return {.code = code, .unit = {}, .is_date = has_date_letter_};
    NumberFormat result = format_;
    result.code = code;
    const std::string literals = prefix_ + infix_ + literal_;
    for (const std::string& part : all_matches("format_unit", literals)) result.unit += part;
    result.is_percent |= literals.find('%') != std::string::npos;
    result.scale -= 3 * commas_;
    // 0\.0000 shows 123456 as 12.3456, and 0"万"0000 as 12万3456. In 0\,000, the comma only groups digits.
    const int shift = marks_ == 1 && !(is_mark_comma_ && digits_after_mark_ == 3) ? digits_after_mark_ : 0;
    result.scale -= shift;
    if (shift > 0) result.width = 0;
    if (has_digits && !has_all_decimals_) result.decimals = decimals_ + shift;
    return result;
  }

  [[nodiscard]] bool has_minus() const { return matches("format_minus", prefix_ + "#" + literal_); }

  std::string relation;
  double bound = 0;
  bool has_digits = false;
  bool has_text = false;
  bool has_colour = false;

 private:
  void read_bracket(const std::string& token) {
    if (const auto condition = captures("format_condition", token); !condition.empty()) {
      relation = condition[0];
      bound = parse_double(condition[1]);
    } else if (token.starts_with("[$")) {
      literal_ += token.substr(2, token.find_first_of("-]") - 2);
    } else if (matches("format_date", token)) {
      has_date_letter_ = true;
    } else if (token.find("Num") == std::string::npos) {
      has_colour = true;
    }
  }

  void read_digit(bool is_zero) {
    const std::string before = std::exchange(literal_, {});
    const bool is_punctuation = before == "." || before == ",";
    if (!has_digits) {
      prefix_ = before;
    } else if (is_punctuation || matches("format_unit", before)) {
      ++marks_;
      is_mark_comma_ = before == ",";
      digits_after_mark_ = 0;
      if (!is_punctuation) infix_ += before;
    }
    has_digits = true;
    commas_ = 0;
    ++(has_point_ ? decimals_ : digits_after_mark_);
    if (!has_point_ && (is_zero || format_.width > 0)) ++format_.width;
  }

  NumberFormat format_;
  std::string prefix_, infix_;
  std::string literal_;  // since the last digit
  int commas_ = 0;       // since the last digit; each divides by 1,000
  int decimals_ = 0;
  int marks_ = 0;  // literals between digits that read as a decimal point
  int digits_after_mark_ = 0;
  bool is_mark_comma_ = false;
  bool has_point_ = false;
  bool has_all_decimals_ = false;
  bool has_date_letter_ = false;
};

std::shared_ptr<const NumberFormat> shared_format(NumberFormat format, bool hides_value) {
  format.hides_value = hides_value;
  return std::make_shared<const NumberFormat>(std::move(format));
}

}  // namespace

FormatCode::FormatCode(const std::string& code) {
  if (code.empty() || matches("format_general", code)) return;
  constexpr std::size_t kSectionsMax = 4;
  std::vector<FormatSection> sections(1);
  for (const std::string& token : all_matches("format_token", code)) {
    if (token != ";") {
      sections.back().read(token);
    } else if (sections.size() < kSectionsMax) {
      sections.emplace_back();
    }
  }
  if (const FormatSection& last = sections.back(); last.has_text || sections.size() == kSectionsMax) {
    const NumberFormat format = last.format(code);
    const bool shows_text = last.has_text || last.has_digits;
    if (!shows_text || !format.unit.empty()) text_ = shared_format(format, !shows_text);
    sections.pop_back();
  }

  // Without conditions, the sections are for positive numbers, negative numbers and zero.
  for (std::size_t at = 0; at < sections.size(); ++at) {
    const FormatSection& section = sections[at];
    std::string relation = section.relation;
    if (relation.empty() && at == 0 && sections.size() > 1) relation = sections.size() == 2 ? ">=" : ">";
    if (relation.empty() && at == 1 && (sections.size() == 3 || sections[0].relation.empty())) relation = "<";
    if (relation.empty()) relation = "<=>";
    const NumberFormat format = section.format(code);
    // A section that is only for negative numbers gets no minus sign unless it has its own.
    const bool drops_minus = relation.find('>') == std::string::npos &&
                             (section.bound < 0 || (section.bound == 0 && relation == "<"));
    const bool is_unmarked = drops_minus && !section.has_minus() && !section.has_colour &&
                             format.unit == sections[0].format(code).unit;
    const bool is_blank = !section.has_digits && !format.is_date;
    cases_.push_back({relation, section.bound,
                      shared_format(format, is_blank || (section.has_digits && section.has_minus())),
                      shared_format(format, is_blank || is_unmarked), shared_format(format, false)});
  }
}

std::shared_ptr<const NumberFormat> FormatCode::for_number(double value) const {
  const auto found = std::ranges::find_if(cases_, [value](const Case& one) {
    return one.relation.find(value < one.bound ? '<' : value > one.bound ? '>' : '=') != std::string::npos;
  });
  if (found == cases_.end()) return nullptr;
  return value > 0 ? found->positive : value < 0 ? found->negative : found->zero;
}

std::string date_text(const Cell& cell, bool has_1904_dates) {
  std::string letters;  // [ stands for elapsed time, as in [h]:mm
  for (const std::string& token : all_matches("format_token", cell.format->code)) {
    if (matches("format_date", token)) letters += static_cast<char>(std::tolower(token.front()));
  }
  const auto shows = [&](const char* any) { return letters.find_first_of(any) != std::string::npos; };
  const double serial = parse_double(cell.text), whole = std::floor(serial);
  // Excel counts 29 February 1900 as day 60, and has no day 0. LibreOffice saves earlier dates as negative numbers.
  const bool precedes_leap_day = serial >= 0 && serial < 60;
  const bool has_day = has_1904_dates || whole != 0;
  const double day =
      whole + ledger::day_number(has_1904_dates ? ledger::CivilDate{1904, 1, 1}
                                                : ledger::CivilDate{1899, 12, precedes_leap_day ? 31U : 30U});
  if (!(day >= ledger::day_number({1, 1, 1}) && day <= ledger::day_number({9999, 12, 31}))) return {};
  // A recent timestamp keeps its date even if the format shows only the time.
  const bool is_date = !shows("hs") || shows("yd") || matches("date_serial", cell.text);
  if (!shows("[") && is_date && has_day) return ledger::format_date(static_cast<ledger::DayNumber>(day));
  if (!shows("[hs")) return {};
  std::int64_t seconds = std::llround(std::abs(serial) * ledger::kSecondsPerDay);
  if (!shows("[")) seconds %= ledger::kSecondsPerDay;
  return fmt::format("{}{:02}:{:02}:{:02}", serial < 0 ? "-" : "", seconds / 3600, seconds / 60 % 60,
                     seconds % 60);
}

}  // namespace circula::cli::tables
