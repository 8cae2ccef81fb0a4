// A chain with rules 2 on which a record does whatever a test says. The audit executes it by the same rules, so that only
// what follows the effects can find it.
#pragma once

#include <functional>

#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

using Deed = std::function<void(Execution&)>;
// Rules by which a record that enacts a decision does the next deed instead, and the same once more when it is audited.
[[nodiscard]] const RuleBook& book_of_deeds();
// The replacement for kResolutionFamily in that book.
[[nodiscard]] const Family& family_of_deeds();
void set_next_deed(Deed deed);
void forget_deeds();

class PlantedChain : public TradeChain {
 public:
  explicit PlantedChain(proto::Profile profile = proto::PROFILE_REHEARSAL, std::uint32_t rules = 2);
  ~PlantedChain();
  PlantedChain(const PlantedChain&) = delete;
  PlantedChain& operator=(const PlantedChain&) = delete;

  // By a record of "exchange" and these, in a block of its own.
  void plant(Deed deed, std::vector<std::string> signers = {});
  // Rules and texts of all findings, with "*" for the names of subjects. An audit that goes on at the last block finds the
  // same.
  [[nodiscard]] std::string findings();
};

// Moves ppm of right O, whatever anybody has agreed to.
void write_planted_transfer(Execution& execution, const ShortId& title, const std::string& from,
                            const std::string& to, std::uint32_t ppm);
// A certificate from nowhere, for a year, by "registrar"; nothing else is written.
void write_planted_certificate(Execution& execution, const ShortId& title, const std::string& registrar);

}  // namespace circula::ledger::testing
