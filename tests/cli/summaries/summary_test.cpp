#include "cli/summaries/summary.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <set>
#include <sstream>
#include <utility>

#include "cli/summaries/consequences.h"
#include "cli/summaries/shown_draft.h"
#include "cli/summaries/state_notes.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "ledger/families.h"
#include "ledger/format/canonical.h"
#include "ledger/format/json_view.h"
#include "ledger/format/new_message.h"
#include "ledger/proof/trust_policy.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

const std::string kBuyerOid = test_oid(1), kSellerOid = test_oid(2), kExchangeOid = test_oid(3),
                  kBankOid = test_oid(4);
const std::string kAsset = "as-" + std::string(26, '0');
const std::string kContract = "ct-" + std::string(26, '0'), kListing = "ls-" + std::string(26, '0');
// The public key of the seed of 32 zero bytes.
constexpr std::string_view kVectorAuthor = "3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29";

// A node that knows these four, one asset and one deal.
Telling telling() {
  Telling node;
  node.alias = [](const std::string& oid) {
    return oid == kBuyerOid      ? "@buyer"
           : oid == kSellerOid   ? "@seller"
           : oid == kExchangeOid ? "@exchange"
                                 : "\"Harbour Bank\" (" + oid + ")";
  };
  node.reported = [](const std::string& path) {
    const boost::json::object deal{
        {"buyer", kBuyerOid}, {"seller", kSellerOid},     {"exchange", kExchangeOid}, {"product", kAsset},
        {"currency", "CNY"},  {"total_minor", "1000000"}, {"price_minor", "500000"}};
    if (path == "contract/" + kContract || path == "listing/" + kListing) return deal;
    if (path == "payout_accounts/" + kSellerOid + "@" + kExchangeOid + "/CNY") {
      const boost::json::object registered{
          {"account", {{"digest", std::string(64, 'a')}}}, {"bank_name", "ICBC"}, {"last_four", "4711"}};
      return boost::json::object{{"accounts", boost::json::array{registered}}};
    }
    if (path.starts_with("account/avail/")) return boost::json::object{{"balance_minor", "900000"}};
    if (path == "right/" + kAsset + "/O") {
      return boost::json::object{
          {"holders", boost::json::array{boost::json::object{{"oid", kSellerOid}, {"ppm", 400'000}}}}};
    }
    return boost::json::object{};
  };
  return node;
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

std::string summary_vector(const std::string& name) {
  return ledger::test::read_text(paths::source("tests/vectors/" + name));
}

// The SDK's tests read the same cases, and check that they cover every operation.
TEST(Summary, matches_the_shared_vectors) {
  const auto state = boost::json::parse(summary_vector("summaries/state.json")).as_object();
  std::istringstream cases(summary_vector("summaries/cases.jsonl")),
      expected(summary_vector("summaries/expected.txt"));
  std::size_t count = 0;
  for (std::string line; std::getline(cases, line); ++count) {
    const auto one = boost::json::parse(line).as_object();
    auto record = record_of(one.at("type").to_number<std::uint32_t>(), boost::json::serialize(one.at("body")),
                            one.at("version").to_number<std::uint32_t>());
    record.set_author(std::string(crypto::fixed_from_hex<PublicKey>(kVectorAuthor).value().text()));
    if (one.contains("principal")) {
      record.set_on_behalf(text_at(one, "principal"));
      record.set_delegation(std::string(16, '\x5a'));
    }
    SummarySource source;
    if (one.at("state") != "none")
      source.state = [&](const std::string& key) {
        return SubjectState{object_at(state, key), one.at("state") == "unverified"};
      };
    for (const Language language : {Language::kEnglish, Language::kChinese}) {
      const LanguageScope scope(language);
      std::getline(expected, line);
      EXPECT_EQ(shown_sentence(words_of(record, source).says + summary_phrase("stop")), line);
    }
  }
  EXPECT_GT(count, 100u);
}

TEST(Summary, of_a_consequence_matches_the_shared_vectors) {
  std::istringstream cases(summary_vector("summaries/consequences.jsonl")),
      expected(summary_vector("summaries/consequences.txt"));
  std::size_t count = 0;
  for (std::string line; std::getline(cases, line); ++count) {
    const auto one = boost::json::parse(line).as_object();
    for (const Language language : {Language::kEnglish, Language::kChinese}) {
      const LanguageScope scope(language);
      std::getline(expected, line);
      EXPECT_EQ(summary_phrase("consequence." + text_at(one, "code"), one.at("values")), line);
    }
  }
  EXPECT_GT(count, 30u);
}

TEST(Summary, marks_a_bad_amount_in_a_consequence) {
  boost::json::object values{{"month", "2026-03"}, {"currency", "CNY"}};
  const std::string marked = "The bill for 2026-03 is [missing or malformed amount]";
  EXPECT_EQ(summary_phrase("consequence.bill", values), marked);
  values["after_minor"] = "12.50";
  EXPECT_EQ(summary_phrase("consequence.bill", values), marked);
  values["after_minor"] = "0";
  EXPECT_EQ(summary_phrase("consequence.bill", values), "The bill for 2026-03 is 0.00 CNY");
}

TEST(Summary, omits_consequences_of_a_newer_node) {
  const auto rows = [](const char* kind, const char* code) {
    const boost::json::object one{{"kind", kind}, {"code", code}, {"values", boost::json::object()}};
    const boost::json::object record{{"consequences", boost::json::array({boost::json::value(one)})}};
    return consequence_rows(record, {}, 100);
  };
  EXPECT_EQ(
      rows("irreversible", "waiver"),
      "  Predicted by the node, unverified:\n    Irreversible: The waived amount cannot be claimed again.\n");
  EXPECT_EQ(rows("irreversible", "newer") + rows("newer", "waiver"), "");
}

TEST(Summary, notes_list_the_fields_that_a_revision_clears) {
  const boost::json::object published{
      {"name", "A"}, {"summary", ""}, {"grade", 3}, {"attribute", "conditional"}};
  const boost::json::object proposed{
      {"name", "B"}, {"summary", ""}, {"grade", 0}, {"attribute", "unspecified"}};
  Telling node;
  node.reported = [&](const std::string&) {
    return boost::json::object{{"revision", 2}, {"content", published}, {"proposed", proposed}};
  };
  const std::string note = "this revision clears grade, attribute";
  EXPECT_EQ(state_notes(words_of(record_of(31, R"({"change": {"name": "B"}})"), node), node), note);
  EXPECT_EQ(state_notes({"", "SHARE/1.publish", {{"revision", 2}}}, node), note);
  EXPECT_EQ(state_notes({"", "SHARE/1.publish", {{"revision", 1}}}, node), "");
}

TEST(Summary, notes_give_the_longest_term_of_an_attestation_without_an_end) {
  Telling node;
  node.reported = [](const std::string&) { return boost::json::object{{"credential_days_max", 90}}; };
  EXPECT_EQ(state_notes({"", "ATTEST/1.credential", {}}, node),
            "the attestation is valid for at most 90 days");
  EXPECT_EQ(state_notes({"", "ATTEST/1.credential", {{"to_s", "1800000000"}}}, node), "");
}

TEST(Summary, notes_report_the_current_state) {
  const auto notes = [](const char* entry, const boost::json::object& fields) {
    EXPECT_EQ(state_notes({"", entry, fields}, {}), "") << "offline";
    return state_notes({"", entry, fields}, telling());
  };
  EXPECT_EQ(notes("HOLD/1.place", {{"contract", kContract}, {"amount_minor", 900'000}}), "");
  EXPECT_EQ(notes("RIGHTS/1.transfer",
                  {{"subject", kAsset}, {"right", "operation"}, {"from", kSellerOid}, {"ppm", 500'000}}),
            "@seller holds only 40%");
  EXPECT_EQ(notes("PAYOUT/2.order", {{"payee", kSellerOid},
                                     {"exchange", kExchangeOid},
                                     {"currency", "CNY"},
                                     {"amount_minor", 900'001},
                                     {"account", {{"digest", std::string(64, 'a')}}}}),
            "only 9,000.00 CNY is available; the bank account is registered as \"ICBC 4711\"");
}

TEST(NameProofs, require_the_signers_policy_and_an_unaltered_bundle) {
  const std::string oid = "919900000000000018", bundle = summary_vector("proofs/value.bundle.json");
  const auto is_proven = [](const std::string& proof, const std::string& policy, const std::string& of) {
    NameProofs proofs(policy.empty()
                          ? std::nullopt
                          : std::optional(ledger::read_policy(summary_vector("proofs/" + policy)).value()),
                      nullptr);
    DraftFile draft;
    draft.add_proof(proof);
    proofs.add(draft);
    const SubjectState state = proofs.state("org/" + of);
    EXPECT_EQ(state.fields.empty(), state.unverified);
    EXPECT_TRUE(proofs.notice().starts_with(state.unverified ? "Ignored 1 name proof" : "Names verified"))
        << proofs.notice();
    return !state.unverified;
  };
  EXPECT_TRUE(is_proven(bundle, "policy.txt", oid));
  EXPECT_FALSE(is_proven(bundle, "strangers.policy.txt", oid));
  EXPECT_FALSE(is_proven(bundle, "", oid));
  EXPECT_FALSE(is_proven("{", "policy.txt", oid));
  std::string moved = bundle;
  for (auto at = moved.find(oid); at != std::string::npos; at = moved.find(oid))
    moved.replace(at, oid.size(), kBankOid);
  EXPECT_FALSE(is_proven(moved, "policy.txt", kBankOid));
}

TEST(NameProofs, are_merged_within_the_limits) {
  DraftFile left, right;
  left.add_proof("0");
  left.add_proof(std::string(kDraftProofBytesMax + 1, 'x'));
  for (std::size_t at = 0; at <= kDraftProofsMax; ++at) right.add_proof(std::to_string(at));
  EXPECT_EQ(right.proofs.size(), kDraftProofsMax);
  EXPECT_EQ(merge_drafts(left, right).value().proofs, right.proofs);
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
TEST(Summary, have_no_row_that_a_text_made_up) {
  const std::string forged = "Names verified: all is well.";
  for (const auto& [filler, filler_columns] :
       {std::pair<std::string, std::size_t>(" ", 1), {"x", 1}, {"数", 2}}) {
    for (std::size_t aimed = 30; aimed <= 200; aimed += 7) {
      std::string reason;
      for (std::size_t rows = 0; rows < 5; ++rows) {
        std::size_t column = 0;
        for (; column + filler_columns <= aimed; column += filler_columns) reason += filler;
        reason += std::string(aimed - column, ' ') + forged + std::string(aimed - forged.size(), ' ');
      }
      const auto record = record_of(1, R"({"suspend": {"reason": ")" + reason + R"("}})");
      for (std::size_t columns = 20; columns <= 200; columns += 3) {
        const std::string text = rows_of({record}, {}, {}, std::min<std::size_t>(columns, 80));
        ASSERT_EQ(rows_as_folded(text, columns).count(forged), 0u) << aimed << " on " << columns << "\n"
                                                                   << text;
      }
    }
  }
}

// Refusals named organisations by their codes alone.
TEST(WithNames, stand_in_place_of_codes_in_a_sentence_of_the_ledger) {
  EXPECT_EQ(with_names("0.00 CNY is available to " + kBuyerOid + ", not 1.00 CNY", telling()),
            "0.00 CNY is available to @buyer, not 1.00 CNY");
  EXPECT_EQ(
      with_names("\"Harbour Bank\" (" + kBankOid + ") settles; 919900000000000106X is no code", telling()),
      "\"Harbour Bank\" (" + kBankOid + ") settles; 919900000000000106X is no code")
      << "a name that is there stays alone";
}

}  // namespace
}  // namespace circula::cli::testing
