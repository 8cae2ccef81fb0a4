// A chain on which products are traded and whose members decide which banks keep the money: "exchange", which
// runs the only voter, and "regulator".
#pragma once

#include <string>

#include "ledger/decisions/resolution.pb.h"
#include "ledger/money/payout_recovery.pb.h"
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
  // `approver` is the name of a key, such as "regulator" or "bank.finance".
  [[nodiscard]] RecordSpec take_over_spec(const std::string& bank, const ShortId& payout,
                                          const std::string& approver) const {
    proto::PayoutRecovery body;
    body.mutable_take_over()->set_payout(id_text(payout));
    body.mutable_take_over()->set_approver(oid(approver.substr(0, approver.find('.'))));
    RecordSpec record = spec(bank + ".finance", kPayout, body, {approver});
    record.version = 3;
    return record;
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
