// Clients that use the record types of rules 3 around a month end. Each follows a script, and repeats a step until a
// node reports that it succeeded.
#pragma once

#include <deque>
#include <functional>
#include <map>

#include "tests/ledger/trade_chain.h"
#include "tests/sim/random.h"

namespace circula::sim {

class ScriptedClients {
 public:
  // `banks` are the settlement banks so far. The month is that of genesis.
  ScriptedClients(ledger::testing::TradeChain& chain, const std::vector<std::string>& banks);

  // Empty if the chosen client is waiting or has finished.
  std::optional<ledger::EnvelopePtr> next(Random& random, std::uint64_t now_ms);
  void learned(const crypto::Digest& record, std::uint16_t outcome);

  // The number of scripts that have run to their end, by name.
  [[nodiscard]] std::map<std::string, std::uint64_t> finished() const;

 private:
  using Ids = std::map<std::string, ledger::ShortId>;  // by step
  struct Step {
    std::string name;
    std::function<ledger::testing::RecordSpec(Ids&)> record;
  };
  struct Script {
    std::string name;
    std::deque<Step> steps;
    Ids ids = {};
    ledger::EnvelopePtr sent = {};
    std::uint64_t sent_ms = 0;
  };

  [[nodiscard]] std::deque<Step> metered_deal(const std::string& title, std::initializer_list<Step> ending);
  [[nodiscard]] std::deque<Step> clearing_cycle();
  [[nodiscard]] std::deque<Step> pledge_and_recall();
  [[nodiscard]] std::deque<Step> sharing_and_operation();
  [[nodiscard]] std::deque<Step> controls();
  [[nodiscard]] static Step fixed(const ledger::testing::RecordSpec& record, std::string name = {}) {
    return {std::move(name), [record](Ids&) { return record; }};
  }
  [[nodiscard]] Step credential(const std::string& name);
  [[nodiscard]] ledger::testing::RecordSpec deposit(const std::string& name);

  ledger::testing::TradeChain& chain_;
  const std::vector<std::string>& banks_;
  std::string bank_;  // a guess at the current one
  std::vector<Script> scripts_;
};

}  // namespace circula::sim
