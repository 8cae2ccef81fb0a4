// reconcile: a bank's or an exchange's own list beside the ledger.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/client/names.h"
#include "cli/client/proven_answer.h"
#include "cli/read/proven_statement.h"
#include "cli/read/reconciliation.h"
#include "cli/shell/amount.h"
#include "cli/shell/local_file.h"
#include "cli/shell/quoted_text.h"
#include "crypto/encoding.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

using Kind = Difference::Kind;

struct Session {
  Shell& shell;
  NodeClient& client;
  Names& names;
  std::string exchange;
  std::string currency;
};

Result<OwnListOptions> list_options(const Arguments& arguments) {
  OwnListOptions options;
  options.currency = arguments.text("currency", "CNY");
  const std::vector<std::string> known{"date", "amount", "credit", "debit", "reference", "member", "balance"};
  for (const std::string& text : arguments.list("column")) {
    const auto equals = text.find('=');
    const std::string name = text.substr(0, equals);
    if (equals == std::string::npos || std::ranges::find(known, name) == known.end())
      return error(Code::E_USAGE,
                   "--column NAME=HEADING, where NAME is date, amount, credit, debit, reference, member or "
                   "balance; not \"" +
                       text + "\"" + ledger::nearest_name_hint(name, known));
    options.columns[name] = text.substr(equals + 1);
  }
  const std::string mark = arguments.text("decimal-mark");
  if (!mark.empty() && mark != "." && mark != ",")
    return error(Code::E_USAGE, "--decimal-mark is . or , not \"" + mark + "\"");
  if (!mark.empty()) options.decimal_mark = mark.front();
  return options;
}

// What the record says that moved the money: the digest of the bank's reference, and the day of the transfer.
struct BankWords {
  std::optional<crypto::Digest> reference;
  std::optional<ledger::DayNumber> day;
};

void look_for_bank_words(const boost::json::value& body, BankWords& words) {
  const auto* object = body.if_object();
  if (object == nullptr) return;
  if (const auto digest =
          crypto::fixed_from_hex<crypto::Digest>(text_at(object_at(*object, "bank_reference"), "digest")))
    words.reference = *digest;
  if (const std::uint64_t value_date_s = number_at(*object, "value_date_s"); value_date_s != 0)
    words.day = ledger::day_of(static_cast<ledger::Seconds>(value_date_s));
  for (const auto& [key, item] : *object) look_for_bank_words(item, words);
}

// A deposit says it to the exchange as well, which may not read the bank's records.
Result<BankWords> bank_words(NodeClient& client, const SheetLine& line) {
  BankWords words;
  if (line.reference.starts_with("de-")) {
    auto deposit = client.get("/v1/subjects/deposit/" + line.reference);
    if (!deposit) return deposit.error();
    look_for_bank_words(object_at(*deposit, "fields"), words);
  }
  auto row = client.get("/v1/entries/" + std::to_string(line.entry));
  if (!row) return row.error();
  const std::string record = text_at(*row, "record");
  if (record.empty()) return words;  // due work
  auto shown = client.get("/v1/records/" + record);
  if (!shown && shown.error().code == Code::E_NOT_PARTY) return words;
  if (!shown) return shown.error();
  look_for_bank_words(object_at(*shown, "body"), words);
  return words;
}

// What the settlement bank's account at the exchange did since the list begins. A bank may record a transfer long
// after its day: so later lines are looked at as well, when the list has their amount.
Result<std::vector<LedgerMovement>> ledger_movements(Session& session, const std::vector<OwnMovement>& own,
                                                     std::string& proven_by) {
  auto policy = policy_if_named(session.shell);
  if (!policy) return policy.error();
  auto now = ledger_time(session.client);
  if (!now) return now.error();
  const auto [first, last] = std::ranges::minmax_element(own, {}, &OwnMovement::day);
  const ledger::DayNumber end = last->day + kBookingDays + 1;
  const ledger::Period period{ledger::start_of_day(first->day - kBookingDays),
                              std::max(*now + 1, ledger::start_of_day(end))};
  auto statement = proven_statement(
      session.client, "account/bank/" + session.exchange + "@" + session.exchange + "/" + session.currency,
      period, *policy ? &**policy : nullptr);
  if (!statement) return statement.error();
  proven_by = statement->proven_by();
  std::vector<LedgerMovement> movements;
  std::map<std::string, std::size_t> deposits;  // where each stands
  for (const SheetLine& line : statement->sheet.lines) {
    // What the bank has corrected it has as it is now.
    if (const auto corrected = deposits.find(line.reference); corrected != deposits.end()) {
      movements[corrected->second].amount_minor += line.amount_minor;
      continue;
    }
    const ledger::DayNumber posted = ledger::day_of(static_cast<ledger::Seconds>(line.posted_ms / 1000));
    if (posted >= end && std::ranges::find(own, line.amount_minor, &OwnMovement::amount_minor) == own.end())
      continue;
    auto words = bank_words(session.client, line);
    if (!words) return words.error();
    std::string what = line.what;
    if (!line.party.empty()) what += ", " + session.names.described(line.party);
    if (line.reference.starts_with("de-")) deposits.emplace(line.reference, movements.size());
    movements.push_back(
        {line.entry, words->day.value_or(posted), line.amount_minor, words->reference, std::move(what)});
  }
  std::erase_if(movements, [](const LedgerMovement& one) { return one.amount_minor == 0; });  // it never came
  return movements;
}

