// An Excel 97-2003 or Excel 95 workbook (MS-XLS). Debian's only library for the format, FreeXL, reports neither hidden
// rows, merged cells, number formats nor the results of formulas.
#include <algorithm>
#include <bit>
#include <map>

#include "readers/tables/cell_styles.h"
#include "readers/tables/compound_file.h"
#include "readers/tables/file_text.h"
#include "readers/tables/sheet_builder.h"

namespace circula::cli::tables {
namespace {

enum class Biff : std::uint16_t {
  kFormula = 0x006,
  kEof = 0x00A,
  kHeader = 0x014,
  kFooter = 0x015,
  kDate1904 = 0x022,
  kFilePass = 0x02F,
  kFont = 0x031,
  kContinue = 0x03C,
  kCodePage = 0x042,
  kColInfo = 0x07D,
  kBoundSheet = 0x085,
  kMulRk = 0x0BD,
  kRString = 0x0D6,
  kXf = 0x0E0,
  kMergeCells = 0x0E5,
  kSst = 0x0FC,
  kLabelSst = 0x0FD,
  kTxO = 0x1B6,
  kRecalcId = 0x1C1,
  kNumber = 0x203,
  kLabel = 0x204,
  kBoolErr = 0x205,
  kString = 0x207,
  kRow = 0x208,
  kIndex = 0x20B,
  kRk = 0x27E,
  kOldFormula = 0x406,
  kFormat = 0x41E,
  kBof = 0x809,
};

// A cursor over records. Reading past the end of one enters the Continue record that must follow.
class BiffCursor {
 public:
  explicit BiffCursor(std::string_view stream) : stream_(stream) {}

  void seek(std::size_t offset) { at_ = end_ = offset; }

  Biff next() {
    const auto type = static_cast<Biff>(little_endian(stream_, end_, 2));
    const std::size_t size = little_endian(stream_, end_ + 2, 2);
    at_ = end_ + 4;
    end_ = at_ + size;
    // The total keeps a file from listing the same records as many sheets.
    if (end_ > stream_.size() || (total_ += size + 4) > stream_.size()) throw Refusal("workbook");
    return type;
  }

  [[nodiscard]] std::size_t left() const { return end_ - at_; }
  [[nodiscard]] bool has_more() const {
    return left() > 0 || static_cast<Biff>(little_endian(stream_, end_, 2)) == Biff::kContinue;
  }

  std::uint32_t read(std::size_t size) {
    std::uint32_t value = 0;
    for (std::size_t byte = 0; byte < size; ++byte) {
      while (left() == 0) {
        if (next() != Biff::kContinue) throw Refusal("workbook");
      }
      value |= little_endian(stream_, at_++, 1) << (8 * byte);
    }
    return value;
  }

  std::uint64_t read_64() {
    const std::uint64_t low = read(4);
    return low | std::uint64_t{read(4)} << 32U;
  }

  void skip(std::size_t size) {
    for (; size > 0; --size) read(1);
  }

  // Each Continue record specifies again whether characters take 1 or 2 bytes.
  std::u16string characters(std::size_t count, bool is_wide) {
    std::u16string units;
    while (units.size() < count) {
      while (left() == 0) is_wide = (read(1) & 1U) != 0;
      units += static_cast<char16_t>(read(is_wide ? 2 : 1));
    }
    return units;
  }

 private:
  std::string_view stream_;
  std::size_t at_ = 0;
  std::size_t end_ = 0;
  std::size_t total_ = 0;
};

// A number packed into 30 bits.
double rk_number(std::uint32_t rk) {
  const double value = (rk & 2U) != 0 ? static_cast<std::int32_t>(rk) >> 2
                                      : std::bit_cast<double>(std::uint64_t{rk & ~3U} << 32U);
  return (rk & 1U) != 0 ? value / 100 : value;
}

std::string biff_error(std::uint32_t code) {
  static const std::map<std::uint32_t, std::string> names{{0x00, "#NULL!"},  {0x07, "#DIV/0!"},
                                                          {0x0F, "#VALUE!"}, {0x17, "#REF!"},
                                                          {0x1D, "#NAME?"},  {0x24, "#NUM!"}};
  return names.contains(code) ? names.at(code) : "#N/A";
}

class BiffReader {
 public:
  explicit BiffReader(std::string_view stream) : in_(stream) {}

  std::vector<Table> read() {
    if (in_.next() != Biff::kBof) throw Refusal("workbook");
    has_unicode_ = in_.read(2) >= 0x0600;
    for (Biff type = in_.next(); type != Biff::kEof; type = in_.next()) read_global(type);
    std::vector<Table> tables;
    for (const SheetEntry& entry : sheets_) {
      Table& table = tables.emplace_back(read_sheet(entry.offset));
      table.sheet = entry.name;
      table.is_hidden = entry.is_hidden;
      table.has_1904_dates = has_1904_dates_;
    }
    return tables;
  }

