#include "cli/shell/currency_option.h"

#include <algorithm>
#include <map>
#include <vector>

#include "ledger/values/currency.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

// What people say in place of the code.
const std::map<std::string, std::string, std::less<>> kSpokenCurrencies{
    {"RMB", "CNY"}, {"CNH", "CNY"}, {"YUAN", "CNY"},   {"人民币", "CNY"}, {"元", "CNY"},
    {"¥", "CNY"},   {"$", "USD"},   {"DOLLAR", "USD"}, {"€", "EUR"},      {"EURO", "EUR"}};

}  // namespace

Result<std::string> currency_option(const Arguments& arguments) {
  const std::string typed = arguments.text("currency", "CNY");
  std::string code = typed;
  std::ranges::transform(code, code.begin(),
                         [](char c) { return 'a' <= c && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; });
  if (ledger::currency_decimals(code)) return code;
  const auto spoken = kSpokenCurrencies.find(code);
  const std::vector<std::string> usual{"CNY", "HKD", "USD", "EUR", "JPY"};
  const UserMessage hint = spoken != kSpokenCurrencies.end()
                               ? UserMessage("use --currency {}", spoken->second)
                               : ledger::nearest_name_hint(code, usual);
  return error(Code::E_USAGE,
               UserMessage("--currency must be a code such as CNY, not \"{}\"", typed).followed_by(hint));
}

}  // namespace circula::cli
