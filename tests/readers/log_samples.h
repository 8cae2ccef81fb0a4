// Log lines of March 2026.
#pragma once

#include <string>

#include "ledger/values/calendar.h"

namespace circula::cli {

inline constexpr ledger::Seconds kFirstOfMarch = 1'772'294'400;  // at UTC+8
inline constexpr ledger::Period kMarch = {kFirstOfMarch, kFirstOfMarch + 31 * ledger::kSecondsPerDay};

inline std::string combined_line(const std::string& user, const std::string& target = "/now",
                                 int status = 200, const std::string& time = "01/Mar/2026:00:00:00 +0800") {
  return "192.0.2.7 - " + user + " [" + time + "] \"GET " + target + " HTTP/1.1\" " + std::to_string(status) +
         R"x( 12 "-" "agent \" (x)" 0.003 "gold plan")x";
}

}  // namespace circula::cli