 private:
  struct SheetEntry {
    std::size_t offset = 0;
    bool is_hidden = false;
    std::string name;
  };
  struct Position {
    std::size_t row = 0;  // from 1
    std::size_t column = 0;
    std::size_t style = 0;
  };

  // `length_bytes` is the size of the field that precedes the characters.
  RichText string(std::size_t length_bytes) {
    const std::size_t length = in_.read(length_bytes);
    RichText result;
    if (!has_unicode_) {
      std::string bytes;
      while (bytes.size() < length) bytes += static_cast<char>(in_.read(1));
      result.append(converted_text(bytes, code_page_));
      return result;
    }
    const std::uint32_t flags = length > 0 || in_.left() > 0 ? in_.read(1) : 0;
    const std::size_t runs = (flags & 8U) != 0 ? in_.read(2) : 0;
    const std::size_t phonetic_bytes = (flags & 4U) != 0 ? in_.read(4) : 0;
    const std::u16string units = in_.characters(length, (flags & 1U) != 0);
    std::size_t from = 0;
    std::optional<bool> is_struck;
    for (std::size_t run = 0; run < runs; ++run) {
      const std::size_t to = std::clamp<std::size_t>(in_.read(2), from, length);
      result.append(utf8_of(units.substr(from, to - from)), is_struck);
      is_struck = styles_.is_struck_font(font());
      from = to;
    }
    result.append(utf8_of(units.substr(from)), is_struck);
    in_.skip(phonetic_bytes);
    return result;
  }

  // The numbering of fonts omits 4.
  std::size_t font() {
    const std::size_t number = in_.read(2);
    return number > 4 ? number - 1 : number;
  }

  void read_global(Biff type) {
    switch (type) {
      case Biff::kFilePass:
        throw Refusal("workbook");
      case Biff::kCodePage: {
        const std::uint32_t page = in_.read(2);
        code_page_ = page == 10000 ? "MACINTOSH" : "CP" + std::to_string(page == 32769 ? 1252 : page);
        break;
      }
      case Biff::kDate1904:
        has_1904_dates_ = in_.read(2) != 0;
        break;
      case Biff::kRecalcId:
        is_calculated_ = true;
        break;
      case Biff::kFont:
        in_.skip(2);
        styles_.add_font((in_.read(2) & 8U) != 0);
        break;
      case Biff::kFormat: {
        const std::size_t id = in_.read(2);
        styles_.define_format(id, string(has_unicode_ ? 2 : 1).text);
        break;
      }
      case Biff::kXf: {
        const std::size_t its_font = font();
        styles_.add_style(in_.read(2), its_font);
        break;
      }
      case Biff::kBoundSheet: {
        const std::size_t offset = in_.read(4);
        const bool is_hidden = (in_.read(1) & 3U) != 0, is_worksheet = in_.read(1) == 0;
        if (is_worksheet) sheets_.push_back({offset, is_hidden, string(1).text});
        check_limit("worksheets", sheets_.size());
        break;
      }
      case Biff::kSst:
        in_.skip(4);
        for (std::size_t count = in_.read(4); count > 0 && in_.has_more(); --count) {
          strings_.push_back(string(2));
          check_limit("cells", strings_.size());
        }
        break;
      default:
        break;
    }
  }

  Table read_sheet(std::size_t offset) {
    in_.seek(offset);
    if (in_.next() != Biff::kBof) throw Refusal("workbook");
    SheetBuilder sheet(budget_);
    // An embedded chart has its own pair of Bof and Eof, and copies of cells.
    for (int depth = 1; depth > 0;) {
      const Biff type = in_.next();
      depth += type == Biff::kBof ? 1 : type == Biff::kEof ? -1 : 0;
      if (depth != 1) continue;
      read_cell(type, sheet);
      read_layout(type, sheet);
    }
    if (text_formula_) throw Refusal("workbook", {text_formula_->row});
    return std::move(sheet).finish();
  }

  Position position() { return {std::size_t{in_.read(2)} + 1, in_.read(2), in_.read(2)}; }

  void set_text(SheetBuilder& sheet, const Position& at, const RichText& text) const {
    sheet.set(at.row, at.column, styles_.text(text, at.style, at.row));
  }

  void set_number(SheetBuilder& sheet, const Position& at, double value) const {
    sheet.set(at.row, at.column, styles_.number(value, at.style));
  }

  void set_constant(SheetBuilder& sheet, const Position& at, std::uint32_t value, bool is_error) const {
    RichText text;
    text.append(is_error ? biff_error(value) : value != 0 ? "TRUE" : "FALSE");
    set_text(sheet, at, text);
  }

