// `report operation`, and the verification of its document.
#include <gmock/gmock.h>

#include "cli/documents/document.h"
#include "client/files/local_file.h"
#include "crypto/key_file.h"
#include "ledger/proof/trust_policy.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/operation_records.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

namespace records = ledger::testing;
using ::testing::HasSubstr;

class OperationReports : public node::testing::ApiServer {
 protected:
  OperationReports() : ApiServer({.rules = ledger::testing::TestChain::rules_from(3)}) {
    ledger::test::write_text(policy_, ledger::policy_file(chain.genesis()));
  }

  void cap(std::int64_t micros) {
    chain.must(records::spec("department", ledger::kRecordOperation,
                             records::price_cap_body(operation_.id, operation_.sale.product, micros)));
  }
  // The worked example in 2023, followed by changes that its report must ignore.
  void complete_year() {
    const auto product = records::operated_product_spec(chain, "merchant", operation_.asset);
    chain.must(product);
    cap(70'000);
    chain.must(
        records::spec("regulator", ledger::kRecordOperation, records::revenue_cap_body(operation_.id, 2023)));
    const auto event = operation_.sell(chain, 950'000'000);
    chain.set_time_ms(ledger::ledger_ms(ledger::parse_time("2024-01-01").value()));
    cap(1);
    chain.must(product);
    chain.must(chain.refund_spec("merchant", "buyer", event, 100));
  }

  CommandRun report(std::vector<std::string> words, const char* year = "2023",
                    const std::string& reader = "department") {
    backend.finalise();
    const std::string home = scratch_ / reader;
    if (homes_.insert(reader).second) {
      const crypto::SigningKey& key = chain.key(reader);
      EXPECT_TRUE(cli::write_text(home + "/keys/officer.pub",
                                  crypto::to_hex(key.public_key().view()) + " officer\n"));
      EXPECT_TRUE(crypto::write_key_file(home + "/keys/officer.pem", key, std::nullopt));
    }
    words.insert(words.begin(),
                 {"report", "operation", ledger::object_text(ledger::ObjectKind::kOperation, operation_.id),
                  "--year", year, "--home", home, "--url", server->origin(), "--policy", policy_});
    return run(words);
  }
  CommandRun verify(const std::string& page, const std::string& policy) {
    ledger::test::write_text(scratch_ / "mailed.html", page);
    return run({"verify", scratch_ / "mailed.html", "--home", scratch_ / "none", "--policy", policy});
  }

  ledger::test::ScratchDirectory scratch_;
  std::string policy_ = scratch_ / "policy.txt";
  std::set<std::string> homes_;
  records::TestOperation operation_{chain};
};

TEST_F(OperationReports, prove_an_empty_year_to_its_parties_only) {
  for (const char* reader : {"department", "merchant", "regulator"})
    EXPECT_THAT(report({}, "this", reader).out,
                ::testing::ContainsRegex("Net income +0.00 CNY\n\nProvisional"))
        << reader;
  EXPECT_THAT(report({}, "2022").err, HasSubstr("first year, 2023"));
  complete_year();
  EXPECT_THAT(report({}, "2023", "buyer").err, HasSubstr("E_NOT_PARTY"));
}

TEST_F(OperationReports, show_the_worked_example_as_of_the_end_of_its_year) {
  complete_year();
  const std::string csv = report({"--format", "csv"}).out;
  for (const char* row : {"Net income,9500000.00", "Permitted profit,580500.00", "Revenue cap,8565330.00",
                          "Income above the cap,934670.00", "Deviation,10.91%"})
    EXPECT_THAT(csv, HasSubstr(row));
  const auto json = boost::json::parse(report({"--json"}).out);
  EXPECT_EQ(json.at("conclusion"), "beyond_tolerance");
  EXPECT_EQ(json.at("products").as_array().size(), 2U);
  EXPECT_EQ(json.at_pointer("/products/0/price_cap_micros"), "70000");
  EXPECT_THAT(report({}, "2024").out, ::testing::ContainsRegex("Net income +-1.00 CNY"));
}

TEST_F(OperationReports, verify_offline_unless_a_figure_or_a_proof_is_changed) {
  complete_year();
  const std::string page = report({"--format", "html"}).out;
  EXPECT_THAT(verify(page, policy_).out,
              ::testing::AllOf(HasSubstr("VERIFIED offline"), HasSubstr("0.0007 CNY / file")));
  EXPECT_EQ(verify(std::string(page).replace(page.find("9,500,000"), 1, "8"), policy_).exit, 7);
  const DocumentParts parts = read_document(page).value();
  for (const std::string& proof : parts.proofs) {
    const std::string line = "proof " + crypto::to_base64(crypto::as_bytes(proof)) + "\n";
    EXPECT_THAT(verify(std::string(page).erase(page.find(line), line.size()), policy_).err,
                HasSubstr("do not form an operation's report"));
  }

  const std::string vector = paths::source("tests/vectors/documents/operation");
  if (std::getenv("CIRCULA_RENEW") != nullptr) {
    ledger::test::write_text(vector + ".en.v4.html", page);
    ledger::test::write_text(vector + ".policy.txt", ledger::policy_file(chain.genesis()));
  }
  EXPECT_EQ(verify(ledger::test::read_text(vector + ".en.v4.html"), vector + ".policy.txt").exit, 0);
}

}  // namespace
}  // namespace circula::cli::testing
