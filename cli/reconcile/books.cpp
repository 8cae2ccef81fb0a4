#include "cli/reconcile/books.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/reconcile/bank_details.h"
#include "cli/statements/proven_statement.h"
#include "client/nodes/responses.h"
#include "client/proofs/proven_answer.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "crypto/try.h"

namespace circula::cli::bank {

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
  ProvenAccount result{{statement.sheet.opening_minor, {}}, std::move(statement.proven.proof)};
  std::vector<Posting>& postings = result.account.postings;
  for (const SheetLine& line : statement.sheet.lines) {
    const Day day = ledger::day_of(static_cast<ledger::Seconds>(line.posted_ms / 1000));
    const std::string detail =
        line.party.empty() ? " " + line.reference : " " + books.names.described(line.party);
    postings.push_back({line.entry, line.reference, day, day, line.amount_minor, "", false,
                        word_from_english(output_language(), "money", line.what) + detail});
  }
  if (books.member.empty() && !postings.empty()) {
    CIRCULA_TRY(add_bank_details(books.client, policy, statement.proven.in_period(), postings));
  }
  return result;
}

Result<std::map<std::string, std::int64_t>> read_member_balances(const Books& books,
                                                                 const std::optional<DayRange>& period) {
  CIRCULA_TRY(auto organisations, books.client.get_all("/v1/subjects?prefix=org/&limit=1000", "subjects"));
  const std::string query =
      "?limit=1&order=desc" + (period ? "&to=" + ledger::format_date(period->last + 1) : "");
  std::map<std::string, std::int64_t> balances;
  for (const api::ListedSubject organisation : organisations) {
    const std::string oid = organisation.id();
    auto history = api::as<api::History>(books.client.get("/v1/history/account/avail/" + oid + "@" +
                                                          books.exchange + "/" + books.currency + query));
    if (!history && history.error().code == Code::E_NOT_FOUND) continue;
    if (!history) return history.error();
    for (const auto& row : history->rows()) {
      boost::json::object posted = object_at(row, "fields");
      if (!posted.empty()) posted.emplace("balance_minor", "0");  // an effect omits 0
      CIRCULA_TRY(balances[oid], amount_at(posted, "balance_minor"));
    }
  }
  return balances;
}

}  // namespace circula::cli::bank
