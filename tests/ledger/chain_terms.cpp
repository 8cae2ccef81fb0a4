#include "tests/ledger/chain_terms.h"

#include <set>
#include <stdexcept>

#include "ledger/values/official_calendar.h"
#include "tests/ledger/proposals.h"

namespace circula::ledger::testing {
namespace {

void enact_unanimously(TestChain& chain, const proto::Proposal& proposal) {
  const auto voters = chain.read<proto::Configuration>(config_key("voters")).value();
  RecordSpec record = decision(proposal);
  record.author = chain.name_of(voters.members(0).oid());
  std::set<std::string> others{"regulator"};
  for (const proto::Member& member : voters.members()) {
    if (member.role() == proto::MEMBER_ROLE_VOTER) others.insert(chain.name_of(member.oid()));
  }
  others.erase(record.author);
  record.signers.assign(others.begin(), others.end());
  if (const Error outcome = chain.submit(record); outcome.code != Code::E_OK)
    throw std::runtime_error("resolution: " + outcome.detail.text());
}

}  // namespace

proto::Terms stored_terms(TestChain& chain) { return chain.read<proto::Terms>(config_key("terms")).value(); }

void set_term(TestChain& chain, const std::string& field, std::int64_t value) {
  const proto::Terms terms = stored_terms(chain);
  const auto* found = proto::Terms::descriptor()->FindFieldByName(field);
  if (found == nullptr) throw std::runtime_error("config/terms has no field " + field);
  const auto& reflection = *proto::Terms::GetReflection();
  const std::int64_t before = found->type() == google::protobuf::FieldDescriptor::TYPE_BOOL
                                  ? static_cast<std::int64_t>(reflection.GetBool(terms, found))
                                  : reflection.GetUInt32(terms, found);
  enact_unanimously(chain, parameter(field, before, value));
}

void admit_by_resolution(TestChain& chain, const proto::GenesisOrganisation& organisation) {
  proto::Proposal proposal;
  *proposal.mutable_admit() = organisation;
  enact_unanimously(chain, proposal);
}

void load_official_calendar(TestChain& chain) {
  const DayNumber today = day_of(static_cast<Seconds>(chain.time_ms() / 1000));
  const auto future = [today](const std::set<DayNumber>& all) {
    Dates dates;
    std::transform(all.upper_bound(today), all.end(), std::back_inserter(dates), format_date);
    return dates;
  };
  for (std::int32_t year = kFirstOfficialYear; year <= kLastOfficialYear; ++year) {
    const CalendarExceptions official = official_year(year).value();
    const proto::WorkingYear after = days(future(official.holidays), future(official.workdays));
    if (after.ByteSizeLong() != 0)
      enact_unanimously(chain, calendar(static_cast<std::uint32_t>(year), {}, after));
  }
}

}  // namespace circula::ledger::testing
