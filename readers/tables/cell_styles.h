// The fonts and number formats of an .xlsx or .xls workbook, applied to cell values. The functions throw Refusal.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "readers/tables/number_format.h"

namespace circula::cli::tables {

// A text whose runs may have their own fonts.
struct RichText {
  std::string text;
  bool has_struck_run = false;
  bool uses_cell_font = false;

  // `is_struck` is empty for a run in the cell's font.
  void append(const std::string& run, std::optional<bool> is_struck = {});
};

// Replaces an unpaired surrogate with U+FFFD.
[[nodiscard]] std::string utf8_of(std::u16string_view units);

// Fonts and styles are numbered in the order in which they are added. An unknown number stands for the default.
class CellStyles {
 public:
  void add_font(bool is_struck) { struck_fonts_.push_back(is_struck); }
  void add_style(std::size_t format, std::size_t font) { styles_.push_back({format, font}); }
  void define_format(std::size_t id, const std::string& code);

  [[nodiscard]] bool is_struck_font(std::size_t font) const;
  [[nodiscard]] Cell number(double value, std::size_t style) const;
  [[nodiscard]] Cell text(const RichText& value, std::size_t style, std::size_t row) const;

 private:
  struct Style {
    std::size_t format = 0;
    std::size_t font = 0;
  };
  [[nodiscard]] Style style_at(std::size_t style) const;
  [[nodiscard]] const FormatCode& format_code(std::size_t id) const;

  std::vector<bool> struck_fonts_;
  std::vector<Style> styles_;
  std::map<std::size_t, FormatCode> formats_;
};

}  // namespace circula::cli::tables
