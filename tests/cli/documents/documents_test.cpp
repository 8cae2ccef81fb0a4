// Documents that people print and mail, and what `verify` says of them.
#include "cli/documents/document.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <filesystem>

#include "client/files/local_file.h"
#include "client/text/document_text.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/values/object_id.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

using ledger::test::read_text;
using ledger::test::write_text;

const std::string kVectors = "tests/vectors/documents/";

bool says(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

// Only vectors of version 2 can be renewed. Those of version 1 are released.
void keep_vector(const std::string& name, const std::string& page) {
  if (std::getenv("CIRCULA_RENEW") != nullptr) write_text(paths::source(kVectors + name + ".v2.html"), page);
}

// The page that the proofs inside another one give; empty when they do not hold.
std::string made_again(const std::string& page, const ChosenPolicy& policy) {
  const auto parts = read_document(page);
  if (!parts) return {};
  const VerifiedParts verified = verify_parts(*parts, policy);
  if (!verified.verdict.good()) return {};
  return document_page(*parts, verified).value();
}

class Documents : public node::testing::ApiServer {
 protected:
  Documents() {
    write_text(policy_, ledger::policy_file(chain.genesis()));
    const crypto::SigningKey& key = chain.key("provider");
    const std::string keys = scratch_ / "home/keys/";
    EXPECT_TRUE(
        cli::write_text(keys + "officer.pub", crypto::to_hex(key.public_key().view()) + " officer\n"));
    EXPECT_TRUE(crypto::write_key_file(keys + "officer.pem", key, std::nullopt));
  }

  // The provider sells what has this title for 10,000.00 CNY; the product as "pd-…".
  std::string sell(const std::string& title) {
    const auto sale =
        chain.put_on_sale("provider", title, 1'000'000, ledger::testing::all_to(chain.oid("provider")));
    const auto contract = chain.signed_contract(sale, "provider", "buyer", {1'000'000});
    chain.fund("buyer", 1'000'000);
    (void)chain.settle_whole("provider", "buyer", contract, 1, 1'000'000);
    backend.finalise();
    return ledger::object_text(ledger::ObjectKind::kProduct, sale.product);
  }
  // What a command writes as a page.
  std::string page_of(std::vector<std::string> words) {
    const std::string file = scratch_ / "page.html";
    words.insert(words.end(),
                 {"-o", file, "--home", scratch_ / "home", "--url", server->origin(), "--policy", policy_});
    const CommandRun made = run(words);
    EXPECT_EQ(made.exit, 0) << made.err;
    return read_text(file);
  }
  // The provider's income.
  std::string income(const std::vector<std::string>& more = {}) {
    std::vector<std::string> words{"statement", "--income", "--org", chain.oid("provider")};
    words.insert(words.end(), more.begin(), more.end());
    return page_of(words);
  }
  // As somebody who was mailed the page, without a home and a node.
  CommandRun verify(const std::string& page, std::vector<std::string> more = {}) {
    write_text(scratch_ / "mailed.html", page);
    std::vector<std::string> words{
        "verify", scratch_ / "mailed.html", "--home", scratch_ / "none", "--policy", policy_};
    words.insert(words.end(), more.begin(), more.end());
    return run(words);
  }

  ledger::test::ScratchDirectory scratch_;
  std::string policy_ = scratch_ / "policy.txt";
};

TEST_F(Documents, say_what_their_proofs_show) {
  (void)sell("Traffic");
  const std::string page = income();
  EXPECT_PRED2(says, page, "<q>Traffic</q>");
  EXPECT_PRED2(says, page, "earned <b>10,000.00 CNY</b> in all");
  const CommandRun told = verify(page);
  EXPECT_EQ(told.exit, 0) << told.out << told.err;
  EXPECT_PRED2(says, told.out, "VERIFIED offline");
  EXPECT_PRED2(says, told.out, "10,000.00 CNY");
  const auto answer = boost::json::parse(verify(page, {"--json"}).out);
  EXPECT_EQ(answer.at("kind").as_string(), "document");
  EXPECT_EQ(answer.at_pointer("/proven/total_minor").as_string(), "1000000");
}

TEST_F(Documents, are_refused_when_a_visible_amount_was_changed) {
  (void)sell("Traffic");
  std::string page = income();
  page.replace(page.find("10,000.00 CNY"), 13, "90,000.00 CNY");
  const CommandRun told = verify(page);
  EXPECT_EQ(told.exit, 7);
  EXPECT_PRED2(says, told.out, "the document shows \"90,000.00 CNY\", but its proof gives \"10,000.00 CNY\"");
}

// Mail programs and editors do that, and accuse nobody.
TEST_F(Documents, are_told_from_altered_ones_when_only_their_line_ends_differ) {
  (void)sell("Traffic");
  std::string windows;
  for (const char c : income()) windows += c == '\n' ? std::string("\r\n") : std::string(1, c);
  const CommandRun told = verify(windows);
  EXPECT_EQ(told.exit, 7);
  EXPECT_PRED2(says, told.out, "only the line endings differ");
}

TEST_F(Documents, of_a_later_form_are_for_a_later_program) {
  (void)sell("Traffic");
  std::string page = income();
  for (auto at = page.find("circula-document-1"); at != std::string::npos;
       at = page.find("circula-document-1"))
    page.replace(at, 18, "circula-document-9");
  const CommandRun told = verify(page);
  EXPECT_EQ(told.exit, 7);
  EXPECT_PRED2(says, told.out, "try a newer version of circula");
}

TEST_F(Documents, show_each_byte_that_was_changed) {
  (void)sell("Traffic");
  const ChosenPolicy policy{ledger::read_policy(read_text(policy_)).value(), policy_};
  const std::string good = income();
  ASSERT_EQ(made_again(good, policy), good);
  constexpr std::size_t kStep = 251;  // of each line some, and some of each proof
  for (std::size_t at = 0; at < good.size(); at += kStep) {
    std::string changed = good;
    changed[at] = static_cast<char>(changed[at] ^ 1);
    ASSERT_NE(made_again(changed, policy), changed) << at;
  }
}

// A title is whatever its owner has typed.
TEST_F(Documents, keep_text_that_pretends_to_be_theirs) {
  (void)sell("</q></td><script>alert('1')</script>{{total}} \"&amp;\"");
  const std::string page = income();
  EXPECT_PRED2(says, page,
               "<q>&lt;/q&gt;&lt;/td&gt;&lt;script&gt;alert(&apos;1&apos;)&lt;/script&gt;{{total}} "
               "&quot;&amp;amp;&quot;</q>");
  EXPECT_EQ(verify(page).exit, 0);
  const std::string chinese = income({"--lang", "zh"});
  EXPECT_PRED2(says, chinese, "<html lang=\"zh\">");
  EXPECT_EQ(verify(chinese).exit, 0);
}

TEST_F(Documents, say_so_when_nothing_was_earned) {
  const std::string page = income({"--month", "2023-04"});
  EXPECT_PRED2(says, page, "earned <b>0.00 CNY</b> from <time>2023-04-01</time> to <time>2023-04-30</time>");
  EXPECT_EQ(verify(page).exit, 0);
  EXPECT_PRED2(says, page, "was not over");
  keep_vector("nothing.en", page);
}

TEST_F(Documents, are_made_of_whatever_somebody_asks_for) {
  const std::string product = sell("Traffic");
  const auto state = boost::json::parse(
      run({"show", product, "--json", "--home", scratch_ / "home", "--url", server->origin()}).out);
  const std::string certificate(state.at_pointer("/certificate/number").as_string());
  ledger::proto::Org body;
  body.mutable_update()->set_oid(chain.oid("provider"));
  body.mutable_update()->mutable_profile()->set_name("Provider & Sons");
  const std::string renaming = record(ledger::testing::spec("provider", node::testing::kOrg, body));
  struct Case {
    std::string name, sentence;
    std::vector<std::string> words;
  };
  const Case cases[] = {
      {"right", "<tr><th>right to operate</th><th><q>", {"history", product, "--right", "O"}},
      {"product", "<q>Traffic</q>: <b>Certified</b>", {"history", product}},
      {"certificate",
       "Certificate <b>" + certificate + "</b> for <q>Traffic</q> is in force",
       {"show", certificate}},
      {"account",
       ": <b>10,000.00 CNY</b>",
       {"statement", "--account", "--org", chain.oid("provider"), "--exchange", chain.oid("exchange")}},
      {"record",
       "<q>Provider &amp; Sons</q> signed an organisation&apos;s membership, and the ledger accepted it",
       {"show", renaming}},
  };
  for (const Case& one : cases) {
    const std::string page = page_of(one.words);
    EXPECT_PRED2(says, page, one.sentence);
    EXPECT_EQ(verify(page).exit, 0) << one.name;
    std::vector<std::string> in_chinese = one.words;
    in_chinese.insert(in_chinese.end(), {"--lang", "zh"});
    const std::string chinese = page_of(in_chinese);
    EXPECT_EQ(verify(chinese).exit, 0) << one.name;
    if (one.name == "record") {
      EXPECT_PRED2(says, chinese, "<dt>更新，机构资料，名称</dt><dd><q>Provider &amp; Sons</q>");
    }
    EXPECT_PRED2(says, page,
                 one.name == "account"       ? "circula-document-1"
                 : one.words[0] == "history" ? "circula-document-5"
                                             : "circula-document-2");
  }
}

// The provider holds a title that is valid through 2023. It transfers 30% of right O in the last second of 10 June, and
// 20% in the first second of 11 June. The ledger ends on 31 July.
class DatedProofs : public Documents {
 protected:
  void SetUp() override {
    using namespace ledger::testing;
    asset_ = registered(chain, "provider", asset_body("Clinics"));
    id_ = ledger::object_text(ledger::ObjectKind::kAsset, asset_);
    chain.must(chain.notice_spec(asset_));
    go_to("2023-05-01");
    const NamedShares all{{"provider", 1'000'000}};
    auto issue = issue_body(chain, asset_, all, all, all);
    issue.mutable_issue()->set_valid_to_s(ledger::parse_time("2024-01-01").value());
    chain.must(spec("registrar", kCertify, issue));
    transfer("2023-06-10T23:59:59+08:00", "vendor-b", 300'000);
    june_height_ = std::to_string(chain.ledger().position().height);
    transfer("2023-06-11", "buyer", 200'000);
    go_to("2023-07-31T12:00:00+08:00");
    chain.fund("buyer", 1);
    backend.finalise();
  }
  void go_to(std::string_view time) {
    chain.set_time_ms(ledger::ledger_ms(ledger::parse_time(time).value()));
  }
  void transfer(std::string_view time, const std::string& to, std::uint32_t ppm) {
    using namespace ledger::testing;
    go_to(time);
    chain.must(with_registrar(
        chain, spec("provider.cdo", kRights, transfer_body(chain, asset_, "provider", {{to, ppm}}, ppm),
                    {to + ".cdo"})));
  }
  std::string extract(const std::string& as_of, const std::string& language = "en") {
    return page_of({"history", id_, "--right", "O", "--as-of", as_of, "--lang", language});
  }
  // The shares that `verify` reports, ascending.
  std::vector<std::int64_t> shares_in(const std::string& file) {
    const auto answer = boost::json::parse(verify(file, {"--json"}).out);
    std::vector<std::int64_t> shares;
    for (const auto& holder : answer.at_pointer("/proven/holders").as_array())
      shares.push_back(holder.at("ppm").as_int64());
    std::ranges::sort(shares);
    return shares;
  }
  std::string output_of(std::vector<std::string> words) {
    words.insert(words.end(), {"--home", scratch_ / "home", "--url", server->origin(), "--policy", policy_});
    return run(words).out;
  }

  const std::vector<std::int64_t> june_{300'000, 700'000}, july_{200'000, 300'000, 500'000};
  ledger::ShortId asset_{};
  std::string id_, june_height_;
};

TEST_F(DatedProofs, show_their_date_and_its_holders) {
  const std::string page = extract("2023-06-10");
  EXPECT_PRED2(says, page, "As of 2023-06-10 24:00");
  EXPECT_FALSE(says(page, "<q>buyer</q>"));
  EXPECT_PRED2(says, verify(page).out, "as of 2023-06-10 24:00");
  EXPECT_EQ(shares_in(page), june_);
  EXPECT_EQ(shares_in(extract("2023-06-10T23:59:59+08:00")), june_);
  EXPECT_EQ(shares_in(extract("2023-06-11T00:00:00+08:00")), july_);
  EXPECT_EQ(shares_in(extract(june_height_)), june_);
  EXPECT_PRED2(says, extract("2023-04-30"), "<b>Public notice</b>");
}

TEST_F(DatedProofs, title_names_the_right_whose_holders_it_summarises) {
  EXPECT_PRED2(says, output_of({"title", id_}), "Right to hold (H): held by");
}

TEST_F(DatedProofs, never_claim_a_date_after_their_block) {
  const std::string page = extract("2023-12-24");
  EXPECT_PRED2(says, page, "As of 2023-07-31 12:00");
  EXPECT_FALSE(says(page, "2023-12-24"));
  EXPECT_PRED2(says, page, "later than this proof and is not proven");
  EXPECT_PRED2(says, verify(page).out, "has not reached the requested date");
  EXPECT_PRED2(says, output_of({"title", id_, "--as-of", "2023-12-24"}),
               "has not reached the requested date");

  std::string absence = output_of({"proof", "asset/" + std::string(32, '0'), "--height", "1"});
  const std::string asked = R"("height": "1")";
  absence.replace(absence.find(asked), asked.size(), R"("height": "999")");
  EXPECT_PRED2(says, verify(absence).out, "not on the ledger as of 2023-07-31T12:00:00+08:00");
}

TEST_F(DatedProofs, of_one_event_show_holders_only_if_nothing_changed_later) {
  const std::string june = output_of({"proof", id_, "--right", "O", "--before", "2023-06-11"});
  EXPECT_PRED2(says, verify(june).out, "does not prove the holders");
  ASSERT_EQ(verify(june, {"-o", scratch_ / "partial.html"}).exit, 0);
  keep_vector("partial.en", read_text(scratch_ / "partial.html"));
  EXPECT_EQ(shares_in(output_of({"proof", id_, "--right", "O", "--before", "2023-07-01"})), july_);
}

TEST_F(DatedProofs, judge_the_certificate_at_their_date) {
  go_to("2024-02-01");
  chain.fund("buyer", 1);
  backend.finalise();
  EXPECT_PRED2(says, extract("2023-12-31"), "<h2>Holders");
  EXPECT_PRED2(says, extract("2024-01-01"), "<h2>Last holders");
}

TEST_F(DatedProofs, and_all_other_views_show_the_last_valid_day) {
  const std::string page = page_of({"history", id_});
  for (const std::string& text : {page, verify(page).out, output_of({"title", id_}), output_of({"show", id_}),
                                  output_of({"history", id_})}) {
    EXPECT_PRED2(says, text, text == page ? "<dd>2023-12-31</dd>" : "in force until 2023-12-31");
    EXPECT_FALSE(says(text, "2024-01-01")) << text;
  }
}

TEST(AuditDocuments, tell_the_checkpoint_from_what_the_auditor_says) {
  const ledger::testing::AuditSample sample(3);
  const ledger::test::ScratchDirectory scratch;
  const std::string policy = scratch / "policy.txt", file = scratch / "audit.html";
  sample.store(scratch / "node");
  write_text(scratch / "genesis.json", ledger::write_genesis_file(sample.genesis));
  write_text(policy, ledger::policy_file(sample.chain.genesis()));
  const CommandRun made = run({"audit", "--dir", scratch / "node", "-o", file, "--policy", policy});
  ASSERT_EQ(made.exit, 0) << made.err;
  const std::string page = read_text(file);
  EXPECT_PRED2(says, page, "found <b>nothing against the rules</b>");
  EXPECT_PRED2(says, page, "All that follows is the word of whoever made the audit.");
  const CommandRun told = run({"verify", file, "--policy", policy, "--home", scratch / "none"});
  EXPECT_EQ(told.exit, 0) << told.out;
  EXPECT_PRED2(says, told.out, "It does not show that the report is true");
}

TEST_F(Documents, are_not_made_of_what_is_not_there) {
  const std::string product = sell("Traffic");
  const CommandRun made = run({"history", "as-" + product.substr(3), "-o", scratch_ / "none.html", "--home",
                               scratch_ / "home", "--url", server->origin(), "--policy", policy_});
  EXPECT_EQ(made.exit, 3) << made.err;
  EXPECT_PRED2(says, made.err, "  asset/as-");
  EXPECT_PRED2(says, made.err, " does not exist");
  EXPECT_FALSE(exists(scratch_ / "none.html"));
}

// Other programs make the same of these files, and of the texts in names.json.
TEST(DocumentVectors, are_what_this_program_makes) {
  std::size_t pages = 0;
  for (const auto& file : std::filesystem::directory_iterator(paths::source(kVectors))) {
    if (file.path().extension() != ".html") continue;
    ++pages;
    // A document of another ledger has its own policy.
    const std::string name = file.path().filename().string();
    const std::string own = paths::source(kVectors + name.substr(0, name.find('.')) + ".policy.txt");
    const std::string policy_file =
        std::filesystem::exists(own) ? own : paths::source(kVectors + "policy.txt");
    const ChosenPolicy policy{ledger::read_policy(read_text(policy_file)).value(), policy_file};
    const std::string page = read_text(file.path().string());
    const std::string made = made_again(page, policy);
    EXPECT_TRUE(made == page) << file.path();
  }
  EXPECT_GT(pages, 8U);
}

TEST(DocumentVectors, have_signs_for_what_nobody_sees) {
  const auto names = boost::json::parse(read_text(paths::source(kVectors + "names.json")));
  for (const boost::json::value& name : names.as_array()) {
    ledger::proto::OrgState state;
    state.mutable_profile()->set_name(std::string(name.at("name").as_string()));
    KnownNames known;
    known.add_proven("org/919900000000000018", state.SerializeAsString());
    EXPECT_EQ(named("919900000000000018", known).at("name"), name.at("shown"));
  }
}

}  // namespace
}  // namespace circula::cli::testing
