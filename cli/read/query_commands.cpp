// page, show, find, proof, statement, market: reading the ledger through a node.
#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>

#include "cli/display/fields_text.h"
#include "cli/display/reported_status.h"
#include "cli/documents/asked_document.h"
#include "cli/proofs/proof_details.h"
#include "cli/read/find_command.h"
#include "cli/read/held_rights.h"
#include "cli/read/history.h"
#include "cli/read/overdue_command.h"
#include "cli/read/page_command.h"
#include "cli/read/tasks_command.h"
#include "cli/read/title_restriction.h"
#include "cli/reports/market_figures.h"
#include "cli/reports/statement_command.h"
#include "cli/shell/command.h"
#include "cli/shell/end_option.h"
#include "cli/shell/time_option.h"
#include "cli/summaries/state_notes.h"
#include "cli/summaries/telling.h"
#include "client/nodes/names.h"
#include "client/nodes/subject_path.h"
#include "client/proofs/current_checkpoint.h"
#include "client/proofs/current_voters.h"
#include "client/proofs/proven_answer.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

Result<ledger::BundleQuestion> proof_question(const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--history", "--from", "--before", "--height"}));
  if (arguments.has("from") != arguments.has("to"))
    return error(Code::E_USAGE, "a period requires both --from and --through");
  const auto from = time_option(arguments, "from"), to = time_option(arguments, "to"),
             before = time_option(arguments, "before");
  const auto height = arguments.number("height");
  for (const auto* time : {&from, &to, &before}) {
    if (!*time) return time->error();
  }
  if (!height) return height.error();
  const auto milliseconds = [](ledger::Seconds time) {
    return static_cast<std::uint64_t>(std::max<ledger::Seconds>(time, 0)) * 1000;
  };
  if (arguments.has("from"))
    return ledger::BundleQuestion(ledger::AskPeriod{milliseconds(*from), milliseconds(*to)});
  if (arguments.has("before")) return ledger::BundleQuestion(ledger::AskBefore{milliseconds(*before)});
  if (arguments.has("height")) return ledger::BundleQuestion(ledger::AskHeight{*height});
  if (arguments.has("history")) return ledger::BundleQuestion(ledger::AskHistory{});
  return ledger::BundleQuestion(ledger::AskState{});
}

struct Reading {
  Home home;
  NodeClient client;
};

Result<Reading> begin(Shell& shell) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  return Reading{std::move(home), std::move(client)};
}

// The public subject of a confidential agreement version is empty. Replaces it with the terms if the caller may read
// them, and returns a note for the terminal.
Result<std::string> resolve_confidential_terms(NodeClient& client, boost::json::object& object) {
  const std::string key = text_at(object, "subject");
  const bool is_version = key.starts_with("agreement/") && std::ranges::count(key, '/') == 2;
  if (!is_version || !array_at(object_at(object_at(object, "fields"), "terms"), "steps").empty())
    return std::string();
  auto terms = client.get("/v1/subjects/terms" + key.substr(key.find('/')));
  if (!terms) {
    const Code code = terms.error().code;
    if (code != Code::E_NOT_PARTY && code != Code::E_SESSION && code != Code::E_KEY_UNKNOWN)
      return terms.error();
  }
  if (terms) object = std::move(*terms);
  object["confidential"] = true;
  return terms ? tr("These terms are confidential.\n")
               : tr("The terms are confidential, and your organisation may not read them.\n");
}

// Adds the member "details" to a listing that has them, and returns the addition.
Result<boost::json::object> add_details(NodeClient& client, boost::json::object& listing) {
  const auto found = client.get("/v1/subjects/listing_details/" + percent_encoded(text_at(listing, "id")));
  if (!found && found.error().code == Code::E_NOT_FOUND) return boost::json::object();
  CIRCULA_TRY(found);
  listing["details"] = object_at(*found, "fields");
  return boost::json::object{{"details", listing["details"]}};
}

// The same for "tariff".
Result<boost::json::object> add_tariff(Names& names, boost::json::object& listing) {
  const boost::json::object& offer = object_at(listing, "fields");
  if (text_at(offer, "model") != "tiered") return boost::json::object();
  CIRCULA_TRY(const auto found, names.fields(fmt::format("tariff/{}/{}", text_at(listing, "id"),
                                                         number_at(offer, "price_version"))));
  listing["tariff"] = object_at(found, "tariff");
  return boost::json::object{{"tariff", listing["tariff"]}};
}

