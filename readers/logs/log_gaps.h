// Finds the periods for which logs seem to be missing.
//
// A log cannot show that nothing happened, so there are two kinds of evidence: a number that is missing among
// rotated files, and a silence that does not fit the rest of the traffic.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "crypto/user_message.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

// The times of a file's requests, whether billable or not.
struct LogTimes {
  std::string path;
  std::uint64_t requests = 0;
  ledger::Seconds first = ledger::kTimeMax, last = ledger::kTimeMin;
  std::map<ledger::Seconds, std::uint64_t> by_minute = {};  // within the month, by the minute's first second

  void add(ledger::Seconds time, ledger::Period month);
};

// One message for each gap within the period. The official holidays and those of the chain explain a silence.
[[nodiscard]] std::vector<UserMessage> find_log_gaps(std::span<const LogTimes> logs, ledger::Period period,
                                                     const ledger::WorkCalendar& chain = {});

}  // namespace circula::cli
