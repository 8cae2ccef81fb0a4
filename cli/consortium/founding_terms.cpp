#include "cli/consortium/founding_terms.h"

#include <algorithm>
#include <map>
#include <set>

#include "cli/consortium/official_holidays.h"
#include "cli/shell/time_option.h"
#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/families.h"
#include "ledger/format/genesis.h"
#include "ledger/format/membership.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

Result<std::uint64_t> founding_time_ms(const Arguments& arguments, proto::Clock clock) {
  if (arguments.has("time")) {
    if (clock != proto::CLOCK_SCRIPTED) {
      return error(Code::E_USAGE, "--time requires --clock scripted");
    }
    CIRCULA_TRY(auto time, time_option(arguments, "time"));
    if (time < 0) return error(Code::E_USAGE, "--time must not be before 1970 (UTC)");
    return static_cast<std::uint64_t>(time) * 1000;
  }
  return node::wall_ms();
}

// A chain that is not for business says so in its name.
Result<std::string> origin_of(const Arguments& arguments, const proto::Genesis& genesis) {
  constexpr std::string_view kMark = "REHEARSAL";
  const bool rehearsal =
      genesis.profile() == proto::PROFILE_REHEARSAL || genesis.clock() == proto::CLOCK_SCRIPTED;
  std::string origin = arguments.text("origin");
  if (origin.empty()) {
    if (!rehearsal)
      return error(Code::E_USAGE, "a production chain requires --origin, such as ledger.example.org/main");
    origin = "circula.invalid/" + crypto::to_hex(crypto::random_fixed<crypto::ShortId>().view()).substr(0, 8);
  }
  if (rehearsal && origin.find(kMark) == std::string::npos) origin += "/" + std::string(kMark);
  return origin;
}

// Days of a list of dates, for the working days of notices and settlements. A range covers those that the
// list changes.
Result<std::set<ledger::DayNumber>> days_of(const Arguments& arguments, std::string_view option) {
  std::set<ledger::DayNumber> days;
  for (const std::string& text : arguments.list(option)) {
    if (option == "holidays" && (text == kOfficialHolidays || text == "none")) continue;
    const auto range = parse_days(text);
    if (!range)
      return error(Code::E_USAGE, UserMessage("{}: {}", "--" + std::string(option), range.error().detail));
    if (range->first < 0)
      return error(Code::E_USAGE, UserMessage("the dates in --{} must not be before 1970", option));
    for (ledger::DayNumber day = range->first; day <= range->last; ++day) {
      const bool is_weekday = ledger::WorkCalendar().is_working_day(day);
      if (range->first == range->last || is_weekday == (option == "holidays")) days.insert(day);
    }
  }
  return days;
}

Result<void> add_calendar(const Arguments& arguments, proto::Genesis& genesis) {
  CIRCULA_TRY(auto holidays, days_of(arguments, "holidays"));
  CIRCULA_TRY(auto workdays, days_of(arguments, "workdays"));
  const std::int32_t year =
      ledger::civil_date(ledger::day_of(static_cast<ledger::Seconds>(genesis.time_ms() / 1000))).year;
  const bool is_default = !arguments.has("holidays") && !arguments.has("workdays") &&
                          genesis.profile() == proto::PROFILE_PRODUCTION && ledger::official_year(year);
  if (is_default || std::ranges::count(arguments.list("holidays"), kOfficialHolidays) != 0) {
    CIRCULA_TRY(auto official, official_days(year, std::max(year, ledger::kLastOfficialYear)));
    holidays.merge(official.holidays);
    workdays.merge(official.workdays);
  }
  proto::Parameters& parameters = *genesis.mutable_parameters();
  for (const ledger::DayNumber day : holidays) parameters.add_holidays(static_cast<std::uint32_t>(day));
  for (const ledger::DayNumber day : workdays) parameters.add_workdays(static_cast<std::uint32_t>(day));
  return {};
}

// REQUIRES: clock and profile are there.
Result<void> choose_rules(const Arguments& arguments, proto::Genesis& genesis) {
  CIRCULA_TRY(auto number, arguments.number("rules", ledger::kProductionRules));
  if (number == 0 || number > ledger::kNewestRules)
    return error(Code::E_USAGE, UserMessage("--rules must be 1 to {}, not {}", ledger::kNewestRules, number));
  if (!ledger::are_rules_approved(genesis, number))
    return error(Code::E_USAGE, UserMessage("{}; omit --rules, or add --profile rehearsal",
                                            ledger::unapproved_rules_text(number)));
  genesis.set_rules(static_cast<std::uint32_t>(number));
  if (has_feature(number, ledger::Feature::kExplicitRules))
    *genesis.mutable_configuration()->mutable_rules() = ledger::founding_rules(genesis.rules());
  return {};
}

}  // namespace

Result<void> add_founding_terms(const Arguments& arguments, proto::Genesis& genesis) {
  const std::string profile = arguments.text("profile", "production");
  const std::string clock = arguments.text("clock", "wall");
  if (profile != "production" && profile != "rehearsal")
    return error(Code::E_USAGE,
                 UserMessage("--profile must be production or rehearsal, not \"{}\"", profile));
  if (clock != "wall" && clock != "scripted")
    return error(Code::E_USAGE, UserMessage("--clock must be wall or scripted, not \"{}\"", clock));
  genesis.set_format(ledger::kFormatVersion);
  genesis.set_profile(profile == "production" ? proto::PROFILE_PRODUCTION : proto::PROFILE_REHEARSAL);
  genesis.set_clock(clock == "wall" ? proto::CLOCK_WALL : proto::CLOCK_SCRIPTED);
  if (auto chosen = choose_rules(arguments, genesis); !chosen) return chosen;
  genesis.set_generated_keys(arguments.has("generated-keys"));
  CIRCULA_TRY(auto time, founding_time_ms(arguments, genesis.clock()));
  genesis.set_time_ms(time);
  CIRCULA_TRY(auto origin, origin_of(arguments, genesis));
  genesis.set_origin(origin);
  *genesis.mutable_parameters() = ledger::default_parameters(genesis.profile());
  CIRCULA_TRY(auto extra, arguments.number("finality-extra"));
  genesis.mutable_parameters()->set_finality_extra(static_cast<std::uint32_t>(extra));
  CIRCULA_TRY(add_calendar(arguments, genesis));
  std::map<std::pair<std::uint32_t, std::uint32_t>, int> types;
  for (const ledger::Family* family : ledger::rules_1().families()) {
    for (const ledger::RecordType& type : family->records) types[{type.number, type.version}] = 1;
  }
  for (const auto& [type, unused] : types) {
    proto::RecordVersion& active = *genesis.add_active();
    active.set_type(type.first);
    active.set_version(type.second);
  }
  return {};
}

}  // namespace circula::cli
