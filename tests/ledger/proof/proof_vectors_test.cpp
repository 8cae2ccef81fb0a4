// The proof files of tests/vectors/proofs/, as they were made and altered: the TypeScript verifier is tested
// with the same cases.json, which says what its edits mean.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <fstream>
#include <iterator>

#include "ledger/proof/bundle.h"
#include "ledger/proof/bundle_file.h"
#include "ledger/proof/proof_json.h"
#include "ledger/proof/receipt.h"
#include "ledger/proof/trust_policy.h"
#include "tests/ledger/edited_text.h"
#include "tests/paths.h"

namespace circula::ledger {
namespace {

namespace json = boost::json;

std::string content_of(const std::string& name) {
  std::ifstream file(paths::source("tests/vectors/proofs/" + name), std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

std::string text_of(const json::value& value, std::string_view name) {
  return std::string(value.at(name).as_string());
}

Verdict verify(const std::string& text, const crypto::Policy& policy) {
  if (looks_like_bundle(text)) return verify_bundle(text, policy);
  return verify_receipt(text, policy);
}

TEST(ProofVectors, fail_at_the_step_that_the_cases_name) {
  const json::value file = json::parse(content_of("cases.json"));
  for (const json::value& value : file.at("cases").as_array()) {
    const json::object& one = value.as_object();
    const std::string policy = one.contains("policy") ? text_of(value, "policy") : "policy.txt";
    const std::string good = content_of(text_of(value, "file"));
    const std::string text = testing::edited(good, one.at("edits").as_array());
    const Verdict verdict = verify(text, *read_policy(content_of(policy)));
    SCOPED_TRACE(text_of(value, "name"));
    EXPECT_EQ(verdict.good() ? "" : verdict.steps.back().name,
              one.contains("fails") ? text_of(value, "fails") : "");
    EXPECT_EQ(verdict.contradicts, one.contains("contradicts") && one.at("contradicts").as_bool());
    if (one.contains("says")) {
      EXPECT_EQ(verdict.steps.back().text.text(), text_of(value, "says"));
    }
    if (const auto* steps = one.if_contains("steps")) {
      json::array found;
      for (const VerifyStep& step : verdict.steps) found.emplace_back(step.name + ": " + step.text.text());
      EXPECT_EQ(json::serialize(found), json::serialize(*steps));
    }
    const auto restored = restored_proof_text(text);
    EXPECT_EQ(restored && *restored == good, one.contains("rewritten"));
  }
}

}  // namespace
}  // namespace circula::ledger
