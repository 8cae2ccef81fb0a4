// GET /v1/readers, on a sharing request and its public catalogue entry.
#include "crypto/encoding.h"
#include "tests/ledger/share_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

class Readers : public testing::ApiServer {
 protected:
  Readers() : ApiServer({.rules = ledger::testing::TestChain::rules_from(3)}) {
    namespace records = ledger::testing;
    for (const char* name : {"department", "tax"})
      chain.must(records::department_credential_spec(chain.oid(name)));
    const auto id = records::published_entry(chain, "department", records::entry_content("A"));
    entry = ledger::catalogue_key(id);
    const auto request =
        chain.made_by(records::share_spec("tax", records::share_request_body(id, chain.now_s() + 9000)));
    chain.must(records::share_spec("department", records::share_body("grant", request)));
    share = ledger::share_key(request);
    backend.finalise();
  }

  // The access of the provider, the receiver, another member, an auditor and an unknown key.
  std::string access(const std::string& query) {
    std::string keys, found;
    for (const char* name : {"department", "tax", "buyer", "auditor", "nobody"})
      keys += (keys.empty() ? "" : ",") + crypto::to_hex(chain.key(name).public_key().view());
    const auto answer = get("/v1/readers?" + query + "&keys=" + keys, "department").json();
    for (const auto& key : answer.at("keys").as_array()) found += testing::text(key, "access") + " ";
    return found;
  }

  ledger::SubjectKey entry, share;
};

TEST_F(Readers, distinguishes_parties_supervisors_and_the_public) {
  EXPECT_EQ(access("of=" + share), "party party none supervisor none ");
  EXPECT_EQ(access("of=" + entry), "party public public supervisor public ");
  EXPECT_EQ(access("of=" + entry + "&with=" + chain.oid("buyer")), "party none party supervisor none ");
}

TEST_F(Readers, tells_an_outsider_as_much_as_an_unknown_id) {
  for (const std::string& query : {share, "share/" + std::string(32, 'a')})
    EXPECT_EQ(get("/v1/readers?of=" + query, "buyer").code(), "E_NOT_PARTY") << query;
  for (const std::string& query :
       {std::string("of=share"), "of=" + share + "&with=" + chain.oid("tax"), std::string("keys=ab")})
    EXPECT_EQ(get("/v1/readers?" + query, "tax").code(), "E_REQUEST") << query;
}

TEST_F(Readers, attributes_a_document_to_the_first_record_that_has_it) {
  const boost::json::value expected = boost::json::array{boost::json::object{
      {"digest", crypto::to_hex(crypto::as_bytes(ledger::testing::data_digest("duty").digest()))},
      {"field", "basis"},
      {"signers", boost::json::array{chain.oid("tax")}}}};
  EXPECT_EQ(get("/v1/readers?documents=1&of=" + share, "department").json().at("documents"), expected);
}

}  // namespace
}  // namespace circula::node
