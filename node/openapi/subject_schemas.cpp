// docs/reference/api.md, "Subjects". What differs by the kind of subject is in message_schemas.cpp.
#include "node/openapi/answer_schemas.h"

namespace circula::node::openapi {
namespace {

Members subject_reference() { return {{"subject", text()}, {"id", text()}}; }

Schema page_of_history(std::string_view description, Schema row) {
  return object(description, {subject_reference(), has("kind", text()), has("version", decimal()),
                              has("begin", decimal()), has("end", decimal()), has("log_size", decimal()),
                              has("rows", list_of(std::move(row))), may_have("next", text())});
}

}  // namespace

Schemas subject_schemas() {
  return {
      {"Subject", object("What a subject is now, and where that stands",
                         {subject_reference(), has("version", decimal()), has("history_root", hex()),
                          has("value", base64url()),
                          may_have("last", object({has("index", decimal()), may_have("height", decimal()),
                                                   may_have_time("time")})),
                          may_have("final", flag()), has("history", text()), has("proof", text())})},
      {"ListedSubject",
       together(object({subject_reference(), has("href", text()), may_have("version", decimal())}),
                {named("SubjectFields")})},
      {"Subjects", object("Subjects in the order of their keys",
                          {has("subjects", list_of(named("ListedSubject"))), may_have("next", text())})},
      {"RelatedSubject",
       together(object({subject_reference(), has("kind", text()), has("version", decimal()),
                        may_have("last", object({has("index", decimal()), may_have("height", decimal()),
                                                 may_have_time("time")})),
                        may_have("final", flag())}),
                {named("SubjectFields")})},
      {"Related", object("What names something, the newest first",
                         {has("subjects", list_of(named("RelatedSubject"))), may_have("next", text())})},
      {"Tasks", object("Subjects with pending actions, the most recently changed first",
                       {time("ledger_time"), has("subjects", list_of(named("TaskSubject"))),
                        may_have("incomplete", flag()), may_have("next", text())})},
      {"TaskSubject", together(object({subject_reference(), has("kind", text()), has("version", decimal()),
                                       has("tasks", list_of(named("Task"))),
                                       may_have("recovery", named("PendingRecovery"))}),
                               {named("SubjectFields")})},
      {"Task", object("A pending action",
                      {has("action", text()), has("actors", list_of(text())), may_have("role", text()),
                       has("optional", flag()), may_have("milestone", number()),
                       may_have("bill_minor", decimal()), may_have_time("due"), has("overdue", flag()),
                       may_have("otherwise", text()), may_have("occasion", text()),
                       may_have("scope", object("The attestation to issue, or the clearing payment",
                                                {may_have("subject", text()), may_have("payment", decimal()),
                                                 may_have("version", decimal()), may_have("client", text()),
                                                 may_have("recipient", text())})),
                       may_have("blocked", object({has("code", text()), has("detail", text())}))})},
      {"Duties", object("A page of duties and, for a title or recall, the recipients of its data",
                        {time("ledger_time"), has("duties", list_of(named("Duty"))),
                         has("recipients", list_of(named("Recipient"))), may_have("incomplete", flag()),
                         may_have("next", text())})},
      {"Duty", object("An obligation with a deadline",
                      {has("subject", text()), has("id", text()), has("action", text()),
                       has("status", word_of({"open", "overdue", "done", "late"})), has("owed_by", text()),
                       may_have("owed_to", text()), has("title", text()), may_have("occasion", text()),
                       time("due"), may_have_time("done"), may_have("evidence", text()),
                       may_have("blocked", object({has("code", text()), has("detail", text())}))})},
      {"Recipient", object("A licence under which data was provided",
                           {has("subject", text()), has("id", text()), has("recipient", text()),
                            has("provider", text()), has("title", text()), time("received")})},
      {"Exports", object("Yearly export totals, by exporter and year",
                         {has("subjects", list_of(named("RelatedSubject"))), may_have("next", text())})},
      {"Restrictions", object("The restricted subjects among those requested",
                              {time("ledger_time"), has("restrictions", list_of(named("Restriction")))})},
      {"Restriction",
       object("The refusal that a sale would receive now",
              {subject_reference(), has("kind", text()), has("code", text()), has("detail", text()),
               may_have("freeze",
                        object({has("target", text()), has("reg_order", text()), has("regulator", text()),
                                has("inherited", flag()), may_have("recall", flag())}))})},
      {"Found", object("What fits a search, the nearest first",
                       {has("found", list_of(named("FoundObject"))), may_have("next", text())})},
      {"FoundObject",
       object({has("kind", text()), has("id", text()), may_have("subject", text()), has("href", text()),
               may_have("title", text()), may_have("name", text()), may_have("oid", text()),
               may_have("status", text()), may_have("certificate", text()), may_have("valid_to_s", decimal()),
               may_have("voucher", text())})},
      {"PaidTo", object("The bank account behind a payout's digest",
                        {has("status", word_of({"registered", "withdrawn since", "not registered"})),
                         may_have("bank_name", text()), may_have("last_four", text())})},
      {"FrozenBy", object("The regulatory order that freezes the account of an open payout",
                          {has("reg_order", text()), has("regulator", text())})},
      {"History", page_of_history("What happened to a subject", named("HistoryRow"))},
      {"Lines", page_of_history("The lines of an income or an account, as they are proven, and their times",
                                object({has("seq", decimal()), has("index", decimal()),
                                        has("time_ms", decimal()), has("bytes", base64url())}))},
      {"BankMovements",
       page_of_history(
           "Postings of an exchange's account at its settlement bank",
           object({has("index", decimal()),
                   has("kind", word_of({"deposit", "correction", "payout", "return", "clearing"})),
                   has("id", text()), has("amount_minor", decimal()), has("posting_date", text()),
                   has("value_date", text()), has("bank_reference", hex())}))},
      {"HistoryRow",
       together(object({has("seq", decimal()), has("index", decimal()), has("height", decimal()),
                        time("time"), has("source", word_of({"record", "due", "genesis"})),
                        may_have("record", hex()), may_have("envelope", hex()), has("bytes", base64url())}),
                {named("EffectFields")})},
  };
}

}  // namespace circula::node::openapi
