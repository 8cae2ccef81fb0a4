// An Office Open XML workbook (ECMA-376, part 1, chapter 18).
#include <zip.h>

#include <charconv>
#include <filesystem>
#include <map>
#include <memory>
#include <utility>

#include "readers/tables/cell_styles.h"
#include "readers/tables/sheet_builder.h"
#include "readers/tables/xml.h"

namespace circula::cli::tables {
namespace {

constexpr const char* kWorkbookPart = "xl/workbook.xml";

struct PartLink {
  std::string type;  // the last segment, such as "styles"
  std::string path;
};

class ZipArchive {
 public:
  explicit ZipArchive(std::string_view bytes) {
    zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
    archive_.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
    if (archive_) return;
    zip_source_free(source);
    throw Refusal("workbook");
  }

  [[nodiscard]] bool has(const std::string& name) const {
    return zip_name_locate(archive_.get(), name.c_str(), 0) >= 0;
  }

  [[nodiscard]] pugi::xml_document xml(const std::string& name) {
    zip_stat_t entry;
    if (zip_stat(archive_.get(), name.c_str(), 0, &entry) != 0) throw Refusal("workbook");
    check_limit("unpacked_bytes", entry.size);
    check_limit("unpacked_bytes", unpacked_bytes_ += entry.size);
    const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(
        zip_fopen_index(archive_.get(), entry.index, 0), &zip_fclose);
    std::string text(entry.size, '\0');
    char beyond = 0;  // reading up to the end verifies the checksum
    if (!file || zip_fread(file.get(), text.data(), text.size()) != std::ssize(text) ||
        zip_fread(file.get(), &beyond, 1) != 0)
      throw Refusal("workbook");
    return parse_xml(text);
  }

  // The relationships of a part, by their ids.
  [[nodiscard]] std::map<std::string, PartLink> links(const std::string& part) {
    const std::string folder = part.substr(0, part.rfind('/') + 1);
    const std::string list = folder + "_rels/" + part.substr(folder.size()) + ".rels";
    std::map<std::string, PartLink> found;
    if (!has(list)) return found;
    const auto document = xml(list);
    for (const pugi::xml_node link : document.document_element().children("Relationship")) {
      const std::string type = link.attribute("Type").value();
      const auto path = std::filesystem::path("/" + folder) / link.attribute("Target").value();
      found[link.attribute("Id").value()] = {type.substr(type.rfind('/') + 1),
                                             path.lexically_normal().relative_path().string()};
    }
    return found;
  }

