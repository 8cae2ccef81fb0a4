#include "client/text/language.h"

#include <utility>

#include "node/messages/catalogue.h"
#include "node/messages/stored_text.h"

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

std::string translated(const UserMessage& message) {
  return output_language() == Language::kChinese ? node::chinese_catalogue().translate(message)
                                                 : message.text();
}

std::string translated_report(std::string_view sentence) {
  return output_language() == Language::kChinese ? translated(node::identify_stored(sentence))
                                                 : std::string(sentence);
}

}  // namespace circula::cli
