// Statements as files, read by programs that others wrote.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstdio>
#include <regex>
#include <set>

#include "cli/statements/statement_camt.h"
#include "cli/statements/statement_csv.h"
#include "cli/statements/statement_journal.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/proof/trust_policy.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

constexpr std::uint64_t kNoonMs = 1'683'086'400'000;  // 2023-05-03T12:00:00+08:00
const std::string kSeller = "914403001922038216", kExchange = "919900000000000018";
const std::string kProduct = "pd-0123456789abcdefghjkmnpqrs";

// A title that a spreadsheet would compute, names with what each format has a meaning for.
std::string recorded_name(const std::string& id) {
  if (id == kProduct) return "=1+1; 数据 <a href=\"x\">";
  if (id == kSeller) return "+Müller, Söhne & Co";
  return id == kExchange ? "Harbour Exchange" : "";
}

StatementSheet sheet_with(std::string account, std::vector<SheetLine> lines) {
  StatementSheet sheet;
  sheet.account = std::move(account);
  sheet.owner = kSeller;
  sheet.exchange = sheet.account.empty() ? "" : kExchange;
  sheet.currency = "CNY";
  sheet.period = *ledger::parse_period("2023-05");
  sheet.opening_minor = sheet.closing_minor = 100'000;
  for (SheetLine& line : lines) {
    line.entry = 7;
    line.posted_ms = kNoonMs;
    line.exchange = kExchange;
    sheet.closing_minor += line.amount_minor;
    line.balance_minor = sheet.closing_minor;
  }
  sheet.lines = std::move(lines);
  return sheet;
}

SheetLine line_of(std::int64_t amount_minor, std::string where, std::string kind, std::string what,
                  std::string reference) {
  SheetLine line;
  line.amount_minor = amount_minor;
  line.where = std::move(where);
  line.kind = std::move(kind);
  line.what = std::move(what);
  line.reference = std::move(reference);
  return line;
}

