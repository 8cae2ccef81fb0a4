#include "cli/shell/remedy.h"

#include <gmock/gmock.h>

#include <boost/json.hpp>

#include "cli/shell/problem.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ::testing::HasSubstr;

std::string remedy_for(Code code, const std::string& detail, std::string_view command = "submit refund") {
  return fitting_remedy(ledger::error(code, UserMessage(detail)), command).text();
}

TEST(Remedy, is_omitted_if_the_detail_has_its_own_fix) {
  const auto error = ledger::error(Code::E_FUNDS, "the exchange has too little cash; retry after clearing");
  EXPECT_EQ(fitting_remedy(error, "submit payout order"), "");
  EXPECT_EQ(problem_json(error, "submit payout order", Language::kEnglish).at("remedy"),
            "Retry after clearing.");
  EXPECT_EQ(fix_in_detail("the last day has passed; the parties can still agree"),
            "The parties can still agree.");
}

TEST(Remedy, stays_after_a_further_fact_or_quoted_text_and_for_a_failed_proof) {
  for (const char* detail : {"the shares must total 100%; they total 90%", "invalid title \"a; use b\"",
                             "nothing was sent: too few shares"})
    EXPECT_EQ(remedy_for(Code::E_PPM, detail), ledger::outcome_row(Code::E_PPM).remedy) << detail;
  EXPECT_THAT(remedy_for(Code::E_PROOF, "the root differs; ask again"), HasSubstr("Do not rely"));
}

TEST(Remedy, depends_on_the_command) {
  EXPECT_EQ(remedy_for(Code::E_FORMAT, "expected one of a, b", "draft asset"),
            "Correct the reported value. See `circula draft asset --help`.");
  EXPECT_THAT(remedy_for(Code::E_FORMAT, "expected one of a, b", "draft show"), HasSubstr("get a new copy"));
  EXPECT_EQ(remedy_for(Code::E_NOT_FOUND, "no key \"a\"", "key show"), "Check the spelling.");
  EXPECT_THAT(remedy_for(Code::E_POLICY, "an exchange must also sign"), HasSubstr("--signer"));
}

TEST(Remedy, depends_on_the_cause) {
  EXPECT_EQ(remedy_for(Code::E_SCOPE_EXCEEDS, "request only the delivery modes that the entry lists"),
            ledger::outcome_row(Code::E_REF).remedy);
  EXPECT_EQ(remedy_for(Code::E_POLICY, "there is no such object, or your organisation is not a party to it"),
            ledger::outcome_row(Code::E_NOT_PARTY).remedy);
  EXPECT_EQ(remedy_for(Code::E_EFFECTIVE, "the version must take effect within 400 days"),
            ledger::outcome_row(Code::E_TIME).remedy);
}

TEST(Remedy, suggests_only_options_and_commands_that_help) {
  EXPECT_EQ(remedy_for(Code::E_DELEGATION, "the limit is exceeded; @buyer must sign for itself"), "");
  EXPECT_THAT(remedy_for(Code::E_ROLE, "the author is not a bank"), HasSubstr("--ctx"));
  EXPECT_THAT(fitting_remedy(ledger::error(Code::E_REQUEST, "invalid", "id"), "show").text(),
              HasSubstr("circula find"));
}

}  // namespace
}  // namespace circula::cli
