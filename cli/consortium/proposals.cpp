#include "cli/consortium/proposals.h"

#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "cli/consortium/official_holidays.h"
#include "cli/shell/duration.h"
#include "cli/shell/member.h"
#include "cli/shell/time_option.h"
#include "cli/summaries/chain_parameter.h"
#include "client/drafts/drafting.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/title.h"
#include "ledger/families.h"
#include "ledger/format/json_field.h"
#include "ledger/format/json_view.h"
#include "ledger/format/membership.h"
#include "ledger/members/identity.pb.h"
#include "ledger/members/outage.h"
#include "ledger/money/account.pb.h"
#include "ledger/values/feature.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::DayNumber;

template <class Fields>
Result<Fields> read_fields(Names& names, const std::string& path) {
  CIRCULA_TRY(auto json, names.fields(path));
  Fields fields;
  CIRCULA_TRY(ledger::message_from_json(json, fields));
  return fields;
}

// The same of a subject that is there after the first decision only.
template <class Fields>
Result<Fields> read_fields_if_any(Names& names, const std::string& path) {
  auto fields = read_fields<Fields>(names, path);
  if (!fields && fields.error().code == Code::E_NOT_FOUND) return Fields();
  return fields;
}

std::string in_capitals(std::string text) {
  std::ranges::transform(text, text.begin(),
                         [](char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; });
  return text;
}

Result<std::string> successor(const Typed& typed) {
  const std::string text = typed.arguments.text("successor");
  return text.empty() ? Result<std::string>(text) : typed.names.organisation(text);
}

Result<void> put_kinds(const std::vector<std::string>& typed, google::protobuf::RepeatedField<int>& kinds) {
  std::vector<std::string> names;
  std::set<int> chosen;
  const auto* known = proto::OrgKind_descriptor();
  for (int at = 1; at < known->value_count(); ++at) names.push_back(ledger::enum_text(*known->value(at)));
  for (const std::string& text : typed) {
    const auto found = std::ranges::find(names, text);
    if (found == names.end())
      return error(Code::E_USAGE, UserMessage("unknown value \"{}\" for --{}", text, "kind")
                                      .followed_by(ledger::nearest_name_hint(text, names)));
    chosen.insert(known->value(static_cast<int>(found - names.begin()) + 1)->number());
  }
  kinds.Assign(chosen.begin(), chosen.end());
  return {};
}

// "2027-01-01, 2027-02-05/2027-02-11", in one word or several.
std::vector<std::string> dates_of(const std::vector<std::string>& words) {
  std::vector<std::string> dates;
  for (const std::string& word : words) {
    std::string date;
    for (const char c : word + ",") {
      if (c != ',' && c != ' ') {
        date += c;
      } else if (!date.empty()) {
        dates.push_back(std::exchange(date, {}));
      }
    }
  }
  return dates;
}

std::string weekday_text(DayNumber day) {
  constexpr const char* kNames[] = {"Thursday", "Friday",  "Saturday", "Sunday",
                                    "Monday",   "Tuesday", "Wednesday"};
  return kNames[day % 7];
}

struct YearOfDays {
  std::int32_t year = 0;
  DayNumber today = 0;
};

// Holidays are weekdays, and days of work are days at weekends. A range covers those that it has; a single
// day that is none is a slip.
Result<void> add_dates(const YearOfDays& of, const std::string& text, bool weekdays,
                       std::set<DayNumber>& days) {
  CIRCULA_TRY(const auto range, parse_days(text));
  for (const DayNumber end : {range.first, range.last}) {
    const std::int32_t year = ledger::civil_date(end).year;
    if (year == of.year) continue;
    return error(Code::E_USAGE,
                 UserMessage("{} is not in {}; propose it separately with `circula decide holidays {} …`",
                             ledger::format_date(end), of.year, year));
  }
  for (DayNumber day = range.first; day <= range.last; ++day) {
    if (ledger::WorkCalendar().is_working_day(day) == weekdays) {
      days.insert(day);
    } else if (range.first == range.last) {
      return error(
          Code::E_USAGE,
          weekdays
              ? UserMessage("{} is a {}, which is already a day off; omit it, or to make it a working day, "
                            "list it in --workdays (comma-separated, without spaces)",
                            text, weekday_text(day))
              : UserMessage("{} is a {}, which is already a working day; omit it", text, weekday_text(day)));
    }
  }
  return {};
}

