#include "cli/display/statement_sheet.h"

#include <gtest/gtest.h>

#include "cli/display/sheet_text.h"
#include "client/nodes/names.h"
#include "ledger/proof/trust_policy.h"
#include "tests/ledger/trade_chain.h"

namespace circula::cli::testing {
namespace {

using ledger::ShortId;
using ledger::StatementRow;

// The provider has 70% of what is sold, and vendor-b 30%. A sale of 10,000.00 at the exchange and one of
// 5,000.00 off it, and a refund of 1,000.00 of the first; the provider has 200.00 paid out.
class Sheets : public ::testing::Test {
 protected:
  void SetUp() override {
    ledger::RevenueAgreement terms = ledger::testing::all_to(chain_.oid("provider"));
    terms.steps = {ledger::SplitStep{{ledger::testing::part(chain_.oid("provider"), 700'000),
                                      ledger::testing::part(chain_.oid("vendor-b"), 300'000)}}};
    const auto sale = chain_.put_on_sale("provider", "Index", 1'000'000, terms);
    const ShortId contract = chain_.signed_contract(sale, "provider", "buyer", {1'000'000});
    chain_.fund("buyer", 1'000'000);
    event_ = chain_.settle_whole("provider", "buyer", contract, 1, 1'000'000);
    constexpr std::uint64_t kDayMs = 86'400'000;
    chain_.set_time_ms(chain_.time_ms() + kDayMs);
    chain_.must(chain_.exchange_refund_spec("provider", event_, 100'000));
    const ShortId aside = chain_.product("provider", "Road map");
    (void)chain_.sell("provider", aside, chain_.agree("provider", aside, terms), 500'000);
    chain_.pay_out("provider", 20'000);
  }

  std::vector<StatementRow> rows(const std::string& subject) {
    std::vector<StatementRow> result;
    const ledger::LogIndex& index = chain_.ledger().index();
    for (const ledger::HistoryRow& row : *index.history(subject, 0, 1'000)) {
      const auto entry = index.entry(row.log_index);
      result.push_back({row.seq, row.log_index, (*index.block((*entry)->height()))->time_ms(), row.effect});
    }
    return result;
  }
  std::optional<StatementSheet> from_file(const std::string& subject,
                                          const ledger::BundleQuestion& question) {
    const auto state = chain_.ledger().prove(subject);
    const std::string note = chain_.final_note();
    const crypto::Policy policy = ledger::make_policy(chain_.genesis());
    const auto made = ledger::make_bundle({*state, chain_.ledger().index(), note, policy}, question);
    const auto verdict = ledger::verify_bundle(*made, policy);
    EXPECT_TRUE(verdict.good()) << verdict.result().error().detail;
    auto sheet = sheet_of(*verdict.bundle, *verdict.facts);
    EXPECT_TRUE(sheet);
    return *sheet;
  }
  std::string name_of(const std::string& id) {
    for (const char* name : {"provider", "vendor-b", "buyer", "exchange"}) {
      if (chain_.oid(name) == id) return "@" + std::string(name);
    }
    return short_id(id);
  }

  ledger::testing::TradeChain chain_;
  ShortId event_{};
  std::string income_ = "income/" + chain_.oid("vendor-b") + "/CNY";
  std::string account_ = "account/avail/" + chain_.oid("provider") + "@" + chain_.oid("exchange") + "/CNY";
};

using Totals = std::vector<std::tuple<std::string, std::string, std::int64_t, std::size_t>>;
Totals totals_of(const StatementSheet& sheet) {
  Totals totals;
  for (const SheetTotal& total : sheet.totals)
    totals.emplace_back(total.where, total.kind, total.amount_minor, total.lines);
  return totals;
}

const Totals kIncomeTotals{
    {"paid", "sales", 300'000, 1}, {"paid", "refunds", -30'000, 1}, {"reported", "sales", 150'000, 1}};

TEST_F(Sheets, keep_what_was_paid_apart_from_what_was_reported) {
  const auto sheet = make_sheet(income_, rows(income_), std::nullopt);
  ASSERT_TRUE(sheet);
  EXPECT_EQ(sheet->owner, chain_.oid("vendor-b"));
  EXPECT_EQ(sheet->change_minor(), 420'000);
  EXPECT_EQ(totals_of(*sheet), kIncomeTotals);
  ASSERT_EQ(sheet->lines.size(), 3U);
  EXPECT_EQ(sheet->lines[1].balance_minor, 270'000);
  EXPECT_EQ(sheet->lines[1].party, chain_.oid("buyer"));
  EXPECT_EQ(sheet->lines[1].exchange, chain_.oid("exchange"));
  EXPECT_EQ(sheet->lines[2].exchange, "");
  const std::string text = sheet_text(
      *sheet, [this](const std::string& id) { return name_of(id); }, 80);
  EXPECT_TRUE(text.starts_with("Income of @vendor-b (all time): 4,200.00 CNY\n")) << text;
  EXPECT_NE(text.find("  Paid at the exchange       2,700.00 CNY\n"), std::string::npos) << text;
  EXPECT_NE(text.find("-300.00 CNY  refund: share on pd-"), std::string::npos) << text;
}

TEST_F(Sheets, say_what_moved_the_money_of_an_account) {
  const auto sheet = make_sheet(account_, rows(account_), std::nullopt);
  ASSERT_TRUE(sheet);
  EXPECT_EQ(sheet->account, "avail");
  EXPECT_EQ(sheet->exchange, chain_.oid("exchange"));
  EXPECT_EQ(sheet->closing_minor, 610'000);
  EXPECT_EQ(totals_of(*sheet), (Totals{{"in", "sales", 700'000, 1},
                                       {"out", "refunds", -70'000, 1},
                                       {"out", "payouts ordered", -20'000, 1}}));
}

// What is owed grows when others get money, and a deposit that lessens it is no correction.
TEST_F(Sheets, say_to_whom_somebody_owes) {
  chain_.pay_out("vendor-b", 270'000);
  chain_.must(chain_.exchange_refund_spec("provider", event_, 100'000));
  chain_.fund("vendor-b", 10'000);
  const std::string debts = "account/claw/" + chain_.oid("vendor-b") + "@" + chain_.oid("exchange") + "/CNY";
  const auto sheet = make_sheet(debts, rows(debts), std::nullopt);
  ASSERT_TRUE(sheet);
  const NameOf called = [this](const std::string& id) { return name_of(id); };
  ASSERT_EQ(sheet->lines.size(), 2U);
  EXPECT_EQ(line_sentence(*sheet, sheet->lines[0], called), "refund, to @buyer");
  EXPECT_EQ(sheet->lines[1].what, "deposit");
  EXPECT_EQ(sheet->closing_minor, 20'000);
  EXPECT_NE(sheet_summary(*sheet, called).find("  Repaid or waived "), std::string::npos);
}

TEST_F(Sheets, are_made_of_a_proven_file_without_a_node) {
  const auto whole = from_file(income_, ledger::AskHistory{});
  ASSERT_TRUE(whole);
  EXPECT_EQ(totals_of(*whole), kIncomeTotals);
  const std::uint64_t from_ms = rows(income_)[1].time_ms, to_ms = chain_.time_ms() + 1'000;
  const auto part = from_file(income_, ledger::AskPeriod{from_ms, to_ms});
  ASSERT_TRUE(part);
  EXPECT_EQ(part->opening_minor, 300'000);
  EXPECT_EQ(part->closing_minor, 420'000);
  EXPECT_EQ(part->lines.size(), 2U);
  EXPECT_EQ(part->lines[0].posted_ms, 0U) << "a period proves no day";
  EXPECT_FALSE(from_file("org/" + chain_.oid("buyer"), ledger::AskHistory{}));
  EXPECT_FALSE(from_file(income_, ledger::AskState{}));
}

TEST(PeriodName, is_the_shortest_that_names_all_of_it) {
  const auto name = [](std::string_view from, std::string_view to) {
    return period_name(ledger::Period{*ledger::parse_time(from), *ledger::parse_time(to)});
  };
  EXPECT_EQ(name("2023-05-01", "2023-06-01"), "2023-05");
  EXPECT_EQ(name("2023-05-01", "2023-05-02"), "2023-05-01");
  EXPECT_EQ(name("2023-01-01", "2024-01-01"), "2023");
  EXPECT_EQ(name("2023-04-01", "2023-07-01"), "2023-Q2");
  EXPECT_EQ(name("2023-05-01", "2023-08-01"), "2023-05-01 to 2023-07-31");
  EXPECT_EQ(name("2023-05-01", "2023-05-15"), "2023-05-01 to 2023-05-14");
  EXPECT_EQ(name("2023-05-01T08:00:00+08:00", "2023-05-02"),
            "2023-05-01T08:00:00+08:00 until 2023-05-02T00:00:00+08:00");
  EXPECT_EQ(period_name({}), "all time");
}

}  // namespace
}  // namespace circula::cli::testing