 private:
  std::unique_ptr<zip_t, decltype(&zip_discard)> archive_{nullptr, &zip_discard};
  std::size_t unpacked_bytes_ = 0;
};

std::size_t xlsx_index(std::string_view digits) {
  std::uint32_t index = 0;
  const auto [end, failure] = std::from_chars(digits.begin(), digits.end(), index);
  if (failure != std::errc() || end != digits.end()) throw Refusal("workbook");
  return index;
}

std::size_t index_attribute(pugi::xml_node node, const char* name, std::size_t absent = 0) {
  const std::string_view value = node.attribute(name).value();
  return value.empty() ? absent : xlsx_index(value);
}

bool is_flag_set(pugi::xml_node node, const char* name) {
  const std::string_view value = node.attribute(name).value();
  return value == "1" || value == "true";
}

bool has_strike(pugi::xml_node font) {
  const pugi::xml_node strike = font.child("strike");
  return strike && (*strike.attribute("val").value() == '\0' || is_flag_set(strike, "val"));
}

// The column from 0, and the digits of the row, of a reference such as B7.
std::pair<std::size_t, std::string_view> split_reference(std::string_view reference) {
  std::size_t column = 0, letters = 0;
  for (; letters < reference.size() && reference[letters] >= 'A' && reference[letters] <= 'Z'; ++letters)
    column = column * 26 + static_cast<std::size_t>(reference[letters] - 'A') + 1;
  if (letters == 0 || letters > 3) throw Refusal("workbook");
  return {column - 1, reference.substr(letters)};
}

// Decodes _xHHHH_, which stands for a UTF-16 code unit that XML cannot contain.
std::string unescaped_xlsx(std::string_view text) {
  constexpr std::size_t kEscapeBytes = 7;
  std::string result;
  std::u16string units;
  while (!text.empty()) {
    std::uint16_t unit = 0;
    if (text.starts_with("_x") && text.size() >= kEscapeBytes && text[6] == '_' &&
        std::from_chars(&text[2], &text[6], unit, 16).ptr == &text[6]) {
      units += static_cast<char16_t>(unit);
      text.remove_prefix(kEscapeBytes);
    } else {
      const std::string_view plain = text.substr(0, text.find("_x", 1));
      result += utf8_of(std::exchange(units, {}));
      result += plain;
      text.remove_prefix(plain.size());
    }
  }
  return result + utf8_of(units);
}

// Without the phonetic runs, which are not displayed as part of the text.
RichText xlsx_text(pugi::xml_node item) {
  RichText result;
  result.append(unescaped_xlsx(text_of(item.child("t"))));
  for (const pugi::xml_node run : item.children("r")) {
    const pugi::xml_node font = run.child("rPr");
    result.append(unescaped_xlsx(text_of(run.child("t"))),
                  font ? std::optional(has_strike(font)) : std::nullopt);
  }
  return result;
}

// The text boxes of a drawing, or the comments of a sheet.
void add_annotations(pugi::xml_node parent, SheetBuilder& sheet) {
  for (const pugi::xml_node node : parent) {
    const std::string_view name = node.name();
    if (name == "comment") {
      sheet.annotate(xlsx_text(node.child("text")).text);
    } else if (name == "txBody") {
      std::string text;
      for (const pugi::xml_node paragraph : node.children("p")) text += xlsx_text(paragraph).text + " ";
      sheet.annotate(text);
    } else {
      add_annotations(node, sheet);
    }
  }
}

class XlsxReader {
 public:
  explicit XlsxReader(std::string_view bytes) : archive_(bytes) {}

  std::vector<Table> read() {
    if (archive_.has("content.xml")) throw Refusal("format", {}, "OpenDocument");
    if (archive_.has("xl/workbook.bin")) throw Refusal("format", {}, ".xlsb");
    if (!archive_.has(kWorkbookPart)) throw Refusal("zip");
    const auto document = archive_.xml(kWorkbookPart);
    const pugi::xml_node workbook = document.document_element();
    awaits_calculation_ = is_flag_set(workbook.child("calcPr"), "fullCalcOnLoad");
    auto links = archive_.links(kWorkbookPart);
    for (const auto& [id, link] : links) {
      if (link.type == "sharedStrings" && archive_.has(link.path)) read_strings(link.path);
      if (link.type == "styles") read_styles(link.path);
    }
    std::vector<Table> tables;
    for (const pugi::xml_node sheet : workbook.child("sheets").children("sheet")) {
      check_limit("worksheets", tables.size() + 1);
      Table& table = tables.emplace_back(read_sheet(links[sheet.attribute("id").value()].path));
      const std::string_view state = sheet.attribute("state").value();
      table.sheet = unescaped_xlsx(sheet.attribute("name").value());
      table.is_hidden = state == "hidden" || state == "veryHidden";
      table.has_1904_dates = is_flag_set(workbook.child("workbookPr"), "date1904");
    }
    return tables;
  }

 private:
  void read_strings(const std::string& path) {
    const auto document = archive_.xml(path);
    for (const pugi::xml_node item : document.document_element().children("si"))
      strings_.push_back(xlsx_text(item));
  }

  void read_styles(const std::string& path) {
    const auto document = archive_.xml(path);
    const pugi::xml_node root = document.document_element();
    for (const pugi::xml_node format : root.child("numFmts").children("numFmt"))
      styles_.define_format(index_attribute(format, "numFmtId"),
                            unescaped_xlsx(format.attribute("formatCode").value()));
    for (const pugi::xml_node font : root.child("fonts").children("font")) styles_.add_font(has_strike(font));
    for (const pugi::xml_node style : root.child("cellXfs").children("xf"))
      styles_.add_style(index_attribute(style, "numFmtId"), index_attribute(style, "fontId"));
  }