// The days of the year that a list of all years has.
std::set<DayNumber> days_in(std::int32_t year, const google::protobuf::RepeatedField<std::uint32_t>& all) {
  std::set<DayNumber> days;
  for (const std::uint32_t day : all) {
    if (ledger::civil_date(static_cast<DayNumber>(day)).year == year)
      days.insert(static_cast<DayNumber>(day));
  }
  return days;
}

void put_days(const std::set<DayNumber>& days, google::protobuf::RepeatedPtrField<std::string>& dates) {
  for (const DayNumber day : days) *dates.Add() = ledger::format_date(day);
}

// What was typed takes the place of the coming days; those that have passed stay. "none": no coming days.
Result<std::set<DayNumber>> changed_days(const YearOfDays& of, const std::set<DayNumber>& now,
                                         const std::vector<std::string>& words, bool weekdays) {
  const std::vector<std::string> dates = dates_of(words);
  if (dates.empty()) return now;
  std::set<DayNumber> days;
  if (dates != std::vector<std::string>{"none"}) {
    for (const std::string& date : dates) {
      CIRCULA_TRY(add_dates(of, date, weekdays, days));
    }
  }
  for (const DayNumber day : days) {
    if (day > of.today || now.contains(day)) continue;
    return error(Code::E_USAGE, UserMessage("{} is not in the future; only dates from {} can be changed",
                                            ledger::format_date(day), ledger::format_date(of.today + 1)));
  }
  days.insert(now.begin(), now.upper_bound(of.today));
  return days;
}

// Past days cannot change, so only the future official days are adopted.
void adopt_future_days(DayNumber today, const std::set<DayNumber>& official, std::set<DayNumber>& days) {
  days.erase(days.upper_bound(today), days.end());
  days.insert(official.upper_bound(today), official.end());
}

Result<ledger::CalendarExceptions> proposed_days(const Arguments& arguments, const YearOfDays& of,
                                                 const ledger::CalendarExceptions& now) {
  ledger::CalendarExceptions after = now;
  const std::vector<std::string> dates = dates_of(arguments.list("DATES"));
  if (std::ranges::count(dates, kOfficialHolidays) == 0) {
    CIRCULA_TRY(after.holidays, changed_days(of, now.holidays, dates, true));
    CIRCULA_TRY(after.workdays, changed_days(of, now.workdays, arguments.list("workdays"), false));
    if (after != now) return after;
    return error(
        Code::E_USAGE,
        UserMessage(
            "nothing would change; list the holidays of {}, such as 2027-10-01/2027-10-07, or \"none\"",
            of.year));
  }
  if (dates.size() > 1 || arguments.has("workdays"))
    return error(Code::E_USAGE, "`official` sets both holidays and working days; omit the other dates");
  CIRCULA_TRY(const auto official, official_days(of.year, of.year));
  adopt_future_days(of.today, official.holidays, after.holidays);
  adopt_future_days(of.today, official.workdays, after.workdays);
  if (after != now) return after;
  return error(
      Code::E_USAGE,
      UserMessage("nothing would change; the rest of {} already follows the official calendar", of.year));
}

// The fields of the subject that contains the parameter.
Result<boost::json::object> current_parameters(const Typed& typed, const ChainParameter& parameter) {
  if (is_in_terms(parameter)) {
    if (has_feature(ledger::rules_of(typed.council.members), ledger::Feature::kTerms))
      return typed.names.fields("config/terms");
    return error(Code::E_USAGE, UserMessage("the parameter {} requires rules 3; see `circula rules --help`",
                                            parameter.name));
  }
  if (!is_of_titles(parameter)) {
    CIRCULA_TRY(auto parameters, typed.names.fields("config/parameters"));
    parameters.emplace("outage_after_ms", std::to_string(ledger::outage_gap_ms(proto::Parameters())));
    return parameters;
  }
  auto terms = typed.names.fields("config/title_terms");
  if (terms || terms.error().code != Code::E_NOT_FOUND) return terms;
  return ledger::json_view(ledger::default_title_terms());
}

Result<std::uint32_t> type_of(const std::string& text) {
  std::vector<std::string> names;
  const std::string wanted = in_capitals(text);
  for (const ledger::Family* family : ledger::rule_book().newest().families()) {
    for (const ledger::RecordType& type : family->records) {
      if (wanted == type.name || text == std::to_string(type.number)) return type.number;
      names.emplace_back(type.name);
    }
  }
  return error(Code::E_USAGE, UserMessage("unknown record type \"{}\" (see docs/reference/records)", text)
                                  .followed_by(ledger::nearest_name_hint(wanted, names)));
}

