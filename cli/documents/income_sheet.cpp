// What an organisation earned.
#include <map>

#include "cli/display/known_names.h"
#include "cli/display/subject_words.h"
#include "cli/documents/sheet.h"
#include "client/text/amount.h"
#include "client/text/document_text.h"
#include "crypto/try.h"
#include "ledger/format/json_field.h"
#include "ledger/proof/statement.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

namespace json = boost::json;
namespace proto = ledger::proto;

// Sums by where the money went, and by why, each in the order of the ledger's own lists.
class Places {
 public:
  void add(const proto::IncomeBooked& booked, const proto::IncomeLine& line) {
    sums_minor_[line.went()][booked.cause()] += line.amount_minor();
  }
  [[nodiscard]] json::array values(Language language, std::string_view currency) const {
    json::array places;
    // Money that came stands first, and reports, behind which no money stands, last.
    for (const proto::MoneyPlace went :
         {proto::MONEY_PLACE_ACCOUNT, proto::MONEY_PLACE_SUSPENSE, proto::MONEY_PLACE_REPORTED}) {
      const auto found = sums_minor_.find(went);
      if (found == sums_minor_.end()) continue;
      std::int64_t all_minor = 0;
      json::array causes;
      for (const auto& [cause, sum_minor] : found->second) {
        all_minor += sum_minor;
        causes.push_back(json::object{
            {"cause", word(language, "causes", enum_name(cause, proto::IncomeCause_descriptor()))},
            {"amount", amount_text(sum_minor, currency)}});
      }
      places.push_back(
          json::object{{"place", word(language, "places", enum_name(went, proto::MoneyPlace_descriptor()))},
                       {"amount", amount_text(all_minor, currency)},
                       {"causes", std::move(causes)}});
    }
    return places;
  }

 private:
  std::map<int, std::map<int, std::int64_t>> sums_minor_;
};

json::object line_values(const ledger::StatementEntry<proto::IncomeBooked>& entry,
                         const proto::IncomeLine& line, std::string_view currency, const KnownNames& names,
                         Language language) {
  const proto::IncomeBooked& booked = entry.booked;
  const bool is_given = line.kind() == proto::INCOME_KIND_TOP_UP && line.amount_minor() < 0;
  const std::string kind = is_given ? "given" : enum_name(line.kind(), proto::IncomeKind_descriptor());
  json::object values{{"date", ledger::format_time(booked.event_time_s()).substr(0, 10)},
                      {"late", booked.late()},
                      {"refund", booked.cause() == proto::INCOME_CAUSE_REFUND},
                      {"what", word(language, "kinds", kind)},
                      {"entry", std::to_string(entry.log_index)},
                      {"amount", figure(line.amount_minor(), currency)}};
  const std::string& party = booked.payer().empty() ? line.for_party() : booked.payer();
  if (!party.empty()) values["party"] = named(party, names);
  if (line.product().size() == ledger::ObjectId::kSize)
    values["product"] =
        named(ledger::object_text(ledger::ObjectKind::kProduct, ledger::short_id(line.product())), names);
  return values;
}

}  // namespace

Result<json::object> income_values(const ledger::BundleVerdict& verdict, const Beside& beside) {
  const ledger::Bundle& bundle = *verdict.bundle;
  const KnownNames& names = beside.details.names;
  CIRCULA_TRY(const auto statement,
              ledger::make_income_statement(statement_rows(*verdict.facts), kInPeriod, kInPeriod + 1));
  const std::string currency = currency_in(bundle.subject);
  const std::string owner = bundle.subject.substr(7, bundle.subject.rfind('/') - 7);
  const std::int64_t total_minor = statement.closing_minor - statement.opening_minor;
  Places places;
  json::array lines;
  for (const auto& entry : statement.entries) {
    for (const proto::IncomeLine& line : entry.booked.lines()) {
      places.add(entry.booked, line);
      lines.push_back(line_values(entry, line, currency, names, beside.language));
    }
  }
  json::object values{{"owner", named(owner, names)},
                      {"currency", currency},
                      {"total", amount_text(total_minor, currency)},
                      {"sum", figure(total_minor, currency)},
                      {"opening", amount_text(statement.opening_minor, currency)},
                      {"closing", amount_text(statement.closing_minor, currency)},
                      {"open", !verdict.facts->settled},
                      {"count", std::to_string(lines.size())},
                      {"places", places.values(beside.language, currency)},
                      {"has_lines", !lines.empty()},
                      {"lines", std::move(lines)}};
  if (const auto* period = std::get_if<ledger::AskPeriod>(&bundle.question))
    values["period"] = period_values(period->from_ms, period->to_ms);
  return values;
}

}  // namespace circula::cli