  void read_formula(SheetBuilder& sheet) {
    const Position at = position();
    const std::uint64_t result = in_.read_64();
    if (text_formula_) throw Refusal("workbook", {text_formula_->row});
    // Libraries that cannot calculate store 0 or an empty text. Excel 95 and 97 record no engine either, but the
    // libraries also ask for calculation on loading, or write no index of the rows.
    const bool is_placeholder = result == 0 || result == 0xFFFF'0000'0000'0003;
    if (is_placeholder && !is_calculated_ && (!has_row_index_ || (in_.read(2) & 2U) != 0))
      return sheet.set(at.row, at.column, text_cell("#N/A", at.row));
    if (result >> 48U != 0xFFFF) return set_number(sheet, at, std::bit_cast<double>(result));
    // 0: the text follows in a String record; 1: Boolean; 2: error; 3: empty text.
    const std::uint64_t kind = result & 0xFFU;
    if (kind == 0) text_formula_ = at;
    if (kind == 1 || kind == 2) set_constant(sheet, at, static_cast<std::uint8_t>(result >> 16U), kind == 2);
  }

  void read_cell(Biff type, SheetBuilder& sheet) {
    switch (type) {
      case Biff::kNumber: {
        const Position at = position();
        return set_number(sheet, at, std::bit_cast<double>(in_.read_64()));
      }
      case Biff::kRk:
      case Biff::kMulRk:
        for (Position at = position();; at = {at.row, at.column + 1, in_.read(2)}) {
          set_number(sheet, at, rk_number(in_.read(4)));
          if (in_.left() < 6) return;
        }
      case Biff::kLabel:
      case Biff::kRString: {
        const Position at = position();
        return set_text(sheet, at, string(2));
      }
      case Biff::kLabelSst: {
        const Position at = position();
        const std::size_t index = in_.read(4);
        if (index >= strings_.size()) throw Refusal("workbook", {at.row});
        return set_text(sheet, at, strings_[index]);
      }
      case Biff::kBoolErr: {
        const Position at = position();
        const std::uint32_t value = in_.read(1);
        return set_constant(sheet, at, value, in_.read(1) != 0);
      }
      case Biff::kFormula:
      case Biff::kOldFormula:
        return read_formula(sheet);
      case Biff::kString:
        if (text_formula_) set_text(sheet, *text_formula_, string(2));
        return text_formula_.reset();
      default:
        return;
    }
  }

  void read_layout(Biff type, SheetBuilder& sheet) {
    switch (type) {
      case Biff::kIndex:
        has_row_index_ = true;
        break;
      case Biff::kRow: {
        const std::size_t row = std::size_t{in_.read(2)} + 1;
        in_.skip(4);
        const double points = in_.read(2) / 20.0;
        in_.skip(4);
        const std::uint32_t flags = in_.read(1);
        const bool has_own_height = (flags & 0x40U) != 0;
        if ((flags & 0x20U) != 0 || (has_own_height && points < kVisibleRowPoints)) sheet.hide_row(row);
        break;
      }
      case Biff::kColInfo: {
        const std::size_t first = in_.read(2), last = in_.read(2);
        const double characters = in_.read(2) / 256.0;
        in_.skip(2);
        if ((in_.read(1) & 1U) != 0 || characters < kVisibleColumnCharacters) sheet.hide_columns(first, last);
        break;
      }
      case Biff::kMergeCells:
        for (std::size_t count = in_.read(2); count > 0; --count)
          sheet.merge({std::size_t{in_.read(2)} + 1, std::size_t{in_.read(2)} + 1, in_.read(2), in_.read(2)});
        break;
      case Biff::kHeader:
      case Biff::kFooter:
        if (in_.left() > 0) sheet.annotate_page(string(has_unicode_ ? 2 : 1).text);
        break;
      case Biff::kTxO: {  // a text box or a comment, whose characters start a Continue record
        in_.skip(10);
        const std::size_t length = in_.read(2);
        in_.skip(in_.left());
        sheet.annotate(utf8_of(in_.characters(length, false)));
        break;
      }
      default:
        break;
    }
  }

  BiffCursor in_;
  bool has_unicode_ = false;  // Excel 95 uses a code page instead
  std::string code_page_ = "CP1252";
  bool has_1904_dates_ = false;
  bool is_calculated_ = false;  // by a spreadsheet, which records the version of its engine
  bool has_row_index_ = false;
  std::vector<SheetEntry> sheets_;
  std::vector<RichText> strings_;
  CellStyles styles_;
  TableBudget budget_;
  std::optional<Position> text_formula_;  // awaits its String record
};

}  // namespace

std::vector<Table> read_xls(std::string_view bytes) {
  for (const char* name : {"WORKBOOK", "BOOK"}) {
    if (const auto stream = compound_stream(bytes, name)) return BiffReader(*stream).read();
  }
  throw Refusal("workbook");
}

}  // namespace circula::cli::tables