Result<int> show(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto reading, begin(shell));
  Names names(reading.client, reading.home, NamesFrom::kLedgerToo);
  const std::string id = arguments.id("ID");
  Result<boost::json::object> object = boost::json::object{};
  std::optional<Certificate> certificate;
  const bool is_document = wants_document(shell, arguments);
  if (is_record_id(id)) {
    if (is_document) return record_document(shell, reading.client, id);
    object = reading.client.get("/v1/records/" + id);
  } else {
    CIRCULA_TRY(auto path, subject_path(names, id, arguments.text("right")));
    if (is_document) return state_document(shell, reading.client, names, path);
    object = reading.client.get("/v1/subjects/" + path);
    if (!object) return explain_absence(object.error(), path);
    if (is_about_rights(path)) {
      CIRCULA_TRY(auto found, certificate_of(reading.client, names, path, std::nullopt));
      certificate = std::move(found);
    }
  }
  if (!object) return object.error();
  CIRCULA_TRY(const auto confidentiality, resolve_confidential_terms(reading.client, *object));
  boost::json::object shown = *object;
  for (const char* raw : {"value", "bytes", "entry", "confidential", "message"}) shown.erase(raw);
  if (shown.contains("detail")) shown["detail"] = translated(node::detail_at(*object));
  std::string text =
      fields_text(shown, shell.terminal().width(), 0, currency_named(shown), names_for_people(names));
  if (certificate) {
    text += certificate->text(names_for_people(names)) + "\n";
    (*object)["certificate"] = certificate->json();
  }
  const std::string whole = text_at(*object, "id");
  // The title's status would be mistaken for that of its attestation.
  const bool is_attestation =
      text_at(*object, "kind") == "attestation" || text_at(*object, "kind") == "filing";
  if ((whole.starts_with("as-") || whole.starts_with("pd-")) && !is_attestation)
    text += reported_title(names, whole.substr(0, whole.find('/')), shell.terminal().width());
  if (text_at(*object, "kind") == "listing") {
    CIRCULA_TRY(auto details, add_details(reading.client, *object));
    CIRCULA_TRY(const auto tariff, add_tariff(names, *object));
    details.insert(tariff.begin(), tariff.end());
    if (!details.empty())
      text +=
          fields_text(details, shell.terminal().width(), 0, currency_named(shown), names_for_people(names));
    if (const auto offer = names.fields("offer/" + whole);
        offer && signed_at(*offer, "withdrawn_at_s") == 0) {
      (*object)["standing_offer"] = *offer;
      text += tr("\nStanding offer\n") + fields_text(*offer, shell.terminal().width(), 0,
                                                     currency_named(shown), names_for_people(names));
    }
  }
  const std::string kind = text_at(*object, "kind");
  if (kind == "share") text += reported_share(api::ShareSubject(*object), shell.terminal().width());
  if (kind == "order" || kind == "contract" || kind == "share")
    text += add_timeline(reading.client, *object, currency_named(shown));
  if (text_at(*object, "kind") == "org") text += reported_freezes(names, whole, shell.terminal().width());
  CIRCULA_TRY(const auto restriction,
              add_restriction(reading.client, names, text_at(*object, "subject"), *object));
  text += restriction + confidentiality;
  if (text_at(*object, "kind") == "payout") {
    const std::string warning = payout_freeze_warning(object_at(*object, "fields"), telling_of(names));
    if (!warning.empty())
      text += sentence_rows(tr("Warning: {}.", warning), {0, 2, shell.terminal().width()}) + "\n";
  }
  shell.answer("object", *object, text + tr("Reported by the node, unverified.\n"));
  return 0;
}

using Fetched = CheckedProof<Result<void>>;  // without a trust policy, nothing is checked

