// GET /v1/search: what people type, and what they find.
#include <boost/url/encode.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

#include "crypto/encoding.h"
#include "tests/ledger/asset_records.h"
#include "tests/node/api_server.h"
#include "tests/scoped_rules.h"

namespace circula::node {
namespace {

namespace json = boost::json;
using ledger::testing::asset_body;
using ledger::testing::certified;
using testing::text;

class ApiSearch : public testing::ApiServer {
 protected:
  ledger::ShortId title(const std::string& of) {
    const ledger::ShortId id = certified(chain, "provider", asset_body(of));
    backend.finalise();
    return id;
  }
  json::array rows(const std::string& question) {
    const Reply reply = get("/v1/search?q=" + boost::urls::encode(question, boost::urls::unreserved_chars));
    EXPECT_EQ(reply.status, 200) << question << " " << reply.body;
    return reply.status == 200 ? reply.json().at("found").as_array() : json::array();
  }
  // Titles and names, in the order in which they were found.
  std::vector<std::string> found(const std::string& question) {
    std::vector<std::string> names;
    for (const json::value& row : rows(question))
      names.push_back(text(row, "title").empty() ? text(row, "name") : text(row, "title"));
    return names;
  }
  using Names = std::vector<std::string>;
};

TEST_F(ApiSearch, titles_and_organisations_are_found_by_parts_of_words) {
  const ledger::ShortId id = title("River weather 2023");
  (void)title("全国公交轨迹数据");
  EXPECT_EQ(found("WEATH"), (Names{"River weather 2023"}));
  EXPECT_EQ(found("２０２３ river"), (Names{"River weather 2023"}));
  EXPECT_EQ(found("公交"), (Names{"全国公交轨迹数据"}));
  EXPECT_EQ(found("公交数据"), (Names{"全国公交轨迹数据"})) << "two words, written as one";
  EXPECT_EQ(found("vendor-b"), (Names{"vendor-b"}));
  EXPECT_EQ(found("nothing such"), Names{});

  const json::object row = rows("weather").at(0).as_object();
  EXPECT_EQ(text(row, "kind"), "asset");
  EXPECT_EQ(text(row, "subject"), ledger::asset_key(id));
  EXPECT_EQ(text(row, "status"), "certified");
  EXPECT_EQ(text(row, "oid"), chain.oid("provider"));
  EXPECT_EQ(text(row, "name"), "provider");
  EXPECT_EQ(get(text(row, "href")).status, 200);
}

TEST_F(ApiSearch, finds_an_asset_by_its_summary_after_all_names) {
  auto body = asset_body("Gauges");
  body.mutable_description()->set_summary("Hourly rainfall 逐小时降水量");
  (void)certified(chain, "provider", body);
  (void)title("River rainfall 2023");
  EXPECT_EQ(found("rainfall"), (Names{"River rainfall 2023", "Gauges"}));
  EXPECT_EQ(found("降水"), (Names{"Gauges"}));
  EXPECT_EQ(found("provider hourly gauges"), (Names{"Gauges"}));
  EXPECT_EQ(found("hourly river"), Names{});
}

TEST_F(ApiSearch, numbers_ids_and_digests_are_found_however_they_are_written) {
  (void)title("River weather 2023");
  (void)title("Harbour traffic");
  const std::string number = text(rows("weather").at(0), "certificate");
  ASSERT_FALSE(number.empty());
  std::string joined = number;
  std::erase(joined, '-');
  const std::string whole = text(rows("weather").at(0), "id");
  const std::string digest =
      crypto::to_hex(crypto::as_bytes(asset_body("River weather 2023").description().content().digest()));
  for (const std::string& question : {number, joined, whole, whole.substr(0, 9), digest}) {
    EXPECT_EQ(found(question), (Names{"River weather 2023"})) << question;
  }
  EXPECT_EQ(found(chain.oid("buyer").substr(0, 17)), (Names{"buyer"}));
  const std::string record = text(get("/v1/entries/2").json(), "record");
  EXPECT_EQ(text(rows(record.substr(0, 12)).at(0), "id"), record);
}

class ApiSearchFromRules1 : ledger::testing::ScopedRules, public ApiSearch {
 protected:
  ApiSearchFromRules1() : ScopedRules("1") {}
};

TEST_F(ApiSearchFromRules1, finds_trade_certificates_of_every_rules_version) {
  const auto sale =
      chain.put_on_sale("provider", "Index", 1'000, ledger::testing::all_to(chain.oid("provider")));
  for (std::uint32_t rules = 1; rules <= ledger::kNewestRules; ++rules) {
    chain.upgrade_to(rules);
    chain.fund("buyer", 1'000);
    const ledger::ShortId contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
    (void)chain.settle_whole("provider", "buyer", contract, 1, 1'000);
    backend.finalise();
    const std::string number = chain.milestone(contract, 1).trade_certificate();
    std::string joined = number;
    std::erase(joined, '-');
    for (const std::string& query : {number, joined})
      EXPECT_EQ(text(rows(query).at(0), "subject"), ledger::trade_certificate_key(number));
  }
}

TEST_F(ApiSearch, a_new_name_is_found_when_it_is_final) {
  (void)title("River weather 2023");
  EXPECT_EQ(found("buyer"), (Names{"buyer"}));
  ledger::proto::Org body;
  body.mutable_update()->set_oid(chain.oid("buyer"));
  body.mutable_update()->mutable_profile()->set_name("Harbour Exchange");
  (void)record(ledger::testing::spec("buyer", testing::kOrg, body));
  EXPECT_EQ(found("harbour"), (Names{"Harbour Exchange"}));
}

TEST_F(ApiSearch, a_former_name_is_found_unless_it_is_withheld) {
  for (const char* name : {"Harbour Data", "Summit Analytics"}) {
    ledger::proto::Org body;
    body.mutable_update()->set_oid(chain.oid("buyer"));
    body.mutable_update()->mutable_profile()->set_name(name);
    (void)record(ledger::testing::spec("buyer", testing::kOrg, body));
  }
  EXPECT_EQ(found("buyer"), (Names{"Summit Analytics"}));
  EXPECT_EQ(rows("harbour").at(0).at("former_names"), json::parse(R"(["Harbour Data","buyer"])"));
  withhold({"Harbour Data"});
  EXPECT_EQ(found("harbour"), Names{});
  EXPECT_EQ(rows("summit").at(0).at("former_names").at(0), json::value(kWithheldMark));
}

TEST_F(ApiSearch, a_title_is_found_with_its_owners_name_of_now) {
  (void)title("River weather 2023");
  EXPECT_EQ(found("river weather provider"), (Names{"River weather 2023"}));
  EXPECT_EQ(found("river weather buyer"), Names{});
  ledger::proto::Org body;
  body.mutable_update()->set_oid(chain.oid("provider"));
  body.mutable_update()->mutable_profile()->set_name("Harbour Office");
  (void)record(ledger::testing::spec("provider", testing::kOrg, body));
  EXPECT_EQ(found("river weather provider"), Names{});
  EXPECT_EQ(found("weather harbour"), (Names{"River weather 2023"}));
}

TEST_F(ApiSearch, pages_fit_together) {
  for (const char* of : {"data a", "data bb", "data ccc", "data dddd", "data eeeee"}) (void)title(of);
  std::string target = "/v1/search?q=data&limit=2";
  Names all;
  for (int page = 0; page < 3; ++page) {
    const json::object answer = get(target).json();
    for (const json::value& row : answer.at("found").as_array()) all.push_back(text(row, "title"));
    EXPECT_EQ(answer.contains("next"), page < 2);
    target = text(answer, "next");
  }
  EXPECT_EQ(all, (Names{"data a", "data bb", "data ccc", "data dddd", "data eeeee"}));
  const std::string next = text(get("/v1/search?q=data&limit=2").json(), "next");
  EXPECT_EQ(get("/v1/search?q=other" + next.substr(next.find("&limit"))).code(), "E_CURSOR");
}

TEST_F(ApiSearch, a_question_has_bounds) {
  EXPECT_EQ(get("/v1/search").code(), "E_REQUEST");
  EXPECT_EQ(get("/v1/search?q=%20").code(), "E_REQUEST");
  EXPECT_EQ(get("/v1/search?q=" + std::string(201, 'a')).code(), "E_REQUEST");
  EXPECT_EQ(get("/v1/search?q=a&limit=0").code(), "E_REQUEST");
  EXPECT_EQ(get("/v1/search?q=a&cursor=AAAA").code(), "E_CURSOR");
  EXPECT_EQ(found("--"), Names{}) << "nothing but punctuation";
}

TEST_F(ApiSearch, matches_across_chinese_scripts_and_accents) {
  for (const char* of : {"臺灣海峽船舶軌跡", "广东气象", "Données météo de Zürich"}) (void)title(of);
  EXPECT_EQ(found("海峡 轨迹"), (Names{"臺灣海峽船舶軌跡"}));
  EXPECT_EQ(found("廣東氣象"), (Names{"广东气象"}));
  EXPECT_EQ(found("meteo zurich"), (Names{"Données météo de Zürich"}));
}

TEST_F(ApiSearch, finds_refused_applications_with_their_status) {
  const ledger::ShortId source = title("Patient counts by region");
  const ledger::ShortId asset = ledger::testing::registered(chain, "provider", asset_body("Patient list"));
  const ledger::ShortId product = chain.made_by(chain.product_spec("provider", source, "Patient index"));
  // The notice lists the asset under its digest.
  chain.must(ledger::testing::spec("registrar.cdo", ledger::testing::kCertify,
                                   ledger::testing::notice_body(asset), {"registrar"}));
  backend.finalise();
  const Names queries{
      "patient list", "patient index", text(rows("patient list").at(0), "id"),
      text(rows("patient index").at(0), "id"),
      crypto::to_hex(crypto::as_bytes(asset_body("Patient list").description().content().digest()))};
  for (const std::string& query : queries) EXPECT_EQ(found(query).size(), 1U) << query;

  for (const ledger::ShortId& id : {asset, product})
    chain.must(
        ledger::testing::spec("registrar", ledger::testing::kCertify, ledger::testing::refuse_body(id)));
  backend.finalise();
  for (const std::string& query : queries) EXPECT_EQ(text(rows(query).at(0), "status"), "refused") << query;
  EXPECT_EQ(found("patient"), (Names{"Patient counts by region", "Patient list", "Patient index"}))
      << "titles in force come first";
}

TEST_F(ApiSearch, reports_an_expired_certificate_as_lapsed) {
  const ledger::ShortId id = title("River weather 2023");
  const std::uint64_t end_ms =
      ledger::ledger_ms(chain.read<ledger::proto::AssetState>(ledger::asset_key(id))->valid_to_s());
  for (const auto& [time_ms, status] : {std::pair{end_ms - 1000, "certified"}, {end_ms, "lapsed"}}) {
    chain.set_time_ms(time_ms);
    (void)ledger::testing::registered(chain, "provider", asset_body(status));
    backend.finalise();
    EXPECT_EQ(text(rows("weather").at(0), "status"), status);
  }
}

TEST_F(ApiSearch, reports_storage_damage_instead_of_an_empty_result) {
  (void)title("River weather 2023");
  const std::string id = text(rows("weather").at(0), "id");
  const std::string record = text(get("/v1/entries/2").json(), "record").substr(0, 12);
  ASSERT_TRUE(chain.ledger().flush());
  const auto expect_damage = [this](ledger::Storage& storage, const Names& queries) {
    auto& disk = dynamic_cast<ledger::MemoryStorage&>(storage);
    disk.fail(ledger::error(ledger::Code::E_STORAGE_CORRUPT, "checksum mismatch"));
    for (const std::string& query : queries)
      EXPECT_EQ(get("/v1/search?q=" + query).code(), "E_STORAGE_CORRUPT") << query;
    disk.repair();
  };
  expect_damage(chain.state(), {id, "weather", std::string(64, 'a')});
  expect_damage(chain.index(), {id, record});
}

}  // namespace
}  // namespace circula::node