// 1,234.50 for a sale, of which 20.00 are given back.
StatementSheet earned() {
  SheetLine sale = line_of(123'450, "paid", "sales", "share", "ev-1");
  sale.sold = kNoonMs / 1000;
  sale.product = kProduct;
  sale.party = "919900000000000106";
  return sheet_with("", {sale, line_of(-2'000, "paid", "refunds", "share", "ev-1")});
}

// The same money as it came to the account, and 500.00 that were paid out.
StatementSheet held() {
  SheetLine payout = line_of(-50'000, "out", "payouts ordered", "payout ordered", "po-1");
  payout.party = kSeller;
  return sheet_with("avail", {line_of(121'450, "in", "sales", "sale", "ev-1"), payout});
}

struct ToolRun {
  int exit = -1;
  std::string out;
};
ToolRun run_tool(const std::string& command) {
  std::FILE* out = popen((command + " 2>&1").c_str(), "r");
  ToolRun done;
  char buffer[4096];
  while (const std::size_t read = std::fread(buffer, 1, sizeof buffer, out)) done.out.append(buffer, read);
  done.exit = pclose(out);
  return done;
}
bool has_tool(const std::string& name) { return run_tool("command -v " + name).exit == 0; }

class StatementFiles : public ::testing::Test {
 protected:
  std::string file(const std::string& name, const std::string& text) {
    std::string path = scratch_ / name;
    ledger::test::write_text(path, text);
    return path;
  }
  ledger::test::ScratchDirectory scratch_;
};

const std::string kProductCell = R"("=1+1; 数据 <a href=\"x\">" (pd-0123456789abcdefghjkmnpqrs))";

TEST_F(StatementFiles, csv_has_a_row_for_each_line_between_opening_and_closing) {
  const std::string text = csv_text(std::vector{earned()}, &recorded_name, earned().period->to);
  EXPECT_TRUE(
      text.starts_with("\xEF\xBB\xBF"
                       "Date,What,Amount,Balance,Currency,"))
      << text;
  EXPECT_NE(text.find("\r\n2023-05-01,opening,,1000.00,CNY,"), std::string::npos) << text;
  EXPECT_NE(text.find("\r\n2023-05-03,share,1234.50,2234.50,CNY,sales,paid,"), std::string::npos) << text;
  EXPECT_NE(text.find(",organisation 919900000000000106,2023-05-03,"), std::string::npos)
      << "digits alone would be rounded\n"
      << text;
  EXPECT_NE(text.find("\r\n2023-05-31,closing,,2214.50,CNY,"), std::string::npos) << text;
}

TEST_F(StatementFiles, csv_rows_guard_formulas_and_keep_numbers) {
  const auto vectors =
      boost::json::parse(ledger::test::read_text(paths::source("tests/vectors/csv_cells.json")));
  for (const auto& pair : vectors.at("cells").as_array())
    EXPECT_EQ(csv_row({"a", std::string(pair.at(0).as_string())}),
              "a," + std::string(pair.at(1).as_string()) + "\r\n");
}

TEST_F(StatementFiles, csv_of_a_month_that_is_not_over_closes_today) {
  const StatementSheet may = earned();
  const ledger::Seconds eighth = may.period->from + 7 * 86'400;
  const std::string text = csv_text(std::vector{may}, &recorded_name, eighth);
  EXPECT_NE(text.find("\r\n2023-05-08,closing,,2214.50,CNY,"), std::string::npos) << text;
}

// The whole file as a spreadsheet has it: what begins with = or + in a record is still that text.
TEST_F(StatementFiles, csv_is_opened_by_a_spreadsheet_without_computing_what_others_wrote) {
  if (!has_tool("soffice")) GTEST_SKIP() << "LibreOffice is not installed";
  const std::string csv =
      file("may.csv", csv_text(std::vector{earned()}, &recorded_name, earned().period->to));
  const auto convert = [this](const std::string& how, const std::string& from) {
    return run_tool("soffice --headless -env:UserInstallation=file://" + (scratch_ / "office") + " " + how +
                    " --outdir " + (scratch_ / "out") + " " + from);
  };
  const ToolRun saved = convert("--infilter=CSV:44,34,UTF8 --convert-to ods", csv);
  ASSERT_EQ(saved.exit, 0) << saved.out;
  const ToolRun read =
      convert("--convert-to 'csv:Text - txt - csv (StarCalc):44,34,UTF8,1'", scratch_ / "out/may.ods");
  ASSERT_EQ(read.exit, 0) << read.out;
  const std::string back = ledger::test::read_text(scratch_ / "out/may.csv");
  const std::string cell = std::regex_replace(kProductCell, std::regex("\""), "\"\"");
  EXPECT_NE(back.find("\"" + cell + "\""), std::string::npos) << back;
  EXPECT_NE(back.find("2023-05-03,\"share\",1234.5,2234.5,\"CNY\""), std::string::npos) << back;
}

TEST_F(StatementFiles, journals_of_income_and_of_the_account_balance_in_one_book) {
  if (!has_tool("hledger")) GTEST_SKIP() << "hledger is not installed";
  const std::string income = file("income.journal", journal_text(std::vector{earned()}, &recorded_name));
  const std::string account = file("account.journal", journal_text(std::vector{held()}, &recorded_name));
  const std::string book = "hledger -f " + income + " -f " + account;
  const ToolRun checked = run_tool(book + " check");
  EXPECT_EQ(checked.exit, 0) << checked.out;
  const ToolRun balance = run_tool(book + " balance -N -O csv");
  EXPECT_NE(balance.out.find("\"assets:exchange " + kExchange + ":available\",\"1714.50 CNY\""),
            std::string::npos)
      << balance.out;
  EXPECT_EQ(balance.out.find("receivable"), std::string::npos) << "what was earned was paid\n" << balance.out;
  EXPECT_NE(balance.out.find("\"income:refunds\",\"20.00 CNY\""), std::string::npos) << balance.out;
}

TEST_F(StatementFiles, camt_is_well_formed_xml) {
  if (!has_tool("xmllint")) GTEST_SKIP() << "xmllint is not installed";
  const std::string text = camt_text(std::vector{held()}, &recorded_name, *ledger::parse_time("2023-06-02"));
  const ToolRun checked = run_tool("xmllint --noout " + file("may.xml", text));
  EXPECT_EQ(checked.exit, 0) << checked.out;
}

TEST_F(StatementFiles, camt_has_its_elements_in_the_order_of_the_standard) {
  const ledger::Seconds june = *ledger::parse_time("2023-06-02");
  const std::string text = camt_text(std::vector{held()}, &recorded_name, june);
  std::size_t at = 0;
  for (const char* next : {"camt.053.001.08\"",
                           "<GrpHdr>",
                           "<MsgId>",
                           "<CreDtTm>2023-06-02T00:00:00+08:00",
                           "<Stmt>",
                           "<Id>",
                           "<CreDtTm>",
                           "<FrToDt>",
                           "<FrDtTm>2023-05-01T00:00:00+08:00",
                           "<ToDtTm>2023-05-31T23:59:59+08:00",
                           "<Acct>",
                           "<Ccy>CNY",
                           "<Ownr>",
                           "<Nm>+Müller, Söhne &amp; Co",
                           "<Svcr>",
                           "<Nm>Harbour Exchange",
                           "<Bal>",
                           "<Cd>OPBD",
                           "<Amt Ccy=\"CNY\">1000.00",
                           "<CdtDbtInd>CRDT",
                           "<Dt>2023-05-01",
                           "<Bal>",
                           "<Cd>CLBD",
                           "<Amt Ccy=\"CNY\">1714.50",
                           "<TxsSummry>",
                           "<NbOfNtries>2",
                           "<Sum>1714.50",
                           "<Sum>1214.50",
                           "<Sum>500.00",
                           "<Ntry>",
                           "<NtryRef>7-1",
                           "<Amt Ccy=\"CNY\">1214.50",
                           "<CdtDbtInd>CRDT",
                           "<Sts>",
                           "<Cd>BOOK",
                           "<BookgDt>",
                           "<Dt>2023-05-03",
                           "<ValDt>",
                           "-7-1</AcctSvcrRef>",
                           "<BkTxCd>",
                           "<Cd>PMNT",
                           "<Cd>RCDT",
                           "<SubFmlyCd>BOOK",
                           "<NtryDtls>",
                           "<Refs>",
                           "<AcctSvcrRef>ev-1",
                           "<RmtInf>",
                           "<Ntry>",
                           "<Amt Ccy=\"CNY\">500.00",
                           "<CdtDbtInd>DBIT",
                           "<Cd>ICDT",
                           "<SubFmlyCd>OTHR",
                           "<Cdtr>",
                           "</Document>"}) {
    const auto found = text.find(next, at);
    ASSERT_NE(found, std::string::npos) << next << " behind\n" << text.substr(0, at);
    at = found;
  }
  EXPECT_NE(camt_text(std::vector{held()}, &recorded_name, june - 3 * 86'400).find("<Cd>ITBD"),
            std::string::npos)
      << "the period is not over";
}

// The first group of each match in the camt.053 file of a sheet.
std::vector<std::string> camt_matches(const StatementSheet& sheet, const char* pattern) {
  const std::string text = camt_text(std::vector{sheet}, &recorded_name, sheet.period->to);
  const std::regex wanted(pattern);
  return {std::sregex_token_iterator(text.begin(), text.end(), wanted, 1), std::sregex_token_iterator()};
}

TEST_F(StatementFiles, camt_shows_a_debt_as_a_debit) {
  using Texts = std::vector<std::string>;
  StatementSheet debt = sheet_with("claw", {line_of(29'400, "in", "refunds", "refund", "01"),
                                            line_of(-400, "out", "sales", "sale", "ev-1")});
  for (SheetLine& line : debt.lines) line.party = kExchange;
  // Both balances, then each entry and its details.
  EXPECT_EQ(camt_matches(debt, "<CdtDbtInd>(\\w+)"), (Texts{"DBIT", "DBIT", "DBIT", "DBIT", "CRDT", "CRDT"}));
  EXPECT_EQ(camt_matches(debt, "<Sum>([^<]+)"), (Texts{"298.00", "4.00", "294.00"}));
  EXPECT_EQ(camt_matches(debt, "<(Cdtr|Dbtr)>"), (Texts{"Cdtr", "Cdtr"}));
}

TEST_F(StatementFiles, camt_references_are_unique_and_independent_of_the_period) {
  constexpr const char* kReference = "</ValDt>\\s*<AcctSvcrRef>([^<]{1,35})<";
  const SheetLine deposit = line_of(100, "in", "deposits", "deposit", "de-1");
  StatementSheet sheet = sheet_with("avail", {deposit, deposit, deposit});
  sheet.lines.back().entry = 8;
  const auto all = camt_matches(sheet, kReference);
  ASSERT_EQ(std::set(all.begin(), all.end()).size(), 3U);
  sheet.lines = {sheet.lines.back()};
  EXPECT_EQ(camt_matches(sheet, kReference).at(0), all.back());
  sheet.account = "susp";
  EXPECT_NE(camt_matches(sheet, kReference).at(0), all.back());
}

// A buyer deposits 10,000.00 and reserves all of it on one day. On the next day 5,000.00 of the first milestone
// are settled, of which 200.00 are refunded, the second is released, and the third remains reserved.
class BuyersJournals : public node::testing::ApiServer {
 protected:
  BuyersJournals() {
    ledger::test::write_text(scratch_ / "policy.txt", ledger::policy_file(chain.genesis()));
    const auto sale =
        chain.put_on_sale("provider", "Traffic", 1'000'000, ledger::testing::all_to(chain.oid("provider")));
    const auto contract = chain.signed_contract(sale, "provider", "buyer", {600'000, 300'000, 100'000});
    chain.fund("buyer", 1'000'000);
    chain.must(chain.hold_spec("buyer", contract, 1, 600'000));
    chain.must(chain.hold_spec("buyer", contract, 2, 300'000));
    chain.must(chain.hold_spec("buyer", contract, 3, 100'000));
    first_day_ = ledger::day_key(chain.now_s());
    chain.set_time_ms(chain.time_ms() + 86'400'000);
    second_day_ = ledger::day_key(chain.now_s());
    chain.deliver("provider", contract, 1);
    chain.must(chain.accept_spec("buyer", contract, 1));
    const auto event =
        chain.made_by(chain.exchange_settle_spec("exchange", contract, 1, 500'000, {"provider.cdo"}));
    chain.must(chain.exchange_refund_spec("provider", event, 20'000));
    chain.must(chain.release_spec("buyer", contract, 2));
    backend.finalise();
  }

  CommandRun journal(const std::string& reader, const std::string& day) {
    const std::string home = scratch_ / (reader + day);
    const crypto::SigningKey& key = chain.key(reader);
    EXPECT_TRUE(
        cli::write_text(home + "/keys/officer.pub", crypto::to_hex(key.public_key().view()) + " officer\n"));
    EXPECT_TRUE(crypto::write_key_file(home + "/keys/officer.pem", key, std::nullopt));
    CommandRun done = run({"statement", "--account", "--org", chain.oid("buyer"), "--exchange",
                           chain.oid("exchange"), "--from", day, "--to", day, "--format", "hledger", "--home",
                           home, "--url", server->origin(), "--policy", scratch_ / "policy.txt"});
    EXPECT_EQ(done.exit, 0) << done.err;
    return done;
  }
  std::string balances(const std::string& book) {
    ledger::test::write_text(scratch_ / "book.journal", book);
    const ToolRun done = run_tool("hledger -f " + (scratch_ / "book.journal") + " balance -N -O csv");
    return std::regex_replace(done.out, std::regex("\"| CNY|exchange \\w+:"), "");
  }

  ledger::test::ScratchDirectory scratch_;
  std::string first_day_;
  std::string second_day_;
};

TEST_F(BuyersJournals, book_the_expense_alone_and_after_the_previous_period) {
  if (!has_tool("hledger")) GTEST_SKIP() << "hledger is not installed";
  const std::string first = journal("buyer", first_day_).out, second = journal("buyer", second_day_).out;
  const std::string third = journal("buyer", ledger::day_key(chain.now_s() + 86'400)).out;
  EXPECT_EQ(balances(first + second + third),
            "account,balance\n"
            "assets:bank transfers,-10000.00\n"
            "assets:available,4200.00\n"
            "assets:reserved,1000.00\n"
            "expenses:purchases,4800.00\n");
  EXPECT_EQ(balances(second),
            "account,balance\n"
            "assets:available,4200.00\n"
            "assets:reserved,1000.00\n"
            "equity:opening balances,-10000.00\n"
            "expenses:purchases,4800.00\n");
}

TEST_F(BuyersJournals, warn_a_reader_without_access_to_the_contracts) {
  const CommandRun done = journal("bank", second_day_);
  EXPECT_NE(done.err.find("you may not read"), std::string::npos) << done.err;
  EXPECT_NE(done.out.find(":reserved  -3000.00 CNY"), std::string::npos) << done.out;
}

}  // namespace
}  // namespace circula::cli::testing
