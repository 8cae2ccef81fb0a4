#include "cli/statements/income_lines.h"

#include <boost/json.hpp>
#include <limits>

#include "client/nodes/node_client.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"
#include "ledger/proof/statement.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

// The lines of one entry, each with what made it.
void add_lines(const ledger::StatementEntry<ledger::proto::IncomeBooked>& entry,
               const ledger::ObjectKindOf& kind_of, boost::json::array& lines) {
  const boost::json::object booked =
      ledger::json_view(entry.booked, {.with_defaults = true, .kinds = {}, .kind_of = &kind_of});
  for (const boost::json::value& item : array_at(booked, "lines")) {
    const boost::json::object& line = item.get_object();
    lines.push_back(
        boost::json::object{{"entry", std::to_string(entry.log_index)},
                            {"seq", std::to_string(entry.seq)},
                            {"posted", ledger::format_time_ms(entry.time_ms)},
                            {"cause", text_at(booked, "cause")},
                            {"settle", text_at(booked, "event")},
                            {"contract", text_at(booked, "contract")},
                            {"payer", text_at(booked, "payer")},
                            {"event_time", text_at(booked, "event_time")},
                            {"late", flag_at(booked, "late")},
                            {"path", text_at(line, "path")},
                            {"line", number_at(line, "line")},
                            {"product", text_at(line, "product")},
                            {"agreement", text_at(line, "agreement") + "@" + text_at(line, "version")},
                            {"step", number_at(line, "step")},
                            {"kind", text_at(line, "kind")},
                            {"for", text_at(line, "for_party")},
                            {"went", text_at(line, "went")},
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
