// Runs tests/vectors/reconciliation, as web/tests/bank.test.ts does for the web UI.
#include <gtest/gtest.h>

#include <array>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <boost/json.hpp>
#include <random>
#include <sstream>

#include "client/files/local_file.h"
#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/values/currency.h"
#include "readers/imports/import_sheet.h"
#include "readers/statements/comparison.h"
#include "readers/statements/statement_file.h"
#include "tests/paths.h"

namespace circula::cli::bank {
namespace {

struct Vector {
  std::string name, text, file, expected, error;
  ReadOptions options;
  std::optional<DayRange> period;
  LedgerAccount account;
};

std::string fixture(const std::string& name) {
  return *read_text(paths::source("tests/vectors/reconciliation/" + name));
}
std::string digest_of(const std::string& reference) {
  return crypto::to_hex(crypto::sha256(reference).view());
}

std::vector<Vector> vectors_in(const std::string& name) {
  std::vector<Vector> all;
  std::istringstream lines(fixture(name));
  for (std::string line; std::getline(lines, line);) {
    const std::string key = line.substr(0, line.find(' ')),
                      rest = line.substr(std::min(line.size(), key.size() + 1));
    std::array<std::string, 6> words;
    std::istringstream stream(rest);
    for (std::string& word : words) stream >> word;
    if (key == "case") all.emplace_back().name = rest;
    Vector& one = all.back();
    if (key == "|") one.text += boost::replace_all_copy(rest, "\\t", "\t") + "\n";
    for (int count = key == "repeat" ? std::stoi(words[0]) : 0; count > 0; --count) one.text += words[1];
    if (key == "file") one.file = rest;
    if (key == "profile") one.options = *parse_profile(boost::json::parse(rest));
    if (key == "skip") one.options.skip_rows.insert(std::stoul(rest));
    if (key == "currency") one.options.currency = rest;
    if (key == ">") one.expected += rest + "\n";
    if (key == "!") one.error = rest;
    if (key == "compare") {
      one.period = {*ledger::parse_date(words[0]), *ledger::parse_date(words[1])};
      one.account.opening_minor = std::stoll(words[2]);
    }
    if (key == "posting")
      one.account.postings.push_back({0, words[0], *ledger::parse_date(words[1]),
                                      *ledger::parse_date(words[2]), std::stoll(words[3]),
                                      digest_of(words[4]), !words[5].empty(), ""});
  }
  return all;
}

std::ostream& operator<<(std::ostream& out, const Balances& balances) {
  return out << balances.opening_minor << " " << balances.closing_minor << "\n";
}

std::string described(const Statement& statement) {
  std::ostringstream out;
  for (const Line& line : statement.lines) {
    out << "line " << line.row << " " << ledger::format_date(line.day) << " " << line.amount_minor;
    for (const std::string& reference : line.references) out << " " << reference;
    out << "\n";
  }
  if (const auto& period = statement.period)
    out << "period " << ledger::format_date(period->first) << " " << ledger::format_date(period->last)
        << "\n";
  if (statement.balances) out << "balances " << *statement.balances;
  for (const BalanceGap& gap : statement.gaps)
    out << "gap " << gap.row << " " << gap.stated_minor << " " << gap.computed_minor << "\n";
  for (const auto& [reason, rows] : statement.reading.skipped) {
    out << "skipped " << reason;
    for (const std::size_t row : rows) out << " " << row;
    out << "\n";
  }
  for (const tables::Note& note : statement.reading.notes)
    out << "note " << note.name << " " << note.value << "\n";
  return out.str();
}

std::string described(const Comparison& comparison) {
  constexpr std::array kKinds{"missing_in_ledger", "missing_at_bank", "other_amount", "other_reference"};
  std::ostringstream out;
  out << "agree " << comparison.agree << "\n";
  if (comparison.lines_outside > 0) out << "outside " << comparison.lines_outside << "\n";
  for (const auto& [kind, line, movement] : comparison.differences)
    out << kKinds.at(static_cast<std::size_t>(kind)) << " " << (line ? std::to_string(line->row) : "-") << " "
        << (movement ? movement->id : "-") << "\n";
  for (const Posting& movement : comparison.timing) out << "timing " << movement.id << "\n";
  if (comparison.bank) out << "bank " << *comparison.bank;
  out << "ledger " << comparison.ledger;
  return out.str();
}

void check_vector(const Vector& vector, const std::string& bytes) {
  const auto statement = read_statement(bytes, vector.options);
  const std::string result = !statement      ? statement.error().detail.text()
                             : vector.period ? described(compare(*statement, vector.account, *vector.period))
                                             : described(*statement);
  if (vector.error.empty()) {
    EXPECT_EQ(result, vector.expected) << vector.name;
  } else {
    EXPECT_EQ(result.substr(0, vector.error.size()), vector.error) << vector.name;
  }
}

constexpr std::array kVectorFiles{"cells.txt", "tables.txt", "meaning.txt", "camt.txt", "matching.txt"};

TEST(Reconcile, passes_the_shared_vectors) {
  for (const char* name : kVectorFiles) {
    const auto vectors = vectors_in(name);
    ASSERT_GT(vectors.size(), 10U);
    for (const Vector& vector : vectors) {
      check_vector(vector, vector.file.empty() ? vector.text : fixture(vector.file));
      if (vector.file.empty())
        check_vector(vector, "\xEF\xBB\xBF" + boost::replace_all_copy(vector.text, "\n", "\r\n"));
    }
  }
}

TEST(Reconcile, a_code_decides_over_a_name) {
  const auto statement = read_statement(
      "户名,统一社会信用代码,余额\n旧名,91350211M000100Y46,1\n乙,,2\n,@buyer,3\n合计,,6\n", {});
  std::vector<std::string> members;
  for (const auto& one : statement.value().members) members.push_back(one.member);
  EXPECT_EQ(members, (std::vector<std::string>{"91350211M000100Y46", "乙", "@buyer"}));
}

// The import may doubt a row that a comparison accepts, because it moves money.
TEST(Reconcile, an_import_of_deposits_finds_the_same_credits) {
  std::size_t compared = 0;
  std::vector<std::string> doubted;
  for (const char* name : {"cells.txt", "tables.txt", "meaning.txt"}) {
    for (const Vector& vector : vectors_in(name)) {
      const std::string bytes = vector.file.empty() ? vector.text : fixture(vector.file);
      const auto statement = read_statement(bytes, vector.options);
      // A reversed debit raises the balance, but is no deposit.
      if (!statement || !vector.options.columns.empty() || !vector.options.account.empty() ||
          vector.options.debit_sign == "positive" || vector.name == "reversals on both sides" ||
          vector.options.currency != "CNY")
        continue;
      std::map<std::size_t, std::string> credits, deposits;
      for (const Line& line : statement->lines) {
        if (line.amount_minor > 0)
          credits[line.row] = ledger::format_date(line.day) + " " +
                              ledger::format_amount(line.amount_minor, vector.options.currency);
      }
      const auto sheet =
          importing::read_sheet(*node::imports::definition().find("deposits"), bytes, {vector.options});
      bool has_doubts = !sheet;
      for (std::size_t at = 0; sheet && at < sheet->rows.size(); ++at) {
        const importing::InputRow& row = sheet->rows[at];
        const std::string currency = text_at(row.cells, "currency"), amount = text_at(row.cells, "amount");
        has_doubts =
            has_doubts || !row.problems.empty() || amount.empty() || text_at(row.cells, "value_date").empty();
        if (amount != "0.00" && (currency.empty() || currency == vector.options.currency))
          deposits[row.number] = text_at(row.cells, "value_date") + " " + amount;
      }
      if (has_doubts) doubted.push_back(vector.name + (sheet ? "" : ": " + sheet.error().detail.text()));
      if (has_doubts) continue;
      EXPECT_EQ(deposits, credits) << vector.name;
      ++compared;
    }
  }
  EXPECT_GT(compared, 40U);
  EXPECT_LE(doubted.size(), 5U) << boost::join(doubted, "\n");
}

TEST(Reconcile, reads_xls_like_xlsx) {
  for (const char* name : {"may.xls", "may-1904.xls"}) {
    const auto statement = read_statement(fixture(name), {});
    ASSERT_TRUE(statement) << statement.error().detail;
    EXPECT_EQ(described(*statement), described(*read_statement(fixture("may.xlsx"), {}))) << name;
  }
  EXPECT_FALSE(read_statement(fixture("may.xls").substr(0, 2000), {}));
}

TEST(Reconcile, an_error_names_the_option_that_resolves_it) {
  EXPECT_EQ(read_statement("Date,Amount,Status\n2026-05-04,1,{row}\n", {}).error().detail,
            "row 2, column \"Status\": \"{row}\" is not a known booking status. Use --meaning "
            "\"{row}\"=booked or =unbooked, or --column status= to ignore the column.");
}

TEST(Reconcile, rejects_invalid_profiles) {
  for (const char* text : {"[]", R"({"colums": {}})", R"({"columns": {"dat": "Tag"}})",
                           R"({"date_order": "dym"})", R"({"meanings": {"S": "soll"}})", R"({"account": 7})"})
    EXPECT_FALSE(parse_profile(boost::json::parse(text))) << text;
}

TEST(Reconcile, a_mutated_file_is_read_or_refused_with_a_short_message) {
  std::mt19937 random(1);
  constexpr std::string_view kBytes = "\"',;\t\n.-:()<>/#019E\xE4\xFF";
  for (const char* name : kVectorFiles) {
    for (const Vector& vector : vectors_in(name)) {
      const std::string original = vector.file.empty() ? vector.text : fixture(vector.file);
      for (int round = 0; round < 30 && !original.empty(); ++round) {
        std::string bytes = original;
        for (int edit = 0; edit <= round % 3; ++edit)
          bytes[random() % bytes.size()] = kBytes[random() % kBytes.size()];
        const auto statement = read_statement(bytes, vector.options);
        EXPECT_LT(statement ? 0 : statement.error().detail.text().size(), 2000U) << vector.name;
      }
    }
  }
}

// Few distinct amounts and references, so that duplicates, batches and boundary cases are frequent.
TEST(Reconcile, the_differences_explain_the_closing_balance_exactly) {
  const DayRange period{20'010, 20'020};
  for (unsigned seed = 0; seed < 3000; ++seed) {
    std::mt19937 random(seed);
    const auto below = [&](unsigned bound) { return static_cast<int>(random() % bound); };
    std::vector<Item> items{{{}, below(3)}};
    LedgerAccount account{below(3), {}};
    for (std::size_t at = 0; at < 6; ++at) {
      const std::string name = std::to_string(at);
      const Day day = 20'005 + below(20);
      account.postings.push_back({at, "de-" + name, day, day, below(5) - 1, digest_of(name), false, ""});
      items.push_back(
          {{at, 20'005 + below(20), below(5) - 1, {std::to_string(below(12)), std::to_string(below(12))}},
           {}});
    }
    Statement statement;
    set_items(statement, items);
    const Comparison result = compare(statement, account, period);
    std::int64_t explained = result.bank->opening_minor - result.ledger.opening_minor;
    std::size_t lines = result.agree + result.lines_outside;
    for (const auto& [kind, line, movement] : result.differences) {
      if (line && !period.contains(line->day)) continue;
      explained += (line ? line->amount_minor : 0) - (movement ? movement->amount_minor : 0);
      if (line) ++lines;
    }
    ASSERT_EQ(explained, result.bank->closing_minor - result.ledger.closing_minor) << seed;
    ASSERT_EQ(lines, statement.lines.size()) << seed;
  }
}

}  // namespace
}  // namespace circula::cli::bank
