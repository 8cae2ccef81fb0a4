// A person's answers about the columns of a bank's file that no import reads (docs/reference/tables.md#bank-layouts).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace circula::cli::importing {

struct BankLayout {
  std::vector<std::string> headings;  // the answers apply to a file that has all of them
  // By heading and value: whether such a row is a deposit. A column without values does not matter.
  std::map<std::string, std::map<std::string, bool>> answers = {};
};

struct LayoutQuestion {
  struct Group {
    std::string value;
    std::string subtotal;  // as in "0000" ×2 = 1500.00 CNY
  };
  std::string heading;
  std::vector<Group> groups;  // only those without an answer
};

struct LayoutReview {
  BankLayout layout = {};                       // the saved answers
  std::optional<LayoutQuestion> question = {};  // the first that is open
};

}  // namespace circula::cli::importing
