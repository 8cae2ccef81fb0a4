// The rows that were left out of a table, and the facts that were applied to the others. The texts are in
// definitions/reconciliation/notes.json.
#pragma once

#include <boost/json/fwd.hpp>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace circula::cli::tables {

struct Note {
  std::string name;
  std::string value;        // ready for display
  std::string column = {};  // a heading

  bool operator==(const Note&) const = default;
};

struct Reading {
  std::map<std::string, std::set<std::size_t>> skipped;  // row numbers by reason
  std::vector<Note> notes;

  // Ignores a repeated note.
  void add(Note note);
  // Empty for a row that was not left out.
  [[nodiscard]] std::string_view reason(std::size_t row) const;
};

// "2, 5-9", shortened if necessary.
[[nodiscard]] std::string row_list(const std::set<std::size_t>& rows);

// Lines in the output language.
[[nodiscard]] std::string reading_text(const Reading& reading, std::string_view indent = {});
// Adds "skipped_rows" and "notes".
void add_reading_json(boost::json::object& object, const Reading& reading);

}  // namespace circula::cli::tables
