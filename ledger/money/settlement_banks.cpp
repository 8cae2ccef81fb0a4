#include "ledger/money/settlement_banks.h"

#include <ranges>

#include "crypto/hash.h"

namespace circula::ledger {
namespace {

auto of_venue(const Venue& venue) {
  return std::views::filter([&venue](const proto::BankAppointment& one) {
    return one.exchange() == venue.exchange && one.currency() == venue.currency;
  });
}

}  // namespace

std::string bank_at(const proto::BankAppointments& appointments, const Venue& venue, std::string newest,
                    std::int64_t time_s) {
  for (const proto::BankAppointment& one : appointments.appointments() | of_venue(venue)) {
    if (time_s < one.from_s()) return one.before();
  }
  return newest;
}

std::string first_bank(const proto::BankAppointments& appointments, const Venue& venue, std::string newest) {
  for (const proto::BankAppointment& one : appointments.appointments() | of_venue(venue))
    return one.before().empty() ? one.bank() : one.before();
  return newest;
}

SubjectKey transfer_key(const proto::BankAppointments& appointments, const Venue& venue,
                        const std::string& bank, const proto::DataDigest& reference) {
  crypto::Sha256 hash;
  hash.update(venue.exchange).update("/").update(venue.currency).update("/");
  if (first_bank(appointments, venue, bank) != bank) hash.update(bank).update("/");
  return unique_key("bank-reference", hash.update(reference.digest()).finish());
}

proto::BankAppointments bank_appointments(Execution& execution) {
  if (!execution.rules().has(Feature::kResolutions)) return {};
  return execution.read<proto::BankAppointments>(config_key("banks")).value_or(proto::BankAppointments());
}

}  // namespace circula::ledger
