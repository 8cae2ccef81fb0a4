#include "cli/consortium/founding_gaps.h"

#include <algorithm>
#include <map>

#include "client/text/quoted_text.h"
#include "ledger/format/genesis.h"
#include "ledger/format/recovery.h"
#include "ledger/members/genesis_switches.h"
#include "ledger/members/quorum.h"
#include "ledger/values/calendar.h"
#include "ledger/values/official_calendar.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::string_view kAdmit = "decide admit MEMBER";
constexpr std::string_view kAppoint = "decide bank EXCHANGE CNY BANK";
constexpr std::string_view kReplace = "voter replace NODE INVITE";

class Gaps {
 public:
  explicit Gaps(const proto::Genesis& genesis) : genesis_(genesis) {}

  std::vector<Gap> found() && {
    look_at_registrars();
    look_at_exchanges();
    look_at_independence();
    look_at_banks();
    look_at_switches();
    look_at_others();
    look_at_calendar();
    look_at_operators();
    look_at_voters();
    return std::move(gaps_);
  }

 private:
  void add(UserMessage what, std::string_view decision) { gaps_.push_back({std::move(what), decision}); }
  [[nodiscard]] std::vector<const proto::GenesisOrganisation*> all_of(proto::OrgKind kind) const {
    std::vector<const proto::GenesisOrganisation*> found;
    for (const auto& organisation : genesis_.organisations()) {
      if (std::ranges::count(organisation.kinds(), kind) != 0) found.push_back(&organisation);
    }
    return found;
  }
  static std::string name(const proto::GenesisOrganisation& organisation) {
    return quoted_text(organisation.profile().name());
  }

