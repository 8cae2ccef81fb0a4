#include "readers/tables/reading.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>

#include "client/text/language.h"
#include "client/text/web_files.h"
#include "readers/tables/refusal.h"

namespace circula::cli::tables {
namespace {

std::string note_words(std::string_view table, std::string_view name) {
  static const auto all = boost::json::parse(web_file("reconciliation/notes.json").value());
  return std::string(
      all.at(table).at(name).at(output_language() == Language::kChinese ? "zh" : "en").as_string());
}

std::string note_message(const Note& note) {
  return fmt::format(fmt::runtime(note_words("notes", note.name)), fmt::arg("value", note.value),
                     fmt::arg("column", excerpt(note.column)));
}

}  // namespace

void Reading::add(Note note) {
  constexpr std::size_t kNotesMax = 100;
  if (notes.size() < kNotesMax && std::ranges::count(notes, note) == 0) notes.push_back(std::move(note));
}

std::string_view Reading::reason(std::size_t row) const {
  for (const auto& [name, rows] : skipped) {
    if (rows.contains(row)) return name;
  }
  return {};
}

std::string row_list(const std::set<std::size_t>& rows) {
  constexpr std::size_t kRangesMax = 20;
  std::vector<std::string> ranges;
  for (const std::size_t first : rows) {
    if (rows.contains(first - 1)) continue;
    if (ranges.size() == kRangesMax) return fmt::format("{}, … ({})", fmt::join(ranges, ", "), rows.size());
    std::size_t last = first;
    while (rows.contains(last + 1)) ++last;
    ranges.push_back(last == first ? std::to_string(first) : fmt::format("{}-{}", first, last));
  }
  return fmt::format("{}", fmt::join(ranges, ", "));
}

std::string reading_text(const Reading& reading, std::string_view indent) {
  std::string text;
  for (const Note& note : reading.notes) text += std::string(indent) + note_message(note) + "\n";
  for (const auto& [reason, rows] : reading.skipped)
    text += std::string(indent) +
            fmt::format(fmt::runtime(note_words("notes", "skipped")), fmt::arg("value", row_list(rows)),
                        fmt::arg("reason", note_words("reasons", reason))) +
            "\n";
  return text;
}

void add_reading_json(boost::json::object& object, const Reading& reading) {
  boost::json::array notes;
  for (const Note& note : reading.notes)
    notes.push_back(boost::json::object{{"note", note.name}, {"message", note_message(note)}});
  object["skipped_rows"] = boost::json::value_from(reading.skipped);
  object["notes"] = std::move(notes);
}

}  // namespace circula::cli::tables
