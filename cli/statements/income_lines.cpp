#include "cli/statements/income_lines.h"

#include <boost/json.hpp>
#include <limits>

#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"
#include "ledger/proof/statement.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

// The lines of one entry, each with what made it.
void add_lines(const ledger::StatementEntry<ledger::proto::IncomeBooked>& entry,
               const ledger::ObjectKindOf& kind_of, boost::json::array& lines) {
  const api::Response<api::IncomeBooked> booked(
      ledger::json_view(entry.booked, {.with_defaults = true, .kinds = {}, .kind_of = &kind_of}));
  for (const auto& line : booked.lines()) {
    lines.push_back(
        boost::json::object{{"entry", std::to_string(entry.log_index)},
                            {"seq", std::to_string(entry.seq)},
                            {"posted", ledger::format_time_ms(entry.time_ms)},
                            {"cause", booked.cause().text},
                            {"settle", booked.event()},
                            {"contract", booked.contract()},
                            {"payer", booked.payer()},
                            {"event_time", booked.event_time()},
                            {"late", booked.late()},
                            {"path", line.path()},
                            {"line", line.line()},
                            {"product", line.product()},
                            {"agreement", line.agreement() + "@" + std::to_string(line.version())},
                            {"step", line.step()},
                            {"kind", line.kind().text},
                            {"for", line.for_party()},
                            {"went", line.went().text},
                            {"amount_minor", text_at(line, "amount_minor")}});
  }
}

}  // namespace

Result<boost::json::array> income_lines(std::span<const ledger::StatementRow> rows,
                                        const ledger::ObjectKindOf& kind_of) {
  CIRCULA_TRY(auto made, ledger::make_income_statement(rows, 0, std::numeric_limits<std::uint64_t>::max()));
  boost::json::array lines;
  for (const auto& entry : made.entries) add_lines(entry, kind_of, lines);
  return lines;
}

}  // namespace circula::cli
