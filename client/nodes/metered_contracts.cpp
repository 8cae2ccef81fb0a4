#include "client/nodes/metered_contracts.h"

#include <fmt/core.h>
#include <boost/json.hpp>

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

std::optional<MeteredContract> metered_in(const boost::json::object& subject, ledger::Period month) {
  const boost::json::object& fields = object_at(subject, "fields");
  std::uint32_t n = 0;
  for (const boost::json::value& item : array_at(fields, "milestones")) {
    const boost::json::object& milestone = object_in(item);
    ++n;
    if (text_at(milestone, "trigger") == "usage" && month.contains(signed_at(milestone, "due_s")))
      return MeteredContract{text_at(subject, "id"),       n,
                             text_at(milestone, "status"), text_at(fields, "seller"),
                             text_at(fields, "buyer"),     signed_at(fields, "signed_at_s"),
                             text_at(fields, "product")};
  }
  return std::nullopt;
}

Result<std::vector<MeteredContract>> own_metered_contracts(NodeClient& client, const std::string& own,
                                                           ledger::Period month) {
  std::vector<MeteredContract> contracts;
  for (std::string next = "/v1/related?kind=contract&limit=1000&to=org/" + own; !next.empty();) {
    CIRCULA_TRY(const auto page, client.get(next));
    for (const boost::json::value& subject : array_at(page, "subjects")) {
      const auto contract = metered_in(object_in(subject), month);
      if (contract && (contract->seller == own || contract->buyer == own)) contracts.push_back(*contract);
    }
    next = text_at(page, "next");
  }
  return contracts;
}

}  // namespace circula::cli
