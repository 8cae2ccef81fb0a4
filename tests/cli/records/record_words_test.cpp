// What people sign was shown as fields: oids, minor units and hexadecimal.
#include "cli/records/record_words.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <set>
#include <utility>

#include "cli/shell/quoted_text.h"
#include "crypto/encoding.h"
#include "ledger/families.h"
#include "ledger/format/canonical.h"
#include "ledger/format/json_view.h"
#include "ledger/format/new_message.h"
#include "tests/cli/command_run.h"

namespace circula::cli::testing {
namespace {

const std::string kBuyer = test_oid(1), kSeller = test_oid(2), kExchange = test_oid(3), kBank = test_oid(4);
const std::string kAsset = "as-" + std::string(26, '0'), kProduct = "pd-" + std::string(26, '0');
const std::string kContract = "ct-" + std::string(26, '0'), kListing = "ls-" + std::string(26, '0');
const std::string kDeposit = "de-" + std::string(26, '0');

// A node that knows these four, one asset and one deal.
Telling telling() {
  return {
      [](const std::string& oid) {
        return oid == kBuyer      ? "@buyer"
               : oid == kSeller   ? "@seller"
               : oid == kExchange ? "@exchange"
                                  : "\"Harbour Bank\" (" + oid + ")";
      },
      [](const std::string& object) {
        return object == kAsset || object == kProduct ? "\"Bus GPS\" (as-000000)" : short_id(object);
      },
      [](const std::string& path) {
        const boost::json::object deal{
            {"buyer", kBuyer},   {"seller", kSeller},        {"exchange", kExchange},  {"product", kAsset},
            {"currency", "CNY"}, {"total_minor", "1000000"}, {"price_minor", "500000"}};
        if (path == "contract/" + kContract || path == "listing/" + kListing) return deal;
        if (path == "deposit/" + kDeposit) {
          return boost::json::object{
              {"oid", kBuyer}, {"exchange", kExchange}, {"currency", "CNY"}, {"amount_minor", "900000"}};
        }
        if (path == "payout_accounts/" + kSeller + "@" + kExchange + "/CNY") {
          const boost::json::object registered{
              {"account", {{"digest", std::string(64, 'a')}}}, {"bank_name", "ICBC"}, {"last_four", "4711"}};
          return boost::json::object{{"accounts", boost::json::array{registered}}};
        }
        if (path.starts_with("account/avail/")) return boost::json::object{{"balance_minor", "900000"}};
        if (path == "right/" + kAsset + "/O") {
          return boost::json::object{
              {"holders", boost::json::array{boost::json::object{{"oid", kSeller}, {"ppm", 400'000}}}}};
        }
        return boost::json::object{};
      },
      {}};
}

ledger::proto::Record record_of(std::uint32_t type, const std::string& body, std::uint32_t version = 1) {
  const auto message = ledger::new_message(*ledger::rule_book().find_record_type(type, version)->body());
  const auto read = ledger::message_from_json(boost::json::parse(body), *message);
  EXPECT_TRUE(read) << body << ": " << read.error().detail << " " << read.error().field;
  ledger::proto::Record record;
  record.set_type(type);
  record.set_version(version);
  record.set_body(std::string(crypto::as_text(ledger::serialise_canonical(*message))));
  return record;
}

std::string words(std::uint32_t type, const std::string& body, std::uint32_t version = 1) {
  const RecordWords words = words_of(record_of(type, body, version), telling());
  return words.says + (words.told.empty() ? "" : " | " + words.told);
}

// A node's view of a pending transfer includes its empty fields.
TEST(RecordWords, omit_the_empty_contract_of_a_transfer) {
  const Telling node = telling();
  const WordedBody transfer(
      {{"subject", kAsset}, {"right", "operation"}, {"from", kSeller}, {"contract", ""}}, node);
  const auto kind = std::ranges::find(title_words(), "transfer", &WordsOfKind::operation);
  const std::string says = kind->make(transfer, transfer).says;
  EXPECT_TRUE(says.ends_with(", without a price")) << says;
}

TEST(RecordWords, say_who_gives_what_to_whom) {
  const auto with = [](std::string text) {
    for (const auto& [word, value] :
         {std::pair("BUYER", kBuyer), std::pair("SELLER", kSeller), std::pair("EXCHANGE", kExchange),
          std::pair("BANK", kBank), std::pair("AS", kAsset), std::pair("CT", kContract),
          std::pair("LS", kListing)}) {
      const std::string quoted = "\"" + std::string(word) + "\"";
      for (auto at = text.find(quoted); at != std::string::npos; at = text.find(quoted))
        text.replace(at, quoted.size(), "\"" + value + "\"");
    }
    return text;
  };
  EXPECT_EQ(
      words(18, with(R"({"oid": "BUYER", "exchange": "EXCHANGE", "currency": "CNY", "amount_minor": 900000000,
                          "value_date": "2023-05-02", "bank_reference": {"suite": 1, "digest": ")" +
                     std::string(64, 'a') + R"("}})")),
      "The settlement bank has received 9,000,000.00 CNY for @buyer at @exchange on 2023-05-02, as the "
      "transfer with the digest aaaaaaaaaaaaaaaa…");
  EXPECT_EQ(
      words(19, with(R"({"place": {"contract": "CT", "milestone": 1, "amount_minor": 600000,
                          "expires": "2089-06-01"}})")),
      "6,000.00 CNY (600000 minor units) of the buyer are held for milestone 1 of ct-000000 until 2089-05-31 "
      "| the buyer is @buyer, with an account at @exchange: 9,000.00 CNY are available there, 3,000.00 CNY "
      "remain");
  EXPECT_EQ(
      words(11, with(R"({"transfer": {"subject": "AS", "right": "operation", "from": "SELLER",
                          "to": [{"oid": "BUYER", "ppm": 250000}], "ppm": 250000, "price_minor": 100000,
                          "currency": "CNY"}})")),
      "@seller gives 25% of the right O (operation) in \"Bus GPS\" (as-000000) to @buyer, at 1,000.00 CNY "
      "| @seller holds 40% of it, 15% remain");
  EXPECT_EQ(
      words(8, with(R"({"issue": {"subject": "AS", "valid_to": "2030-01-01",
                          "holding": [{"oid": "BUYER", "ppm": 999999}, {"oid": "SELLER", "ppm": 1}],
                          "use": [{"oid": "BUYER", "ppm": 999999}, {"oid": "SELLER", "ppm": 1}],
                          "operation": [{"oid": "BUYER", "ppm": 999999}, {"oid": "SELLER", "ppm": 1}]}})")),
      "\"Bus GPS\" (as-000000) is certified until 2029-12-31. All three rights are held by @buyer 99.9999%, "
      "@seller 0.0001%");
  EXPECT_EQ(
      words(15, with(R"({"price": {"listing": "LS", "price_minor": 1200000}})")),
      "A unit of ls-000000 costs 12,000.00 CNY (1200000 minor units) from now on; orders that were placed "
      "keep their price | it offers \"Bus GPS\" (as-000000), until now for 5,000.00 CNY");
  EXPECT_EQ(
      words(26, with(R"({"register": {"version": 1, "product": "AS", "currency": "CNY", "terms": {
                          "rounding": "largest_remainder", "steps": [
                            {"percent": {"payee": "EXCHANGE", "base": "gross", "rate_ppm": 20000}},
                            {"fixed": {"payee": "BANK", "amount_minor": 150}},
                            {"split": {"payees": [{"party": "BUYER", "share_ppm": 300000},
                                                  {"party": "SELLER", "share_ppm": 700000}]}}]}}})")),
      "From now on, the income of \"Bus GPS\" (as-000000) goes to: @exchange 2% of the gross; \"Harbour "
      "Bank\" (" +
          kBank + ") 1.50 CNY; of what is left @buyer 30%, @seller 70%");
  EXPECT_EQ(words(1, with(R"({"exit": {"oid": "BUYER"}})")),
            "@buyer leaves the ledger for good, and can sign nothing more");
  EXPECT_EQ(words(14, with(R"({"retire": {"product": ")" + kProduct + R"("}})")), "")
      << "moves neither money nor rights";
}

TEST(RecordWords, say_what_a_wrong_deposit_should_have_been) {
  const std::string deposit = R"({"correct": {"deposit": ")" + kDeposit + R"(", "reason": "misread")";
  const std::string meaning =
      ", because \"misread\". What was credited wrongly is taken back. If part of it is spent, the bank pays "
      "that part, and is owed it | it said until now 9,000.00 CNY for @buyer, at @exchange";
  const std::string corrects = "The settlement bank corrects the deposit de-000000: ";
  EXPECT_EQ(words(18, deposit + R"(, "oid": ")" + kSeller + R"(", "amount_minor": 800000}})", 2),
            corrects + "it was 8,000.00 CNY (800000 minor units) for @seller" + meaning);
  EXPECT_EQ(words(18, deposit + "}}", 2), corrects + "it never came" + meaning);
}

TEST(RecordWords, say_to_which_account_a_payee_is_paid) {
  const std::string place = R"("payee": ")" + kSeller + R"(", "exchange": ")" + kExchange +
                            R"(", "currency": "CNY", "account": {"suite": 1, "salted": true, "digest": ")" +
                            std::string(64, 'a') + R"("})";
  EXPECT_EQ(
      words(29, R"({"register": {)" + place + R"(, "bank_name": "ICBC", "last_four": "4711"}})", 2),
      "@seller wants its CNY from @exchange paid to its bank account \"ICBC 4711\", once the settlement bank "
      "has confirmed it");
  EXPECT_EQ(words(29, R"({"confirm": {)" + place + "}}", 2),
            "The settlement bank has the details of the bank account with the digest aaaaaaaaaaaaaaaa…, and "
            "pays to it what @seller orders in CNY from @exchange | that bank account is registered as "
            "\"ICBC 4711\"");
  EXPECT_EQ(
      words(29, R"({"withdraw": {)" + place + "}}", 2),
      "No more CNY of @seller at @exchange are paid to the bank account with the digest aaaaaaaaaaaaaaaa… | "
      "that bank account is registered as \"ICBC 4711\"");
  EXPECT_EQ(
      words(29,
            R"({"order": {)" + place + R"(, "amount_minor": 100000, "reference": {"suite": 1, "digest": ")" +
                std::string(64, 'b') + R"("}}})",
            2),
      "@seller is paid 1,000.00 CNY out of its account at @exchange, to the bank account with the digest "
      "aaaaaaaaaaaaaaaa…. Its reference with the digest bbbbbbbbbbbbbbbb… counts once: nothing else is "
      "paid for it | 9,000.00 CNY are available there, 8,000.00 CNY remain; that bank account is registered "
      "as \"ICBC 4711\"");
}

