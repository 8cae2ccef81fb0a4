#include "cli/statements/statement_subjects.h"

#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "cli/shell/currency_option.h"
#include "client/nodes/responses.h"
#include "crypto/try.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

bool is_of_exchange(const std::string& kind) { return kind == "bank" || kind == "fund"; }

Result<std::string> exchange_of_account(Names& names, const Arguments& arguments, const std::string& owner) {
  if (is_of_exchange(arguments.text("kind")) && !arguments.has("exchange")) return owner;
  return names.exchange_of(arguments.text("exchange"), owner);
}

}  // namespace

Result<void> check_statement_words(const Arguments& arguments) {
  for (const char* option : {"income", "account", "kind", "recompute", "calls", "proof"}) {
    if (arguments.has("purchases") && arguments.has(option))
      return error(Code::E_USAGE, UserMessage("--purchases and --{} cannot be combined", option));
  }
  const bool of_account = arguments.has("account") || arguments.has("purchases");
  if (of_account && arguments.has("income"))
    return error(Code::E_USAGE, "--income and --account cannot be combined");
  if (of_account && arguments.has("recompute"))
    return error(Code::E_USAGE, "--recompute applies only to --income");
  for (const char* option : {"exchange", "kind"}) {
    if (!of_account && arguments.has(option))
      return error(Code::E_USAGE, UserMessage("--{} requires --account", option));
  }
  const std::vector<std::string> kinds{"avail", "susp", "claw", "due", "bank", "fund"};
  const std::string kind = arguments.text("kind", "avail");
  if (std::ranges::find(kinds, kind) == kinds.end()) {
    return error(Code::E_USAGE, UserMessage("--kind must be avail (available), susp (suspense), claw "
                                            "(payables), due (receivables), bank or fund, not \"{}\"",
                                            kind)
                                    .followed_by(ledger::nearest_name_hint(kind, kinds)));
  }
  CIRCULA_TRY(currency_option(arguments));
  return {};
}

Result<StatementSubjects> statement_subject(Names& names, const Arguments& arguments,
                                            const std::string& own) {
  CIRCULA_TRY(const auto currency, currency_option(arguments));
  const std::string kind = arguments.text("kind", "avail");
  // The accounts of an exchange itself need only its name.
  const bool is_named = is_of_exchange(kind) && arguments.has("exchange") && !arguments.has("org");
  CIRCULA_TRY(auto owner, names.oid(is_named ? arguments.text("exchange") : arguments.text("org", own)));
  if (!arguments.has("account") && !arguments.has("purchases"))
    return StatementSubjects{owner, {ledger::income_key(owner, currency)}};
  CIRCULA_TRY(auto exchange, exchange_of_account(names, arguments, owner));
  return StatementSubjects{owner, {ledger::account_key(kind, owner, exchange, currency)}};
}

Result<void> add_other_currencies(NodeClient& client, StatementSubjects& subjects) {
  const ledger::SubjectKey first = subjects.keys.front();
  const std::string prefix = first.substr(0, first.rfind('/') + 1);
  // Members cannot list what is not public, but ask for what there may be: the currencies in which exchanges
  // settle.
  auto list = client.get_all("/v1/state?limit=1000&prefix=" + prefix, "subjects");
  if (!list) list = client.get_all("/v1/subjects?limit=1000&prefix=bank/", "subjects");
  if (!list) return list.error();
  std::set<ledger::SubjectKey> others;
  for (const api::ListedSubject item : *list) {
    const std::string key = item.subject();
    others.insert(prefix + key.substr(key.rfind('/') + 1));
  }
  others.erase(first);
  subjects.keys.insert(subjects.keys.end(), others.begin(), others.end());
  return {};
}

}  // namespace circula::cli
