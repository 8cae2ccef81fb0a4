// Why a file cannot be read. The readers throw a Refusal, and their entry points return it as E_FORMAT.
// The messages are in definitions/reconciliation/problems.json.
#pragma once

#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace circula::cli::tables {

struct Location {
  std::size_t row = 0;           // 0: the whole file
  std::string_view column = {};  // heading, or XML element
  std::string_view role = {};    // as --column names it
  bool is_entry = false;         // `row` counts camt entries
};

class Refusal : public std::runtime_error {
 public:
  explicit Refusal(std::string_view problem, const Location& where = {}, const std::string& value = {},
                   const std::string& detail = {});

  // A key of problems.json.
  [[nodiscard]] const std::string& problem() const { return problem_; }
  // The message without the row and column.
  [[nodiscard]] const std::string& cause() const { return cause_; }
  // For a command that has no reading options to recommend.
  [[nodiscard]] Refusal without_options() const;

 private:
  std::string problem_;
  std::string cause_;
  std::string plain_message_;
};

// Text from the file for a message: quoted, and shortened if necessary.
[[nodiscard]] std::string excerpt(std::string_view text);
[[nodiscard]] std::string excerpts(const std::vector<std::string>& texts);

// Throws if `count` exceeds the named limit of the vocabulary.
void check_limit(std::string_view name, std::size_t count, const Location& where = {});

}  // namespace circula::cli::tables
