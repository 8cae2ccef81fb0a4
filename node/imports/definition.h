// The kinds, columns and limits of definitions/import/definition.json, which the web UI reads too.
//
// Thread rule: any thread.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace circula::node::imports {

struct Choices {
  struct Match {
    std::size_t position;  // in `values`
    bool is_approximate;
  };

  std::vector<std::string> values;       // in the ledger's order
  std::map<std::string, Match> by_word;  // by choice_key()
  // Of frequencies: the positions of values and their periods, from the shortest to the empty one.
  std::vector<std::pair<std::size_t, std::string>> scale;
};

struct Column {
  std::string name, en, zh;
  std::string type;
  std::string part, field;  // the message and field that it fills, if any
  std::string otherwise;    // the default for a new object
  std::string labels;       // the list of definitions/documents/words.json that names its codes
  std::string kept_in;      // the column that keeps the words of a value without a code
  std::string example, example_zh;
  std::string if_missing;             // the cause that explains an empty cell, if it has its own
  std::vector<std::string> headings;  // by precedence, including `name`, `en` and `zh`
  std::vector<std::string> ckan_headings;
  std::vector<std::string> loose_headings;  // the last of `headings`, which can also mean something else
  std::vector<std::string> roles;           // by precedence: its names in the vocabulary of bank statements
  Choices choices;
  std::size_t bytes = 0;     // limit of a text, or of each item
  std::uint64_t most = 0;    // limit of a number, or of the number of items
  bool is_required = false;  // for a new object
  bool is_in_template = true;
};

// The column's headings by precedence, in a file with these headings.
[[nodiscard]] std::vector<std::string> column_headings(const Column& column,
                                                       const std::vector<std::string>& file_headings);

struct Kind {
  std::string name;
  std::vector<Column> columns;

  [[nodiscard]] const Column* find(std::string_view column) const;
};

struct Definition {
  std::size_t rows = 0, request_rows = 0, request_bytes = 0;
  std::size_t messages_per_cause = 0;  // a report joins more than these in one
  std::vector<std::string> dataset_keys, fixes;
  std::map<std::string, std::string> periods;  // ISO 8601 durations, by the choice_key() of their words
  std::vector<Kind> kinds;

  [[nodiscard]] const Kind* find(std::string_view kind) const;
};

[[nodiscard]] const Definition& definition();

// The form in which the words of choices and codes are compared. REQUIRES valid UTF-8.
[[nodiscard]] std::string choice_key(std::string_view word);

// Whether a caller with this role imports the rows of others, and none of its own by default.
[[nodiscard]] bool approves_imports(std::string_view role);

// The list of CodeLabels with the other names that people give to the standard categories.
inline constexpr const char* kSimilarCategories = "similar";
// The standard codes of definitions/documents/words.json, by list and by the choice_key() of their labels.
using CodeLabels = std::map<std::pair<std::string, std::string>, std::string>;
[[nodiscard]] CodeLabels code_labels(std::string_view words_json);

// The files of definitions/import/, embedded by the build.
extern const std::string_view kDefinitionJson;
extern const std::string_view kWordsJson;

}  // namespace circula::node::imports
