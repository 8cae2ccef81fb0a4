#include "client/text/date_text.h"

#include <re2/re2.h>

#include "client/text/language.h"

namespace circula::cli {
namespace {

std::string with_chinese_times(std::string text) {
  static const RE2 timestamp(R"((\d{4})-0?(\d\d?)-0?(\d\d?)T([\d:.]+)\+08:00)");
  RE2::GlobalReplace(&text, timestamp, R"(\1年\2月\3日 \4)");
  return text;
}

}  // namespace

std::string date_text(const std::string& iso) {
  constexpr std::string_view kHeight = "height:";
  if (iso.starts_with(kHeight)) return tr("block {}", iso.substr(kHeight.size()));
  if (output_language() == Language::kEnglish) return iso;
  static const std::pair<RE2, const char*> forms[] = {
      {R"(^(\d{4})$)", R"(\1年)"},
      {R"(^(\d{4})-Q(\d)$)", R"(\1年第\2季度)"},
      {R"(^(\d{4})-0?(\d\d?)$)", R"(\1年\2月)"},
      {R"(^(\d{4})-0?(\d\d?)-0?(\d\d?)\b)", R"(\1年\2月\3日)"}};
  std::string text = iso;
  for (const auto& [pattern, chinese] : forms) {
    if (RE2::Replace(&text, pattern, chinese)) return text;
  }
  return with_chinese_times(iso);
}

std::string translated_with_times(const UserMessage& english) {
  return output_language() == Language::kEnglish ? english.text() : with_chinese_times(translated(english));
}

}  // namespace circula::cli
