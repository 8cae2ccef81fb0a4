#include "ledger/audit/audit_decided.h"

#include <google/protobuf/text_format.h>

#include <algorithm>

#include "ledger/assets/title.h"
#include "ledger/decisions/matter.h"
#include "ledger/format/canonical.h"
#include "ledger/format/decided.pb.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/terms.h"
#include "ledger/money/account.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

template <class Fields>
Fields as(const std::string& bytes) {
  Fields fields;
  (void)fields.ParseFromString(bytes);
  return fields;
}

bool is_equal(const google::protobuf::Message& one, const google::protobuf::Message& other) {
  return serialise_canonical(one) == serialise_canonical(other);
}

bool says_organisation(const proto::Proposal& proposal, const SubjectKey& key, const Effect& effect) {
  if (effect.type == kEffectOrgRegistered) {
    const auto registered = as<proto::OrgRegistered>(effect.fields);
    proto::OrgRegistered expected;
    *expected.mutable_kinds() = proposal.admit().kinds();
    *expected.mutable_profile() = proposal.admit().profile();
    expected.set_registrar_code(proposal.admit().registrar_code());
    return proposal.has_admit() && key == org_key(proposal.admit().oid()) && is_equal(registered, expected);
  }
  if (effect.type == kEffectStanding) {
    return proposal.has_standing() && key == org_key(proposal.standing().oid()) &&
           is_equal(as<proto::StandingSet>(effect.fields).standing(), proposal.standing().after());
  }
  return proposal.has_release() && key == org_key(proposal.release().oid());
}

bool says_regulators(const proto::Proposal& proposal, const Effect& effect, const std::string& before,
                     const std::set<std::string>& with_veto) {
  if (!proposal.has_admit() && !proposal.has_standing() && !proposal.has_release()) return false;
  auto expected = as<proto::ChainFounded>(before);
  expected.mutable_chain()->mutable_regulators()->Assign(with_veto.begin(), with_veto.end());
  return is_equal(as<proto::ChainFounded>(effect.fields), expected);
}

// The year's days anew, all others as they are.
void set_days(google::protobuf::RepeatedField<std::uint32_t>& days, std::uint32_t year,
              const google::protobuf::RepeatedPtrField<std::string>& dates) {
  std::set<std::uint32_t> all;
  for (const std::uint32_t day : days) {
    if (!format_date(static_cast<DayNumber>(day)).starts_with(std::to_string(year) + "-")) all.insert(day);
  }
  for (const std::string& date : dates) {
    if (const auto day = parse_date(date)) all.insert(static_cast<std::uint32_t>(*day));
  }
  days.Assign(all.begin(), all.end());
}

// False if the message has no such parameter.
bool set_parameter(const proto::ParameterChange& change, google::protobuf::Message& message) {
  if (message.GetDescriptor()->FindFieldByName(change.parameter()) == nullptr) return false;
  const std::string line = change.parameter() + ": " + std::to_string(change.after());
  return google::protobuf::TextFormat::MergeFromString(line, &message);
}

bool says_title_terms(const proto::Proposal& proposal, const Effect& effect,
                      const std::optional<std::string>& before) {
  proto::TitleTerms expected = before ? as<proto::TitleTerms>(*before) : default_title_terms();
  return set_parameter(proposal.parameter(), expected) &&
         is_equal(as<proto::TitleTerms>(effect.fields), expected);
}

bool says_parameters(const proto::Proposal& proposal, const Effect& effect, const std::string& before) {
  proto::Parameters expected = as<proto::ParametersSet>(before).parameters();
  if (proposal.has_calendar()) {
    const proto::CalendarChange& change = proposal.calendar();
    set_days(*expected.mutable_holidays(), change.year(), change.after().holidays());
    set_days(*expected.mutable_workdays(), change.year(), change.after().workdays());
  } else if (!set_parameter(proposal.parameter(), expected)) {
    return false;
  }
  return is_equal(as<proto::ParametersSet>(effect.fields).parameters(), expected);
}

bool says_successors(const proto::Proposal& proposal, const Effect& effect, const std::string& before) {
  const std::string& oid = proposal.has_release() ? proposal.release().oid() : proposal.standing().oid();
  const std::string& successor =
      proposal.has_release() ? proposal.release().successor() : proposal.standing().successor();
  auto successors = as<proto::Successors>(effect.fields);
  const int kept = as<proto::Successors>(before).successors_size();
  if (successor.empty() || successors.successors_size() <= kept) return false;
  for (int added = kept; added < successors.successors_size(); ++added) {
    const proto::Successor& one = successors.successors(added);
    if (one.oid() != oid || one.successor() != successor) return false;
  }
  successors.mutable_successors()->DeleteSubrange(kept, successors.successors_size() - kept);
  return is_equal(successors, as<proto::Successors>(before));
}