Result<Fetched> fetch_proof(Reading& reading, Names& names, const Arguments& arguments,
                            const std::optional<crypto::Policy>& policy) {
  const std::string id = arguments.id("ID");
  if (is_record_id(id)) {
    const auto check = [&](const std::string& text) {
      return policy ? check_receipt_of(reading.client, text, id) : Result<void>{};
    };
    return fetch_checked(reading.client, "/v1/records/" + id + "/receipt?wait_ms=10000", check);
  }
  CIRCULA_TRY(auto path, subject_path(names, id, arguments.text("right")));
  CIRCULA_TRY(auto question, proof_question(arguments));
  CIRCULA_TRY(auto subject, subject_key(names, path));
  CIRCULA_TRY(auto bundle, current_bundle(reading.client, subject, question, policy));
  return Fetched{std::move(bundle.text), policy ? bundle.verdict.result() : Result<void>{}};
}

Result<int> proof(Shell& shell, const Arguments& typed) {
  CIRCULA_TRY(const auto arguments, with_exclusive_end(typed, "to"));
  CIRCULA_TRY(auto reading, begin(shell));
  Names names(reading.client, reading.home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(auto policy, policy_if_named(shell));
  CIRCULA_TRY(auto fetched, fetch_proof(reading, names, arguments, policy));
  // One that does not hold is written as well: it shows what the node answered.
  const std::string file = arguments.text("output");
  if (file.empty()) {
    shell.terminal().print(fetched.text);
  } else {
    CIRCULA_TRY(write_proof(reading.client, file, fetched.text));
    shell.answer("proof", {{"file", file}, {"details", details_path(file)}},
                 file + "\n" + details_path(file) + tr("  (proofs of the names and times)\n") +
                     tr("  Verify both offline: {}\n", shell.next_command({"verify", file})));
  }
  if (!fetched.verdict) return fetched.verdict.error();
  return 0;
}

Result<int> market(Shell& shell, const Arguments&) {
  CIRCULA_TRY(auto reading, begin(shell));
  Names names(reading.client, reading.home, NamesFrom::kLedgerToo);
  const auto report = reading.client.get("/v1/reports/market");
  if (!report && report.error().code == Code::E_NOT_PARTY)
    return error(Code::E_NOT_PARTY,
                 "only national regulators, auditors, exchanges and node operators may read the market "
                 "report; use the public statistics in the web UI");
  if (!report) return report.error();
  CIRCULA_TRY(const auto text, market_text(names, *report));
  CIRCULA_TRY(const auto block,
              reading.client.get("/v1/blocks/" + std::to_string(number_at(*report, "height"))));
  shell.answer(
      "market", market_json(names, *report),
      tr("Market summary as of {} (block {}), reported by the node, unverified\n",
         date_text(ledger::format_time_ms(number_at(block, "time_ms"))), number_at(*report, "height")) +
          text);
  return 0;
}

constexpr Option kShowOptions[] = {
    {"ID", "",
     "Object id (as-…, pd-…, ls-…, or-…, ct-…, lc-…, ag-…, ev-…, po-…), @org, record id, certificate number "
     "or kind/id",
     Take::kValue, true},
    {"--right", "RIGHT", "Show the holders of right H, U or O of an asset or product"},
};
constexpr Option kTasksOptions[] = {
    {"OBJECT", "", "List the tasks of all parties on this object"},
    {"--for", "ORG", "List this organisation's tasks instead of your own"},
    {"--all", "", "List all tasks that you can access; for duties, see `circula overdue`", Take::kFlag},
};
constexpr Option kOverdueOptions[] = {
    {"OBJECT", "", "List all recipients of this title or recall (as-…, pd-…, ro-…) with their duties"},
    {"--for", "ORG", "List only this organisation's duties"},
    {"--all", "", "Include duties that are fulfilled or not yet due", Take::kFlag},
};
constexpr Option kFindOptions[] = {
    {"WORDS", "", "All or part of a name or id, a certificate number or a national registration number",
     Take::kList},
    {"--file", "FILE", "Find titles to the data in FILE; only its SHA-256 digest is sent"},
    {"--kind", "KINDS", "Search only these, comma-separated: asset, product, listing, catalogue, org"},
    {"--limit", "N", "Show at most N results, up to 1000 (default: 20)"},
};
constexpr Option kHistoryOptions[] = {
    {"ID", "", "Object id, @org, certificate number or kind/id", Take::kValue, true},
    {"--right", "RIGHT", "Show the chain of title of right H, U or O of an asset or product"},
    {"--as-of", "POINT", "Show the history as of this date, time or block height"},
    {"--from", "POINT", "Show events posted from this point on"},
    {kThrough, "POINT", "Show events posted up to and including this day or block"},
};
constexpr Option kProofOptions[] = {
    {"ID", "", "Any id that `circula show` accepts; a record id produces a receipt", Take::kValue, true},
    {"--right", "RIGHT", "Prove right H, U or O of an asset or product"},
    {"--history", "", "Prove the complete history", Take::kFlag},
    {"--from", "TIME", "Prove the events posted from this time; requires --through"},
    {kThrough, "DAY", "Last day of the period"},
    {"--before", "TIME", "Prove the last event before this time"},
    {"--height", "N", "Prove the last event up to this block"},
    {"-o,--output", "FILE", "Write the proof to FILE (default: standard output)"},
};
constexpr Option kStatementOptions[] = {
    {"--income", "", "Report income (default)", Take::kFlag},
    {"--account", "", "Report an account at an exchange", Take::kFlag},
    {"--purchases", "", "Report purchases, refunds, invoices and funds at an exchange", Take::kFlag},
    {"--org", "ORG", "Report on this @alias or oid (default: your organisation)"},
    {"--exchange", "ORG", "Select the account's exchange (default: the one that admitted the member)"},
    {"--kind", "KIND",
     "Select the account: avail, susp (suspense), claw (payables), due (receivables), bank or fund (default: "
     "avail)"},
    {"--month", "MONTH", "Report a month: 2023-05, last or this; also accepts a day or a year"},
    {"--quarter", "QUARTER", "Report a quarter: 2023-Q2, last or this"},
    {"--year", "YEAR", "Report a year: 2023, last or this"},
    {"--from", "DAY", "Start the period at this day, month or time"},
    {"--through,--to", "DAY", "End the period on this day, inclusive (default: today)"},
    {"--currency", "CCY", "Report one currency, such as CNY (default: all; CNY with --purchases)"},
    {"--format", "FORMAT",
     "Write text, csv, camt053 (accounts only), hledger or html (default: from the extension of -o FILE)"},
    {"--proof", "FILE", "Also write a proof bundle for `circula verify`"},
    {"--recompute", "", "Recompute every line from the revenue agreements and compare", Take::kFlag},
    {"--calls", "", "Trace metered income to its bills and calls, in text or JSON", Take::kFlag},
};

const Command kQueryCommands[] = {
    {"page", "Print a read-only sign-in link for the web UI", kPageOptions, &page,
     "--open --home D/homes/vendor-b",
     "The link is valid for one hour. Anyone who has it can read your organisation's data, but cannot sign "
     "records, because it uses an audit key. On first use, this command creates the audit key and registers "
     "it with an officer key."},
    {"show", "Show an object, organisation or record", kShowOptions, &show, "as-7k2m4q --right O",
     "-o FILE.html writes a printable document that contains its proof. To print a certificate, use its "
     "number as the ID."},
    {"tasks", "List pending actions and their deadlines", kTasksOptions, &show_tasks, "ct-7k2m4q"},
    {"overdue", "List overdue duties, or the erasures for a title or recall", kOverdueOptions, &show_overdue,
     "ro-4h8z2t"},
    {"find", "Search titles, listings, entries and organisations", kFindOptions, &find, "weather 2023"},
    {"history", "Show an object's history or a chain of title", kHistoryOptions, &history,
     "as-7k2m4q --right O --as-of 2023-05-01",
     "-o FILE.html writes a printable document that contains its proof; with --as-of, a dated extract."},
    {"proof", "Download a proof that can be verified offline", kProofOptions, &proof,
     "as-7k2m4q --right O --history -o title.bundle.json"},
    {"statement", "Produce a statement of income or of an account", kStatementOptions, &statement,
     "--income --month last -o march.csv",
     "The extension of -o FILE selects the format: .csv for spreadsheets, .xml (camt.053) for accounting "
     "software, .journal for hledger, or .html for a printable document that `circula verify` can check. "
     "Periods refer to the posting time in UTC+8."},
    {"market", "Summarise members, trades, income and funds", {}, &market, "--json"},
};

}  // namespace

std::span<const Command> query_commands() { return kQueryCommands; }

}  // namespace circula::cli
