// Cell values of an Office Open XML workbook (ECMA-376, part 1, chapter 18). Number formats are not needed, because a
// column's role determines whether a number is a date.
#include <zip.h>

#include <charconv>
#include <map>
#include <memory>

#include "cli/tables/table.h"
#include "cli/tables/xml.h"

namespace circula::cli::tables {
namespace {

class ZipArchive {
 public:
  explicit ZipArchive(std::string_view bytes) {
    zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
    archive_.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
    if (archive_) return;
    zip_source_free(source);
    throw Refusal("workbook");
  }

  [[nodiscard]] bool has(const char* name) const { return zip_name_locate(archive_.get(), name, 0) >= 0; }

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

 private:
  std::unique_ptr<zip_t, decltype(&zip_discard)> archive_{nullptr, &zip_discard};
  std::size_t unpacked_bytes_ = 0;
};

std::string rich_text(pugi::xml_node item) {
  std::string text = item.child_value("t");
  for (const pugi::xml_node run : item.children("r")) text += run.child_value("t");
  return text;
}

Cell xlsx_cell(pugi::xml_node cell, const std::vector<std::string>& strings, std::size_t row) {
  const std::string_view type = cell.attribute("t").as_string("n");
  const std::string_view value = cell.child_value("v");
  if (type == "inlineStr") return text_cell(rich_text(cell.child("is")), row);
  // A formula without a stored result must not pass for an empty cell.
  if (value.empty()) return {type == "n" && cell.child("f") ? "#N/A" : ""};
  if (type == "b") return {value == "0" ? "FALSE" : "TRUE"};
  if (type != "n" && type != "s") return text_cell(value, row);
  double number = 0;
  const auto [end, failure] = std::from_chars(value.begin(), value.end(), number);
  if (failure != std::errc() || end != value.end()) throw Refusal("workbook", {row});
  if (type == "n") return number_cell(number);
  if (!(number >= 0 && number < static_cast<double>(strings.size()))) throw Refusal("workbook", {row});
  return text_cell(strings[static_cast<std::size_t>(number)], row);
}

Row xlsx_row(pugi::xml_node source, const std::vector<std::string>& strings, std::size_t number) {
  Row row{number, {}};
  std::size_t column = 0;  // from 1
  for (const pugi::xml_node node : source.children("c")) {
    std::size_t named = 0;
    for (const char letter : std::string_view(node.attribute("r").value()).substr(0, 3)) {
      if (letter >= 'A' && letter <= 'Z') named = named * 26 + static_cast<std::size_t>(letter - 'A') + 1;
    }
    column = named == 0 ? column + 1 : named;
    Cell cell = xlsx_cell(node, strings, number);
    if (cell.text.empty()) continue;
    check_limit("columns", column, {number});
    row.cells.resize(std::max(row.cells.size(), column));
    row.cells[column - 1] = std::move(cell);
  }
  return row;
}

}  // namespace

std::vector<Table> read_xlsx(std::string_view bytes) {
  ZipArchive archive(bytes);
  if (archive.has("content.xml")) throw Refusal("format", {}, "OpenDocument");
  if (!archive.has("xl/workbook.xml")) throw Refusal("zip");
  std::map<std::string, std::string> parts;
  std::vector<std::string> strings;
  const auto relationships = archive.xml("xl/_rels/workbook.xml.rels");
  for (const pugi::xml_node link : relationships.document_element().children("Relationship")) {
    const std::string target = link.attribute("Target").value();
    const std::string path = target.starts_with('/') ? target.substr(1) : "xl/" + target;
    parts[link.attribute("Id").value()] = path;
    if (!std::string_view(link.attribute("Type").value()).ends_with("/sharedStrings")) continue;
    const auto shared = archive.xml(path);
    for (const pugi::xml_node item : shared.document_element().children("si"))
      strings.push_back(rich_text(item));
  }

  const auto workbook = archive.xml("xl/workbook.xml");
  std::vector<Table> tables;
  TableBudget budget;
  for (const pugi::xml_node sheet : workbook.document_element().child("sheets").children("sheet")) {
    Table& table = tables.emplace_back();
    table.sheet = sheet.attribute("name").value();
    table.has_1904_dates = workbook.document_element().child("workbookPr").attribute("date1904").as_bool();
    const auto content = archive.xml(parts[sheet.attribute("id").value()]);
    std::size_t number = 0;
    for (const pugi::xml_node row : content.document_element().child("sheetData").children("row")) {
      number = row.attribute("r").as_ullong(number + 1);
      budget.append(table, xlsx_row(row, strings, number));
    }
  }
  return tables;
}

}  // namespace circula::cli::tables
