// Details of the filter for withheld texts. tests/e2e/withheld.py crawls every route.
#include <random>

#include "crypto/hash.h"
#include "ledger/assets/asset.pb.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

TEST(WithheldTexts, are_found_as_whole_fields_of_any_length_at_any_offset) {
  std::mt19937 random(80);
  for (const std::size_t length : {4U, 31U, 127U, 128U, 255U, 256U, 2000U, 4095U}) {
    std::string text;
    while (text.size() < length) text += static_cast<char>('A' + random() % 26);
    const WithheldTexts texts(std::array{Withholding{length, crypto::sha256(text), {}, {}, {}, {}}});
    const auto is_found_in = [&](const std::string& summary) {
      ledger::proto::AssetRegister body;
      body.mutable_description()->set_summary(summary);
      std::string before;
      while (random() % 8 != 0) before += static_cast<char>(random());
      return texts.occur_in(before + body.SerializeAsString());
    };
    for (int round = 0; round < 20; ++round) {
      EXPECT_TRUE(is_found_in(text)) << length;
      EXPECT_FALSE(is_found_in(text + "!") || is_found_in(text.substr(1) + "!") ||
                   is_found_in(text.substr(1)))
          << length;
    }
  }
}

class Withheld : public testing::ApiServer {
 protected:
  bool shows(const std::string& target, const std::string& as, const HttpHeaders& headers = {}) {
    const Reply reply = get(target, as, headers);
    EXPECT_EQ(reply.status, 200) << target;
    return reply.body.find("Road casino") != std::string::npos;
  }
  const std::string id = record(chain.asset_spec("provider", "Road casino"));
};

TEST_F(Withheld, a_cached_record_is_replaced_and_its_replacement_is_not_cached) {
  const std::string tag = get("/v1/records/" + id, "provider").headers.at("etag");
  withhold({"Road casino"});
  EXPECT_FALSE(shows("/v1/records/" + id, "provider", {{"If-None-Match", tag}}));
  EXPECT_FALSE(get("/v1/records/" + id, "provider").headers.contains("etag"));
}

TEST_F(Withheld, only_supervisors_and_backups_receive_the_text) {
  withhold({"Road casino"});
  const std::string asset = "/v1/subjects/asset/" + id.substr(0, 32);
  for (const char* as : {"", "provider", "exchange", "registrar"}) EXPECT_FALSE(shows(asset, as)) << as;
  for (const char* as : {"regulator", "auditor"}) EXPECT_TRUE(shows(asset, as)) << as;
  EXPECT_NE(get_as_operator("/v1/chain/1").body.find("Road casino"), std::string::npos);
}

TEST_F(Withheld, a_search_fills_its_page_with_other_matches) {
  for (const char* title : {"Road a", "Road b", "Road maintenance"})
    (void)record(chain.asset_spec("provider", title));
  withhold({"Road casino", "Road a", "Road b"});
  const boost::json::object page = get("/v1/search?q=road&limit=1").json();
  EXPECT_EQ(testing::text(page.at("found").at(0), "title"), "Road maintenance");
  EXPECT_FALSE(page.contains("next"));
}

TEST_F(Withheld, an_error_does_not_quote_the_text) {
  const auto problem = [this] {
    return get("/v1/history/org/" + chain.oid("buyer") + "?cursor=x&order=asc").json();
  };
  ASSERT_TRUE(testing::text(problem(), "detail").starts_with("\"order\" cannot"));
  ASSERT_TRUE(problem().contains("message"));
  withhold({"order"});
  EXPECT_EQ(testing::text(problem(), "detail"), kWithheldMark);
  EXPECT_FALSE(problem().contains("message"));
}

}  // namespace
}  // namespace circula::node
