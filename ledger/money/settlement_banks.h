// Which bank keeps the money of an exchange's customers, and since when. The members can appoint another one; what
// was ordered from the one before stays with it.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/format/decided.pb.h"
#include "ledger/money/account.h"

namespace circula::ledger {

// The bank in charge at a time; empty: none was. `newest` is the one that bank/<exchange>/<currency> names.
[[nodiscard]] std::string bank_at(const proto::BankAppointments& appointments, const Venue& venue,
                                  std::string newest, std::int64_t time_s);

// The first one that the venue had.
[[nodiscard]] std::string first_bank(const proto::BankAppointments& appointments, const Venue& venue,
                                     std::string newest);

// The unique/ key of a bank's reference. Each successive bank of a venue has its own namespace.
[[nodiscard]] SubjectKey transfer_key(const proto::BankAppointments& appointments, const Venue& venue,
                                      const std::string& bank, const proto::DataDigest& reference);

// What the members have appointed so far; nothing under rules 1.
[[nodiscard]] proto::BankAppointments bank_appointments(Execution& execution);

}  // namespace circula::ledger