  [[nodiscard]] Cell read_cell(pugi::xml_node cell, std::size_t row) const {
    const std::string_view type = cell.attribute("t").value();
    const std::size_t style = index_attribute(cell, "s");
    if (type == "inlineStr" && cell.child("is")) return styles_.text(xlsx_text(cell.child("is")), style, row);
    const std::string value = text_of(cell.child("v"));
    const bool is_number = type.empty() || type == "n";
    // Libraries that cannot calculate store no result, or store 0 and ask the spreadsheet to calculate on loading.
    if (cell.child("f") &&
        (!cell.child("v") || (is_number && (value.empty() || (awaits_calculation_ && value == "0")))))
      return text_cell("#N/A", row);
    if (value.empty()) return {};
    if (is_number) return styles_.number(parse_double(value), style);
    if (type == "s") {
      const std::size_t index = xlsx_index(value);
      if (index >= strings_.size()) throw Refusal("workbook", {row});
      return styles_.text(strings_[index], style, row);
    }
    RichText text;
    text.append(type != "b" ? unescaped_xlsx(value) : value == "0" || value == "false" ? "FALSE" : "TRUE");
    Cell result = styles_.text(text, style, row);
    result.is_error |= type == "e";
    return result;
  }

  void read_rows(pugi::xml_node data, SheetBuilder& sheet) const {
    std::size_t number = 0;
    for (const pugi::xml_node row : data.children("row")) {
      number = index_attribute(row, "r", number + 1);
      if (number == 0) throw Refusal("workbook");
      if (is_flag_set(row, "hidden") || parse_double(row.attribute("ht").value()) < kVisibleRowPoints)
        sheet.hide_row(number);
      std::size_t column = 0;
      for (const pugi::xml_node cell : row.children("c")) {
        if (const std::string_view reference = cell.attribute("r").value(); !reference.empty())
          column = split_reference(reference).first;
        sheet.set(number, column++, read_cell(cell, number));
      }
    }
  }

  static void read_layout(pugi::xml_node root, SheetBuilder& sheet) {
    for (const pugi::xml_node group : root.children("cols")) {
      for (const pugi::xml_node columns : group.children("col")) {
        if (!is_flag_set(columns, "hidden") &&
            !(parse_double(columns.attribute("width").value()) < kVisibleColumnCharacters))
          continue;
        const std::size_t first = index_attribute(columns, "min"),
                          last = index_attribute(columns, "max", first);
        if (first == 0 || last == 0) throw Refusal("workbook");
        sheet.hide_columns(first - 1, last - 1);
      }
    }
    for (const pugi::xml_node merge : root.child("mergeCells").children("mergeCell")) {
      const std::string_view range = merge.attribute("ref").value();
      const std::size_t colon = range.find(':');
      if (colon == std::string_view::npos) continue;
      const auto [first_column, first_row] = split_reference(range.substr(0, colon));
      const auto [last_column, last_row] = split_reference(range.substr(colon + 1));
      sheet.merge({xlsx_index(first_row), xlsx_index(last_row), first_column, last_column});
    }
    for (const char* name : {"oddHeader", "oddFooter"})
      sheet.annotate_page(unescaped_xlsx(text_of(root.child("headerFooter").child(name))));
  }

  Table read_sheet(const std::string& path) {
    SheetBuilder sheet(budget_);
    const auto document = archive_.xml(path);
    read_rows(document.document_element().child("sheetData"), sheet);
    read_layout(document.document_element(), sheet);
    for (const auto& [id, link] : archive_.links(path)) {
      if ((link.type == "drawing" || link.type == "comments") && archive_.has(link.path))
        add_annotations(archive_.xml(link.path), sheet);
    }
    return std::move(sheet).finish();
  }

  ZipArchive archive_;
  std::vector<RichText> strings_;
  CellStyles styles_;
  TableBudget budget_;
  bool awaits_calculation_ = false;
};

}  // namespace

std::vector<Table> read_xlsx(std::string_view bytes) { return XlsxReader(bytes).read(); }

}  // namespace circula::cli::tables
