#include "services/portal/bank_lines.h"

#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/members/identity.pb.h"
#include "node/runtime/text_form.h"
#include "services/portal/uploads.h"

namespace circula::cli::portal {
namespace {

constexpr std::size_t kRequestLinesMax = 200, kLinesBodyBytesMax = 512 << 10, kLinesBodyValuesMax = 4'000;
constexpr std::int64_t kBankLinesMax = 200'000, kListedLinesMax = 500;
constexpr std::int64_t kReturnedShownMs = 31 * kDayMs, kClosedKeptMs = 400 * kDayMs;
constexpr const char* kLineFields[] = {"reference", "currency", "amount", "date",
                                       "payer",     "member",   "match",  "status"};

Result<void> require_bank_clerk(const Call& call) {
  CIRCULA_TRY(const auto organisation, call.read<ledger::proto::OrgState>("org/" + call.caller.oid));
  if (call.caller.usage == "finance" &&
      std::ranges::contains(organisation.kinds(), ledger::proto::ORG_KIND_BANK))
    return {};
  return error(Code::E_ROLE, "statement lines require a finance key of the settlement bank");
}

void add_bank_lines(boost::json::array& lines, SQLite::Statement row) {
  while (row.executeStep()) {
    boost::json::object& line = lines.emplace_back(boost::json::object()).get_object();
    for (const char* field : kLineFields) line[field] = text_in(row, field);
  }
}

// An absent list is empty.
Result<boost::json::array> bounded_list(const boost::json::object& body, std::string_view name) {
  const boost::json::value* list = member_of(body, name);
  if (list == nullptr) return boost::json::array();
  if (list->is_array() && list->get_array().size() <= kRequestLinesMax) return list->get_array();
  return error(Code::E_REQUEST, UserMessage("{} must be a list of at most {} items", name, kRequestLinesMax),
               std::string(name));
}

Answer get_bank_lines(const Call& call) {
  CIRCULA_TRY(require_bank_clerk(call));
  return call.site.store.read([&](Sql& sql) -> Answer {
    boost::json::array lines;
    add_bank_lines(
        lines, sql.query("SELECT * FROM bank_lines WHERE bank = ? AND status = 'open' ORDER BY date LIMIT ?",
                         call.caller.oid, kListedLinesMax + 1));
    const bool has_more = std::ssize(lines) > kListedLinesMax;
    if (has_more) lines.pop_back();
    add_bank_lines(
        lines, sql.query("SELECT * FROM bank_lines WHERE bank = ? AND status = 'returned' AND saved_ms > ? "
                         "ORDER BY saved_ms DESC LIMIT ?",
                         call.caller.oid, now_ms() - kReturnedShownMs, kListedLinesMax));
    return json_response({{"lines", std::move(lines)}, {"has_more", has_more}});
  });
}

Answer find_bank_lines(const Call& call) {
  CIRCULA_TRY(require_bank_clerk(call));
  CIRCULA_TRY(const auto body, call.body({"digests", "payers"}, kLinesBodyBytesMax, kLinesBodyValuesMax));
  CIRCULA_TRY(const auto digests, bounded_list(body, "digests"));
  CIRCULA_TRY(const auto payers, bounded_list(body, "payers"));
  return call.site.store.read([&](Sql& sql) -> Answer {
    boost::json::array lines, choices;
    add_bank_lines(
        lines,
        sql.query("SELECT * FROM bank_lines WHERE bank = ? AND digest IN (SELECT value FROM json_each(?))",
                  call.caller.oid, boost::json::serialize(digests)));
    add_bank_lines(
        choices,
        sql.query("SELECT *, max(saved_ms) FROM bank_lines WHERE bank = ? AND match IN ('chosen', 'once') "
                  "AND payer IN (SELECT value FROM json_each(?)) GROUP BY payer",
                  call.caller.oid, boost::json::serialize(payers)));
    return json_response({{"lines", std::move(lines)}, {"choices", std::move(choices)}});
  });
}

Result<void> store_bank_line(Sql& sql, const std::string& bank, const boost::json::value& given) {
  CIRCULA_TRY(
      const auto line,
      object_with(&given, {"reference", "currency", "amount", "date", "payer", "member", "match", "status"},
                  "lines"));
  CIRCULA_TRY(const auto reference, text_of(line, "reference", 300));
  CIRCULA_TRY(const auto currency, text_of(line, "currency", 3));
  CIRCULA_TRY(const auto amount, text_of(line, "amount", 24));
  CIRCULA_TRY(const auto date, text_of(line, "date", 10, Text::kOptional));
  CIRCULA_TRY(const auto payer, text_of(line, "payer", 1'000, Text::kOptional));
  CIRCULA_TRY(const auto member, text_of(line, "member", 64, Text::kOptional));
  CIRCULA_TRY(const auto match,
              choice_of(line, "match", {"none", "code", "name", "payout", "chosen", "once", "remembered"}));
  CIRCULA_TRY(const auto status, choice_of(line, "status", {"open", "returned", "closed"}));
  const std::string digest = crypto::to_hex(crypto::sha256(node::one_form(reference)).view());
  // Closing a line must not make its choice the payer's latest.
  const int changed = sql.run(
      "INSERT INTO bank_lines VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11) ON CONFLICT DO UPDATE "
      "SET payer = ?7, "
      "member = ?8, match = ?9, status = ?10, saved_ms = iif(?10 = 'closed', saved_ms, ?11) "
      "WHERE status != 'returned' OR ?9 = 'none'",
      bank, digest, currency, amount, date, reference, payer, member, match, status, now_ms());
  if (changed != 0) return {};
  return error(Code::E_STATE,
               UserMessage("the transfer {} was returned to its payer; check the rows again", reference));
}

Answer post_bank_lines(const Call& call) {
  CIRCULA_TRY(require_bank_clerk(call));
  CIRCULA_TRY(const auto body, call.body({"lines"}, kLinesBodyBytesMax, kLinesBodyValuesMax));
  CIRCULA_TRY(const auto lines, bounded_list(body, "lines"));
  CIRCULA_TRY(check_space(call.site, call.request.body.size()));
  const std::string& bank = call.caller.oid;
  return call.site.store.write([&](Sql& sql) -> Answer {
    sql.run(
        "DELETE FROM bank_lines WHERE bank = ? AND status = 'closed' AND saved_ms < ? AND match NOT IN "
        "('chosen', 'once')",
        bank, now_ms() - kClosedKeptMs);
    for (const boost::json::value& line : lines) {
      CIRCULA_TRY(store_bank_line(sql, bank, line));
    }
    if (sql.number("SELECT count(*) FROM bank_lines WHERE bank = ?", bank) <= kBankLinesMax)
      return no_content();
    return error(
        Code::E_LIMIT,
        UserMessage(
            "a bank can store at most {} statement lines; import further statements on the command line",
            kBankLinesMax));
  });
}

}  // namespace

std::vector<PortalRoute> bank_line_routes() {
  return {{node::Method::get, "/v1/bank-lines", Need::kWriter, &get_bank_lines},
          {node::Method::post, "/v1/bank-lines", Need::kWriter, &post_bank_lines},
          {node::Method::post, "/v1/bank-lines/search", Need::kWriter, &find_bank_lines}};
}

}  // namespace circula::cli::portal
