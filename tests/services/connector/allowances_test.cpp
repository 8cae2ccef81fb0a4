#include "services/connector/allowances.h"

#include <gtest/gtest.h>
#include <filesystem>

#include "tests/ledger/scratch_directory.h"

namespace circula::cli::connector {
namespace {

class AllowancesOfAMonth : public ::testing::Test {
 protected:
  AllowancesOfAMonth() { restart(); }
  void restart() { allowances_.emplace(path_); }

  int admit(int calls, const std::string& contract = "a") {
    int admitted = 0;
    for (; admitted < calls && allowances_->take(contract, month_); ++admitted)
      allowances_->confirm(contract, now_s_);
    return admitted;
  }
  std::uint64_t remaining(const std::string& contract = "a") {
    return allowances_->remaining(contract, month_);
  }
  std::uint64_t missing(const Allowances::Logged& logged) {
    return allowances_->admitted(now_s_)["a"].missing_from(logged);
  }

  ledger::test::ScratchDirectory scratch_;
  const std::string path_ = scratch_ / "2027-03/product";
  ledger::Permission month_{.units_max = 10};
  ledger::Seconds now_s_ = 1'804'000'000;
  std::optional<Allowances> allowances_;
};

TEST_F(AllowancesOfAMonth, admit_the_budget_without_a_scan_and_release_failed_calls) {
  EXPECT_EQ(admit(12), 10);
  EXPECT_TRUE(allowances_->wants_scan());
  allowances_->finish_scan({{"a", {6, 2}}});
  EXPECT_EQ(remaining("b"), 10U);
  EXPECT_EQ(admit(5), 2);

  allowances_->finish_scan({{"a", {6, 2}}});
  EXPECT_EQ(admit(1), 0) << "calls that are kept open must not be released";

  allowances_->finish_scan({{"a", {10, 2}}});
  EXPECT_EQ(allowances_->take("a", month_).error().code, ledger::Code::E_EXCEEDS_HOLD);
  EXPECT_FALSE(allowances_->wants_scan()) << "a buyer whose budget is really used up must not cause scans";
}

TEST_F(AllowancesOfAMonth, count_calls_that_are_not_confirmed_yet) {
  for (int call = 0; call < 10; ++call) ASSERT_TRUE(allowances_->take("a", month_));
  EXPECT_FALSE(allowances_->take("a", month_));
}

TEST_F(AllowancesOfAMonth, survive_a_kill_and_the_loss_of_the_logs) {
  admit(4);
  admit(1, "b");
  allowances_->finish_scan({{"a", {3, 1}}});
  admit(2);
  ASSERT_TRUE(allowances_->take("a", month_));  // the gateway never learns of this one
  restart();
  EXPECT_EQ(missing({5, 1}), 0U);
  allowances_->finish_scan({{"a", {}}});
  EXPECT_EQ(missing({}), 6U);
  EXPECT_EQ(remaining(), 5U);
  EXPECT_EQ(remaining("b"), 9U);
}

TEST_F(AllowancesOfAMonth, start_from_the_ledger_and_the_logs_after_an_upgrade) {
  month_.units = 4;
  admit(1);
  EXPECT_EQ(remaining(), 5U);
  allowances_->finish_scan({{"a", {7, 1}}});
  EXPECT_EQ(remaining(), 3U);
  ASSERT_TRUE(allowances_->save());
  restart();
  EXPECT_EQ(missing({1}), 7U);
}

TEST_F(AllowancesOfAMonth, count_a_call_once_if_a_scan_finds_it_before_it_is_confirmed) {
  ASSERT_TRUE(allowances_->take("a", month_));
  allowances_->finish_scan({{"a", {1}}});
  allowances_->confirm("a", now_s_);
  EXPECT_EQ(remaining(), 9U);
}

TEST_F(AllowancesOfAMonth, excuse_running_calls_but_let_no_new_line_hide_a_lost_one) {
  admit(3);
  EXPECT_EQ(missing({}), 0U);
  now_s_ += 660;
  admit(5);
  EXPECT_EQ(missing({3}), 0U);
  EXPECT_EQ(missing({.billed = 6, .recent = 4}), 1U);
}

TEST_F(AllowancesOfAMonth, report_a_damaged_file_and_keep_admitting) {
  admit(3);
  const std::string line = ledger::test::read_text(path_);
  ledger::test::write_text(path_, std::string(line.size(), '\0') + line);
  restart();
  EXPECT_EQ(remaining(), 7U) << "a power loss can leave a hole";
  for (const std::string& damaged : {line.substr(1), line + line, std::string(line.size(), 'x')}) {
    ledger::test::write_text(path_, damaged);
    restart();
    EXPECT_EQ(admit(2), 2);
    EXPECT_EQ(allowances_->save().error().code, ledger::Code::E_STORAGE_CORRUPT);
    EXPECT_EQ(ledger::test::read_text(path_), damaged);
  }
  std::filesystem::remove(path_);
  ASSERT_TRUE(allowances_->save());
  restart();
  EXPECT_EQ(remaining(), 8U);
}

}  // namespace
}  // namespace circula::cli::connector
