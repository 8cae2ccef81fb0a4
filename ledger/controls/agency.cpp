#include "ledger/controls/agency.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/controls/mandate.h"
#include "ledger/controls/mandated_deal.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/values/amount_text.h"

namespace circula::ledger {
namespace {

// The counterparty can read these errors, so they never quote a limit.
Error beyond_mandate(const proto::MandateTerms& terms, const UserMessage& reason) {
  return error(Code::E_DELEGATION,
               UserMessage("{}; {} must sign for itself or grant another mandate", reason, terms.principal()),
               "delegation");
}

Result<proto::MandateState> authors_mandate(Execution& execution, const proto::Record& record) {
  const Signer& author = execution.signers().at(0);
  auto mandate = execution.find_object<proto::MandateState>(record.delegation(), {});
  if (!mandate || mandate->terms().agent() != author.oid ||
      mandate->terms().principal() != record.on_behalf())
    return error(Code::E_DELEGATION, "the delegation does not exist", "delegation");
  execution.note_signed(author.oid, usage(author.usage));
  CIRCULA_TRY(active_organisation(execution, author.oid, "author"));
  const proto::MandateTerms& terms = mandate->terms();
  if (!is_mandate_in_force(*mandate, execution.time_s()))
    return beyond_mandate(terms, "the mandate has expired or was revoked");
  if (record.version() != 1 || std::ranges::count(terms.record_types(), record.type(), mandated_record) == 0)
    return beyond_mandate(terms, "the mandate does not cover this record type");
  return mandate;
}

// The other side of the deal. Empty if the principal is on neither side.
std::set<std::string> counterparties_of(Execution& execution, const MandatedDeal& deal,
                                        const std::string& principal) {
  const proto::RightState holders =
      right_table(execution, short_id(deal.product), proto::RIGHT_KIND_OPERATION);
  if (principal != deal.buyer) {
    const bool sells = deal.seller.empty() ? held_ppm(holders, principal) > 0 : principal == deal.seller;
    return sells ? std::set{deal.buyer} : std::set<std::string>();
  }
  std::set<std::string> sellers;
  if (!deal.seller.empty()) sellers.insert(deal.seller);
  for (const proto::Holder& holder : holders.holders()) sellers.insert(holder.oid());
  return sellers;
}

proto::AgentState agents_of_deal(Execution& execution, const ShortId& deal) {
  return execution.read<proto::AgentState>(agent_key(deal)).value_or(proto::AgentState());
}

Result<void> check_no_conflict(Execution& execution, const MandatedDeal& deal,
                               const proto::MandateTerms& terms, const std::set<std::string>& counterparties,
                               std::uint32_t record_type) {
  for (const std::string& oid : counterparties) {
    if (oid != terms.principal() && are_affiliated(execution, terms.agent(), oid))
      return beyond_mandate(terms, "the agent is not independent of the other side");
  }
  const auto agent = execution.must_read<proto::OrgState>(org_key(terms.agent()));
  // An exchange that starts alone is its own arbitrator. A delivery fixes no terms, and the buyer can reject it.
  const bool is_host = execution.rules().has(Feature::kArbitratingHosts) &&
                       record_type == mandated_record(proto::MANDATE_TYPE_DELIVERY) &&
                       terms.principal() == deal.seller && has_kind(agent, proto::ORG_KIND_EXCHANGE);
  // A purchase order has no forum yet, so any arbitrator could later rule on it.
  if (!is_host && (has_kind(agent, proto::ORG_KIND_ARBITRATOR) ||
                   (!deal.forum.empty() && are_affiliated(execution, terms.agent(), deal.forum))))
    return beyond_mandate(terms, "the agent is an arbitrator, or is related to the contract's forum");
  if (!deal.approver.empty() && are_affiliated(execution, terms.agent(), deal.approver))
    return beyond_mandate(terms, "the agent is related to the exchange, which represents the other payees");
  proto::AgentState earlier = agents_of_deal(execution, deal.id);
  if (!deal.order.empty()) earlier.MergeFrom(agents_of_deal(execution, short_id(deal.order)));
  for (const proto::DealAgent& other : earlier.agents()) {
    if (other.principal() != terms.principal() && are_affiliated(execution, terms.agent(), other.agent()))
      return beyond_mandate(terms, "the agent or a related organisation already acts for the other side");
  }
  return {};
}

Result<void> check_mandate_limits(const proto::MandateState& mandate, const MandatedDeal& deal) {
  const proto::MandateTerms& terms = mandate.terms();
  if (!terms.products().empty() && std::ranges::count(terms.products(), deal.product) == 0)
    return beyond_mandate(terms, "the mandate does not cover this product");
  if (deal.total_minor != 0 && deal.currency != terms.currency())
    return beyond_mandate(terms, "the mandate does not cover this currency");
  if (deal.total_minor > terms.deal_limit_minor())
    return beyond_mandate(terms, "the total exceeds the mandate's limit per deal");
  if (deal.charge_minor > terms.total_limit_minor() - mandate.used_minor())
    return beyond_mandate(terms, UserMessage("{} exceeds the mandate's remaining limit",
                                             amount_text(deal.charge_minor, deal.currency)));
  return {};
}

Result<MandatedDeal> deal_within_mandate(Execution& execution, const proto::Record& record,
                                         const proto::MandateState& mandate) {
  const proto::MandateTerms& terms = mandate.terms();
  MandatedDeal deal = mandated_deal(execution, record).value_or(MandatedDeal());
  const auto product = find_registered(execution, deal.product, {});
  const auto others =
      product ? counterparties_of(execution, deal, terms.principal()) : std::set<std::string>();
  if (others.empty())
    return error(
        Code::E_DELEGATION,
        UserMessage("the record refers to no open deal in which {} buys or sells", terms.principal()),
        "delegation");
  if (product->grade() >= kGradeImportant)
    return error(Code::E_DELEGATION,
                 UserMessage("no mandate covers important data; {} must sign for itself", terms.principal()),
                 "delegation");
  CIRCULA_TRY(check_mandate_limits(mandate, deal));
  CIRCULA_TRY(check_no_conflict(execution, deal, terms, others, record.type()));
  return deal;
}

}  // namespace

Result<Agency> begin_agency(Execution& execution, const proto::Record& record) {
  if (!execution.rules().has(Feature::kMandates))
    return error(Code::E_DELEGATION, "the delegation does not exist", "delegation");
  CIRCULA_TRY(const auto mandate, authors_mandate(execution, record));
  CIRCULA_TRY(const auto deal, deal_within_mandate(execution, record, mandate));
  Agency agency;
  agency.party.set_principal(record.on_behalf());
  agency.party.set_agent(mandate.terms().agent());
  agency.party.set_mandate(record.delegation());
  agency.deal = deal.id;
  agency.use.set_record_type(record.type());
  const bool is_order = record.type() == mandated_record(proto::MANDATE_TYPE_ORDER);
  agency.use.set_subject(is_order ? order_key(deal.id) : contract_key(deal.id));
  agency.use.set_currency(mandate.terms().currency());
  agency.use.set_amount_minor(deal.charge_minor);

  std::vector<Signer> signers = execution.signers();
  signers.at(0).oid = record.on_behalf();
  execution.set_signers(std::move(signers));
  return agency;
}

void charge_mandate(Execution& execution, const Agency& agency) {
  const SubjectKey key = mandate_key(short_id(agency.party.mandate()));
  auto mandate = execution.must_read<proto::MandateState>(key);
  mandate.set_used_minor(mandate.used_minor() + agency.use.amount_minor());
  execution.change(key, kEffectMandateUsed, agency.use, mandate);

  proto::AgentState state = agents_of_deal(execution, agency.deal);
  auto& agents = *state.mutable_agents();
  const auto own = std::ranges::find(agents, agency.party.principal(), &proto::DealAgent::principal);
  if (own != agents.end() && own->mandate() == agency.party.mandate()) return;
  (own != agents.end() ? *own : *agents.Add()) = agency.party;
  execution.change(agent_key(agency.deal), kEffectAgentNamed, state, state);
}

}  // namespace circula::ledger