std::string_view kind_name(Kind kind) {
  switch (kind) {
    case Kind::kMissingInLedger:
      return "missing in the ledger";
    case Kind::kMissingInOwn:
      return "missing in your list";
    case Kind::kOtherAmount:
      return "another amount";
    case Kind::kOtherReference:
      return "another reference";
  }
  return {};
}

std::string difference_text(Session& session, const Difference& one) {
  Terminal& terminal = session.shell.terminal();
  std::string text = (one.kind == Kind::kOtherReference ? terminal.attention() : terminal.bad()) + " " +
                     std::string(kind_name(one.kind)) + "\n";
  if (one.own != nullptr) {
    text += "    your row " + std::to_string(one.own->row) + "  " + ledger::format_date(one.own->day) + "  " +
            amount_text(one.own->amount_minor, session.currency);
    for (const std::string& reference : one.own->references) text += "  " + quoted_text(reference);
    text += "\n";
  }
  if (one.ledger != nullptr) {
    text += "    entry " + std::to_string(one.ledger->entry) + "  " + ledger::format_date(one.ledger->day) +
            "  " + amount_text(one.ledger->amount_minor, session.currency) + "  " + one.ledger->what + "\n";
  }
  return text;
}

boost::json::object difference_json(const Difference& one) {
  boost::json::object row{{"difference", kind_name(one.kind)}};
  if (one.own != nullptr) {
    row["row"] = one.own->row;
    row["date"] = ledger::format_date(one.own->day);
    row["amount_minor"] = std::to_string(one.own->amount_minor);
  }
  if (one.ledger != nullptr) {
    row["entry"] = std::to_string(one.ledger->entry);
    row["posted"] = ledger::format_date(one.ledger->day);
    row["posted_minor"] = std::to_string(one.ledger->amount_minor);
  }
  return row;
}

Result<int> conclude(Session& session, std::size_t agree, boost::json::array differences, std::size_t wrong,
                     const std::string& text) {
  const std::string what = std::to_string(agree) + (agree == 1 ? " line agrees" : " lines agree") + ", " +
                           std::to_string(differences.size()) +
                           (differences.size() == 1 ? " differs" : " differ");
  session.shell.answer(
      "reconciliation",
      {{"exchange", session.exchange},
       {"currency", session.currency},
       {"agree", agree},
       {"differences", std::move(differences)}},
      session.names.described(session.exchange) + ", " + session.currency + ": " + what + "\n" + text);
  if (wrong > 0)
    return error(Code::E_FINDINGS,
                 std::to_string(wrong) + (wrong == 1 ? " line is" : " lines are") + " missing or different");
  return 0;
}

Result<int> compare_movements(Session& session, const std::vector<OwnMovement>& own) {
  std::string proven_by;
  auto ledger = ledger_movements(session, own, proven_by);
  if (!ledger) return ledger.error();
  const Reconciliation found = reconcile(own, *ledger);
  std::string text;
  boost::json::array rows;
  std::size_t wrong = 0;
  for (const Difference& one : found.differences) {
    text += difference_text(session, one);
    rows.push_back(difference_json(one));
    if (one.kind != Kind::kOtherReference) ++wrong;
  }
  return conclude(session, found.agree, std::move(rows), wrong, text + proof_text(proven_by));
}

