// What a demonstration found: one line a check. A failure shows both sides of the comparison.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/shell/shell.h"

namespace circula::cli {

struct CheckName {
  std::string id;     // for JSON; never reworded
  std::string label;  // for the terminal, in the output language
};

class DemoReport {
 public:
  // Unless `verbose`, the checks are printed only if one of them fails.
  DemoReport(Shell& shell, bool verbose) : shell_(shell), verbose_(verbose) {}

  // Passes when both sides are the same. The terminal then shows `summary`, or else the value.
  void compare(const CheckName& what, std::string_view left, std::string_view right,
               const std::string& summary = {});
  // Passes when `good`; the text holds both sides.
  void check(const CheckName& what, bool good, std::string_view text);
  void fail(const CheckName& what, const ledger::Error& problem);

  // "N passed, M failed", or the object with every check.
  void answer() const;
  [[nodiscard]] std::size_t failed() const;

 private:
  struct Check {
    std::string what;
    bool good = false;
    std::string text;
  };

  void add(const CheckName& what, bool good, std::string text, const std::string& shown);

  Shell& shell_;
  bool verbose_;
  std::vector<std::string> unprinted_;
  std::vector<Check> checks_;
};

}  // namespace circula::cli
