// Who finds what waits for a registrar, beside those whom it names.
#include "tests/ledger/title_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

using namespace ledger::testing;
using ledger::ShortId;
using Keys = std::set<std::string>;

// "provider" and "regulator" are of Fujian, and "vendor-b" and the registrars of no region.
class RegistrarsWork : public testing::ApiServer {
 protected:
  RegistrarsWork()
      : ApiServer({.clock = ledger::proto::CLOCK_SCRIPTED,
                   .rules = ledger::testing::TestChain::rules_from(2),
                   .scopes = {{"provider", {"3502", ""}}, {"regulator", {"35", ""}}}}) {}

  ShortId applied(const std::string& by, const std::string& title, const std::string& region) {
    ledger::proto::AssetRegister body = asset_body(title);
    body.mutable_description()->set_region(region);
    return registered(chain, by, body);
  }
  ShortId in_force(const std::string& by, const std::string& title, const std::string& region) {
    const ShortId asset = applied(by, title, region);
    certify(chain, asset, by);
    return asset;
  }
  std::string surrender_asked(const std::string& by, const ShortId& asset) {
    constexpr std::uint16_t kAssetUpdate = 7;
    ledger::proto::TitleUpdate body;
    body.mutable_deregister()->set_subject(id_text(asset));
    body.mutable_deregister()->set_reason("nobody uses it");
    return ledger::title_request_key(chain.made_by(spec(by + ".cdo", kAssetUpdate, body)));
  }
  std::string objected(const std::string& by, const ShortId& asset) {
    constexpr std::uint16_t kObjection = 9;
    ledger::proto::Objection body;
    body.mutable_open()->set_subject(id_text(asset));
    body.mutable_open()->set_ground(ledger::proto::OBJECTION_GROUND_OWNERSHIP);
    body.mutable_open()->set_note("it is ours");
    return ledger::objection_key(chain.made_by(spec(by, kObjection, body)));
  }
  // What the organisation finds that asks for itself.
  Keys work_of(const std::string& name, const std::string& rest = "&open=1") {
    return found(name, name, rest);
  }
  Keys found(const std::string& to, const std::string& as, const std::string& rest = "&open=1") {
    backend.finalise();
    const Reply reply =
        get("/v1/related?kind=asset,product,title_request,objection&to=org/" + chain.oid(to) + rest, as);
    EXPECT_EQ(reply.status, 200) << reply.body;
    Keys keys;
    if (reply.status != 200) return keys;
    const boost::json::object answer = reply.json();
    for (const auto& row : answer.at("subjects").as_array()) keys.insert(testing::text(row, "subject"));
    return keys;
  }
};

TEST_F(RegistrarsWork, in_its_region_is_found_by_a_regulator) {
  const std::string here = ledger::asset_key(applied("provider", "here", "350200"));
  const std::string there = ledger::asset_key(applied("provider", "there", "1101"));
  const std::string request = surrender_asked("provider", in_force("provider", "old", "3501"));
  const std::string objection = objected("vendor-b", in_force("provider", "disputed", "35"));
  (void)objected("vendor-b", in_force("provider", "far away", "11"));
  EXPECT_EQ(work_of("regulator"), (Keys{here, request, objection}));
  EXPECT_EQ(get("/v1/tasks", "regulator").json().at("subjects").as_array().size(), 3U);
  EXPECT_EQ(work_of("regulator", ""), Keys{}) << "it is named nowhere";
  EXPECT_EQ(found("regulator", "provider"), Keys{}) << "only who asks for itself is told";
  EXPECT_TRUE(work_of("auditor").contains(there));
  EXPECT_EQ(work_of("merchant"), Keys{}) << "nobody else is told of others";

  require_ok(chain.submit(
      spec("registrar", kCertify, refuse_body(ShortId::from(*crypto::from_hex(here.substr(6)))))));
  EXPECT_EQ(work_of("regulator"), (Keys{request, objection}));
}

// A title may lie in the region of a regulator that reads nothing of its holders.
TEST_F(RegistrarsWork, stays_with_those_who_may_read_it) {
  const ShortId asset = in_force("vendor-b", "here", "3502");
  const std::string request = surrender_asked("vendor-b", asset);
  EXPECT_EQ(get("/v1/subjects/" + request, "regulator").code(), "E_NOT_PARTY");
  EXPECT_EQ(work_of("regulator"), Keys{});
  EXPECT_EQ(work_of("auditor"), (Keys{request}));
}

TEST_F(RegistrarsWork, is_found_by_the_registrar_that_may_do_it) {
  const ShortId asset = applied("provider", "new", "3502");
  const std::string application = ledger::asset_key(asset);
  EXPECT_EQ(work_of("registrar"), (Keys{application}));
  EXPECT_EQ(work_of("registrar-2"), (Keys{application}));
  require_ok(chain.submit(spec("registrar", kCertify, notice_body(asset))));
  const std::string objection = objected("vendor-b", asset);
  EXPECT_EQ(work_of("registrar"), (Keys{application, objection}));
  EXPECT_EQ(work_of("registrar-2"), Keys{}) << "the other one has taken it on";
}

}  // namespace
}  // namespace circula::node
