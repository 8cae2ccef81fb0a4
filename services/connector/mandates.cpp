#include "services/connector/mandates.h"

#include "client/nodes/subjects.h"
#include "ledger/controls/mandate.h"

namespace circula::cli::connector {

Result<Mandates> delivery_mandates(NodeClient& client, const std::string& seller, const std::string& agent) {
  CIRCULA_TRY(auto listed, list_subjects<ledger::proto::MandateState>(
                               client, "/v1/related?kind=mandate&open=1&limit=1000&to=org/" +
                                           (seller.empty() ? agent : seller)));
  Mandates mandates;
  for (auto& [id, mandate, view] : listed) {
    const ledger::proto::MandateTerms& terms = mandate.terms();
    if ((seller.empty() || terms.principal() == seller) && (agent.empty() || terms.agent() == agent) &&
        std::ranges::count(terms.record_types(), ledger::proto::MANDATE_TYPE_DELIVERY) != 0)
      mandates.emplace(id, std::move(mandate));
  }
  return mandates;
}

Result<std::string> mandate_for(const Mandates& mandates, const Deal& deal, ledger::Seconds now_s) {
  const ledger::proto::ContractState& contract = deal.contract;
  for (const auto& [id, mandate] : mandates) {
    const ledger::proto::MandateTerms& terms = mandate.terms();
    if (ledger::is_mandate_in_force(mandate, now_s) &&
        (terms.products().empty() || std::ranges::count(terms.products(), contract.product()) != 0) &&
        (contract.total_minor() == 0 ||
         (terms.currency() == contract.currency() && contract.total_minor() <= terms.deal_limit_minor())))
      return id;
  }
  return error(Code::E_DELEGATION,
               UserMessage("no mandate from {} covers this delivery; the seller must grant one "
                           "with `circula draft delegate grant`, or deliver by hand",
                           deal.provider));
}

}  // namespace circula::cli::connector
