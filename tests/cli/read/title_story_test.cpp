// `title`, `history` and the extract tell one story, to each reader as far as it may know it.
#include <gmock/gmock.h>

#include <boost/json.hpp>
#include <cstdlib>

#include "client/files/local_file.h"
#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/assets/objection.pb.h"
#include "ledger/proof/trust_policy.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

namespace json = boost::json;
namespace made = ledger::testing;
using ledger::ShortId;
using ::testing::HasSubstr;
using ::testing::Not;

class TitleStories : public node::testing::ApiServer {
 protected:
  static constexpr std::uint16_t kObjectionType = 9;

  TitleStories()
      : ApiServer({.clock = ledger::proto::CLOCK_SCRIPTED, .rules = made::TestChain::rules_from(3)}) {
    ledger::test::write_text(policy_, ledger::policy_file(chain.genesis()));
    product_ = chain.put_on_sale("provider", "roads", 1'000, made::all_to(chain.oid("provider"))).product;
    asset_ = ledger::short_id(
        chain.read<ledger::proto::ProductVersionState>(ledger::product_key(product_, 1))->ancestors(0));
  }

  // The parties sign a request for 1,234.00 CNY, which the registrar answers a day later.
  void transfer_in_two_steps() {
    ledger::proto::Rights body =
        made::transfer_body(chain, asset_, "provider", {{"vendor-b", 300'000}}, 300'000);
    body.mutable_transfer()->set_price_minor(123'400);
    body.mutable_transfer()->set_currency("CNY");
    const ShortId request = chain.made_by(made::spec("provider.cdo", made::kRights, body, {"vendor-b.cdo"}));
    chain.advance_ms(made::kDayMs);
    ledger::proto::TitleDecision answer;
    answer.mutable_answer()->set_title_request(made::id_text(request));
    chain.must(made::title_spec("registrar", made::kCertify, 2, answer));
  }
  void object(const std::string& objector, bool upheld, const std::string& reason) {
    ledger::proto::Objection body;
    body.mutable_open()->set_subject(made::id_text(asset_));
    body.mutable_open()->set_ground(ledger::proto::OBJECTION_GROUND_OWNERSHIP);
    body.mutable_open()->set_note("it is <ours>");
    const ShortId id = chain.made_by(made::spec(objector, kObjectionType, body));
    body.mutable_resolve()->set_objection(made::id_text(id));
    body.mutable_resolve()->set_upheld(upheld);
    body.mutable_resolve()->set_reason(reason);
    *body.mutable_resolve()->mutable_document() = made::data_digest("ruling");
    chain.must(made::spec("registrar", kObjectionType, body, {"registrar.cdo"}));
  }
  ShortId freeze(const ShortId& title, bool with_products) {
    auto body = ledger::parse_canonical<ledger::proto::RegOrder>(
                    made::plain_freeze_spec(made::id_text(title)).body, Code::E_FORMAT)
                    .value();
    body.mutable_freeze()->set_with_products(with_products);
    return chain.made_by(made::spec("regulator", made::kRegulatoryOrder, body));
  }
  void pledge_and_release() {
    made::accredit(chain, "broker");
    chain.must(made::spec("broker", ledger::kRecordAttest,
                          made::valuation_body(asset_, chain.oid("provider")), {"provider"}));
    const auto maturity = static_cast<ledger::Seconds>((chain.time_ms() + 30 * made::kDayMs) / 1000);
    const ShortId id = chain.made_by(made::spec(
        "provider.cdo", ledger::kRecordPledge,
        made::pledge_open_body(asset_, 100'000, chain.oid("bank"), maturity), {"bank", "registrar.cdo"}));
    chain.must(made::spec("bank", ledger::kRecordPledge, made::pledge_release_body(id)));
  }

  CommandRun as(const std::string& reader, std::vector<std::string> words) {
    backend.finalise();
    const std::string home = scratch_ / reader;
    if (!exists(home)) {
      const crypto::SigningKey& key = chain.key(reader);
      EXPECT_TRUE(cli::write_text(home + "/keys/officer.pub",
                                  crypto::to_hex(key.public_key().view()) + " officer\n"));
      EXPECT_TRUE(crypto::write_key_file(home + "/keys/officer.pem", key, std::nullopt));
    }
    words.insert(words.end(), {"--home", home, "--url", server->origin(), "--policy", policy_});
    CommandRun done = run(words);
    EXPECT_EQ(done.exit, 0) << done.err << done.out;
    return done;
  }
  json::array history(const std::string& reader, const std::string& id) {
    return json::parse(as(reader, {"title", id, "--json"}).out).at("history").as_array();
  }
  static json::object last(const json::array& events, std::string_view kind) {
    json::object found;
    for (const json::value& event : events) {
      if (event.at("event").as_string() == kind) found = event.as_object();
    }
    EXPECT_FALSE(found.empty()) << kind;
    return found;
  }
  // The SDK must render the same bytes from the proofs in these vectors.
  std::string extract(const std::string& reader, const std::string& vector, std::vector<std::string> words) {
    const std::string file = scratch_ / "extract.html";
    words.insert(words.end(), {"-o", file});
    as(reader, words);
    if (std::getenv("CIRCULA_RENEW") != nullptr) {
      const std::string name = paths::source("tests/vectors/documents/title.");
      ledger::test::write_text(name + vector + ".v5.html", ledger::test::read_text(file));
      ledger::test::write_text(name + "policy.txt", ledger::test::read_text(policy_));
    }
    return file;
  }
  std::string asset() const { return ledger::object_text(ledger::ObjectKind::kAsset, asset_); }
  std::string product() const { return ledger::object_text(ledger::ObjectKind::kProduct, product_); }

  ledger::test::ScratchDirectory scratch_;
  std::string policy_ = scratch_ / "policy.txt";
  ShortId asset_{}, product_{};
};

TEST_F(TitleStories, name_an_organisation_as_it_was_called_and_as_it_is_called_now) {
  const auto rename = [&](const std::string& name) {
    chain.advance_ms(2 * made::kDayMs);
    ledger::proto::Org body;
    body.mutable_update()->set_oid(chain.oid("provider"));
    body.mutable_update()->mutable_profile()->set_name(name);
    chain.must(made::spec("provider", node::testing::kOrg, body));
  };
  rename("Harbour <Data>");
  const std::string day = ledger::day_key(static_cast<ledger::Seconds>(chain.time_ms() / 1000));
  rename("Summit");
  const std::string file =
      extract("regulator", "renamed.en", {"history", asset(), "--right", "H", "--as-of", day});
  const std::string page = ledger::test::read_text(file);
  EXPECT_THAT(page, HasSubstr("<th><q>Harbour &lt;Data&gt;</q> (now <q>Summit</q>) <small>"));
  EXPECT_THAT(page, HasSubstr("<dd><q>provider</q> (now <q>Summit</q>) <small>"));
  EXPECT_THAT(as("regulator", {"verify", file}).out, HasSubstr("(now \"Summit\")"));
  const std::string today = as("regulator", {"title", asset()}).out;
  EXPECT_THAT(today, HasSubstr("is held by \"Summit\""));
  EXPECT_THAT(today, HasSubstr("\"provider\" (" + chain.oid("provider") + ") (now \"Summit\")"));
}

TEST_F(TitleStories, show_the_price_and_all_signers_of_a_transfer_to_its_parties_only) {
  transfer_in_two_steps();
  for (const char* reader : {"provider", "vendor-b", "registrar", "regulator"}) {
    json::object transfer = last(history(reader, asset()), "transferred");
    EXPECT_EQ(transfer["price_minor"], "123400") << reader;
    EXPECT_EQ(transfer["signers"],
              (json::array{chain.oid("provider"), chain.oid("vendor-b"), chain.oid("registrar")}))
        << reader;
    EXPECT_FALSE(transfer.contains("undisclosed")) << reader;
  }
  const std::string stranger = as("merchant", {"title", asset()}).out;
  EXPECT_THAT(stranger, HasSubstr("  Share transferred (entry "));
  EXPECT_THAT(stranger, HasSubstr("    Right: right to operate\n"));
  EXPECT_THAT(stranger, Not(HasSubstr("Price")));
  EXPECT_THAT(stranger, HasSubstr("not readable by this reader (reported by the node, unverified)"));
  const std::string record = text_at(last(history("merchant", asset()), "transferred"), "record");
  EXPECT_EQ(get("/v1/records/" + record, "vendor-b").status, 200);
  EXPECT_EQ(get("/v1/records/" + record, "merchant").status, 403);
  extract("merchant", "stranger.en",
          {"history", asset(), "--right", "O", "--as-of", std::to_string(chain.ledger().position().height)});
}

TEST_F(TitleStories, tell_the_signers_of_transfers_in_one_envelope_apart) {
  std::vector<made::RecordSpec> records;
  for (const std::string buyer : {"vendor-b", "vendor-b", "buyer"}) {
    const ledger::proto::Rights body = made::transfer_body(chain, asset_, "provider", {{buyer, 10}}, 10);
    records.push_back(
        made::with_registrar(chain, made::spec("provider.cdo", made::kRights, body, {buyer + ".cdo"})));
  }
  (void)chain.execute({chain.envelope(records)});
  std::vector<json::value> buyers;
  for (const json::value& event : history("regulator", asset())) {
    if (event.at("event") != "transferred") continue;
    for (const json::value& signer : event.at("signers").as_array()) {
      if (signer != json::value(chain.oid("provider")) && signer != json::value(chain.oid("registrar")))
        buyers.push_back(signer);
    }
  }
  const json::value vendor(chain.oid("vendor-b"));
  EXPECT_EQ(buyers, (std::vector{vendor, vendor, json::value(chain.oid("buyer"))}));
  as("regulator", {"verify", extract("regulator", "batched.en", {"history", asset()})});
}

TEST_F(TitleStories, are_the_same_in_both_commands_and_in_the_extract) {
  chain.must(made::spec("provider", made::kLicence, made::licence_body(chain, asset_, "buyer"), {"buyer"}));
  transfer_in_two_steps();
  pledge_and_release();
  object("merchant", false, "no evidence");
  const ShortId order = freeze(asset_, false);
  chain.must(made::seizure_spec(made::seizure_body(chain, order)));
  chain.must(made::lifting_spec(order));
  object("buyer", true, "the court agrees");

  const json::array events = history("regulator", asset());
  EXPECT_EQ(last(events, "objection_rejected")["reason"], "no evidence");
  EXPECT_EQ(last(events, "objection_rejected")["by"], chain.oid("registrar").c_str());
  EXPECT_EQ(last(events, "pledged")["secured_minor"], "100000000");
  EXPECT_EQ(last(events, "pledge_released")["by"], chain.oid("bank").c_str());
  EXPECT_EQ(last(events, "seized")["by"], chain.oid("regulator").c_str());
  EXPECT_EQ(last(events, "seized")["reason"], "inquiry");
  EXPECT_EQ(last(events, "unfrozen")["reason"], "inquiry closed");
  EXPECT_EQ(last(events, "revoked")["reason"], "the court agrees");
  EXPECT_EQ(last(events, "licensed")["licensee"], chain.oid("buyer").c_str());
  EXPECT_EQ(json::parse(as("regulator", {"history", asset(), "--json"}).out).at("history"), events);
  extract("regulator", "whole.zh", {"title", asset(), "--lang", "zh"});
  const std::string file = extract("regulator", "whole.en", {"title", asset()});
  EXPECT_EQ(json::parse(as("merchant", {"verify", file, "--json"}).out).at_pointer("/proven/history"),
            events);

  // Whichever proof is removed, the extract must not verify with an event missing.
  const std::string page = ledger::test::read_text(file);
  for (auto at = page.find("\nproof "); at != std::string::npos; at = page.find("\nproof ", at + 1)) {
    ledger::test::write_text(file, page.substr(0, at) + page.substr(page.find('\n', at + 1)));
    EXPECT_NE(run({"verify", file, "--policy", policy_, "--home", scratch_ / "none"}).exit, 0);
  }
}

TEST_F(TitleStories, show_an_own_and_an_inherited_freeze_and_the_one_that_remains) {
  chain.must(made::lifting_spec(freeze(asset_, false)));
  const std::string inherited = ledger::object_text(ledger::ObjectKind::kRegOrder, freeze(asset_, true));
  const ShortId own = freeze(product_, false);
  const std::string both = as("buyer", {"title", product()}).out;
  EXPECT_THAT(both, HasSubstr("This title is FROZEN through its source"));
  EXPECT_THAT(both, HasSubstr("This title is FROZEN by regulatory order " +
                              ledger::object_text(ledger::ObjectKind::kRegOrder, own)));
  const std::string day = ledger::day_key(static_cast<ledger::Seconds>(chain.time_ms() / 1000));
  chain.advance_ms(made::kDayMs);
  chain.must(made::lifting_spec(own));
  const json::array events = history("buyer", product());
  EXPECT_EQ(last(events, "unfrozen")["remaining"], json::array{inherited});
  EXPECT_EQ(
      std::ranges::count_if(events, [](const json::value& event) { return event.at("event") == "frozen"; }),
      2);
  EXPECT_THAT(as("buyer", {"title", product(), "--as-of", day}).out, Not(HasSubstr("lifted")));
  extract("buyer", "frozen.en", {"title", product()});
  extract("buyer", "dated.en", {"title", product(), "--as-of", day});
}

}  // namespace
}  // namespace circula::cli::testing
