// Commands that move money, typed by people whose disks are full and whose references are never written the
// same way twice.
#include <boost/json.hpp>

#include "tests/e2e/consortium.h"

namespace circula::e2e {
namespace {

using Words = std::vector<std::string>;

class MoneyMistakes : public Consortium {
 protected:
  void SetUp() override {
    // The bank corrects deposits alone under these rules; safeguards.py covers the exchange's signature.
    const Ended ended =
        run({"up", "--dir", net(), "--voters", "1", "--learners", "0", "--rules", "3"}, variables());
    ASSERT_EQ(ended.exit, 0) << ended.err;
    up_ = true;
  }
  [[nodiscard]] Ended deposit(const std::string& reference) const {
    return as("bank", {"submit", "funds-in", "@buyer", "--exchange", "@exchange-a", "--amount-minor", "1000",
                       "--reference", reference, "--value-date", "2020-01-01", "--json"});
  }
  [[nodiscard]] std::string balance() const {
    return value_at(as("buyer", {"statement", "--account", "--exchange", "@exchange-a", "--json"}).out,
                    "/closing_minor");
  }
};

// One deposit was credited five times.
TEST_F(MoneyMistakes, one_transfer_is_one_deposit_however_it_is_typed) {
  EXPECT_EQ(deposit("T-17").exit, 0);
  write_text(file("lf"), "T-17\n");
  write_text(file("crlf"), "T-17\r\n");
  for (const std::string& typed :
       Words{"T-17 ", "t-17", "T–17", "file:" + file("lf"), "file:" + file("crlf")})
    EXPECT_EQ(value_at(deposit(typed).err, "/code"), "E_BANK_REF") << typed;
  EXPECT_EQ(balance(), "1000");
}

TEST_F(MoneyMistakes, a_payout_returned_after_payment_reconciles_as_a_separate_transfer) {
  ASSERT_EQ(deposit("T-1").exit, 0);
  const std::string payout = value_at(as("buyer", {"submit", "payout", "order", "--exchange", "@exchange-a",
                                                   "--amount", "4.00", "--account", "account 7", "--json"})
                                          .out,
                                      "/id");
  const auto report = [&](const std::string& result, const std::string& reference) {
    EXPECT_EQ(as("bank", {"submit", "payout", result, payout, "--reference", reference, "--json"}).exit, 0);
    return value_at(as("bank", {"show", payout, "--json"}).out, "/last/time").substr(0, 10) + "," + reference;
  };
  const std::string paid = report("paid", "T-2"), returned = report("returned", "T-3");
  EXPECT_EQ(balance(), "1000");
  write_text(file("bank.csv"), "Date,Reference,Amount\n" + paid + ",-4.00\n" + returned + ",4.00\n");
  const Ended compared = as("bank", {"reconcile", file("bank.csv"), "--exchange", "@exchange-a"});
  EXPECT_EQ(compared.exit, 0) << compared.out << compared.err;
}

// Each ended with "File problem" after the money was gone, and was typed again.
TEST_F(MoneyMistakes, a_payout_whose_answer_gets_lost_is_not_paid_twice) {
  ASSERT_EQ(deposit("T-1").exit, 0);
  const auto order = [this](const std::string& amount, const Words& more, const std::string& output = {}) {
    Words words{"submit",         "payout", "order",     "--exchange", "@exchange-a",
                "--amount-minor", amount,   "--account", "account 7",  "--json"};
    words.insert(words.end(), more.begin(), more.end());
    return run(words, variables("buyer"), output);
  };
  write_text(file("file"), "");
  const Ended nowhere = order("100", {"-o", file("file") + "/answer.json"});
  EXPECT_EQ(nowhere.exit, 9);
  EXPECT_EQ(balance(), "1000") << "nothing is sent before its answer has a place";

  std::string paid = "1000";
  for (const auto& [amount, output] : {std::pair("100", "/dev/full"), std::pair("10", kClosed.c_str())}) {
    const Ended lost = order(amount, {}, output);
    EXPECT_EQ(lost.exit, 0) << lost.err;
    EXPECT_TRUE(value_at(lost.err, "/warning").starts_with("cannot write to standard output")) << lost.err;
    EXPECT_EQ(value_at(lost.err, "/status"), "final") << lost.err;
    EXPECT_EQ(as("buyer", {"show", value_at(lost.err, "/id")}).exit, 0) << lost.err;
    paid = std::to_string(std::stoi(paid) - std::stoi(amount));
    EXPECT_EQ(balance(), paid);
    const Ended again = order(amount, {});
    EXPECT_EQ(value_at(again.err, "/code"), "E_USAGE") << again.err;
    EXPECT_EQ(balance(), paid);
  }
  const Ended resumed = as("buyer", {"submit", "--resume", "--json"});
  EXPECT_EQ(boost::json::parse(resumed.out).at("envelopes").as_array().size(), 2U) << resumed.out;
  EXPECT_EQ(order("100", {"--again"}).exit, 0) << "whoever means it orders the same once more";
  const Ended third = as("buyer", {"submit", "payout", "order", "--exchange", "@exchange-a", "--amount",
                                   "1.00", "--account", "account 7", "--again"});
  EXPECT_NE(third.err.find("An identical record succeeded at "), std::string::npos) << third.err;
}

// The receipt can be had again; what became of the record counts.
TEST_F(MoneyMistakes, a_receipt_that_cannot_be_kept_changes_no_outcome) {
  const std::string receipts = net() + "/homes/bank/receipts";
  std::filesystem::remove_all(receipts);
  write_text(receipts, "a file in the place of the directory");
  const Ended done = deposit("T-2");
  EXPECT_EQ(done.exit, 0) << done.err;
  EXPECT_TRUE(boost::json::parse(done.out).at("records").at(0).as_object().contains("not_kept")) << done.out;
  EXPECT_EQ(value_at(deposit("T-2").err, "/code"), "E_BANK_REF");
  std::filesystem::remove(receipts);
  EXPECT_EQ(as("bank", {"submit", "--resume"}).exit, 0);
  EXPECT_FALSE(std::filesystem::is_empty(receipts));
  EXPECT_EQ(balance(), "1000");
}

// No record took it back.
TEST_F(MoneyMistakes, a_deposit_for_the_wrong_member_is_corrected_by_its_bank) {
  const std::string id = value_at(deposit("T-3").out, "/id");
  EXPECT_TRUE(id.starts_with("de-")) << id;
  const Ended again = deposit("T-3");
  EXPECT_NE(value_at(again.err, "/detail").find(id), std::string::npos) << again.err;
  const auto correct = [&](const Words& more) {
    Words words{"submit", "deposit", "correct", id, "--reason", "misread"};
    words.insert(words.end(), more.begin(), more.end());
    return as("bank", words);
  };
  const Ended moved = correct({"--owner", "@vendor-b", "--amount", "7.00"});
  EXPECT_EQ(moved.exit, 0) << moved.err;
  for (const char* told : {" to 7.00 CNY for @vendor-b", "previously credited 10.00 CNY to @buyer"})
    EXPECT_NE(moved.err.find(told), std::string::npos) << moved.err;
  EXPECT_EQ(balance(), "0");
  EXPECT_EQ(correct({"--never-came", "--owner", "@buyer"}).exit, 2);
  EXPECT_EQ(correct({"--owner", "@buyer", "--amount", "10.00"}).exit, 0);
  EXPECT_EQ(balance(), "1000");
}

// A payout was a digest that nobody could read, and was paid as often as it was typed.
TEST_F(MoneyMistakes, a_payout_names_its_account_and_counts_once) {
  ASSERT_EQ(deposit("T-4").exit, 0);
  const auto account = [this](const std::string& context, const Words& more) {
    Words words{"submit", "payout-account"};
    words.insert(words.end(), more.begin(), more.end());
    words.insert(words.end(), {"--exchange", "@exchange-a"});
    return as(context, words);
  };
  const std::string details = file("icbc.txt");
  write_text(details, "ICBC, Xiamen branch\nAccount 6222 0000 4711\n");
  const Words registration{"register", "--details", details, "--bank", "ICBC", "--last-four"};
  const auto with = [](Words words, const std::string& more) {
    words.push_back(more);
    return words;
  };
  EXPECT_EQ(account("buyer", with(registration, "4712")).exit, 2)
      << "the details are those of another account";
  const Ended registered = account("buyer", with(registration, "4711"));
  EXPECT_EQ(registered.exit, 0) << registered.err;
  EXPECT_NE(registered.err.find(details + ".salt"), std::string::npos) << registered.err;

  write_text(file("other.txt"), "ICBC, Xiamen branch\nAccount 6222 0001 4711\n");
  write_text(file("other.txt.salt"), read_text(details + ".salt"));
  const auto confirm = [&](const std::string& path) {
    return account("bank", {"confirm", "icbc 4711", "--payee", "@buyer", "--details", path});
  };
  const Ended differs = confirm(file("other.txt"));
  EXPECT_EQ(differs.exit, 2);
  EXPECT_NE(differs.err.find("differ from those that @buyer registered as \"ICBC 4711\""), std::string::npos)
      << differs.err;
  write_text(details, "ICBC,  XIAMEN branch\r\naccount 622200004711");  // as the bank has it
  EXPECT_EQ(confirm(details).exit, 0);

  const auto order = [this](const std::string& to, const std::string& reference,
                            const std::string& more = "--json") {
    return as("buyer", {"submit", "payout", "order", "--exchange", "@exchange-a", "--amount-minor", "100",
                        "--account", to, "--reference", reference, more});
  };
  const Ended known = order("ICBC 4711", "rent May");
  ASSERT_EQ(known.exit, 0) << known.err;
  const std::string payout = value_at(known.out, "/id");
  const std::string shown = as("bank", {"show", payout, "--json"}).out;
  EXPECT_EQ(value_at(shown, "/paid_to/status"), "registered") << shown;
  EXPECT_EQ(value_at(shown, "/paid_to/last_four"), "4711") << shown;
  const Ended again = order("ICBC 4711", "Rent  may");
  EXPECT_EQ(value_at(again.err, "/code"), "E_DUPLICATE") << again.err;
  EXPECT_NE(value_at(again.err, "/detail").find(payout + " already has this reference (1.00 CNY"),
            std::string::npos)
      << again.err;
  EXPECT_EQ(value_at(order("account 7", "rent June").err, "/code"), "E_HAZARD");
  const Ended unknown =
      as("buyer", {"submit", "payout", "order", "--exchange", "@exchange-a", "--amount", "1.00", "--account",
                   "account 7", "--accept-hazard", "unconfirmed_account", "--json"});
  const std::string stranger = value_at(unknown.out, "/id");
  EXPECT_EQ(value_at(as("bank", {"show", stranger, "--json"}).out, "/paid_to/status"), "not registered");
  EXPECT_EQ(account("buyer", {"withdraw", "4711"}).exit, 0);
  const Ended withdrawn = order("ICBC 4711", "rent August");
  EXPECT_NE(value_at(withdrawn.err, "/detail").find("has been withdrawn"), std::string::npos)
      << withdrawn.err;
  EXPECT_EQ(balance(), "800");
}

// Three records that could never count stood in the log for ever.
TEST_F(MoneyMistakes, what_a_rule_would_refuse_is_not_sent) {
  const std::string asset = submit_asset("Roads");
  const Ended early = as("registrar", {"submit", "certify", "issue", asset, "--through", "2029-12-31",
                                       "--holders", "@provider=1000000", "--json"});
  EXPECT_EQ(value_at(early.err, "/code"), "E_NOTICE") << early.err;
  const std::string detail = value_at(early.err, "/detail");
  EXPECT_NE(detail.find("nothing was sent"), std::string::npos) << detail;
  EXPECT_NE(detail.find("start it with `circula submit certify notice`"), std::string::npos) << detail;
  EXPECT_EQ(as("bank", {"show", "bank/@exchange-a/CNY"}).exit, 0) << "a name stands where a code does";
}

TEST_F(MoneyMistakes, a_banks_own_list_says_which_line_is_missing_where) {
  ASSERT_EQ(deposit("T-1").exit, 0);
  ASSERT_EQ(deposit("T-2").exit, 0);
  write_text(file("own.csv"), "Date,Reference,Amount\r\n2020-01-01,t-1,10.00\r\n2020-01-01,T-3,5.00\r\n");
  const Ended compared = as("bank", {"reconcile", file("own.csv"), "--exchange", "@exchange-a", "--json"});
  EXPECT_EQ(compared.exit, 8) << compared.err;
  EXPECT_EQ(value_at(compared.out, "/agree"), "1") << compared.out;
  EXPECT_EQ(value_at(compared.out, "/differences/0/difference"), "missing in your list") << compared.out;
  EXPECT_EQ(value_at(compared.out, "/differences/1/difference"), "missing in the ledger");
  EXPECT_EQ(value_at(compared.out, "/differences/1/row"), "3");

  // What the bank has corrected is compared as it is now, and the exchange sees the same as the bank.
  const std::string wrong = value_at(deposit("T-3").out, "/id");
  const std::string never = value_at(deposit("T-4").out, "/id");
  const auto correct = [&](const Words& more) {
    Words words{"submit", "deposit", "correct", wrong, "--reason", "misread"};
    words.insert(words.end(), more.begin(), more.end());
    return as("bank", words).exit;
  };
  EXPECT_EQ(correct({"--owner", "@vendor-b", "--amount", "5.00"}), 0);
  EXPECT_EQ(as("bank", {"submit", "deposit", "correct", never, "--reason", "misread", "--never-came"}).exit,
            0);
  write_text(file("own.csv"),
             "Date,Reference,Amount\n2020-01-01,T-1,10.00\n2020-01-01,T-2,10.00\n2020-01-01,T-3,5.00\n");
  for (const char* reader : {"bank", "exchange-a"}) {
    const Ended agrees = as(reader, {"reconcile", file("own.csv"), "--exchange", "@exchange-a", "--json"});
    EXPECT_EQ(agrees.exit, 0) << reader << agrees.err << agrees.out;
    EXPECT_EQ(value_at(agrees.out, "/agree"), "3") << agrees.out;
  }
}

TEST_F(MoneyMistakes, reconcile_checks_the_period_and_the_balances_and_reads_the_ledgers_exports) {
  const auto reconcile = [this](const std::string& name, Words more = {}) {
    more.insert(more.begin(), {"reconcile", file(name), "--json"});
    return as("exchange-a", more);
  };
  ASSERT_EQ(deposit("T-1").exit, 0);
  const std::string wrong = value_at(deposit("T-2").out, "/id");
  ASSERT_EQ(as("bank", {"submit", "deposit", "correct", wrong, "--reason", "misread", "--owner", "@vendor-b",
                        "--amount", "5.00"})
                .exit,
            0);
  const Ended payout = as("buyer", {"submit", "payout", "order", "--exchange", "@exchange-a", "--amount",
                                    "3.00", "--account", "account 7", "--json"});
  ASSERT_EQ(as("bank", {"submit", "payout", "paid", value_at(payout.out, "/id"), "--reference", "P-1"}).exit,
            0);

  // The file lacks both deposits, which were recorded years after their value date.
  write_text(file("short.csv"), "Tag,Reference,Amount\n2020-01-20,P-1,-3.00\n");
  const Ended days = reconcile("short.csv", {"--column", "date=Tag", "--save-profile", file("bank.json")});
  EXPECT_EQ(value_at(days.out, "/period/from"), "2020-01-20") << days.err;
  EXPECT_EQ(value_at(days.out, "/unchecked/0/posted_minor"), "1000");
  const Ended month = reconcile("short.csv", {"--profile", file("bank.json"), "--month", "2020-01"});
  EXPECT_EQ(month.exit, 8) << month.err;
  EXPECT_EQ(value_at(month.out, "/agree"), "1");
  EXPECT_EQ(value_at(month.out, "/differences/1/posted_minor"), "500");
  EXPECT_EQ(
      value_at(reconcile("short.csv", {"--profile", file("bank.json"), "--month", "2020-02"}).err, "/code"),
      "E_USAGE");

  write_text(file("balance.csv"), "Date,Reference,Amount,Balance\n2020-01-20,P-1,-3.00,12.01\n");
  EXPECT_EQ(value_at(reconcile("balance.csv", {"--save-profile", file("balance.csv")}).err, "/code"),
            "E_FILE");
  const Ended balance = reconcile("balance.csv");
  EXPECT_EQ(balance.exit, 8);
  EXPECT_EQ(value_at(balance.out, "/differences/0/difference"), "another opening balance") << balance.out;

  for (const char* name : {"export.csv", "export.xml"}) {
    const Ended exported = as("exchange-a", {"statement", "--account", "--kind", "bank", "--exchange",
                                             "@exchange-a", "--from", "2021-01-01", "-o", file(name)});
    ASSERT_EQ(exported.exit, 0) << exported.err;
    const Ended own = reconcile(name);
    EXPECT_EQ(own.exit, 0) << own.err << own.out;
    EXPECT_EQ(value_at(own.out, "/agree"), "5") << own.out;

    const std::string of_buyer = std::string("buyer-") + name;
    ASSERT_EQ(as("buyer", {"statement", "--account", "--exchange", "@exchange-a", "--from", "2021-01-01",
                           "-o", file(of_buyer)})
                  .exit,
              0);
    EXPECT_EQ(reconcile(of_buyer, {"--member", "@buyer"}).exit, 0);
    EXPECT_EQ(reconcile(of_buyer, {"--member", "@vendor-b"}).exit, 8);
  }

  write_text(file("members.csv"), "Member,Balance\n@buyer,7.00\n@vendor-b,5.00\nTotal,12.00\n");
  EXPECT_EQ(value_at(reconcile("members.csv").out, "/agree"), "2");
  EXPECT_EQ(value_at(reconcile("members.csv", {"--month", "2021-01"}).out, "/differences/0/ledger_minor"),
            "0");
}

TEST_F(MoneyMistakes, an_audit_of_the_running_node_goes_on_where_the_last_one_ended) {
  const Words audit{"audit", "--continue", file("last.audit"), "--json"};
  const Ended first = as("regulator", audit);
  ASSERT_EQ(first.exit, 0) << first.err;
  EXPECT_EQ(value_at(first.out, "/continued_from"), "0");
  ASSERT_EQ(deposit("T-1").exit, 0);
  const Ended second = as("regulator", audit);
  EXPECT_EQ(second.exit, 0) << second.err;
  EXPECT_EQ(value_at(second.out, "/continued_from"), value_at(first.out, "/height"));
  EXPECT_EQ(value_at(second.out, "/records"), "1") << second.out;
  EXPECT_EQ(as("buyer", {"audit", "--json"}).exit, 5) << "who may not read everything is told so";
  // Nothing new is no finding, also beside what the node has stored.
  ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
  for (int times = 0; times < 2; ++times) {
    const Ended same =
        as("regulator", {"audit", "--dir", net() + "/1", "--continue", file("last.audit"), "--json"});
    EXPECT_EQ(same.exit, 0) << same.out << same.err;
  }
}

}  // namespace
}  // namespace circula::e2e
