// Dates in printed sentences. English keeps ISO 8601, and so do table columns in both languages.
#pragma once

#include <string>
#include <string_view>

#include "crypto/user_message.h"

namespace circula::cli {

// A year, quarter, month, day, time or "height:N" in the output language. Other text is unchanged.
[[nodiscard]] std::string date_text(const std::string& iso);

// translated(), with date_text() applied to each timestamp. Not for messages that contain user text.
[[nodiscard]] std::string translated_with_times(const UserMessage& english);

}  // namespace circula::cli
