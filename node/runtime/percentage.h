// Percentages as people type them, such as "2%" or "0.5%".
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace circula::node {

// At most 100%. The sign is required, because some commands take shares in ppm.
[[nodiscard]] std::optional<std::uint32_t> percentage_ppm(const std::string& text);
[[nodiscard]] std::string percentage_text(std::uint32_t ppm);

}  // namespace circula::node
