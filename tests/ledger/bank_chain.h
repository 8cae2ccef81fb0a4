// A chain on which products are traded and whose members decide which banks keep the money: "exchange", which
// runs the only voter, and "regulator".
#pragma once

#include <string>

#include "ledger/decisions/resolution.pb.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

class BankChain : public TradeChain {
 public:
  explicit BankChain(std::uint32_t rules = TestChain::rules_from(2)) : TradeChain(Options{.rules = rules}) {}

  // The outcome; it counts at once.
  Error decide(const proto::Proposal& proposal, std::vector<std::string> also = {}) {
    proto::Resolution body;
    *body.mutable_propose() = proposal;
    also.emplace_back("regulator");
    RecordSpec record = spec(kExchangeName, kGovern, body, std::move(also));
    record.version = 2;
    return submit(record);
  }
  // Another one than "bank".
  void admit_bank(const std::string& name) {
    proto::Proposal proposal;
    *proposal.mutable_admit() = organisation_entry(name, test_oid(++newcomers_), {proto::ORG_KIND_BANK}, "");
    require_ok(decide(proposal));
  }
  // Of "exchange". By name; `before` is empty for a currency that it did not have.
  Error appoint(const std::string& before, const std::string& after, const std::string& currency = "CNY") {
    proto::Proposal proposal;
    proto::BankChange& change = *proposal.mutable_bank();
    change.set_exchange(oid(kExchangeName));
    change.set_currency(currency);
    change.set_before(before.empty() ? "" : oid(before));
    change.set_after(oid(after));
    return decide(proposal, {after});
  }
  // Whose word the next records about money are, and in which currency everything is from now on.
  void use(const std::string& bank, const std::string& currency = "CNY") {
    bank_ = bank;
    currency_ = currency;
  }

 private:
  static constexpr const char* kExchangeName = "exchange";
  unsigned newcomers_ = 900;  // after the organisations of genesis
};

}  // namespace circula::ledger::testing
