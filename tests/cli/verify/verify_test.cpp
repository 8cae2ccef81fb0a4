// What `verify` tells somebody who got a file by mail, and `history` somebody who asks who holds what.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <filesystem>

#include "cli/proofs/policy_of_then.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/proof/receipt.h"
#include "ledger/proof/receipt_file.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/values/calendar.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/record_numbers.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"

namespace circula::cli::testing {
namespace {

using ledger::test::read_text;
using ledger::test::write_text;

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }
bool lacks(const std::string& text, const std::string& part) { return !has(text, part); }

constexpr const char* kAccusation = "was altered, or the node that produced it is dishonest";

class VerifiedFiles : public node::testing::ApiServer {
 protected:
  VerifiedFiles() {
    write_text(policy_, ledger::policy_file(chain.genesis()));
    const crypto::SigningKey& key = chain.key("buyer");
    const std::string keys = scratch_ / "home/keys/";
    EXPECT_TRUE(
        cli::write_text(keys + "officer.pub", crypto::to_hex(key.public_key().view()) + " officer\n"));
    EXPECT_TRUE(crypto::write_key_file(keys + "officer.pem", key, std::nullopt));
  }

  CommandRun ask(std::vector<std::string> words) {
    words.insert(words.end(), {"--home", scratch_ / "home", "--url", server->origin(), "--policy", policy_});
    return run(words);
  }
  // Without a home and a node.
  CommandRun verify(const std::string& file, std::vector<std::string> more = {}) {
    std::vector<std::string> words{"verify", file, "--home", scratch_ / "none", "--policy", policy_};
    words.insert(words.end(), more.begin(), more.end());
    return run(words);
  }
  // The receipt of the buyer's new name.
  std::string receipt() {
    ledger::proto::Org body;
    body.mutable_update()->set_oid(chain.oid("buyer"));
    body.mutable_update()->mutable_profile()->set_name("Bus Company");
    const std::string id = record(ledger::testing::spec("buyer", node::testing::kOrg, body));
    std::string file = scratch_ / "a.receipt.json";
    EXPECT_EQ(ask({"proof", id, "-o", file}).exit, 0);
    return file;
  }
  // A certified product of the provider, "Traffic"; as "pd-…".
  std::string product() {
    sale_ =
        chain.put_on_sale("provider", "Traffic", 1'000'000, ledger::testing::all_to(chain.oid("provider")));
    backend.finalise();
    return ledger::object_text(ledger::ObjectKind::kProduct, sale_.product);
  }
  void revoke() {
    ledger::proto::Certify body;
    body.mutable_revoke()->set_subject(ledger::testing::id_text(sale_.product));
    body.mutable_revoke()->set_reason(ledger::proto::REVOCATION_REASON_FALSEHOOD);
    *body.mutable_revoke()->mutable_document() = ledger::testing::data_digest("ruling");
    (void)record(ledger::testing::spec("registrar.cdo", ledger::testing::kCertify, body, {"registrar"}));
  }

