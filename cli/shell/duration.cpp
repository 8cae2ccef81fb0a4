#include "cli/shell/duration.h"

#include "crypto/encoding.h"

namespace circula::cli {

Result<std::uint64_t> parse_duration_ms(std::string_view text) {
  if (text.empty()) return std::uint64_t{0};
  const char unit = text.back();
  const std::uint64_t unit_ms = unit == 's'   ? 1000
                                : unit == 'm' ? 60'000
                                : unit == 'h' ? 3'600'000
                                : unit == 'd' ? 86'400'000
                                              : 0;
  auto number = crypto::u64_from_decimal(text.substr(0, text.size() - 1));
  constexpr std::uint64_t kNumberMax = 1'000'000;
  if (unit_ms == 0 || !number || *number > kNumberMax) {
    return error(Code::E_USAGE, UserMessage("expected a duration such as 90m, 12h or 30d, not \"{}\"", text));
  }
  return *number * unit_ms;
}

}  // namespace circula::cli
