// Names for the organisations of a sample market, in Chinese and English. "(demo)" marks them as fictional.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "client/text/language.h"

namespace circula::cli {

struct Bilingual {
  std::string_view english;
  std::string_view chinese;
};

// An English market has both texts, so that either guide's searches work. A Chinese one has only the Chinese text.
[[nodiscard]] std::string sample_text(Language language, const Bilingual& text,
                                      std::string_view separator = " ");

struct FictionalPlace {
  std::string english;
  std::string chinese;
};

struct FictionalDepartment {
  Bilingual name;
  Bilingual topic;  // of its data
};
inline constexpr std::size_t kFictionalDepartments = 20;
// `number` counts from 0.
[[nodiscard]] const FictionalDepartment& fictional_department(std::size_t number);

// An invented town. The names repeat after 156.
[[nodiscard]] FictionalPlace fictional_place(std::size_t number);
// "岚岫港务 Lanxiu Ports (demo)" or "岚岫港务（演示）"
[[nodiscard]] std::string fictional_name(Language language, std::size_t place, const Bilingual& business);
// REQUIRES: `alias` names one of the institutions of cli/consortium/institutions.h.
[[nodiscard]] std::string fictional_institution(Language language, std::size_t place, std::string_view alias);

}  // namespace circula::cli
