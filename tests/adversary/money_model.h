// A reference model of the money at one exchange, on plain maps. It shares no code with the ledger.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <numeric>
#include <set>
#include <string>
#include <vector>

namespace circula::ledger::testing::model {

using Minor = std::int64_t;

// By largest remainders, with ties to the first.
inline std::vector<Minor> divide(Minor amount, const std::vector<Minor>& weights) {
  const Minor total = std::accumulate(weights.begin(), weights.end(), Minor{0});
  std::vector<Minor> parts, remainders;
  for (const Minor weight : weights) {
    parts.push_back(amount * weight / total);
    remainders.push_back(amount * weight % total);
  }
  for (Minor left = amount - std::accumulate(parts.begin(), parts.end(), Minor{0}); left > 0; --left) {
    const auto largest = std::ranges::max_element(remainders);
    ++parts[static_cast<std::size_t>(largest - remainders.begin())];
    *largest = -1;
  }
  return parts;
}

// 100 free calls, then 1.5 fen each up to 1,000, then 0.7 fen.
inline Minor price_of_calls(Minor calls, Minor budget) {
  const Minor tenths =
      15 * (std::clamp<Minor>(calls, 100, 1000) - 100) + 7 * std::max<Minor>(calls - 1000, 0);
  return std::min((tenths + 5) / 10, budget);
}

struct Restrictions {
  std::set<std::string> frozen, exited;
};

struct Books {
  struct Debt {
    std::string creditor;  // empty for the guarantee fund
    Minor amount = 0;
  };
  std::map<std::string, Minor> available, suspense;
  std::map<std::string, std::deque<Debt>> debts;
  Minor bank = 0, fund = 0, held = 0, in_transit = 0;
  Minor position = 0, receivable = 0, payable = 0;

  [[nodiscard]] Minor cash() const { return bank - in_transit - payable + std::min<Minor>(position, 0); }

  // The difference between the exchange's money and everybody's share of it.
  [[nodiscard]] Minor imbalance() const {
    Minor sum = bank + position + receivable - payable - fund - held - in_transit;
    for (const auto& [name, amount] : available) sum -= amount;
    for (const auto& [name, amount] : suspense) sum -= amount;
    return sum;
  }

  // An empty name stands for everybody.
  [[nodiscard]] Minor owed(const std::string& by, const std::string& to = {}) const {
    Minor sum = 0;
    for (const auto& [debtor, list] : debts) {
      for (const Debt& debt : list)
        sum += (by.empty() || by == debtor) && (to.empty() || to == debt.creditor) ? debt.amount : 0;
    }
    return sum;
  }

  static Minor take(Minor& from, Minor wanted) {
    const Minor taken = std::min(from, wanted);
    from -= taken;
    return taken;
  }

  // REQUIRES: creditors have no debts of their own.
  void credit(const std::string& name, Minor amount, const Restrictions& now) {
    const auto account = [&](const std::string& of) -> Minor& {
      return (now.frozen.contains(of) || now.exited.contains(of) ? suspense : available)[of];
    };
    for (Debt& debt : debts[name]) {
      const Minor paid = take(debt.amount, now.frozen.contains(name) ? 0 : amount);
      amount -= paid;
      (debt.creditor.empty() ? fund : account(debt.creditor)) += paid;
    }
    account(name) += amount;
  }

  void refund(const std::string& payee, const std::string& buyer, Minor amount, bool fund_advances,
              const Restrictions& now) {
    Minor missing = amount;
    if (!now.frozen.contains(payee)) {
      missing -= take(available[payee], missing);
      missing -= take(suspense[payee], missing);
    }
    const Minor advanced = take(fund, fund_advances ? missing : 0);
    debts[payee].push_back({buyer, missing - advanced});
    debts[payee].push_back({{}, advanced});
    credit(buyer, amount - missing + advanced, now);
  }
};

}  // namespace circula::ledger::testing::model
