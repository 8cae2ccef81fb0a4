#include "cli/reconcile/books.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/statements/proven_statement.h"
#include "client/proofs/proven_answer.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "crypto/try.h"

namespace circula::cli::bank {
namespace {

Result<void> add_bank_details(NodeClient& client, const std::string& subject, Day first,
                              std::vector<Posting>& postings) {
  auto rows =
      client.get_all("/v1/movements/" + subject + "?limit=1000&from=" + ledger::format_date(first), "rows");
  if (!rows && rows.error().code == Code::E_NO_ROUTE)
    return error(Code::E_NO_ROUTE,
                 "this node does not report value dates; choose a node of version 0.3.0 or later with --url");
  if (!rows) return rows.error();
  std::map<std::uint64_t, const boost::json::object*> by_entry;
  for (const boost::json::value& row : *rows) by_entry[number_at(object_in(row), "index")] = &object_in(row);
  for (Posting& posting : postings) {
    const auto row = by_entry.find(posting.entry);
    const auto day = ledger::parse_date(row == by_entry.end() ? "" : text_at(*row->second, "value_date"));
    if (!day)
      return error(Code::E_PROOF, UserMessage("the node returned no value date for entry {}", posting.entry));
    posting.day = *day;
    posting.reference = text_at(*row->second, "bank_reference");
    posting.is_correction = text_at(*row->second, "kind") == "correction";
  }
  return {};
}

}  // namespace

Result<ProvenAccount> read_account(const Books& books, const DayRange& period) {
  CIRCULA_TRY(auto policy, policy_if_named(books.shell));
  CIRCULA_TRY(auto now, ledger_time(books.client));
  // Up to today, because a deposit can be recorded or corrected long after its value date.
  const Day first = first_posting_day(period);
  const ledger::Period posted{ledger::start_of_day(first),
                              ledger::start_of_day(std::max(ledger::day_of(now), first) + 1)};
  const std::string owner = books.member.empty() ? "bank/" + books.exchange : "avail/" + books.member;
  const std::string subject = "account/" + owner + "@" + books.exchange + "/" + books.currency;
  CIRCULA_TRY(auto statement, proven_statement(books.client, subject, posted, policy ? &*policy : nullptr));
  ProvenAccount result{{statement.sheet.opening_minor, {}},
                       statement.proven.proof ? statement.proven.proof->by : UserMessage()};
  std::vector<Posting>& postings = result.account.postings;
  for (const SheetLine& line : statement.sheet.lines) {
    const Day day = ledger::day_of(static_cast<ledger::Seconds>(line.posted_ms / 1000));
    const std::string detail =
        line.party.empty() ? " " + line.reference : " " + books.names.described(line.party);
    postings.push_back({line.entry, line.reference, day, day, line.amount_minor, "", false,
                        word_from_english(output_language(), "money", line.what) + detail});
  }
  if (books.member.empty() && !postings.empty()) {
    CIRCULA_TRY(add_bank_details(books.client, subject, first, postings));
  }
  return result;
}

Result<std::map<std::string, std::int64_t>> read_member_balances(const Books& books,
                                                                 const std::optional<DayRange>& period) {
  CIRCULA_TRY(auto organisations, books.client.get_all("/v1/subjects?prefix=org/&limit=1000", "subjects"));
  const std::string query =
      "?limit=1&order=desc" + (period ? "&to=" + ledger::format_date(period->last + 1) : "");
  std::map<std::string, std::int64_t> balances;
  for (const boost::json::value& organisation : organisations) {
    const std::string oid = text_at(object_in(organisation), "id");
    auto history = books.client.get("/v1/history/account/avail/" + oid + "@" + books.exchange + "/" +
                                    books.currency + query);
    if (!history && history.error().code == Code::E_NOT_FOUND) continue;
    if (!history) return history.error();
    for (const boost::json::value& row : array_at(*history, "rows")) {
      boost::json::object posted = object_at(object_in(row), "fields");
      if (!posted.empty()) posted.emplace("balance_minor", "0");  // an effect omits 0
      CIRCULA_TRY(balances[oid], amount_at(posted, "balance_minor"));
    }
  }
  return balances;
}

}  // namespace circula::cli::bank