bool says_banks(const proto::Proposal& proposal, const Effect& effect, const std::string& before) {
  auto banks = as<proto::BankAppointments>(effect.fields);
  if (!proposal.has_bank() || banks.appointments().empty()) return false;
  proto::BankAppointment added = *banks.appointments().rbegin();
  proto::BankAppointment expected;
  expected.set_exchange(proposal.bank().exchange());
  expected.set_currency(proposal.bank().currency());
  expected.set_before(proposal.bank().before());
  expected.set_bank(proposal.bank().after());
  expected.set_from_s(added.from_s());
  banks.mutable_appointments()->RemoveLast();
  return is_equal(added, expected) && is_equal(banks, as<proto::BankAppointments>(before));
}

// Without the row that the proposal adds it is what it was.
bool says_codes(const proto::Proposal& proposal, const Effect& effect, const std::string& before) {
  auto codes = as<proto::AddedCodes>(effect.fields);
  const auto is_currency = [&](const proto::AddedCurrency& one) {
    return proposal.has_currency() && one.code() == proposal.currency().code() &&
           one.decimals() == proposal.currency().decimals();
  };
  const auto is_region = [&](const proto::AddedRegion& one) {
    return proposal.has_region() && one.code() == proposal.region().code() &&
           one.within() == proposal.region().within();
  };
  auto& currencies = *codes.mutable_currencies();
  auto& regions = *codes.mutable_regions();
  const auto currency = std::ranges::find_if(currencies, is_currency);
  const auto region = std::ranges::find_if(regions, is_region);
  if (currency != currencies.end()) {
    currencies.erase(currency);
  } else if (region != regions.end()) {
    regions.erase(region);
  } else {
    return false;
  }
  return is_equal(codes, as<proto::AddedCodes>(before));
}

// Stops that are over may be gone.
bool says_stops(const proto::Proposal& proposal, const Effect& effect, const std::string& before) {
  if (!proposal.has_stop()) return false;
  const auto stops = as<proto::Stops>(effect.fields), earlier = as<proto::Stops>(before);
  std::uint64_t until_ms = 0;
  for (const proto::Stop& stop : stops.stops()) {
    if (stop.type() == proposal.stop().type()) {
      until_ms = stop.until_ms();
    } else if (std::ranges::none_of(earlier.stops(), [&](const auto& one) { return is_equal(one, stop); })) {
      return false;
    }
  }
  return until_ms == proposal.stop().until_ms();
}

}  // namespace

bool says(const proto::Proposal& proposal, const SubjectKey& key, const Effect& effect,
          const std::optional<std::string>& previous, const std::set<std::string>& with_veto) {
  if (key == config_key("title_terms")) return says_title_terms(proposal, effect, previous);
  const std::string before = previous.value_or("");
  if (key.starts_with("org/")) return says_organisation(proposal, key, effect);
  if (key.starts_with("bank/")) {
    return proposal.has_bank() && key == bank_key({proposal.bank().exchange(), proposal.bank().currency()}) &&
           as<proto::BankAppointed>(effect.fields).bank() == proposal.bank().after();
  }
  if (key == config_key("chain")) return says_regulators(proposal, effect, before, with_veto);
  if (key == config_key("parameters")) return says_parameters(proposal, effect, before);
  if (key == config_key("successors")) return says_successors(proposal, effect, before);
  if (key == config_key("banks")) return says_banks(proposal, effect, before);
  if (key == config_key("codes")) return says_codes(proposal, effect, before);
  return key == config_key("stops") && says_stops(proposal, effect, before);
}

bool matches_terms(const proto::Proposal& proposal, const Effect& effect,
                   const std::optional<std::string>& previous, std::uint64_t time_ms) {
  const auto now_s = static_cast<Seconds>(time_ms / 1000);
  proto::Terms expected = previous ? as<proto::Terms>(*previous) : default_terms();
  if (!previous) expected.set_in_force_since_s(now_s);
  const std::string& name = proposal.parameter().parameter();
  const bool is_initial = !previous && proposal.subject_case() == proto::Proposal::SUBJECT_NOT_SET;
  if (!is_initial && (name.ends_with("_since_s") || !set_parameter(proposal.parameter(), expected)))
    return false;
  if (name == "risk_required") expected.set_risk_required_since_s(expected.risk_required() ? now_s : 0);
  if (name == "compliance_required")
    expected.set_compliance_required_since_s(expected.compliance_required() ? now_s : 0);
  if (name == "operation_required")
    expected.set_operation_required_since_s(expected.operation_required() ? now_s : 0);
  return is_equal(as<proto::Terms>(effect.fields), expected);
}

}  // namespace circula::ledger
