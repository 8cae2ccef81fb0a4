// Names for the organisations of a sample market, in Chinese and English. "(demo)" marks them as fictional.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace circula::cli {

struct Bilingual {
  std::string_view english;
  std::string_view chinese;
};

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
// "岚岫港务 Lanxiu Ports (demo)"
[[nodiscard]] std::string fictional_name(std::size_t place, const Bilingual& business);
// REQUIRES: `alias` names one of the institutions of cli/consortium/institutions.h.
[[nodiscard]] std::string fictional_institution(std::size_t place, std::string_view alias);

}  // namespace circula::cli
