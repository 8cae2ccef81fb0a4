#include "readers/statements/statement.h"

#include <algorithm>
#include <set>

#include "readers/tables/refusal.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::bank {

void widen(std::optional<DayRange>& range, Day day) {
  range = range ? DayRange{std::min(range->first, day), std::max(range->last, day)} : DayRange{day, day};
}

void set_items(Statement& statement, const std::vector<Item>& items) {
  std::int64_t running = 0, turnover = 0;
  for (const auto& [line, balance] : items) {
    turnover += std::abs(line.amount_minor);
    tables::check_limit("amount_digits", std::to_string(turnover).size());  // so that no sum overflows
    running += line.amount_minor;
    if (line.amount_minor != 0) {
      statement.lines.push_back(line);
      if (statement.period) widen(statement.period, line.day);
    }
    if (!balance) continue;
    if (!statement.balances) {
      statement.balances = Balances{*balance - running, 0};
    } else if (*balance != running) {
      statement.gaps.push_back({line.row, *balance, running});
    }
    running = *balance;
  }
  if (statement.balances) statement.balances->closing_minor = running;
}

std::string choose_account(const std::vector<std::string>& named, const std::string& wanted) {
  std::set<std::string> keys;
  std::vector<std::string> accounts;
  for (const std::string& account : named) {
    if (keys.insert(tables::word_key(account)).second) accounts.push_back(account);
  }
  if (keys.empty()) return {};
  if (wanted.empty() && keys.size() == 1) return *keys.begin();
  if (!wanted.empty() && keys.contains(tables::word_key(wanted))) return tables::word_key(wanted);
  if (keys == std::set<std::string>{""}) throw tables::Refusal("no_accounts", {}, tables::excerpt(wanted));
  throw tables::Refusal("accounts", {}, tables::excerpts(accounts));
}

}  // namespace circula::cli::bank
