#include "demo/market/demo_report.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/text/language.h"

namespace circula::cli {

void DemoReport::compare(const CheckName& what, std::string_view left, std::string_view right,
                         const std::string& summary) {
  const std::string value = summary.empty() ? translated_report(left) : summary;
  const bool same = left == right;
  add(what, same, std::string(left) + (same ? " = " : " differs from ") + std::string(right),
      same ? value : tr("found {}, expected {}", translated_report(left), translated_report(right)));
}

void DemoReport::check(const CheckName& what, bool good, std::string_view text) {
  add(what, good, std::string(text), translated_report(text));
}

void DemoReport::fail(const CheckName& what, const ledger::Error& problem) {
  const std::string code(ledger::name(problem.code));
  add(what, false, code + " " + problem.detail.text(), code + " " + translated(problem.detail));
}

void DemoReport::add(const CheckName& what, bool good, std::string text, const std::string& shown) {
  checks_.push_back({what.id, good, std::move(text)});
  Terminal& terminal = shell_.terminal();
  const char* colon = output_language() == Language::kChinese ? "：" : ": ";
  unprinted_.push_back((good ? terminal.good() : terminal.bad()) + " " + what.label + colon + shown);
  if (!verbose_ && failed() == 0) return;
  for (const std::string& line : unprinted_) {
    // With --json, stdout is reserved for the final object.
    if (shell_.json())
      terminal.note(line);
    else
      terminal.print(line + "\n");
  }
  unprinted_.clear();
}

void DemoReport::answer() const {
  boost::json::array checks;
  for (const Check& one : checks_)
    checks.push_back(boost::json::object{{"check", one.what}, {"passed", one.good}, {"found", one.text}});
  const std::size_t passed = checks_.size() - failed();
  shell_.answer("demo", {{"passed", passed}, {"failed", failed()}, {"checks", std::move(checks)}},
                tr("{} passed, {} failed\n", passed, failed()));
}

std::size_t DemoReport::failed() const {
  return static_cast<std::size_t>(std::ranges::count(checks_, false, &Check::good));
}

}  // namespace circula::cli
