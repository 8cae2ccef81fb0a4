// GOVERN.
#include "ledger/decisions/resolution.pb.h"
#include "ledger/members/terms.h"
#include "ledger/values/calendar.h"
#include "tests/adversary/move.h"

namespace circula::ledger::testing {
namespace {

void voter_signs(Turn& t) { t.signer(t.named({"exchange", "exchange-2", "bank"})); }

// Some proposals have all approvals at once; the others stay open to votes and vetoes.
void members_sign(Turn& t) {
  voter_signs(t);
  if (t.one_in(4)) return;
  for (const char* name : {"exchange", "exchange-2", "bank", "operator", "regulator"}) {
    if (!t.one_in(6)) t.signer(t.named({name}));
  }
}

void propose_members(Turn& t, proto::MemberChange& op) {
  members_sign(t);
  TestChain& chain = t.world.chain;
  const proto::Configuration now = chain.ledger().members()->now;
  const proto::Member& node = now.members(static_cast<int>(t.world.draw.below(now.members_size())));
  const auto add = [&](proto::MemberRole role, const std::string& owner) {
    *op.add_add() = chain.member(t.world.serial(), role, chain.name_of(owner));
  };
  if (t.cheats()) {
    const auto role = t.one_of({proto::MEMBER_ROLE_LEARNER, proto::MEMBER_ROLE_VOTER});
    for (int count = t.one_of({1, 3, 30}); count > 0; --count) add(role, t.attempt.signers.front());
  } else if (t.one_in(2)) {
    add(proto::MEMBER_ROLE_LEARNER, node.oid());
    t.honest_if(now.members_size() < 6);
  } else {
    op.add_remove(node.node_id());
    if (node.role() == proto::MEMBER_ROLE_VOTER && !t.cheats())
      add(node.role(), t.one_in(2) ? node.oid() : t.named({"operator"}));
  }
}

// A proposal is approved later only if an honest member has approved it already.
template <class State, class Operation>
void support(Turn& t, Operation& op) {
  voter_signs(t);
  op.set_decision(t.id);
  const auto state =
      t.read<State>(std::is_same_v<State, proto::DecisionState> ? "decision" : "resolution", t.id);
  t.honest_if(std::ranges::any_of(state.agreed(), [&](const auto& oid) { return !t.world.colludes(oid); }));
}

void veto_proposal(Turn& t, proto::GovernVeto& op) {
  const std::string regulator = t.signer(t.regulator());
  op.set_decision(t.id);
  const auto resolution = t.read<proto::ResolutionState>("resolution", t.id);
  t.honest_if(resolution.proposal().release().oid() != regulator &&
              resolution.proposal().standing().oid() != regulator);
  t.honest_if(t.world.colludes(t.read<proto::DecisionState>("decision", t.id).proposed_by()) ||
              t.world.colludes(resolution.proposed_by()));
}

void propose_rules(Turn& t, proto::RulesInForce& op) {
  members_sign(t);
  op = t.world.chain.signed_rules({}, t.world.chain.ledger().rules().number() + 1U);
  op.set_from_ms(op.from_ms() + t.read<proto::Parameters>(config_key("parameters")).activation_lead_ms());
}

void propose_admit(Turn& t, proto::GenesisOrganisation& op) {
  members_sign(t);
  const auto [name, kind] = t.one_of({std::pair("bank-2", proto::ORG_KIND_BANK),
                                      std::pair("regulator-2", proto::ORG_KIND_REGULATOR),
                                      std::pair("operator", proto::ORG_KIND_NODE_OPERATOR)});
  op = t.world.chain.organisation_entry(name, t.named({name}), {kind}, "");
  if (kind == proto::ORG_KIND_REGULATOR) op.mutable_profile()->set_region("35");
}

void propose_standing(Turn& t, proto::StandingChange& op) {
  members_sign(t);
  op.set_oid(t.anybody());
  t.honest_if(t.world.colludes(op.oid()));
  const auto state = t.read<proto::OrgState>(org_key(op.oid()));
  *op.mutable_before()->mutable_kinds() = state.kinds();
  op.mutable_before()->set_region(state.profile().region());
  op.mutable_before()->set_registrar_code(state.registrar_code());
  *op.mutable_after() = op.before();
  op.mutable_after()->set_region(t.one_of({"35", "44"}));
}

void propose_release(Turn& t, proto::Release& op) {
  members_sign(t);
  op.set_oid(t.anybody());
  const std::string name = t.world.chain.name_of(op.oid());
  t.honest_if(t.world.colludes(op.oid()) || name.starts_with("bank"));
  if (name.starts_with("exchange")) op.set_successor(t.named({"exchange", "exchange-2"}));
  if (name.starts_with("registrar")) op.set_successor(t.named({"registrar"}));
}

void propose_bank(Turn& t, proto::BankChange& op) {
  members_sign(t);
  op.set_exchange(t.exchange());
  op.set_currency(t.currency());
  op.set_before(t.bank_of(op.exchange()));
  op.set_after(t.named({"bank", "bank-2"}));
}

void propose_calendar(Turn& t, proto::CalendarChange& op) {
  members_sign(t);
  const DayNumber day = day_of(t.in_days(t.world.draw.between(1, 20)));
  op.set_year(static_cast<std::uint32_t>(civil_date(day).year));
  op.mutable_after()->add_holidays(format_date(day));
}

void propose_parameter(Turn& t, proto::ParameterChange& op) {
  members_sign(t);
  if (const auto terms = t.world.chain.read<proto::Terms>(config_key("terms")); terms && t.one_in(2)) {
    op.set_parameter(
        t.one_of({"compliance_required", "operation_required", "risk_required", "risk_required"}));
    const auto* field = proto::Terms::descriptor()->FindFieldByName(op.parameter());
    op.set_before(proto::Terms::GetReflection()->GetBool(*terms, field) ? 1 : 0);
    op.set_after(1 - op.before());
    return;
  }
  op.set_parameter("notice_working_days");
  op.set_before(t.read<proto::Parameters>(config_key("parameters")).notice_working_days());
  op.set_after(t.one_of({0, 5}));
}

void propose_currency(Turn& t, proto::CurrencyAddition& op) {
  members_sign(t);
  op.set_code(t.one_of({"QQA", "QQB"}));
}

void propose_region(Turn& t, proto::RegionAddition& op) {
  members_sign(t);
  op.set_code(t.one_of({"3501", "4401"}));
  op.set_within(t.one_of({"35", "44"}));
}

void propose_stop(Turn& t, proto::StopChange& op) {
  members_sign(t);
  // Just before silence would accept a delivery.
  const auto contract = t.read<proto::ContractState>("contract", t.world.pick("contract"));
  if (!contract.milestones().empty()) t.world.wait_until(contract.milestones(0).accept_until_s() - 60);
  const RecordType& type = *record_operations().at(t.world.draw.of(all_moves()).name).type;
  op.set_type(type.number);
  op.set_until_ms(ledger_ms(t.in_days(1)));
  t.honest_if(type.name != "REG_ORDER" && type.name != "KEY" && type.name != "ORG");
}

}  // namespace

Moves governance_moves() {
  return {
      {"GOVERN 1 propose members", "", 3, propose_members},
      {"GOVERN 1 vote", "decision", 1, support<proto::DecisionState, proto::GovernVote>},
      {"GOVERN 1 veto", "decision", 2, veto_proposal},
      {"GOVERN 1 enact", "decision", 2, support<proto::DecisionState, proto::GovernEnact>},
      {"GOVERN 2 propose rules", "", 0, propose_rules},
      {"GOVERN 2 propose admit", "", 2, propose_admit},
      {"GOVERN 2 propose standing", "", 1, propose_standing},
      {"GOVERN 2 propose release", "", 2, propose_release},
      {"GOVERN 2 propose bank", "", 2, propose_bank},
      {"GOVERN 2 propose calendar", "", 1, propose_calendar},
      {"GOVERN 2 propose parameter", "", 1, propose_parameter},
      {"GOVERN 2 propose currency", "", 1, propose_currency},
      {"GOVERN 2 propose region", "", 1, propose_region},
      {"GOVERN 2 propose stop", "", 2, propose_stop},
      {"GOVERN 2 vote", "resolution", 2, support<proto::ResolutionState, proto::GovernVote>},
      {"GOVERN 2 veto", "resolution", 3, veto_proposal},
      {"GOVERN 2 enact", "resolution", 2, support<proto::ResolutionState, proto::GovernEnact>},
  };
}

}  // namespace circula::ledger::testing
