#include "node/imports/payer.h"

#include <boost/algorithm/string/join.hpp>

#include "node/imports/cell_text.h"
#include "node/runtime/text_form.h"

namespace circula::node::imports {

Payer find_payer(const Row& row, const std::string& exchange) {
  constexpr std::size_t kPayerBytesMax = 1'000;
  const std::string name = shortened(row.raw_text("member_name"), kPayerBytesMax), form = one_form(name);
  if (form.empty()) return {"", Problem{"member", "missing", "", "", "", "no_payer"}};
  const auto state_of = [&](const std::string& oid) {
    return row.read<proto::OrgState>(ledger::org_key(oid)).value_or(proto::OrgState());
  };
  const auto doubt = [&](const std::string& cause, const std::vector<std::string>& codes) {
    return Payer{"", Problem{"member_name", "unknown_payer", name, boost::join(codes, ", "), "", cause}};
  };
  const std::vector<std::string> holders = row.listed(kNamedPrefix, form);
  if (holders.size() > 1) return doubt("shared_name", holders);
  if (holders.size() == 1) {
    const proto::OrgState state = state_of(holders.front());
    // Interest and clearing payments carry the name of a bank or an exchange.
    const bool moves_money = std::ranges::contains(state.kinds(), proto::ORG_KIND_BANK) ||
                             std::ranges::contains(state.kinds(), proto::ORG_KIND_EXCHANGE);
    if (!moves_money && one_form(state.profile().name()) == form &&
        state.status() != proto::ORG_STATUS_EXITED &&
        (state.admitted_by().empty() || state.admitted_by() == exchange))
      return {holders.front()};
  }
  std::vector<std::string> similar = holders.empty() ? row.listed(kSimilarPrefix, form) : holders;
  std::erase_if(similar,
                [&](const std::string& oid) { return state_of(oid).status() == proto::ORG_STATUS_EXITED; });
  return doubt(similar.empty() ? "" : "similar_payer", similar);
}

}  // namespace circula::node::imports
