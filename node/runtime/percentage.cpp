#include "node/runtime/percentage.h"

#include <fmt/core.h>
#include <re2/re2.h>

namespace circula::node {

std::optional<std::uint32_t> percentage_ppm(const std::string& text) {
  constexpr std::uint32_t kAllPpm = 1'000'000;
  static const RE2 form(R"((\d{1,3})(?:\.(\d{1,4}))?(?:%|％))");
  std::string whole, fraction;
  if (!RE2::FullMatch(text, form, &whole, &fraction)) return std::nullopt;
  fraction.resize(4, '0');
  const auto ppm = static_cast<std::uint32_t>(std::stoul(whole + fraction));
  return ppm <= kAllPpm ? std::optional(ppm) : std::nullopt;
}

std::string percentage_text(std::uint32_t ppm) { return fmt::format("{}%", ppm / 10'000.0); }

}  // namespace circula::node
