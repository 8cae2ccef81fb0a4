#include "readers/tables/cell_styles.h"

#include <utf8proc.h>

#include <array>

#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {

void RichText::append(const std::string& run, std::optional<bool> is_struck) {
  text += run;
  if (run.find_first_not_of(" \t\r\n") == std::string::npos) return;
  has_struck_run |= is_struck.value_or(false);
  uses_cell_font |= !is_struck;
}

std::string utf8_of(std::u16string_view units) {
  std::string text;
  for (std::size_t at = 0; at < units.size(); ++at) {
    utf8proc_int32_t point = units[at];
    if ((point & 0xFC00) == 0xD800 && at + 1 < units.size() && (units[at + 1] & 0xFC00) == 0xDC00) {
      point = 0x10000 + ((point & 0x3FF) << 10) + (units[++at] & 0x3FF);
    } else if ((point & 0xF800) == 0xD800) {
      point = 0xFFFD;
    }
    std::array<utf8proc_uint8_t, 4> bytes{};
    text.append(bytes.begin(), bytes.begin() + utf8proc_encode_char(point, bytes.data()));
  }
  return text;
}

void CellStyles::define_format(std::size_t id, const std::string& code) {
  check_limit("format_bytes", code.size());
  formats_.insert_or_assign(id, FormatCode(code));
  check_limit("formats", formats_.size());
}

bool CellStyles::is_struck_font(std::size_t font) const {
  return font < struck_fonts_.size() && struck_fonts_[font];
}

Cell CellStyles::number(double value, std::size_t style) const {
  const auto [format, font] = style_at(style);
  Cell cell = number_cell(value);
  if (cell.is_number) cell.format = format_code(format).for_number(cell.text == "0" ? 0 : value);
  cell.is_struck = is_struck_font(font);
  return cell;
}

Cell CellStyles::text(const RichText& value, std::size_t style, std::size_t row) const {
  const auto [format, font] = style_at(style);
  Cell cell = text_cell(value.text, row);
  cell.format = format_code(format).for_text();
  cell.is_struck = value.has_struck_run || (value.uses_cell_font && is_struck_font(font));
  return cell;
}

CellStyles::Style CellStyles::style_at(std::size_t style) const {
  return style < styles_.size() ? styles_[style] : Style{};
}

const FormatCode& CellStyles::format_code(std::size_t id) const {
  static const auto built_in = [] {
    constexpr int kIds = 82;
    std::vector<FormatCode> codes;
    for (int at = 0; at < kIds; ++at)
      codes.emplace_back(find_word("built_in_formats", std::to_string(at)).meaning);
    return codes;
  }();
  const auto defined = formats_.find(id);
  return defined != formats_.end() ? defined->second : built_in[id < built_in.size() ? id : 0];
}

}  // namespace circula::cli::tables
