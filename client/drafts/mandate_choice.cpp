#include "client/drafts/mandate_choice.h"

#include <fmt/core.h>
#include <fmt/format.h>
#include <algorithm>
#include <boost/json.hpp>

#include "client/nodes/subjects.h"
#include "crypto/try.h"
#include "ledger/controls/mandate.h"

namespace circula::cli {
namespace {

Result<std::string> only_mandate(Names& names, const std::string& agent,
                                 const ledger::proto::Record& record) {
  CIRCULA_TRY(names.client().open_session());  // without a session, the list would just be empty
  CIRCULA_TRY(const auto listed,
              list_subjects<ledger::proto::MandateState>(
                  names.client(), "/v1/related?kind=mandate&open=1&to=org/" + record.on_behalf()));
  const auto now_s = static_cast<std::int64_t>(names.time_ms() / 1000);
  std::vector<std::string> ids;
  for (const auto& [id, mandate, view] : listed) {
    const ledger::proto::MandateTerms& terms = mandate.terms();
    if (terms.agent() == agent && ledger::is_mandate_in_force(mandate, now_s) &&
        std::ranges::count(terms.record_types(), record.type(), ledger::mandated_record) != 0)
      ids.push_back(id);
  }
  if (ids.size() == 1) return ids.front();
  const std::string principal = names.described(record.on_behalf());
  if (ids.empty())
    return error(Code::E_DELEGATION, UserMessage("you have no mandate from {} for this record type; it can "
                                                 "grant one with `circula draft delegate grant`",
                                                 principal));
  return error(Code::E_USAGE, UserMessage("you have several mandates from {}; choose one with --mandate: {}",
                                          principal, fmt::to_string(fmt::join(ids, ", "))));
}

}  // namespace

Result<void> set_principal(Names& names, const std::string& agent, const DraftingOptions& options,
                           ledger::proto::Record& record) {
  if (options.on_behalf.empty()) {
    if (options.mandate.empty()) return {};
    return error(Code::E_USAGE, "--mandate requires --on-behalf, which names the principal");
  }
  CIRCULA_TRY(const auto principal, names.oid(options.on_behalf));
  record.set_on_behalf(principal);
  if (principal == agent && options.mandate.empty()) return {};
  CIRCULA_TRY(const auto text, options.mandate.empty() ? only_mandate(names, agent, record)
                                                       : names.object(options.mandate, "mandate"));
  CIRCULA_TRY(const auto id, ledger::parse_object_id(ledger::ObjectKind::kMandate, text));
  record.set_delegation(std::string(id.text()));
  return {};
}

}  // namespace circula::cli
