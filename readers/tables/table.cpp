#include "readers/tables/table.h"

#include <array>
#include <charconv>
#include <cmath>

#include "client/text/typed_text.h"
#include "crypto/utf8.h"
#include "readers/tables/file_text.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

struct Significand {
  std::string digits;  // without trailing zeros
  int exponent = 0;    // of the first digit
};

// The 15 digits that a spreadsheet displays, rounded half up. REQUIRES a positive, finite value.
Significand fifteen_digits(double value) {
  std::array<char, 48> buffer{};
  const std::string text(
      buffer.begin(),
      std::to_chars(buffer.begin(), buffer.end(), value, std::chars_format::scientific, 40).ptr);
  std::string digits = std::to_string((std::stoll(text[0] + text.substr(2, 15)) + 5) / 10);
  const int exponent = std::stoi(text.substr(text.find('e') + 1)) + (digits.size() > 15 ? 1 : 0);
  digits.erase(digits.find_last_not_of('0') + 1);
  return {std::move(digits), exponent};
}

// 1000000.1 - 1000000 is 0.0999999999767169. Unlike a typed price, such a result has many digits, and lies very close to
// an amount. If that amount is 0, the result is a small multiple of a power of two, and therefore fits a float.
double without_residue(double value) {
  if (value == 0 || value >= 1e9 || fifteen_digits(value).digits.size() < 12) return value;
  const double amount = std::round(value * 1000) / 1000, residue = std::abs(value - amount);
  const bool is_residue =
      amount > 0 ? residue < amount * 1e-5 : std::abs(static_cast<float>(value) - value) < value * 1e-14;
  return is_residue && residue < 5e-7 ? amount : value;
}

}  // namespace

const Cell& Row::at(std::size_t column) const {
  static const Cell empty;
  return column < cells.size() ? cells[column] : empty;
}

void TableBudget::spend(std::size_t cells, std::size_t bytes) {
  check_limit("cells", cells_ += cells);
  // Every cell of a workbook can refer to the same long shared string.
  check_limit("unpacked_bytes", bytes_ += bytes);
}

Cell text_cell(std::string_view text, std::size_t row) {
  check_limit("cell_bytes", text.size(), {row});
  if (crypto::first_invalid_utf8(text)) throw Refusal("workbook", {row});
  Cell cell{typed_name(text)};
  if (const auto guarded = captures("guarded", cell.text); !guarded.empty()) {
    cell.text = typed_name(guarded[0] + guarded[1] + guarded[2]);
    cell.was_guarded = true;
  } else if (!cell.text.empty() && (text.find_first_of("\r\n") != std::string_view::npos ||
                                    text.find(cell.text) == std::string_view::npos)) {
    cell.lines = unix_lines(text);
  }
  cell.is_error = matches("error_value", cell.text);
  return cell;
}

Cell number_cell(double value) {
  if (!std::isfinite(value)) return text_cell("#NUM!", 0);
  const double magnitude = without_residue(std::abs(value));
  if (magnitude == 0) return {"0", true};
  auto [text, exponent] = fifteen_digits(magnitude);
  if (exponent < 0) text.insert(0, static_cast<std::size_t>(-exponent), '0');
  const auto whole_digits = static_cast<std::size_t>(exponent < 0 || exponent >= 15 ? 1 : exponent + 1);
  if (text.size() > whole_digits) {
    text.insert(whole_digits, ".");
  } else {
    text.resize(whole_digits, '0');
  }
  if (exponent >= 15) text += "e+" + std::to_string(exponent);
  return {value < 0 ? "-" + text : text, true};
}

double parse_double(std::string_view text) {
  double value = 0;
  const auto [end, failure] = std::from_chars(text.begin(), text.end(), value);
  return failure == std::errc() && end == text.end() && std::isfinite(value) ? value : std::nan("");
}

std::string padded_text(const Cell& cell) {
  const auto width = static_cast<std::size_t>(cell.format ? cell.format->width : 0);
  if (cell.text.size() >= width || cell.text.find_first_not_of("0123456789") != std::string::npos)
    return cell.text;
  return std::string(width - cell.text.size(), '0') + cell.text;
}

bool may_have_lost_digits(const Cell& cell) { return matches("lost_digits", cell.text); }

}  // namespace circula::cli::tables