  ledger::test::ScratchDirectory scratch_;
  std::string policy_ = scratch_ / "policy.txt";
  ledger::testing::OnSale sale_;
};

TEST_F(VerifiedFiles, say_who_signed_what_and_what_it_changed) {
  const std::string file = receipt();
  const CommandRun told = verify(file);
  EXPECT_EQ(told.exit, 0) << told.err;
  EXPECT_PRED2(has, told.out, "VERIFIED offline with " + policy_);
  EXPECT_PRED2(has, told.out, "\"Bus Company\" (" + chain.oid("buyer") + ") signed at 2023-03-28T");
  EXPECT_PRED2(has, told.out, "org update\n");
  EXPECT_PRED2(has, told.out, "The ledger accepted the record.\nIt was final by ");
  const auto answer = boost::json::parse(verify(file, {"--json"}).out);
  EXPECT_PRED2(has, told.out, "Not proven: Later changes, or that a list of records is complete.");
  EXPECT_TRUE(answer.at("does_not_show").as_string().starts_with("It does not show what later records did"));
  EXPECT_EQ(answer.at_pointer("/proven/author").as_string(), chain.oid("buyer"));
  EXPECT_EQ(answer.at_pointer("/proven/fields/update/profile/name").as_string(), "Bus Company");

  // Names are proven, or not there.
  std::filesystem::remove(file + ".details");
  const CommandRun alone = verify(file);
  EXPECT_EQ(alone.exit, 0);
  EXPECT_PRED2(has, alone.out, "The owner of key ");
  EXPECT_PRED2(has, alone.out, ".details, which was not found");
}

TEST_F(VerifiedFiles, believe_no_name_that_is_not_proven) {
  const std::string file = receipt();
  std::string details = read_text(file + ".details");
  // The name of the state that stands in it, in base64 at any offset, cannot be found: every value is
  // changed.
  const auto at = details.find("\"value\": \"");
  ASSERT_NE(at, std::string::npos);
  details[at + 60] = details[at + 60] == 'A' ? 'B' : 'A';
  write_text(file + ".details", details);
  const CommandRun told = verify(file);
  EXPECT_EQ(told.exit, 7);
  EXPECT_PRED2(lacks, told.out, "VERIFIED offline");
  EXPECT_PRED2(has, told.out, file + " is valid, but " + file + ".details is not");
  EXPECT_PRED2(has, verify(file, {"--json"}).out, R"("details_verified":false)");
}

TEST_F(VerifiedFiles, have_no_verdict_for_files_that_were_not_checked) {
  const std::string file = scratch_ / "org.json", two = scratch_ / "two.json";
  const std::string other = read_text(receipt());
  ASSERT_EQ(ask({"proof", "org/" + chain.oid("buyer"), "-o", file}).exit, 0);
  write_text(file + ".2", "forged");
  const CommandRun told = verify(file);
  EXPECT_EQ(told.exit, 0);
  EXPECT_PRED2(has, told.err, "NOT CHECKED: " + file + ".2");
  EXPECT_PRED2(has, told.out, "\nLedger as of 2023-");

  for (const std::string& text : {read_text(file) + "forged", other + read_text(file), other + other}) {
    write_text(two, text);
    EXPECT_EQ(verify(two).exit, 7);
  }
  write_text(two, read_text(file) + read_text(file));
  EXPECT_EQ(verify(two).exit, 0);
  write_text(two + ".details", "forged");
  EXPECT_EQ(verify(two).exit, 7);
}

// Income of vendors was "24 events", so that a true proof beside a false spreadsheet passed.
TEST_F(VerifiedFiles, have_the_amounts_of_a_statement) {
  (void)product();
  const auto contract = chain.signed_contract(sale_, "provider", "buyer", {1'000'000});
  chain.fund("buyer", 1'000'000);
  (void)chain.settle_whole("provider", "buyer", contract, 1, 1'000'000);
  backend.finalise();
  const auto bundle = get("/v1/proofs/income/" + chain.oid("provider") + "/CNY?history=1", "provider");
  ASSERT_EQ(bundle.status, 200) << bundle.body;
  write_text(scratch_ / "march.bundle.json", bundle.body);
  const CommandRun told = verify(scratch_ / "march.bundle.json");
  EXPECT_EQ(told.exit, 0) << told.err;
  EXPECT_PRED2(has, told.out, "Income of " + chain.oid("provider"));
  EXPECT_PRED2(has, told.out, "10,000.00 CNY");
  EXPECT_PRED2(lacks, told.out, "pd-") << "without the details it could be an asset";
  const auto answer = boost::json::parse(verify(scratch_ / "march.bundle.json", {"--json"}).out);
  EXPECT_EQ(answer.at_pointer("/proven/total_minor").as_string(), "1000000");
  EXPECT_EQ(answer.at_pointer("/proven/lines/0/amount_minor").as_string(), "1000000");
}

TEST_F(VerifiedFiles, do_not_show_a_revoked_title_as_if_it_stood) {
  const std::string id = product();
  revoke();
  const std::string file = scratch_ / "title.bundle.json";
  ASSERT_EQ(ask({"proof", id, "--right", "O", "--history", "-o", file}).exit, 0);
  const CommandRun told = verify(file);
  EXPECT_EQ(told.exit, 0) << told.err;
  EXPECT_PRED2(has, told.out, "The right to operate \"Traffic\" (" + id + ")");
  EXPECT_PRED2(has, told.out, "Last holders\n      100%  ");
  EXPECT_PRED2(has, told.out, " was REVOKED at ");
  const auto answer = boost::json::parse(verify(file, {"--json"}).out);
  EXPECT_EQ(answer.at_pointer("/proven/certificate/standing").as_string(), "revoked");
}

// Whoever sends a title may send the certificate's proof of before it was revoked.
TEST_F(VerifiedFiles, say_of_when_a_certificate_is_proven) {
  const std::string id = product();
  const std::string file = scratch_ / "title.bundle.json";
  ASSERT_EQ(ask({"proof", id, "--right", "O", "--history", "-o", file}).exit, 0);
  EXPECT_PRED2(has, verify(file).out, " is in force until ");
  EXPECT_PRED2(lacks, verify(file).out, "proven only as of");
  const std::string details = read_text(file + ".details");
  chain.advance_ms(ledger::testing::kDayMs);
  revoke();
  ASSERT_EQ(ask({"proof", id, "--right", "O", "--history", "-o", file}).exit, 0);
  write_text(file + ".details", details);
  EXPECT_PRED2(has, verify(file).out, "proven only as of");
}

TEST_F(VerifiedFiles, accuse_nobody_of_what_editors_and_mail_do) {
  const std::string file = receipt();
  const std::string good = read_text(file);
  const auto told = [&](const std::string& text) {
    write_text(file, text);
    const CommandRun done = verify(file);
    EXPECT_EQ(done.exit, 7) << done.out;
    EXPECT_PRED2(lacks, done.out + done.err, kAccusation);
    return done.out;
  };
  std::string windows;
  for (const char c : good) windows += c == '\n' ? std::string("\r\n") : std::string(1, c);
  EXPECT_PRED2(has, told(windows), "only the line endings differ");
  EXPECT_PRED2(has, told("\xEF\xBB\xBF" + good), "the only difference is a byte-order mark");
  EXPECT_PRED2(has, told(boost::json::serialize(boost::json::parse(good))), "only the white space");
  EXPECT_PRED2(has, told(good.substr(0, good.size() / 2)), "the file is truncated");
  EXPECT_PRED2(has, told(""), "is empty");
  EXPECT_PRED2(has, told(read_text(policy_)), "is a trust policy; pass it with --policy");
  EXPECT_PRED2(has, told("{\"format\":\"circula-draft-1\"}"), "`circula sign " + file + "`");
  EXPECT_PRED2(has, told("PK\x03\x04..."), "a ZIP archive");
  EXPECT_PRED2(has, told("Dear auditor"), "not a receipt");
  EXPECT_PRED2(has, told(get("/v1/entries/3/proof").body), "but not the entry itself; ask for a receipt");

  // What else was changed is found behind the line ends.
  const auto outcome = windows.find("E_OK");
  windows.replace(outcome, 4, "E_NO");
  write_text(file, windows);
  EXPECT_PRED2(has, verify(file).out, kAccusation);
}

TEST_F(VerifiedFiles, that_are_too_large_are_not_read) {
  const std::string file = scratch_ / "table.csv";
  write_text(file, "date,amount\n");
  std::filesystem::resize_file(file, 100'000'000'000);  // takes no room on the disk, and no memory here
  EXPECT_EQ(verify(file).exit, 7);
  write_text(file, "{\n  \"format\": \"circula-bundle-1\",\n");
  std::filesystem::resize_file(file, 100'000'000'000);
  const CommandRun told = verify(file);
  EXPECT_EQ(told.exit, 7);
  EXPECT_PRED2(has, told.out, "too large for a proof bundle; the limit is 256 MiB");
}

// Each changed bit is found (receipt_test.cpp). Somebody is accused when a file that reads well contradicts
// what was signed, and never for a damaged one, or for names of signers that the policy does not list.
TEST_F(VerifiedFiles, accuse_only_by_what_reads_well) {
  const std::string good = read_text(receipt());
  const auto policy = ledger::read_policy(read_text(policy_)).value();
  std::size_t accusations = 0;
  for (std::size_t at = 0; at < good.size(); ++at) {
    std::string changed = good;
    changed[at] = static_cast<char>(changed[at] ^ (1 << (at % 7)));
    const auto verdict = ledger::verify_receipt(changed, policy);
    ASSERT_FALSE(verdict.good()) << at;
    if (!verdict.contradicts) continue;
    ++accusations;
    EXPECT_TRUE(ledger::read_receipt(changed)) << at;
    EXPECT_EQ(verdict.steps.back().text.text().find("that the trust policy lists"), std::string::npos) << at;
  }
  EXPECT_GT(accusations, 500U) << "records, effects, signatures and paths";
}

TEST_F(VerifiedFiles, of_before_a_change_of_voters_are_judged_by_the_policy_of_then) {
  const std::string file = receipt();
  const std::string of_then = read_text(policy_);
  // Other voters of the same log have taken over since.
  crypto::Policy now = ledger::read_policy(of_then).value();
  now.logs.front().key.key = ledger::testing::named_key("another log").public_key();
  now.witnesses.front().key.key = ledger::testing::named_key("another voter").public_key();
  write_text(policy_, now.format());
  const CommandRun unknown = verify(file);
  EXPECT_EQ(unknown.exit, 7);
  EXPECT_PRED2(has, unknown.out, "This is not evidence of misconduct");
  EXPECT_PRED2(lacks, unknown.out + unknown.err, kAccusation);

  write_text(policy_ + ".until-1000", of_then);
  const CommandRun known = verify(file);
  EXPECT_EQ(known.exit, 0) << known.out;
  EXPECT_PRED2(has, known.out, "VERIFIED offline with " + policy_ + ".until-1000");

  // Who has left may still have the keys, and sign what never was.
  std::filesystem::rename(policy_ + ".until-1000", policy_ + ".until-1");
  EXPECT_EQ(verify(file).exit, 7);
}

TEST_F(VerifiedFiles, prefer_the_policy_that_lists_all_their_signers) {
  const std::string file = receipt(), earlier = read_text(policy_);
  crypto::Policy now = ledger::read_policy(earlier).value();
  now.witnesses.front().key.key = ledger::testing::named_key("another voter").public_key();
  now.quorum = crypto::Policy::kNoQuorum;
  write_text(policy_, now.format());
  EXPECT_EQ(verify(file).exit, 0);
  write_text(policy_ + ".until-1000", earlier);
  EXPECT_PRED2(has, verify(file).out, "VERIFIED offline with " + policy_ + ".until-1000");
}

TEST_F(VerifiedFiles, need_a_policy_that_reads_well) {
  const std::string file = receipt();
  std::string windows;
  for (const char c : read_text(policy_)) windows += c == '\n' ? std::string("\r\n") : std::string(1, c);
  write_text(policy_, windows);
  const CommandRun told = verify(file);
  EXPECT_EQ(told.exit, 7);
  EXPECT_PRED2(has, told.err, "Windows line endings");
  EXPECT_PRED2(lacks, told.err, "policy renew");
}

TEST_F(VerifiedFiles, and_checkpoints_say_what_they_are) {
  (void)receipt();
  write_text(scratch_ / "checkpoint", get("/checkpoint").body);
  const CommandRun told = verify(scratch_ / "checkpoint");
  EXPECT_EQ(told.exit, 0) << told.out;
  EXPECT_PRED2(has, told.out, " entries with the root ");
}

TEST_F(VerifiedFiles, history_and_show_tell_rights_as_they_are) {
  const std::string id = product();
  EXPECT_PRED2(has, ask({"show", id}).out, "id: " + id + "\n");
  const CommandRun standing = ask({"history", id});
  EXPECT_EQ(standing.exit, 0) << standing.err;
  EXPECT_PRED2(has, standing.out, " is in force until ");
  for (const char* right : {"Right to hold (H)", "Right to use (U)", "Right to operate (O)"})
    EXPECT_PRED2(has, standing.out, right);
  chain.advance_ms(ledger::testing::kDayMs);
  const std::string day_before =
      ledger::day_key(static_cast<ledger::Seconds>(chain.time_ms() / 1000) - 86'400);
  revoke();
  for (const std::vector<std::string>& words :
       {std::vector<std::string>{"history", id}, {"history", id, "--right", "O"}, {"show", id}}) {
    const CommandRun told = ask(words);
    EXPECT_EQ(told.exit, 0) << told.err;
    EXPECT_PRED2(has, told.out, " was REVOKED at ") << words.front();
    EXPECT_PRED2(lacks, told.out, "  Holders\n");
  }
  // A day that is named counts whole, and the answer says when it ends.
  const CommandRun before = ask({"history", id, "--right", "O", "--as-of", day_before});
  EXPECT_PRED2(has, before.out, "as of " + day_before + " 24:00");
  EXPECT_PRED2(has, before.out, " is in force until ");
}

TEST_F(VerifiedFiles, history_says_that_a_certificate_has_ended) {
  const std::string id = product();
  const auto state = chain.read<ledger::proto::ProductState>(ledger::product_key(sale_.product));
  chain.set_time_ms(static_cast<std::uint64_t>(state->valid_to_s()) * 1000);
  (void)receipt();  // a block of that time
  const CommandRun told = ask({"history", id, "--right", "O"});
  EXPECT_EQ(told.exit, 0) << told.err;
  EXPECT_PRED2(has, told.out, " EXPIRED after " + ledger::format_time(state->valid_to_s()));
  EXPECT_PRED2(has, told.out, "Last holders");
}

// As a regulator hands in a case.
TEST_F(VerifiedFiles, a_file_with_many_bundles_is_verified_whole) {
  std::string texts;
  for (const char* member : {"buyer", "provider"}) {
    const std::string file = scratch_ / "one.json";
    ASSERT_EQ(ask({"proof", "org/" + chain.oid(member), "--history", "-o", file}).exit, 0);
    texts += read_text(file);
  }
  const std::string all = scratch_ / "all.json";
  write_text(all, texts);
  const CommandRun good = verify(all);
  EXPECT_EQ(good.exit, 0) << good.err;
  EXPECT_PRED2(has, good.out, "VERIFIED offline");

  const auto at = texts.rfind("\"value\": \"");
  texts[at + 60] = texts[at + 60] == 'A' ? 'B' : 'A';
  write_text(all, texts);
  const CommandRun bad = verify(all);
  EXPECT_EQ(bad.exit, 7);
  EXPECT_PRED2(has, bad.out, "1 of 2 proofs failed");
}

}  // namespace
}  // namespace circula::cli::testing
