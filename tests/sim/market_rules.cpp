#include "tests/sim/market_rules.h"

#include "tests/ledger/audited_block.h"

namespace circula::sim {

std::string MarketRules::executed(const ledger::Ledger& ledger, const ledger::ExecutedBlock& block) {
  auto told = ledger::testing::tell_rules(ledger, block, {money_.get(), holders_.get()}, findings_);
  if (!told) return told.error().detail.text();
  return first_finding();
}

std::string MarketRules::finished(const ledger::Ledger& ledger) {
  money_->finish(ledger, findings_);
  holders_->finish(ledger, findings_);
  return first_finding();
}

std::string MarketRules::first_finding() const {
  if (findings_.count() == 0) return {};
  const ledger::AuditFinding& first = findings_.kept().front();
  return first.rule + " at height " + std::to_string(first.height) + ": " + first.text;
}

}  // namespace circula::sim
