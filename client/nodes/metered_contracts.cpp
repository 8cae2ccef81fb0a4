#include "client/nodes/metered_contracts.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/nodes/subjects.h"
#include "crypto/try.h"
#include "ledger/trade/monthly.h"
#include "node/runtime/clock.h"

namespace circula::cli {

std::string MeteredContract::path(std::string_view kind) const {
  return fmt::format("{}/{}/{}", kind, id, milestone);
}

Result<ledger::Seconds> billing_time(Names& names) {
  CIRCULA_TRY(const auto clock, names.client().get("/v1/clock"));
  const std::uint64_t now_ms =
      text_at(clock, "clock") == "scripted" ? number_at(clock, "ledger_time_ms") : node::wall_ms();
  return static_cast<ledger::Seconds>(now_ms / 1000);
}

Result<ledger::Period> billing_month(Names& names, const std::string& text) {
  if (text == "this" || text == "last") {
    CIRCULA_TRY(const auto now, billing_time(names));
    const ledger::Period current = ledger::month_around(now);
    return text == "this" ? current : ledger::month_around(current.from - 1);
  }
  const auto period = ledger::parse_period(text);
  if (period && *period == ledger::month_around(period->from)) return *period;
  return error(Code::E_USAGE,
               UserMessage("--month must be this, last or a month such as 2026-03, not \"{}\"", text));
}

Result<std::optional<MeteredContract>> metered_in(const boost::json::object& subject, ledger::Period month) {
  CIRCULA_TRY(const auto contract, decode_subject<ledger::proto::ContractState>(subject, Amounts::kUnused));
  for (std::uint32_t n = 0; const ledger::proto::MilestoneState& milestone : contract.milestones()) {
    ++n;
    if (ledger::is_metered(milestone) && month.contains(milestone.due_s()))
      return std::optional(MeteredContract{text_at(subject, "id"), n, milestone.status(), contract.seller(),
                                           contract.buyer(), contract.signed_at_s(), sold_title(subject)});
  }
  return std::optional<MeteredContract>();
}

Result<std::vector<MeteredContract>> own_metered_contracts(NodeClient& client, const std::string& own,
                                                           ledger::Period month) {
  std::vector<MeteredContract> contracts;
  for (std::string next = "/v1/related?kind=contract&limit=1000&to=org/" + own; !next.empty();) {
    CIRCULA_TRY(const auto page, client.get(next));
    for (const boost::json::value& subject : array_at(page, "subjects")) {
      CIRCULA_TRY(const auto contract, metered_in(object_in(subject), month));
      if (contract && (contract->seller == own || contract->buyer == own)) contracts.push_back(*contract);
    }
    next = text_at(page, "next");
  }
  return contracts;
}

}  // namespace circula::cli
