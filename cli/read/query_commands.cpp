// page, show, find, proof, statement, market: reading the ledger through a node.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/client/names.h"
#include "cli/client/proven_answer.h"
#include "cli/client/subject_path.h"
#include "cli/read/documents/asked_document.h"
#include "cli/read/find_command.h"
#include "cli/read/held_rights.h"
#include "cli/read/history.h"
#include "cli/read/market_figures.h"
#include "cli/read/page_command.h"
#include "cli/read/proof_details.h"
#include "cli/read/statement_command.h"
#include "cli/read/title_restriction.h"
#include "cli/records/payout_freeze.h"
#include "cli/records/record_words.h"
#include "cli/shell/command.h"
#include "cli/shell/local_file.h"
#include "cli/shell/quoted_text.h"
#include "cli/shell/text_view.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/proof/receipt.h"

namespace circula::cli {
namespace {

struct Reading {
  Home home;
  NodeClient client;
};

Result<Reading> begin(Shell& shell) {
  auto home = shell.home();
  if (!home) return home.error();
  auto client = NodeClient::make(shell);
  if (!client) return client.error();
  return Reading{std::move(*home), std::move(*client)};
}

Result<int> show(Shell& shell, const Arguments& arguments) {
  auto reading = begin(shell);
  if (!reading) return reading.error();
  Names names(reading->client, reading->home, NamesFrom::kLedgerToo);
  const std::string id = arguments.id("ID");
  Result<boost::json::object> object = boost::json::object{};
  std::optional<Certificate> certificate;
  const bool is_document = wants_document(shell, arguments);
  if (is_record_id(id)) {
    if (is_document) return record_document(shell, reading->client, id);
    object = reading->client.get("/v1/records/" + id);
  } else {
    auto path = subject_path(names, id, arguments.text("right"));
    if (!path) return path.error();
    if (is_document) return state_document(shell, reading->client, names, *path);
    object = reading->client.get("/v1/subjects/" + *path);
    if (object && is_about_rights(*path)) {
      auto found = certificate_of(reading->client, names, *path, arguments, std::nullopt);
      if (!found) return found.error();
      certificate = std::move(*found);
    }
  }
  if (!object) return object.error();
  boost::json::object shown = *object;
  for (const char* raw : {"value", "bytes", "entry"}) shown.erase(raw);
  std::string text = text_view(shown, shell.terminal().width(), 0,
                               field_words(currency_named(shown), names_for_people(names)));
  if (certificate) {
    text += certificate->text(names_for_people(names)) + "\n";
    (*object)["certificate"] = certificate->json();
  }
  const std::string whole = text_at(*object, "id");
  if (whole.starts_with("as-") || whole.starts_with("pd-"))
    text += title_rows(names, whole.substr(0, whole.find('/')), shell.terminal().width());
  if (text_at(*object, "kind") == "org") text += frozen_rows(names, whole, shell.terminal().width());
  const auto restriction = add_restriction(reading->client, names, text_at(*object, "subject"), *object);
  if (!restriction) return restriction.error();
  text += *restriction;
  if (text_at(*object, "kind") == "payout") {
    const std::string warning = payout_freeze_warning({object_at(*object, "fields"), telling_of(names)});
    if (!warning.empty())
      text += sentence_rows("Warning: " + warning + ".", {0, 2, shell.terminal().width()}) + "\n";
  }
  shell.answer("object", *object, text);
  return 0;
}

// Whether this is the receipt of the record, or of the only record of the envelope, whose id begins so.
Result<void> check_receipt(const std::string& receipt, const crypto::Policy& policy, const std::string& id) {
  const auto verdict = ledger::verify_receipt(receipt, policy);
  if (auto good = verdict.result(); !good) return good.error();
  const crypto::Digest record = crypto::leaf_hash(verdict.receipt->record);
  const crypto::Digest envelope =
      crypto::sha256(ledger::envelope_signing_bytes(verdict.receipt->chain_id, std::vector{record}));
  if (crypto::to_hex(record.view()).starts_with(id) || crypto::to_hex(envelope.view()).starts_with(id))
    return {};
  return error(Code::E_PROOF, "it is the receipt of another record, " + crypto::to_hex(record.view()));
}

struct Fetched {
  std::string text;
  Result<void> checked;  // with a trust policy
};

Result<Fetched> fetch_proof(Reading& reading, Names& names, const Arguments& arguments,
                            const std::optional<crypto::Policy>& policy) {
  const std::string id = arguments.id("ID");
  if (is_record_id(id)) {
    auto receipt = reading.client.get_text("/v1/records/" + id + "/receipt?wait_ms=10000");
    if (!receipt) return receipt.error();
    return Fetched{*receipt, policy ? check_receipt(*receipt, *policy, id) : Result<void>{}};
  }
  auto path = subject_path(names, id, arguments.text("right"));
  if (!path) return path.error();
  auto question = proof_question(arguments);
  if (!question) return question.error();
  auto subject = subject_key(names, *path);
  if (!subject) return subject.error();
  auto bundle = reading.client.get_text("/v1/proofs/" + *subject + proof_query(*question));
  if (!bundle) return bundle.error();
  return Fetched{*bundle, policy ? ledger::verify_answer(*bundle, *policy, *subject, *question).result()
                                 : Result<void>{}};
}

Result<int> proof(Shell& shell, const Arguments& arguments) {
  auto reading = begin(shell);
  if (!reading) return reading.error();
  Names names(reading->client, reading->home, NamesFrom::kLedgerToo);
  auto policy = policy_if_named(shell);
  if (!policy) return policy.error();
  auto fetched = fetch_proof(*reading, names, arguments, *policy);
  if (!fetched) return fetched.error();
  // One that does not hold is written as well: it shows what the node answered.
  const std::string file = arguments.text("output");
  if (file.empty()) {
    shell.terminal().print(fetched->text);
  } else {
    if (auto written = write_proof(reading->client, file, fetched->text); !written) return written.error();
    shell.answer("proof", {{"file", file}, {"details", details_path(file)}},
                 file + "\n" + details_path(file) + "  names and times in it, each with a proof\n" +
                     "  check both without any node: " + shell.next_command({"verify", file}) + "\n");
  }
  if (!fetched->checked) return fetched->checked.error();
  return 0;
}

Result<int> market(Shell& shell, const Arguments&) {
  auto reading = begin(shell);
  if (!reading) return reading.error();
  Names names(reading->client, reading->home, NamesFrom::kLedgerToo);
  auto figures = market_figures(reading->client);
  if (!figures) return figures.error();
  shell.answer("market", market_json(names, *figures), market_text(names, *figures));
  return 0;
}

constexpr Option kShowOptions[] = {
    {"ID", "",
     "as-…, pd-…, ls-…, or-…, ct-…, lc-…, ag-…, ev-…, po-…, @org, a record, a certificate number, kind/id",
     Take::kValue, true},
    {"--right", "RIGHT", "H, U or O of an asset or product: its holders"},
};
constexpr Option kFindOptions[] = {
    {"WORDS", "",
     "Words of a title or an organisation or parts of them, a certificate or voucher number, an id or its "
     "beginning",
     Take::kList},
    {"--file", "FILE", "Who has titles to the data in this file: by its SHA-256, it stays here"},
    {"--limit", "N", "How many are shown, at most 1000 (default: 20)"},
};
constexpr Option kHistoryOptions[] = {
    {"ID", "", "As for show", Take::kValue, true},
    {"--right", "RIGHT", "H, U or O of an asset or product: its chain of title"},
    {"--as-of", "POINT", "What stood then: a date or time, or a height"},
    {"--from", "POINT", "Posted from then on"},
    {"--to", "POINT", "Posted before then"},
};
constexpr Option kProofOptions[] = {
    {"ID", "", "As for show; of a record its receipt", Take::kValue, true},
    {"--right", "RIGHT", "H, U or O of an asset or product"},
    {"--history", "", "With every leaf of the history: nothing is missing", Take::kFlag},
    {"--from", "TIME", "With --to: the leaves posted in this period"},
    {"--to", "TIME", "The end of the period"},
    {"--before", "TIME", "Prove the last event before this time"},
    {"--height", "N", "Prove the last event up to this block"},
    {"-o,--output", "FILE", "The bundle; without it, stdout"},
};
constexpr Option kStatementOptions[] = {
    {"--income", "", "Income (the default)", Take::kFlag},
    {"--account", "", "An account at an exchange: the money", Take::kFlag},
    {"--org", "ORG", "@alias or oid (default: one's own)"},
    {"--exchange", "ORG", "Where the account is (default: the exchange that admitted it)"},
    {"--kind", "KIND", "avail (default), susp, claw (owes), due (is owed), bank, fund"},
    {"--month", "MONTH", "2023-05, last or this; also a day or a year"},
    {"--quarter", "QUARTER", "2023-Q2, last or this"},
    {"--year", "YEAR", "2023, last or this"},
    {"--from", "DAY", "The first day; also a month or a time"},
    {"--to", "DAY", "The last day, which is in the period (default: today)"},
    {"--currency", "CCY", "CNY (default: all that there are)"},
    {"--format", "FORMAT", "text, csv, camt053 (of accounts), hledger or html (default: as -o FILE ends)"},
    {"--proof", "FILE", "Also write the bundle that proves it, for `circula verify`"},
    {"--recompute", "", "Share each sale again by its agreements, and compare every line", Take::kFlag},
};

const Command kQueryCommands[] = {
    {"page", "The pages of the node: a link that signs you in, to read", kPageOptions, &page,
     "--open --home D/homes/vendor-b",
     "The link is good for an hour, for whoever has it. It reads what your organisation may read, and can "
     "sign\n"
     "nothing: its key has the usage audit. The first time that is made, and an officer's key registers it."},
    {"show", "An object, an organisation or a record as it stands", kShowOptions, &show,
     "as-7k2m4q --right O",
     "With -o FILE.html it is a page to print and hand in, with its proof inside: so is a certificate by its "
     "number."},
    {"find", "Titles, organisations and certificates by words, numbers or the digest of a file", kFindOptions,
     &find, "weather 2023"},
    {"history", "Everything that happened to an object; of a right its chain of title", kHistoryOptions,
     &history, "as-7k2m4q --right O --as-of 2023-05-01",
     "-o FILE.html writes a printable document that contains its proof; with --as-of, a dated extract."},
    {"proof", "A file that shows it without trusting the node", kProofOptions, &proof,
     "as-7k2m4q --right O --history -o title.bundle.json"},
    {"statement", "Income or an account in a period: opening, lines, closing", kStatementOptions, &statement,
     "--income --month last -o march.csv",
     "FILE.html is a page to print and hand in, with its proof inside: `circula verify` takes it.\n"
     "FILE.csv is for spreadsheets, FILE.xml is camt.053 for accounting programs, FILE.journal for hledger.\n"
     "Periods are by the time of posting, at UTC+8."},
    {"market",
     "Institutions, products, trades, value, income by role, the books of every exchange",
     {},
     &market,
     "--json"},
};

}  // namespace

std::span<const Command> query_commands() { return kQueryCommands; }

}  // namespace circula::cli
