// Ledger::reader(): the state as of one height, while later blocks execute.
#include <gtest/gtest.h>

#include <atomic>
#include <thread>

#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

class LedgerReader : public ::testing::Test {
 protected:
  // The number of deposits to the account; nothing before the first.
  std::optional<std::uint64_t> deposits(const SubjectReader& read, const SubjectKey& account) const {
    const std::optional<Subject> subject = read(account).value();
    return subject ? std::optional(subject->count()) : std::nullopt;
  }

  TradeChain chain;
  const SubjectKey buyer = account_key("avail", chain.oid("buyer"), chain.oid("exchange"), "CNY");
  const SubjectKey bank = account_key("bank", chain.oid("exchange"), chain.oid("exchange"), "CNY");
};

TEST_F(LedgerReader, keeps_the_values_of_its_height) {
  std::vector<SubjectReader> readers;
  for (int block = 0; block < 3; ++block) {
    readers.push_back(chain.ledger().reader());
    const auto deposit = [&] {
      return spec("bank.finance", kFundsIn, chain.funds_body("buyer", 100), {"bank.finance-2"});
    };
    chain.execute({chain.envelope({deposit(), deposit()})});
    chain.ledger().flush().value();
  }
  EXPECT_EQ(deposits(readers[0], buyer), std::nullopt);
  EXPECT_EQ(deposits(readers[1], buyer), 2U);
  readers[1] = nullptr;
  chain.fund("buyer", 100);
  EXPECT_EQ(deposits(readers[0], buyer), std::nullopt);
  EXPECT_EQ(deposits(readers[2], buyer), 4U);
  EXPECT_EQ(deposits(chain.ledger().reader(), buyer), 7U);
}

TEST_F(LedgerReader, never_sees_half_of_a_block) {
  std::atomic<unsigned> blocks = 0;
  const std::jthread reading([&, &ledger = chain.ledger()](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      const SubjectReader read = ledger.reader();
      const auto first = deposits(read, buyer);
      for (const unsigned seen = blocks; blocks == seen && !stop.stop_requested(); std::this_thread::yield())
        ASSERT_EQ(deposits(read, bank), first);
      ASSERT_EQ(deposits(read, bank), first);
    }
  });
  for (; blocks < 100; ++blocks) chain.fund("buyer", 100);
}

}  // namespace
}  // namespace circula::ledger::testing