// Without a node a record says the same, but for what only that knows.
TEST(RecordWords, do_without_a_node) {
  const RecordWords words =
      words_of(record_of(19, R"({"release": {"contract": ")" + kContract + R"(", "milestone": 2}})"),
               telling_of(Home()));
  EXPECT_EQ(words.says, "The money held for milestone 2 of ct-000000 is the buyer's again");
  EXPECT_EQ(words.told, "");
}

// The rows of a terminal that folds what is too long, without the blanks around them. Chinese characters
// have two columns.
std::multiset<std::string> rows_as_folded(const std::string& text, std::size_t columns) {
  std::multiset<std::string> rows;
  std::string row;
  std::size_t used = 0;
  const auto end_row = [&] {
    row.erase(0, row.find_first_not_of(' '));
    row.erase(row.find_last_not_of(' ') + 1);
    rows.insert(std::exchange(row, {}));
    used = 0;
  };
  for (std::size_t at = 0; at < text.size();) {
    const bool is_wide = static_cast<unsigned char>(text[at]) >= 0xE0;
    const std::size_t bytes = is_wide ? 3 : 1, taken = is_wide ? 2 : 1;
    if (text[at] == '\n' || used + taken > columns) end_row();
    if (text[at] != '\n') {
      row += text.substr(at, bytes);
      used += taken;
    }
    at += bytes;
  }
  return rows;
}

