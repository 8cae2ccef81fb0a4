// `report assets`, and the verification of its document.
#include <gmock/gmock.h>

#include "cli/documents/document.h"
#include "cli/proofs/asset_report.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/proof/proof_json.h"
#include "ledger/proof/trust_policy.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

namespace records = ledger::testing;
using ::testing::HasSubstr;

// In December 2023, the provider holds an asset and a product of it, which it sells once.
class AssetReports : public node::testing::ApiServer {
 protected:
  AssetReports() : ApiServer({.rules = ledger::testing::TestChain::rules_from(3)}) {
    ledger::test::write_text(policy_, ledger::policy_file(chain.genesis()));
    const crypto::SigningKey& key = chain.key("provider");
    const std::string keys = scratch_ / "home/keys/";
    EXPECT_TRUE(
        cli::write_text(keys + "officer.pub", crypto::to_hex(key.public_key().view()) + " officer\n"));
    EXPECT_TRUE(crypto::write_key_file(keys + "officer.pem", key, std::nullopt));
    records::accredit(chain, "broker");
    go_to("2023-12-01");
    (void)sell();
  }

  static ledger::Seconds start_of(const char* day) { return ledger::parse_time(day).value(); }
  void go_to(const char* day) {
    chain.set_time_ms(ledger::ledger_ms(start_of(day)));
    chain.fund("buyer", 1'000'000);
  }
  ledger::ShortId contract() { return chain.signed_contract(sale_, "provider", "buyer", {1'000'000}); }
  ledger::ShortId sell() { return chain.settle_whole("provider", "buyer", contract(), 1, 1'000'000); }
  void value(std::int64_t minor, const char* base_date) {
    auto body = records::valuation_body(sale_.product, chain.oid("provider"), minor);
    body.set_from_s(start_of(base_date));
    chain.must(records::spec("broker", ledger::kRecordAttest, body, {"provider"}));
  }
  ledger::ShortId pledge() {
    value(100, "2023-12-01");
    const auto body =
        records::pledge_open_body(sale_.product, 400'000, chain.oid("bank"), start_of("2024-02-01"));
    return chain.made_by(
        records::with_registrar(chain, records::spec("provider.cdo", ledger::kRecordPledge, body, {"bank"})));
  }
  ledger::ShortId grant() {
    return chain.made_by(chain.by_cdos(records::kLicence,
                                       records::licence_body(chain, sale_.product, "merchant"),
                                       {"provider", "merchant"}));
  }
  void transfer_all(const ledger::ShortId& title, const std::string& from, const std::string& to) {
    for (const int right : {1, 2, 3}) {
      auto body = records::transfer_body(chain, title, from, {{to, 1'000'000}}, 1'000'000);
      body.mutable_transfer()->set_right(static_cast<ledger::proto::RightKind>(right));
      chain.must(records::with_registrar(chain, chain.by_cdos(records::kRights, body, {from, to})));
    }
  }
  void revoke(const ledger::ShortId& title) {
    chain.must(records::spec("registrar.cdo", records::kCertify, records::revoke_body(title), {"registrar"}));
  }

  CommandRun report(std::vector<std::string> words, const char* year = "2023",
                    const char* holder = "provider") {
    backend.finalise();
    words.insert(words.begin(), {"report", "assets", "--year", year, "--org", chain.oid(holder), "--home",
                                 scratch_ / "home", "--url", server->origin(), "--policy", policy_});
    return run(words);
  }
  // "Name: item amount, …;" for each title, and then the totals.
  std::string outline(const char* year = "2023") {
    const CommandRun ran = report({"--json"}, year);
    if (ran.exit != 0) return ran.out + ran.err;
    const auto json = boost::json::parse(ran.out);
    const auto lines = [](const boost::json::value& list) {
      std::string text;
      for (const auto& line : list.as_array()) {
        const std::string item = text_at(line.as_object(), "item"),
                          amount = text_at(line.as_object(), "amount_minor");
        text += item == "right" ? text_at(line.as_object(), "right")
                                : " " + item + (amount.empty() ? "" : "=" + amount);
      }
      return text;
    };
    std::string text = json.at("provisional").as_bool() ? "provisional;" : "";
    for (const auto& title : json.at("titles").as_array())
      text += text_at(title.as_object(), "name") + " " + lines(title.at("lines")) + ";";
    return text + lines(json.at("totals"));
  }
  CommandRun verify(const std::string& page, const std::string& policy) {
    ledger::test::write_text(scratch_ / "mailed.html", page);
    return run({"verify", scratch_ / "mailed.html", "--home", scratch_ / "none", "--policy", policy});
  }

  ledger::test::ScratchDirectory scratch_;
  std::string policy_ = scratch_ / "policy.txt";
  records::OnSale sale_ =
      chain.put_on_sale("provider", "<R&D>", 1'000'000, records::all_to(chain.oid("provider")));
};

TEST_F(AssetReports, are_unaffected_by_events_after_the_year) {
  const auto asset = [this](const char* holder, const char* name) {
    return records::certified(chain, holder, records::asset_body(name));
  };
  const auto sold = asset("provider", "Sold later"), revoked = asset("provider", "Revoked later");
  const auto bought = asset("merchant", "Bought later");
  transfer_all(asset("provider", "Sold earlier"), "provider", "merchant");
  revoke(asset("provider", "Revoked earlier"));
  chain.must(chain.terminate_spec({"provider", "buyer"}, contract()));
  const auto pledged = pledge(), granted = grant();
  const std::string expected =
      "<R&D> HUO;<R&D> HUO valuation=100 pledge=100000000 grant licence income=1000000;Sold later "
      "HUO;Revoked later HUO; total_income=1000000";
  EXPECT_EQ(outline(), "provisional;" + expected);

  go_to("2024-01-01");
  transfer_all(sold, "provider", "merchant");
  transfer_all(bought, "merchant", "provider");
  revoke(revoked);
  chain.must(records::spec("bank", ledger::kRecordPledge, records::pledge_release_body(pledged)));
  chain.must(records::spec("merchant", records::kLicence, records::taken_back_body(granted)));
  value(200, "2024-01-01");
  chain.must(chain.exchange_refund_spec("provider", sell(), 300'000));
  EXPECT_EQ(outline(), expected);
  EXPECT_EQ(outline("this"),
            "provisional;<R&D> HUO;<R&D> HUO valuation=200 licence licence income=700000;Bought later HUO; "
            "total_income=700000");
  go_to("2025-01-01");
  EXPECT_EQ(outline(), expected);
  EXPECT_EQ(outline("last"), " other_income=700000 total_income=700000") << "every title has expired";
}

TEST_F(AssetReports, select_a_valuation_by_its_base_date) {
  go_to("2024-02-01");
  value(300, "2023-12-31");
  EXPECT_THAT(outline(), HasSubstr("HUO valuation=300 licence"));
  const std::string csv = report({"--format", "csv"}).out;
  EXPECT_THAT(csv, HasSubstr(",2023-12-31,2024-12-30,3.00,,,CNY\r\n"));
  EXPECT_THAT(csv, ::testing::EndsWith(",Income,,,,,,,,,10000.00,CNY\r\n"));
  chain.must(
      records::spec("broker", ledger::kRecordAttest,
                    records::attest_revoke_body(ledger::proto::ATTESTATION_KIND_VALUATION,
                                                ledger::client_scope(sale_.product, chain.oid("provider")))));
  EXPECT_THAT(outline(), HasSubstr("HUO revoked_valuation licence"));
}

TEST_F(AssetReports, verify_offline_unless_a_figure_or_a_proof_is_changed) {
  (void)pledge();
  (void)grant();
  go_to("2024-01-01");
  const std::string page = report({"--format", "html"}).out;
  EXPECT_THAT(page, HasSubstr("<q>&lt;R&amp;D&gt;</q>"));
  const std::string text = report({}).out;
  EXPECT_THAT(text, ::testing::StartsWith("Ledger as of 2024-01-01T00:00:00+08:00 (block "));
  EXPECT_THAT(verify(page, policy_).out,
              ::testing::AllOf(HasSubstr("VERIFIED offline"), HasSubstr("not book values"),
                               HasSubstr(text.substr(text.find('\n')))));
  EXPECT_EQ(verify(std::string(page).replace(page.find("1.00 CNY"), 1, "9"), policy_).exit, 7);

  const DocumentParts parts = read_document(page).value();
  const auto pledges = std::ranges::find_if(
      parts.proofs, [](const std::string& proof) { return proof.find("\"pledged/") != std::string::npos; });
  ASSERT_NE(pledges, parts.proofs.end());
  const std::string line = "proof " + crypto::to_base64(crypto::as_bytes(*pledges)) + "\n";
  const CommandRun refused = verify(std::string(page).erase(page.find(line), line.size()), policy_);
  EXPECT_EQ(refused.exit, 7);
  EXPECT_THAT(refused.err, HasSubstr("lacks a proof of pledged/"));

  const std::string vector = paths::source("tests/vectors/documents/assets");
  if (std::getenv("CIRCULA_RENEW") != nullptr) {
    ledger::test::write_text(vector + ".en.v3.html", page);
    ledger::test::write_text(vector + ".policy.txt", ledger::policy_file(chain.genesis()));
  }
  EXPECT_EQ(verify(ledger::test::read_text(vector + ".en.v3.html"), vector + ".policy.txt").exit, 0);
}

TEST_F(AssetReports, count_the_active_licences_of_their_holder) {
  const auto held = [this](const char* holder) {
    backend.finalise();
    const auto answer = get("/v1/reports/licences", holder).json();
    return std::pair(answer.at("active").as_int64(), answer.at("titles").as_array().size());
  };
  chain.fund("buyer", 2'000'000);
  (void)sell();
  (void)contract();  // not delivered yet
  (void)grant();
  EXPECT_EQ(held("buyer"), std::pair(2L, 1UL));
  EXPECT_EQ(held("merchant"), std::pair(1L, 1UL));
  EXPECT_EQ(held("provider"), std::pair(0L, 0UL));
  go_to("2040-01-01");
  EXPECT_EQ(held("buyer"), std::pair(0L, 0UL));
}

TEST_F(AssetReports, have_their_proofs_from_batches_that_obey_the_rules_of_access) {
  const std::string licence = ledger::licence_key(contract());
  backend.finalise();
  const std::string organisation = ledger::org_key(chain.oid("buyer"));
  const std::string target = "/v1/proofs?history=1&subjects=" + organisation + "," + licence;
  const auto bundles = get(target, "buyer").json().at("bundles").as_array();
  ASSERT_EQ(bundles.size(), 2U);
  EXPECT_EQ(ledger::proof_text(bundles[1]), get("/v1/proofs/" + licence + "?history=1", "buyer").body);
  EXPECT_EQ(get(target, "merchant").code(), "E_NOT_PARTY");
  std::string many = organisation;
  for (int n = 0; n < 100; ++n) many += "," + organisation;
  for (const std::string& list : {many, std::string("org"), std::string("none/1"), organisation + ","})
    EXPECT_EQ(get("/v1/proofs?subjects=" + list, "buyer").code(), "E_REQUEST") << list;
}

// Here a bundle holds one event.
TEST_F(AssetReports, split_a_month_whose_income_exceeds_a_bundle_except_for_a_document) {
  for (const char* day : {"2023-12-02", "2023-12-03"}) {
    go_to(day);
    (void)sell();
  }
  backend.finalise();
  ledger::BundleVerdict verdict;
  const ProveSubject prove =
      [&](const ledger::SubjectKey& key,
          const ledger::BundleQuestion& question) -> Result<const ledger::BundleVerdict*> {
    const crypto::Policy policy = ledger::make_policy(chain.genesis());
    const ledger::StateAnswer state = chain.ledger().prove(key).value();
    const std::string note = backend.final_checkpoint().note;
    verdict = ledger::verify_bundle(
        ledger::make_bundle({state, backend.index(), note, policy}, question).value(), policy);
    if (key.starts_with("income/") && verdict.facts->answer.size() > 1)
      return error(Code::E_LIMIT, "too many events");
    return &verdict;
  };
  const auto compute = [&](BusyMonths months) {
    return compute_asset_report(chain.oid("provider"), ledger::parse_period("2023").value(), {}, prove,
                                months);
  };
  EXPECT_THAT(outline(),
              HasSubstr("total_income=" +
                        std::to_string(compute(BusyMonths::kSplit).value().totals.back().amount_minor)));
  EXPECT_EQ(compute(BusyMonths::kRefused).error().code, Code::E_LIMIT);
}

TEST_F(AssetReports, refuse_future_years_unknown_formats_and_other_holders) {
  EXPECT_THAT(report({}, "2024").err, HasSubstr("current year, 2023"));
  EXPECT_THAT(report({"-o", scratch_ / "assets.xlsx"}).err, HasSubstr("text, csv or html"));
  EXPECT_THAT(report({}, "2023", "buyer").err, HasSubstr("E_NOT_PARTY"));
}

}  // namespace
}  // namespace circula::cli::testing