// What is available to each member, as the ledger has it.
Result<std::map<std::string, std::int64_t>> ledger_balances(Session& session) {
  auto organisations = session.client.get_all("/v1/subjects?prefix=org/&limit=1000", "subjects");
  if (!organisations) return organisations.error();
  std::map<std::string, std::int64_t> balances;
  for (const boost::json::value& item : *organisations) {
    const std::string oid = text_at(object_in(item), "id");
    auto account =
        session.names.fields("account/avail/" + oid + "@" + session.exchange + "/" + session.currency);
    if (account) {
      balances[oid] = signed_at(*account, "balance_minor");
    } else if (account.error().code != Code::E_NOT_FOUND) {
      return account.error();
    }
  }
  return balances;
}

Result<int> compare_balances(Session& session, const std::vector<OwnBalance>& own) {
  auto ledger = ledger_balances(session);
  if (!ledger) return ledger.error();
  std::string text;
  boost::json::array rows;
  std::size_t agree = 0;
  const auto differs = [&](std::size_t row, const std::string& oid, std::int64_t mine, std::int64_t theirs) {
    text += session.shell.terminal().bad() + " " + session.names.described(oid) + "\n    " +
            (row == 0 ? "not in your list"
                      : "your row " + std::to_string(row) + "  " + amount_text(mine, session.currency)) +
            "\n    the ledger  " + amount_text(theirs, session.currency) + "\n";
    rows.push_back(boost::json::object{{"row", row},
                                       {"org", oid},
                                       {"balance_minor", std::to_string(mine)},
                                       {"ledger_minor", std::to_string(theirs)}});
  };
  for (const OwnBalance& one : own) {
    auto oid = session.names.organisation(one.member);
    if (!oid) return error(oid.error().code, "row " + std::to_string(one.row) + ": " + oid.error().detail);
    const auto found = ledger->find(*oid);
    const std::int64_t theirs = found == ledger->end() ? 0 : found->second;
    if (found != ledger->end()) ledger->erase(found);
    theirs == one.balance_minor ? (void)++agree : differs(one.row, *oid, one.balance_minor, theirs);
  }
  for (const auto& [oid, balance] : *ledger) {
    if (balance != 0) differs(0, oid, 0, balance);
  }
  const std::size_t wrong = rows.size();
  return conclude(session, agree, std::move(rows), wrong, text);
}

Result<int> reconcile_file(Shell& shell, const Arguments& arguments) {
  auto options = list_options(arguments);
  if (!options) return options.error();
  const std::string path = arguments.text("FILE");
  auto bytes = read_text(path);
  if (!bytes) return bytes.error();
  auto list = read_own_list(*bytes, *options);
  if (!list) return error(list.error().code, path + ": " + list.error().detail);
  if (list->movements.empty() && list->balances.empty())
    return error(Code::E_FORMAT, path + " has no lines in " + options->currency);
  auto home = shell.home();
  if (!home) return home.error();
  auto client = NodeClient::make(shell);
  if (!client) return client.error();
  Names names(*client, *home, NamesFrom::kLedgerToo);
  auto exchange = names.oid(arguments.text("exchange", home->settings.oid));
  if (!exchange) return exchange.error();
  Session session{shell, *client, names, *exchange, options->currency};
  if (auto bank = names.fields("bank/" + *exchange + "/" + options->currency); !bank) {
    if (bank.error().code != Code::E_NOT_FOUND) return bank.error();
    return error(Code::E_USAGE, names.described(*exchange) + " is no exchange with a bank for " +
                                    options->currency + ": name one with --exchange");
  }
  return list->movements.empty() ? compare_balances(session, list->balances)
                                 : compare_movements(session, list->movements);
}

constexpr Option kReconcileOptions[] = {
    {"FILE", "", "CSV or camt.053: movements at the bank, or what is available to each member", Take::kValue,
     true},
    {"--exchange", "ORG", "Whose customers' money it is (default: one's own)"},
    {"--currency", "CCY", "CNY"},
    {"--column", "NAME=HEADING",
     "Where the file calls date, amount, credit, debit, reference, member or balance otherwise", Take::kList},
    {"--decimal-mark", "MARK", ". or , where the file's amounts can be read in two ways"},
};
const Command kReconcileCommands[] = {
    {"reconcile", "Compare a bank's or an exchange's own list with the ledger, line by line",
     kReconcileOptions, &reconcile_file, "may.csv --exchange @exchange-a",
     "Exit 0 when every line agrees, 8 when one is missing on a side or has another amount."},
};

}  // namespace

std::span<const Command> reconcile_commands() { return kReconcileCommands; }

}  // namespace circula::cli