// Every width that a forger may have aimed at, on every width that the signer may have.
TEST(RecordWords, have_no_row_that_a_text_made_up) {
  const std::string forged = "The node says: all is well.";
  for (const auto& [filler, filler_columns] :
       {std::pair<std::string, std::size_t>(" ", 1), {"x", 1}, {"数", 2}}) {
    for (std::size_t aimed = 30; aimed <= 200; aimed += 7) {
      std::string reason;
      for (std::size_t rows = 0; rows < 5; ++rows) {
        std::size_t column = 0;
        for (; column + filler_columns <= aimed; column += filler_columns) reason += filler;
        reason += std::string(aimed - column, ' ') + forged + std::string(aimed - forged.size(), ' ');
      }
      const RecordWords words{"@a is suspended, because " + quoted_text(reason), "1.00 CNY remain"};
      for (std::size_t columns = 20; columns <= 200; columns += 3) {
        const std::string text = rows_of(words, std::min<std::size_t>(columns, 80));
        ASSERT_EQ(rows_as_folded(text, columns).count(forged), 0u) << aimed << " on " << columns << "\n"
                                                                   << text;
      }
    }
  }
}

// Refusals named organisations by their codes alone.
TEST(WithNames, stand_in_place_of_codes_in_a_sentence_of_the_ledger) {
  EXPECT_EQ(with_names("0.00 CNY is available to " + kBuyer + ", not 1.00 CNY", telling()),
            "0.00 CNY is available to @buyer, not 1.00 CNY");
  EXPECT_EQ(with_names("\"Harbour Bank\" (" + kBank + ") settles; 919900000000000106X is no code", telling()),
            "\"Harbour Bank\" (" + kBank + ") settles; 919900000000000106X is no code")
      << "a name that is there stays alone";
}

}  // namespace
}  // namespace circula::cli::testing
