#include "node/api/agent_access.h"

#include <algorithm>

#include "ledger/controls/mandate.h"
#include "node/api/access.h"

namespace circula::node::api {

bool is_agent_in_deal(const Backend& backend, const std::string& oid, const ledger::SubjectKey& key) {
  namespace proto = ledger::proto;
  const ledger::Audience audience = ledger::row_of(ledger::kind_of(key)).audience;
  if (audience != ledger::Audience::kSides && audience != ledger::Audience::kOrderParties) return false;
  const std::string deal = key.substr(key.find('/') + 1, 2 * ledger::ShortId::kSize);
  const auto state = read<proto::AgentState>(backend, ledger::agent_key(deal));
  return state && std::ranges::any_of(state->agents(), [&](const proto::DealAgent& one) {
           if (one.agent() != oid) return false;
           const auto mandate =
               read<proto::MandateState>(backend, ledger::mandate_key(ledger::short_id(one.mandate())));
           const auto now_s = static_cast<std::int64_t>(backend.status().ledger_time_ms / 1000);
           return mandate && ledger::is_mandate_in_force(*mandate, now_s);
         });
}

}  // namespace circula::node::api
