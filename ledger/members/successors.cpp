#include "ledger/members/successors.h"

#include "ledger/state/registry.h"

namespace circula::ledger {

std::string successor_of(const proto::Successors& successors, std::string oid, proto::OrgKind duty) {
  // In the order of the decisions: whoever takes over can only hand on later.
  for (const proto::Successor& one : successors.successors()) {
    if (one.duty() == duty && one.oid() == oid) oid = one.successor();
  }
  return oid;
}

std::string successor_of(Execution& execution, const std::string& oid, proto::OrgKind duty) {
  if (!execution.rules().has(Feature::kResolutions) || oid.empty()) return oid;
  const auto successors = execution.read<proto::Successors>(config_key("successors"));
  return successors ? successor_of(*successors, oid, duty) : oid;
}

std::string exchange_in_charge(Execution& execution, const std::string& exchange) {
  return successor_of(execution, exchange, proto::ORG_KIND_EXCHANGE);
}

std::string exchange_of_deal(Execution& execution, const std::string& exchange, const std::string& seller,
                             const std::string& buyer) {
  std::string now = exchange_in_charge(execution, exchange);
  return now == seller || now == buyer ? exchange : now;
}

}  // namespace circula::ledger
