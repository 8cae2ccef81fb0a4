#include "client/text/end_text.h"

namespace circula::cli {
namespace {

bool ends_a_day(ledger::Seconds end) { return end == ledger::start_of_day(ledger::day_of(end)); }

}  // namespace

std::string last_valid_text(ledger::Seconds end) {
  return ends_a_day(end) ? ledger::day_key(end - 1) : ledger::format_time(end);
}

std::string end_instant_text(ledger::Seconds end) {
  return last_valid_text(end) + (ends_a_day(end) ? " 24:00" : "");
}

}  // namespace circula::cli
