#include "tests/sim/officers.h"

#include <algorithm>

#include "ledger/format/canonical.h"
#include "ledger/members/identity.pb.h"
#include "ledger/values/calendar.h"
#include "tests/ledger/record_numbers.h"
#include "tests/sim/sometimes.h"

namespace circula::sim {
namespace {

using ledger::ShortId;
using ledger::proto::Proposal;
using ledger::testing::kGovern;
using ledger::testing::RecordSpec;

constexpr std::size_t kDecisionsMax = 200;  // of long runs: then nothing new is proposed
constexpr std::size_t kRecent = 6;          // decisions that officers still think of

template <class Fields>
std::optional<Fields> fields_of(const ledger::Ledger& ledger, const ledger::SubjectKey& key) {
  const auto subject = ledger.subject(key);
  Fields fields;
  if (!subject || !*subject || !fields.ParseFromString((*subject)->fields)) return std::nullopt;
  return fields;
}

ledger::proto::Parameters parameters_of(const ledger::Ledger& ledger) {
  return fields_of<ledger::proto::Parameters>(ledger, ledger::config_key("parameters"))
      .value_or(ledger::proto::Parameters());
}

// One that is in force.
std::optional<ledger::proto::Stop> present_stop(const ledger::Ledger& ledger, std::uint64_t now_ms) {
  const auto stops = fields_of<ledger::proto::Stops>(ledger, ledger::config_key("stops"));
  if (!stops) return std::nullopt;
  const auto found = std::ranges::find_if(
      stops->stops(), [now_ms](const ledger::proto::Stop& one) { return now_ms < one.until_ms(); });
  return found == stops->stops().end() ? std::nullopt : std::optional(*found);
}

std::string text_of(const ShortId& id) { return std::string(id.text()); }

RecordSpec resolution(const std::string& author, const ledger::proto::Resolution& body,
                      std::vector<std::string> signers = {}) {
  RecordSpec record = ledger::testing::spec(author, kGovern, body, std::move(signers));
  record.version = 2;
  return record;
}

RecordSpec enactment(const ShortId& decision) {
  ledger::proto::Resolution body;
  body.mutable_enact()->set_decision(text_of(decision));
  return resolution("exchange", body);
}

Proposal parameter(const std::string& name, std::uint64_t before, std::uint64_t after) {
  Proposal proposal;
  proposal.mutable_parameter()->set_parameter(name);
  proposal.mutable_parameter()->set_before(static_cast<std::int64_t>(before));
  proposal.mutable_parameter()->set_after(static_cast<std::int64_t>(after));
  return proposal;
}

// For some seconds; or the one that there is ends.
Proposal stop_or_lift(Random& random, std::uint64_t now_ms,
                      const std::optional<ledger::proto::Stop>& present) {
  constexpr std::uint16_t kTypes[] = {ledger::testing::kOrg, ledger::testing::kPayout};
  Proposal proposal;
  ledger::proto::StopChange& change = *proposal.mutable_stop();
  if (present) {
    change.set_type(present->type());
    change.set_before_ms(present->until_ms());
  } else {
    change.set_type(kTypes[random.below(std::size(kTypes))]);
    change.set_until_ms(now_ms + random.between(2'000, 4'000));
  }
  return proposal;
}

// Whether the chain ever had this value.
bool had(const ledger::Ledger& ledger, const ledger::proto::ParameterChange& change) {
  const auto value = static_cast<std::uint64_t>(change.after());
  const auto rows = ledger.index().history(ledger::config_key("parameters"), 0, 2 * kDecisionsMax);
  return rows && std::ranges::any_of(*rows, [&](const ledger::HistoryRow& row) {
           ledger::proto::ParametersSet set;
           return set.ParseFromString(ledger::decode_effect(row.effect)->fields) &&
                  (change.parameter() == "veto_window_ms" ? set.parameters().veto_window_ms()
                                                          : set.parameters().activation_lead_ms()) == value;
         });
}

// Whether the state shows that it was carried out; a stop leaves nothing behind.
bool is_carried_out(const ledger::Ledger& ledger, const Proposal& proposal) {
  if (proposal.has_parameter()) return had(ledger, proposal.parameter());
  if (proposal.has_admit()) {
    const auto subject = ledger.subject(ledger::org_key(proposal.admit().oid()));
    return subject && *subject;
  }
  if (proposal.has_bank()) {
    const auto banks = fields_of<ledger::proto::BankAppointments>(ledger, ledger::config_key("banks"))
                           .value_or(ledger::proto::BankAppointments());
    return std::ranges::count(banks.appointments(), proposal.bank().after(),
                              &ledger::proto::BankAppointment::bank) == 1;
  }
  const std::string& added = *proposal.calendar().after().holidays().rbegin();
  const auto holidays = parameters_of(ledger).holidays();
  return std::ranges::count(holidays, static_cast<std::uint32_t>(*ledger::parse_date(added))) == 1;
}

// What the seeds are to reach.
void note_enacted(const ledger::proto::ResolutionState& decision) {
  const Proposal& proposal = decision.proposal();
  sometimes<"the members change a parameter">(proposal.has_parameter());
  sometimes<"the members change the calendar">(proposal.has_calendar());
  sometimes<"the members admit an institution">(proposal.has_admit());
  sometimes<"the members replace a settlement bank">(proposal.has_bank());
  sometimes<"the members stop a type of records">(proposal.has_stop() && proposal.stop().until_ms() != 0);
  sometimes<"the members lift a stop">(proposal.has_stop() && proposal.stop().until_ms() == 0);
  sometimes<"a decision counts when its veto window ends">(
      !proposal.has_stop() && decision.window_ends_ms() > decision.proposed_at_ms() &&
      decision.agreed_size() == 1);
}

}  // namespace

ledger::EnvelopePtr Officers::next(Random& random, std::uint64_t now_ms, const ledger::Ledger& shown) {
  chain_.set_time_ms(now_ms);
  look(shown);
  if (!newcomers_.empty() && random.chance(100'000)) {
    const std::string& name = newcomers_[random.below(newcomers_.size())];
    ledger::proto::Org body;
    body.mutable_update()->set_oid(chain_.oid(name));
    body.mutable_update()->mutable_profile()->set_name(name + " anew");
    return chain_.envelope({ledger::testing::spec(name, ledger::testing::kOrg, body)});
  }
  if (!removals_.empty() && random.chance(200'000)) {
    const auto& [one, other] = removals_.back();
    ledger::proto::Govern body;
    body.mutable_enact()->set_decision(text_of(random.chance(500'000) ? one : other));
    return chain_.envelope({ledger::testing::spec("exchange", kGovern, body)});
  }
  if (decisions_.empty() || (decisions_.size() < kDecisionsMax && random.chance(500'000)))
    return propose(random, now_ms, shown);
  const std::size_t back = 1 + random.below(std::min(kRecent, decisions_.size()));
  return go_on(random, decisions_[decisions_.size() - back].id);
}

ledger::EnvelopePtr Officers::remove_both(std::uint32_t voter, std::uint32_t other) {
  std::vector<RecordSpec> records;
  for (const std::uint32_t leaver : {voter, other}) {
    ledger::proto::Govern body;
    body.mutable_propose()->mutable_members()->add_remove(leaver);
    records.push_back(ledger::testing::spec("exchange", kGovern, body));
  }
  const ledger::EnvelopePtr envelope = chain_.envelope(records);
  const auto id = [&](std::size_t at) {
    return ShortId::from(envelope->records()[at].id.view().first(ShortId::kSize));
  };
  removals_.emplace_back(id(0), id(1));
  return envelope;
}

ledger::EnvelopePtr Officers::propose(Random& random, std::uint64_t now_ms, const ledger::Ledger& shown) {
  constexpr std::uint64_t kKinds = 6, kStop = 3;
  const ledger::proto::Parameters now = parameters_of(shown);
  const auto stopped = present_stop(shown, now_ms);
  ++number_;
  Proposal proposal;
  switch (stopped && random.chance(500'000) ? kStop : random.below(kKinds)) {
    case 0:
      proposal = parameter("activation_lead_ms", now.activation_lead_ms(), number_);
      break;
    case 1:  // none at all, or some seconds
      proposal = parameter("veto_window_ms", now.veto_window_ms(), 1'000 * random.below(4) + number_);
      break;
    case 2:
      proposal = holiday(now);
      break;
    case kStop:
      proposal = stop_or_lift(random, now_ms, stopped);
      break;
    case 4:
      proposal = candidates_.empty() ? admission() : appointment();
      break;
    default:
      proposal = admission();
  }
  std::vector<std::string> signers;
  if (random.chance(500'000)) signers.emplace_back("regulator");
  if (proposal.has_bank()) signers.push_back(chain_.name_of(proposal.bank().after()));
  ledger::proto::Resolution body;
  *body.mutable_propose() = proposal;
  ledger::EnvelopePtr envelope = chain_.envelope({resolution("exchange", body, std::move(signers))});
  decisions_.push_back(
      {ShortId::from(envelope->records()[0].id.view().first(ShortId::kSize)), std::move(proposal)});
  return envelope;
}

void Officers::look(const ledger::Ledger& shown) {
  for (std::size_t at = decisions_.size() - std::min(kRecent, decisions_.size()); at < decisions_.size();
       ++at) {
    const auto state =
        fields_of<ledger::proto::ResolutionState>(shown, ledger::resolution_key(decisions_[at].id));
    if (state && state->status() != ledger::proto::DECISION_STATUS_OPEN) saw(decisions_[at], state->status());
  }
}

ledger::EnvelopePtr Officers::go_on(Random& random, const ShortId& decision) {
  ledger::proto::Resolution body;
  switch (random.below(4)) {
    case 0:
      body.mutable_veto()->set_decision(text_of(decision));
      body.mutable_veto()->set_reason("not now");
      return chain_.envelope({resolution("regulator", body)});
    case 1:
      return chain_.envelope({enactment(decision)});
    default:
      body.mutable_vote()->set_decision(text_of(decision));
      return chain_.envelope({resolution("regulator", body)});
  }
}

void Officers::saw(Decision& decision, ledger::proto::DecisionStatus status) {
  if (std::exchange(decision.seen, status) == status || status != ledger::proto::DECISION_STATUS_ENACTED)
    return;
  if (decision.proposal.has_bank()) banks_.push_back(chain_.name_of(decision.proposal.bank().after()));
  if (!decision.proposal.has_admit()) return;
  newcomers_.push_back(chain_.name_of(decision.proposal.admit().oid()));
  candidates_.push_back(newcomers_.back());
}

// One more, far ahead: no period of the simulation has it.
Proposal Officers::holiday(const ledger::proto::Parameters& now) {
  const ledger::DayNumber first = ledger::day_number({2030, 1, 1});
  while (!ledger::WorkCalendar().is_working_day(first + static_cast<ledger::DayNumber>(number_))) ++number_;
  const ledger::DayNumber added = first + static_cast<ledger::DayNumber>(number_);
  const std::int32_t year = ledger::civil_date(added).year;
  Proposal proposal;
  ledger::proto::CalendarChange& change = *proposal.mutable_calendar();
  change.set_year(static_cast<std::uint32_t>(year));
  for (const std::uint32_t day : now.holidays()) {
    const auto there = static_cast<ledger::DayNumber>(day);
    if (ledger::civil_date(there).year == year)
      change.mutable_before()->add_holidays(ledger::format_date(there));
  }
  *change.mutable_after() = change.before();
  change.mutable_after()->add_holidays(ledger::format_date(added));
  return proposal;
}

Proposal Officers::admission() {
  constexpr unsigned kFirst = 900;  // after the organisations of genesis
  Proposal proposal;
  *proposal.mutable_admit() = chain_.organisation_entry("bank " + std::to_string(number_),
                                                        ledger::testing::test_oid(kFirst + number_),
                                                        {ledger::proto::ORG_KIND_BANK}, "");
  return proposal;
}

Proposal Officers::appointment() {
  Proposal proposal;
  ledger::proto::BankChange& change = *proposal.mutable_bank();
  change.set_exchange(chain_.oid("exchange"));
  change.set_currency("CNY");
  change.set_before(chain_.oid(banks_.back()));
  change.set_after(chain_.oid(candidates_.back()));
  candidates_.pop_back();
  return proposal;
}

std::string Officers::judge(ledger::Ledger& ledger, std::uint64_t now_ms) const {
  for (const Decision& decision : decisions_) {
    if (const std::string broken = judge(ledger, now_ms, decision); !broken.empty())
      return broken + ": proposal " + std::to_string(decision.proposal.subject_case());
  }
  for (const auto& [one, other] : removals_) {
    const auto counts = [&](const ShortId& id) {
      const auto state = fields_of<ledger::proto::DecisionState>(ledger, ledger::decision_key(id));
      return state && state->status() == ledger::proto::DECISION_STATUS_ENACTED;
    };
    if (counts(one) && counts(other)) return "two voters leave that were proposed side by side";
    sometimes<"of two removals side by side one counts">(counts(one) || counts(other));
  }
  for (const std::string& name : newcomers_) {
    const auto state = fields_of<ledger::proto::OrgState>(ledger, ledger::org_key(chain_.oid(name)));
    sometimes<"an admitted institution signs a record">(state && state->profile().name() != name);
  }
  return {};
}

std::string Officers::judge(ledger::Ledger& ledger, std::uint64_t now_ms, const Decision& decision) const {
  const auto state = fields_of<ledger::proto::ResolutionState>(ledger, ledger::resolution_key(decision.id));
  if (!state) return decision.seen == ledger::proto::DECISION_STATUS_OPEN ? "" : "a decision is gone";
  const bool is_open = state->status() == ledger::proto::DECISION_STATUS_OPEN;
  if (decision.seen != ledger::proto::DECISION_STATUS_OPEN && decision.seen != state->status())
    return "a decision is no longer what officers saw";
  const bool counts = state->status() == ledger::proto::DECISION_STATUS_ENACTED;
  if (!decision.proposal.has_stop() && is_carried_out(ledger, decision.proposal) != counts)
    return counts ? "a decision counts, and nothing has come of it" : "what does not count is carried out";
  if (counts) note_enacted(*state);
  sometimes<"a decision is vetoed">(state->status() == ledger::proto::DECISION_STATUS_VETOED);
  if (!is_open) return {};
  chain_.set_time_ms(now_ms);
  const auto tried = ledger.dry_run(*chain_.envelope({enactment(decision.id)}), now_ms);
  if (!tried) return tried.error().detail.text();
  const ledger::Code code = tried->front().error.code;
  sometimes<"a decision has been overtaken by another">(code == ledger::Code::E_CONFLICT);
  return code == ledger::Code::E_OK ? "a decision could count, and does not" : "";
}

std::uint64_t Officers::enacted(const ledger::Ledger& ledger) const {
  return static_cast<std::uint64_t>(std::ranges::count_if(decisions_, [&](const Decision& decision) {
    const auto state = fields_of<ledger::proto::ResolutionState>(ledger, ledger::resolution_key(decision.id));
    return state && state->status() == ledger::proto::DECISION_STATUS_ENACTED;
  }));
}

}  // namespace circula::sim
