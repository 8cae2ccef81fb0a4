#include "cli/shell/language_choice.h"

#include <boost/algorithm/string/predicate.hpp>

namespace circula::cli {

LanguageChoice choose_language(std::string_view option, const Environment& environment) {
  std::string name(option);
  for (const char* variable : {"CIRCULA_LANG", "LC_ALL", "LC_MESSAGES", "LANG"}) {
    if (name.empty()) name = environment(variable).value_or("");
  }
  if (!name.starts_with("zh")) return {};
  // A terminal set to zh_CN.GBK would garble every message.
  const bool is_utf8 = name.find('.') == std::string::npos || boost::icontains(name, ".utf");
  return {Language::kChinese, is_utf8 ? Language::kChinese : Language::kEnglish};
}

}  // namespace circula::cli