// The type, and the end of its present stop.
Result<proto::StopChange> present_stop(const Typed& typed) {
  CIRCULA_TRY(auto type, type_of(typed.arguments.text("TYPE")));
  CIRCULA_TRY(auto stops, read_fields_if_any<proto::Stops>(typed.names, "config/stops"));
  proto::StopChange change;
  change.set_type(type);
  for (const proto::Stop& stop : stops.stops()) {
    if (stop.type() == type && typed.council.time_ms < stop.until_ms()) change.set_before_ms(stop.until_ms());
  }
  return change;
}

}  // namespace

Proposed propose_admission(const Typed& typed) {
  CIRCULA_TRY(auto member, read_member(typed.arguments.text("MEMBER")));
  proto::Proposal proposal;
  *proposal.mutable_admit() = member.organisation;
  return proposal;
}

Proposed propose_standing(const Typed& typed) {
  const Arguments& arguments = typed.arguments;
  CIRCULA_TRY(auto oid, typed.names.organisation(arguments.text("ORG")));
  CIRCULA_TRY(auto organisation, read_fields<proto::OrgState>(typed.names, "org/" + oid));
  CIRCULA_TRY(auto heir, successor(typed));
  proto::Proposal proposal;
  proto::StandingChange& change = *proposal.mutable_standing();
  change.set_oid(oid);
  change.set_successor(heir);
  proto::Standing& before = *change.mutable_before();
  *before.mutable_kinds() = organisation.kinds();
  before.set_region(organisation.profile().region());
  before.set_industry(organisation.profile().industry());
  before.set_registrar_code(organisation.registrar_code());
  proto::Standing& after = *change.mutable_after();
  after = before;
  if (arguments.has("kind")) {
    CIRCULA_TRY(put_kinds(arguments.list("kind"), *after.mutable_kinds()));
  }
  after.set_region(arguments.text("region", before.region()));
  after.set_industry(arguments.text("industry", before.industry()));
  const bool is_registrar = std::ranges::count(after.kinds(), proto::ORG_KIND_REGISTRAR) != 0;
  after.set_registrar_code(arguments.text("registrar-code", is_registrar ? before.registrar_code() : ""));
  return proposal;
}

Proposed propose_release(const Typed& typed) {
  CIRCULA_TRY(auto oid, typed.names.organisation(typed.arguments.text("ORG")));
  CIRCULA_TRY(auto heir, successor(typed));
  proto::Proposal proposal;
  proposal.mutable_release()->set_oid(oid);
  proposal.mutable_release()->set_successor(heir);
  return proposal;
}

Proposed propose_bank(const Typed& typed) {
  const std::string currency = in_capitals(typed.arguments.text("CURRENCY"));
  if (currency.size() != 3 || !std::ranges::all_of(currency, [](char c) { return c >= 'A' && c <= 'Z'; }))
    return error(Code::E_USAGE, UserMessage("the second argument must be a currency such as CNY, not \"{}\"",
                                            typed.arguments.text("CURRENCY")));
  CIRCULA_TRY(auto exchange, typed.names.organisation(typed.arguments.text("EXCHANGE")));
  CIRCULA_TRY(auto bank, typed.names.organisation(typed.arguments.text("BANK")));
  CIRCULA_TRY(auto before,
              read_fields_if_any<proto::BankState>(typed.names, "bank/" + exchange + "/" + currency));
  proto::Proposal proposal;
  proto::BankChange& change = *proposal.mutable_bank();
  change.set_exchange(exchange);
  change.set_currency(currency);
  change.set_before(before.bank());
  change.set_after(bank);
  return proposal;
}

Proposed propose_holidays(const Typed& typed) {
  const std::string text = typed.arguments.text("YEAR");
  const auto year = crypto::u64_from_decimal(text);
  if (!year || text.size() != 4)
    return error(Code::E_USAGE,
                 UserMessage("the first argument must be a year such as 2027, not \"{}\"", text));
  const YearOfDays of{static_cast<std::int32_t>(*year),
                      ledger::day_of(static_cast<ledger::Seconds>(typed.council.time_ms / 1000))};
  if (of.year < ledger::civil_date(of.today).year)
    return error(Code::E_USAGE, UserMessage("the year {} is in the past", text));
  CIRCULA_TRY(auto parameters, read_fields<proto::Parameters>(typed.names, "config/parameters"));
  const auto holidays = days_in(of.year, parameters.holidays());
  const auto workdays = days_in(of.year, parameters.workdays());
  CIRCULA_TRY(const auto after, proposed_days(typed.arguments, of, {holidays, workdays}));
  proto::Proposal proposal;
  proto::CalendarChange& change = *proposal.mutable_calendar();
  change.set_year(static_cast<std::uint32_t>(*year));
  put_days(holidays, *change.mutable_before()->mutable_holidays());
  put_days(workdays, *change.mutable_before()->mutable_workdays());
  put_days(after.holidays, *change.mutable_after()->mutable_holidays());
  put_days(after.workdays, *change.mutable_after()->mutable_workdays());
  return proposal;
}