  void look_at_registrars() {
    const auto registrars = all_of(proto::ORG_KIND_REGISTRAR);
    if (registrars.empty()) add("No certificate can be issued: there is no registrar", kAdmit);
    for (const auto* registrar : registrars) {
      if (registrar->registrar_code().empty())
        add(UserMessage("{} cannot issue certificates: it has no registrar code", name(*registrar)),
            "decide standing ORG --registrar-code CODE");
    }
  }
  void look_at_exchanges() {
    const auto exchanges = all_of(proto::ORG_KIND_EXCHANGE);
    for (const auto* exchange : exchanges) {
      // Its deals are numbered by it, or by a part of its organisation code.
      if (exchange->oid().starts_with("lei:") && exchange->registrar_code().empty())
        add(UserMessage("Nothing can be traded at {}: an exchange identified by an LEI needs a registrar "
                        "code to number its deals",
                        name(*exchange)),
            "decide standing ORG --registrar-code CODE");
    }
    if (exchanges.size() == 1)
      add(UserMessage("If {} loses its last officer key, the key cannot be replaced without a second "
                      "exchange; keep a spare officer key offline",
                      name(*exchanges.front())),
          kAdmit);
  }
  void look_at_independence() {
    for (const auto* exchange : all_of(proto::ORG_KIND_EXCHANGE)) {
      const auto is_also = [&](proto::OrgKind kind) {
        return std::ranges::count(exchange->kinds(), kind) != 0;
      };
      if (is_also(proto::ORG_KIND_BANK))
        add(UserMessage("Nobody else confirms the deposits at {}: it is also a bank", name(*exchange)),
            kAdmit);
      if (is_also(proto::ORG_KIND_REGISTRAR))
        add(UserMessage("{} certifies the products that it lists: it is also a registrar", name(*exchange)),
            kAdmit);
      if (is_also(proto::ORG_KIND_ARBITRATOR))
        add(UserMessage("{} decides disputes in its own market: it is also an arbitrator", name(*exchange)),
            kAdmit);
    }
  }
  void look_at_banks() {
    const auto& banks = genesis_.settlement_banks();
    if (banks.empty()) {
      if (all_of(proto::ORG_KIND_BANK).empty())
        add("No money can be paid in or out: there is no bank", kAdmit);
      return add("No deal can be settled: no exchange has a settlement bank", kAppoint);
    }
    for (const auto* exchange : all_of(proto::ORG_KIND_EXCHANGE)) {
      if (std::ranges::find(banks, exchange->oid(), &proto::SettlementBank::exchange) == banks.end())
        add(UserMessage("No deal can be settled at {}: it has no settlement bank", name(*exchange)),
            kAppoint);
    }
  }
  void look_at_switches() {
    if (ledger::genesis_terms(genesis_).compliance_required() && all_of(proto::ORG_KIND_REGULATOR).empty())
      add("No product can be listed: compliance assessments are required, but there is no regulator to "
          "accredit assessors",
          kAdmit);
  }
  void look_at_others() {
    if (all_of(proto::ORG_KIND_ARBITRATOR).empty())
      add("No contract can be signed: there is no arbitrator", kAdmit);
    const auto may_object = [](const proto::GenesisOrganisation& organisation) {
      return ledger::may_veto(organisation.kinds(), organisation.profile().region(),
                              organisation.profile().industry());
    };
    if (std::ranges::none_of(genesis_.organisations(), may_object))
      add("Decisions take effect at once and cannot be vetoed: no regulator covers all regions and "
          "industries",
          kAdmit);
    if (all_of(proto::ORG_KIND_REGULATOR).empty())
      add("No record type can be stopped in an emergency: there is no regulator", kAdmit);
    if (all_of(proto::ORG_KIND_AUDITOR).empty())
      add("The whole ledger cannot be audited: there is no auditor", kAdmit);
  }
  void look_at_calendar() {
    const std::int32_t year =
        ledger::civil_date(ledger::day_of(static_cast<ledger::Seconds>(genesis_.time_ms() / 1000))).year;
    for (const std::int32_t wanted : {year, year + 1}) {
      const bool has_holidays = std::ranges::any_of(genesis_.parameters().holidays(), [&](std::uint32_t day) {
        return ledger::civil_date(static_cast<ledger::DayNumber>(day)).year == wanted;
      });
      if (!has_holidays)
        add(ledger::official_year(wanted)
                ? UserMessage("Every weekday of {} is a working day: no holidays are set, although "
                              "--holidays official provides them",
                              wanted)
                : UserMessage("Every weekday of {} is a working day: no holidays are set, and this release "
                              "has no official calendar for that year",
                              wanted),
            "decide holidays YEAR DATES");
    }
  }
  void look_at_voters() {
    const std::uint32_t voters = ledger::voter_count(genesis_.configuration());
    const std::uint32_t needed = ledger::finality_quorum(voters, genesis_.parameters().finality_extra());
    if (ledger::has_one_operator(genesis_.configuration()) &&
        !ledger::may_recover_alone(genesis_.configuration()))
      add("The chain cannot resume from a backup: before rules 5, a recovery requires two organisations that "
          "run nodes",
          "voter add INVITE");
    if (voters < 4)
      add(needed == voters ? "Finality stops if one voter is down, and no Byzantine fault is tolerated; four "
                             "voters tolerate one faulty node"
                           : "Finality stops if two voters are down, and no Byzantine fault is tolerated; "
                             "four voters tolerate one faulty node",
          "voter add INVITE --vote");
    std::map<std::string, std::uint32_t> nodes;
    for (const auto& member : genesis_.configuration().members()) {
      if (member.role() == proto::MEMBER_ROLE_VOTER) ++nodes[member.oid()];
    }
    for (const auto& organisation : genesis_.organisations()) {
      const std::uint32_t own = nodes[organisation.oid()];
      if (own < 2 || own <= voters - needed) continue;  // fewer than a third
      add(UserMessage("Finality depends on {}: it runs {} of {} voters", name(organisation), own, voters),
          "voter add INVITE --vote");
    }
  }
  void look_at_operators() {
    const bool has_rivals = all_of(proto::ORG_KIND_EXCHANGE).size() > 1;
    for (const auto& organisation : genesis_.organisations()) {
      bool runs_node = false, is_replaceable = true;
      for (const auto& member : genesis_.configuration().members()) {
        if (member.oid() != organisation.oid()) continue;
        runs_node = true;
        is_replaceable = is_replaceable && ledger::may_run(member, organisation.kinds());
      }
      if (runs_node && has_rivals && std::ranges::count(organisation.kinds(), proto::ORG_KIND_EXCHANGE) != 0)
        add(reads_rivals_warning(name(organisation)), kReplace);
      if (!is_replaceable)
        add(UserMessage("{} cannot replace its node if it fails: after genesis, only node operators, "
                        "exchanges and banks can "
                        "add voters, and regulators and auditors learners",
                        name(organisation)),
            kReplace);
    }
  }

  const proto::Genesis& genesis_;
  std::vector<Gap> gaps_;
};

}  // namespace

UserMessage reads_rivals_warning(const std::string& exchange) {
  return UserMessage(
      "With a node, {} can read the deals of competing exchanges; let neutral operators run the nodes "
      "(docs/operations/neutral-operators.md)",
      exchange);
}

std::vector<Gap> founding_gaps(const proto::Genesis& genesis) { return Gaps(genesis).found(); }

}  // namespace circula::cli
