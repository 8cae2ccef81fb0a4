// Chooses the language from --lang, CIRCULA_LANG, LC_ALL, LC_MESSAGES and LANG, in that order.
#pragma once

#include <string>
#include <string_view>

#include "cli/shell/shell.h"

namespace circula::cli {

struct LanguageChoice {
  Language preferred = Language::kEnglish;  // for documents and the title of a JSON error
  Language terminal = Language::kEnglish;   // English if the locale's encoding is not UTF-8
};

// `option` is the value of --lang, or empty.
[[nodiscard]] LanguageChoice choose_language(std::string_view option, const Environment& environment);

}  // namespace circula::cli