Proposed propose_parameter(const Typed& typed) {
  const std::string text = typed.arguments.text("NAME");
  std::string name = text;
  std::ranges::replace(name, '_', '-');
  std::vector<std::string> names;
  for (const ChainParameter& parameter : chain_parameters()) {
    names.emplace_back(parameter.name);
    if (name != parameter.name && text != parameter.field) continue;
    const std::string unit = typed.arguments.text("UNIT");
    CIRCULA_TRY(auto value,
                value_of_text(parameter, typed.arguments.text("VALUE") + (unit.empty() ? "" : " " + unit)));
    CIRCULA_TRY(const auto parameters, current_parameters(typed, parameter));
    proto::Proposal proposal;
    proto::ParameterChange& change = *proposal.mutable_parameter();
    change.set_parameter(std::string(parameter.field));
    CIRCULA_TRY(const auto before, parameter.unit == ChainParameter::Unit::kAmount
                                       ? amount_at(parameters, parameter.field)
                                       : signed_at(parameters, parameter.field));
    change.set_before(flag_at(parameters, parameter.field) ? 1 : before);
    change.set_after(value);
    return proposal;
  }
  std::string all;
  for (const std::string& known : names) all += (all.empty() ? "" : ", ") + known;
  return error(Code::E_USAGE, UserMessage("unknown parameter \"{}\" (available: {})", name, all)
                                  .followed_by(ledger::nearest_name_hint(name, names)));
}

Proposed propose_currency(const Typed& typed) {
  CIRCULA_TRY(auto decimals, typed.arguments.number("decimals"));
  proto::Proposal proposal;
  proposal.mutable_currency()->set_code(in_capitals(typed.arguments.text("CODE")));
  proposal.mutable_currency()->set_decimals(
      static_cast<std::uint32_t>(std::min<std::uint64_t>(decimals, 99)));
  return proposal;
}

Proposed propose_region(const Typed& typed) {
  proto::Proposal proposal;
  proposal.mutable_region()->set_code(typed.arguments.text("CODE"));
  proposal.mutable_region()->set_within(typed.arguments.text("within"));
  return proposal;
}

Proposed propose_stop(const Typed& typed) {
  constexpr std::uint64_t kClocksDifferMs = 60'000;
  CIRCULA_TRY(auto change, present_stop(typed));
  CIRCULA_TRY(auto parameters, typed.names.fields("config/parameters"));
  const std::uint64_t max_ms = number_at(parameters, "stop_max_ms");
  CIRCULA_TRY(auto wanted, parse_duration_ms(typed.arguments.text("for")));
  if (typed.arguments.has("for") && wanted == 0)
    return error(Code::E_USAGE, "--for must be a positive duration, such as 12h");
  if (wanted > max_ms) {
    return error(Code::E_USAGE, UserMessage("--for exceeds this chain's limit of {}; renew the stop later, "
                                            "or raise the limit with `circula decide parameter stop-max`",
                                            duration_text(max_ms)));
  }
  const std::uint64_t longest_ms = max_ms > 2 * kClocksDifferMs ? max_ms - kClocksDifferMs : max_ms;
  const std::uint64_t until_ms =
      typed.council.time_ms + (wanted == 0 ? longest_ms : std::min(wanted, longest_ms));
  change.set_until_ms(until_ms / 1000 * 1000);
  proto::Proposal proposal;
  *proposal.mutable_stop() = std::move(change);
  return proposal;
}

Proposed propose_resumption(const Typed& typed) {
  CIRCULA_TRY(auto change, present_stop(typed));
  if (change.before_ms() == 0)
    return error(Code::E_USAGE,
                 UserMessage("records of type {} are not stopped", typed.arguments.text("TYPE")));
  proto::Proposal proposal;
  *proposal.mutable_stop() = std::move(change);
  return proposal;
}

}  // namespace circula::cli
