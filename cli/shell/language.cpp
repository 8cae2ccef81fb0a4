#include "cli/shell/language.h"

#include <fmt/core.h>
#include <utility>

#include "cli/shell/catalogue.h"

namespace circula::cli {
namespace {

Language& thread_language() {
  thread_local Language language = Language::kEnglish;
  return language;
}

}  // namespace

LanguageScope::LanguageScope(Language language) : previous_(std::exchange(thread_language(), language)) {}
LanguageScope::~LanguageScope() { thread_language() = previous_; }

Language output_language() { return thread_language(); }

const Catalogue& chinese_catalogue() {
  static const Catalogue catalogue = load_catalogue("zh/");
  return catalogue;
}

std::string translated(std::string_view english) {
  return output_language() == Language::kChinese ? chinese_catalogue().translate(english)
                                                 : std::string(english);
}

std::string format_translated(fmt::string_view key, fmt::format_args values) {
  if (output_language() == Language::kEnglish) return fmt::vformat(key, values);
  std::vector<std::string> texts;
  for (int index = 0; values.get(index); ++index)
    texts.push_back(fmt::vformat("{" + std::to_string(index) + "}", values));
  return chinese_catalogue().format({key.data(), key.size()}, texts);
}

}  // namespace circula::cli
