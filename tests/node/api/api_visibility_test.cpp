// Who may read what, for every route of the table: a route without a row here fails.
#include <array>

#include "crypto/encoding.h"
#include "ledger/members/govern.pb.h"
#include "node/api/access.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace json = boost::json;

// In this order: nobody; the party (admitted by the exchange); another organisation; the party's own
// exchange, which also runs a node; an exchange that neither admitted it nor runs a node; regulator; auditor.
constexpr std::array kAudience = {"", "member", "buyer", "exchange", "exchange-2", "regulator", "auditor"};
using Statuses = std::array<std::uint16_t, kAudience.size()>;

constexpr Statuses kEverybody = {200, 200, 200, 200, 200, 200, 200};
constexpr Statuses kNotThere = {404, 404, 404, 404, 404, 404, 404};
constexpr Statuses kMalformed = {400, 400, 400, 400, 400, 400, 400};
constexpr Statuses kParty = {401, 200, 403, 200, 403, 200, 200};
constexpr Statuses kPartyNotThere = {401, 404, 403, 404, 403, 404, 404};
constexpr Statuses kNoParty = {401, 403, 403, 403, 403, 404, 404};
constexpr Statuses kNoPartyAbsence = {401, 403, 403, 403, 403, 200, 200};
constexpr Statuses kRegulator = {401, 403, 403, 200, 403, 200, 200};
constexpr Statuses kSupervisor = {401, 403, 403, 403, 403, 200, 200};
constexpr Statuses kRegulatorNotThere = {401, 403, 403, 404, 403, 404, 404};
constexpr Statuses kSession = {401, 200, 200, 200, 200, 200, 200};

struct Row {
  std::string target;
  Statuses expected;
};

class ApiVisibility : public testing::ApiServer {
 protected:
  // The member adds a key: a record of its own, under the exchange that admitted it.
  ApiVisibility() {
    (void)record(registration("member", 500));
    const crypto::SigningKey& key = chain.key("member.cdo");
    ledger::proto::Key body;
    body.mutable_add()->set_public_key(std::string(key.public_key().text()));
    body.mutable_add()->set_usage(ledger::proto::KEY_USAGE_CDO);
    body.mutable_add()->set_possession(
        std::string(key.sign(ledger::possession_statement(chain.genesis().chain_id(), member)).text()));
    const auto specification = ledger::testing::spec("member", testing::kKey, body);
    own = record(specification);
    const std::uint64_t expires_ms = chain.time_ms() + specification.lifetime_ms;
    replay = std::to_string(expires_ms / 3'600'000);
  }

  // A subject of this kind, and how those who may read it are answered.
  Row subject(const std::string& family, const std::string& name) {
    const std::string hex(32, '1'), digest(64, '1');
    const bool proof = family == "/v1/proofs/";
    const std::map<std::string, Row> rows = {
        {"org", {member, kEverybody}},
        {"key", {crypto::to_hex(chain.key("member").public_key().view()), kEverybody}},
        {"config", {"voters", kEverybody}},
        {"right", {hex + "/O", proof ? kEverybody : kNotThere}},
        {"certificate", {"R1-2024-000001-G", proof ? kEverybody : kNotThere}},
        {"order", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"contract", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"licence", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"reported_version", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"dispute", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"disputed", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"waiver", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"policy", {member, proof ? kParty : kPartyNotThere}},
        {"mandate", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"agent", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"purchases", {member, proof ? kParty : kPartyNotThere}},
        {"hold", {hex + "/1", proof ? kNoPartyAbsence : kNoParty}},
        {"payout", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"deposit", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"payout_accounts", {member + "@" + chain.oid("exchange") + "/CNY", proof ? kParty : kPartyNotThere}},
        {"payout_bank", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"pins", {hex + "/1", proof ? kEverybody : kNotThere}},
        {"tariff", {hex + "/1", proof ? kEverybody : kNotThere}},
        {"payout_sums", {member + "/CNY", proof ? kParty : kPartyNotThere}},
        {"clearing", {"CNY", proof ? kEverybody : kNotThere}},
        {"position", {chain.oid("exchange") + "/CNY", proof ? kRegulator : kRegulatorNotThere}},
        {"cycle", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"exports", {member + "/2026", proof ? kParty : kPartyNotThere}},
        {"operation_year", {hex + "/2026", proof ? kNoPartyAbsence : kNoParty}},
        {"account",
         {"avail/" + member + "@" + chain.oid("exchange") + "/CNY", proof ? kParty : kPartyNotThere}},
        {"bank", {chain.oid("exchange") + "/CNY", kEverybody}},
        {"trade_certificate", {"R1-2024-000001-G", proof ? kEverybody : kNotThere}},
        {"data", {digest, proof ? kEverybody : kNotThere}},
        {"attestation", {member + "/cdo", proof ? kEverybody : kNotThere}},
        {"filing", {hex + "/valuation/" + member, proof ? kParty : kPartyNotThere}},
        {"voucher", {"SJ3512026070042", proof ? kEverybody : kNotThere}},
        {"title_request", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"approval", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"approval_quota", {member, proof ? kParty : kPartyNotThere}},
        {"frozen", {member, proof ? kEverybody : kNotThere}},
        {"seizure", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"usage", {hex + "/1", proof ? kNoPartyAbsence : kNoParty}},
        {"bill", {hex + "/1", proof ? kNoPartyAbsence : kNoParty}},
        {"pledge", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"share", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"share_bar", {hex + "/" + member, proof ? kNoPartyAbsence : kNoParty}},
        {"reserved", {digest, proof ? kEverybody : kNotThere}},
        {"withdrawal", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"custody", {hex + "/" + member, proof ? kParty : kPartyNotThere}},
        {"event", {hex, proof ? kNoPartyAbsence : kNoParty}},
        {"terms", {hex + "/1", proof ? kNoPartyAbsence : kNoParty}},
        {"counter", {hex + "/1", proof ? kNoPartyAbsence : kNoParty}},
        {"income", {member + "/CNY", proof ? kParty : kPartyNotThere}},
        {"period", {hex + "/" + member + "/2023-05-01", proof ? kParty : kPartyNotThere}},
        {"open_items", {member, proof ? kParty : kPartyNotThere}},
        {"replay", {replay, kRegulator}},
        {"unique", {"content/" + digest, proof ? kRegulator : kRegulatorNotThere}},
        {"serial", {"R1/2031", proof ? kRegulator : kRegulatorNotThere}},
    };
    const auto found = rows.find(name);
    // Unlisted kinds must be public, and keyed by an id.
    if (found == rows.end()) return {family + name + "/" + hex, proof ? kEverybody : kNotThere};
    return {family + name + "/" + found->second.target, found->second.expected};
  }

  std::map<std::string, Row> rows() {
    std::map<std::string, Row> all = {
        {"GET /v1/records/{id}", {"/v1/records/" + own, kParty}},
        {"GET /v1/records/{id}/receipt", {"/v1/records/" + own + "/receipt", kParty}},
        {"GET /v1/records/{id}/status", {"/v1/records/" + own + "/status", kEverybody}},
        {"POST /v1/records", {"/v1/records", kMalformed}},
        {"POST /v1/rules", {"/v1/rules", kMalformed}},
        {"POST /v1/history/entries", {"/v1/history/entries", {401, 400, 400, 400, 400, 400, 400}}},
        {"POST /v1/imports/plan", {"/v1/imports/plan", {401, 400, 400, 400, 400, 400, 400}}},
        {"POST /v1/dryrun", {"/v1/dryrun", kMalformed}},
        {"GET /v1/subjects", {"/v1/subjects?prefix=org/", kEverybody}},
        {"GET /v1/search", {"/v1/search?q=buyer", kEverybody}},
        {"GET /v1/catalogue", {"/v1/catalogue", kEverybody}},
        {"GET /v1/market", {"/v1/market", kEverybody}},
        {"GET /v1/market/lines", {"/v1/market/lines?figure=sales", kEverybody}},
        {"GET /v1/related", {"/v1/related?to=config/voters", kEverybody}},
        {"GET /v1/titles", {"/v1/titles", kEverybody}},
        {"GET /v1/tasks", {"/v1/tasks", kEverybody}},
        {"GET /v1/duties", {"/v1/duties", kSession}},
        {"GET /v1/entitlements", {"/v1/entitlements", kSession}},
        {"GET /v1/readers", {"/v1/readers", kSession}},
        {"GET /v1/exports", {"/v1/exports", kSession}},
        {"GET /v1/restrictions", {"/v1/restrictions?of=asset/" + std::string(32, 'a'), kNotThere}},
        {"GET /v1/reports/market", {"/v1/reports/market", {401, 403, 403, 200, 200, 200, 200}}},
        {"GET /v1/browse", {"/v1/browse", kEverybody}},
        {"GET /v1/unused", {"/v1/unused", kEverybody}},
        {"GET /v1/unused/items", {"/v1/unused/items?kind=asset&holder=" + chain.oid("exchange"), kEverybody}},
        {"GET /v1/reports/sharing", {"/v1/reports/sharing", kSupervisor}},
        {"GET /v1/coverage", {"/v1/coverage", kEverybody}},
        {"GET /v1/coverage/items", {"/v1/coverage/items?figure=members", kEverybody}},
        {"GET /v1/reports/assets",
         {"/v1/reports/assets?before=2024-01-01&holder=" + chain.oid("exchange"), kRegulator}},
        {"GET /v1/reports/licences", {"/v1/reports/licences", kSession}},
        {"GET /v1/proofs", {"/v1/proofs?subjects=org/" + member, kEverybody}},
        {"GET /v1/reports/purchases",
         {"/v1/reports/purchases?org=" + member + "&exchange=" + chain.oid("exchange"), kParty}},
        {"GET /v1/reports/unsettled", {"/v1/reports/unsettled?payee=" + member, kParty}},
        {"GET /v1/reports/tax", {"/v1/reports/tax?exchange=" + chain.oid("exchange"), kRegulator}},
        {"GET /v1/state", {"/v1/state?prefix=event/", kRegulator}},
        {"GET /v1/policy", {"/v1/policy", kEverybody}},
        {"GET /v1/voters", {"/v1/voters", kEverybody}},
        {"GET /v1/genesis", {"/v1/genesis", kEverybody}},
        {"GET /v1/blocks/{height}", {"/v1/blocks/1", kEverybody}},
        {"GET /v1/blocks/{height}/stored", {"/v1/blocks/1/stored", kSupervisor}},
        {"GET /v1/chain/{height}", {"/v1/chain/1", kNotThere}},
        {"GET /v1/entries", {"/v1/entries", kEverybody}},
        {"GET /v1/entries/{index}", {"/v1/entries/2", kEverybody}},
        {"GET /v1/entries/{index}/effects", {"/v1/entries/2/effects", kEverybody}},
        {"GET /v1/entries/{index}/proof", {"/v1/entries/2/proof", kEverybody}},
        {"GET /checkpoint", {"/checkpoint", kEverybody}},
        {"GET /tile/{tile*}", {"/tile/0/000.p/2", kEverybody}},
        {"GET /v1/receipts", {"/v1/receipts?entries=0", kEverybody}},
        {"GET /v1/changes", {"/v1/changes", kEverybody}},
        {"GET /v1/events", {"/v1/events", kEverybody}},
        {"GET /v1/status", {"/v1/status", kEverybody}},
        {"GET /v1/nodes", {"/v1/nodes", kEverybody}},
        {"GET /v1/rules", {"/v1/rules", kEverybody}},
        {"GET /v1/clock", {"/v1/clock", kEverybody}},
        {"GET /v1/errors", {"/v1/errors", kEverybody}},
        {"GET /errors/{name}", {"/errors/E_OK", kEverybody}},
        {"GET /livez", {"/livez", kEverybody}},
        {"GET /readyz", {"/readyz", kEverybody}},
        {"GET /v1/rejections", {"/v1/rejections", kNotThere}},
        {"GET /v1/peers", {"/v1/peers", kNotThere}},
        {"GET /v1/evidence", {"/v1/evidence", kNotThere}},
        {"GET /v1/evidence/{id}", {"/v1/evidence/" + std::string(64, 'a'), kNotThere}},
        {"GET /metrics", {"/metrics", kNotThere}},
        {"GET /v1/session/challenge", {"/v1/session/challenge", kEverybody}},
        {"POST /v1/session", {"/v1/session", kMalformed}},
        {"DELETE /v1/session", {"/v1/session", {204, 204, 204, 204, 204, 204, 204}}},
        {"GET /v1/whoami", {"/v1/whoami", kSession}},
        {"GET /v1/openapi.json", {"/v1/openapi.json", kEverybody}},
    };
    for (const ledger::SubjectKindRow& kind : ledger::subject_kinds()) {
      const std::string name(kind.prefix);
      for (const std::string family : {"/v1/subjects/", "/v1/history/", "/v1/proofs/"}) {
        if (family == "/v1/history/" && kind.kind == ledger::SubjectKind::kReplay) continue;  // no rows
        all["GET " + family + name + "/{id*}"] = subject(family, name);
      }
    }
    for (const std::string name : {"account", "income"})
      all["GET /v1/lines/" + name + "/{id*}"] = subject("/v1/lines/", name);
    for (const std::string name : {"order", "contract", "share"})
      all["GET /v1/timelines/" + name + "/{id*}"] = subject("/v1/timelines/", name);
    all["GET /v1/movements/account/{id*}"] = subject("/v1/movements/", "account");
    return all;
  }

  Reply ask(Method method, const std::string& target, const std::string& as) {
    if (method == Method::post) return post(target, "application/json", "{}", as);
    return method == Method::delete_ ? remove(target, as) : get(target, as);
  }

  std::uint16_t operator_status(const std::string& target, const HttpHeaders& headers = {}) {
    auto client = HttpClient::make({.url = "http://127.0.0.1:" + std::to_string(server->operator_port())});
    return client.value().get(target, headers).value().status;
  }

  std::string member = ledger::testing::test_oid(500);
  std::string own;     // id of the member's record
  std::string replay;  // the hour in whose bucket it is spent
};

TEST_F(ApiVisibility, every_route_answers_each_of_them_as_the_table_says) {
  const std::map<std::string, Row> all = rows();
  std::set<std::string> routes;
  for (const Route& route : server->routes().routes()) {
    const std::string name = std::string(to_string(route.method)) + " " + route.pattern;
    routes.insert(name);
    const auto row = all.find(name);
    ASSERT_TRUE(row != all.end() && !row->second.target.empty()) << name << " has no row";
    if (route.method == Method::delete_) continue;  // it would end the sessions of the rows to come
    for (std::size_t n = 0; n < kAudience.size(); ++n) {
      const Reply reply = ask(route.method, row->second.target, kAudience[n]);
      EXPECT_EQ(reply.status, row->second.expected[n])
          << name << " for \"" << kAudience[n] << "\" " << reply.body;
      if (reply.status == 401 || reply.status == 403) {
        EXPECT_EQ(reply.code(), reply.status == 401 ? "E_SESSION" : "E_NOT_PARTY") << name;
      }
    }
  }
  for (const auto& [name, row] : all) EXPECT_TRUE(routes.contains(name)) << name << " is no route";
  EXPECT_EQ(remove("/v1/session", "").status, 204);
}

TEST_F(ApiVisibility, every_read_fails_if_it_asks_for_the_latest_and_no_quorum_confirms_it) {
  const std::map<std::string, Row> all = rows();
  backend.caught_up = ledger::error(ledger::Code::E_UNAVAILABLE, "no quorum");
  for (const Route& route : server->routes().routes()) {
    if (route.method != Method::get || route.visibility.value == Visibility::operator_) continue;
    const Reply reply = get(all.at("GET " + route.pattern).target, "auditor", {{"Ledger-Min-Seq", "latest"}});
    ASSERT_EQ(reply.status, 503) << route.pattern;
    EXPECT_EQ(reply.json().at("fields").at(0), "Ledger-Min-Seq") << route.pattern;
  }
}

TEST_F(ApiVisibility, a_dead_token_is_refused_unless_the_answer_is_the_same_for_all) {
  const std::map<std::string, Row> all = rows();
  ASSERT_EQ(remove("/v1/session", "member").status, 204);
  std::set<std::string> answered;
  for (const Route& route : server->routes().routes()) {
    const std::string& target = all.at(std::string(to_string(route.method)) + " " + route.pattern).target;
    const Reply reply = ask(route.method, target, "member");
    if (reply.status == 401) continue;
    answered.insert(route.pattern);
    if (reply.status != 200 || route.pattern == "/v1/session/challenge") continue;
    EXPECT_EQ(reply.body, get(target, "auditor").body) << target;
  }
  for (const char* path :
       {"/v1/tasks", "/v1/related", "/v1/changes", "/v1/subjects", "/v1/search", "/v1/dryrun"})
    EXPECT_FALSE(answered.contains(path)) << path;
  for (const char* path : {"/readyz", "/v1/status", "/v1/records", "/v1/session", "/v1/session/challenge"})
    EXPECT_TRUE(answered.contains(path)) << path;
}

// A handler that throws for an absent parameter answers 503.
TEST_F(ApiVisibility, every_route_refuses_a_request_without_a_required_parameter) {
  const std::map<std::string, Row> all = rows();
  int omitted = 0;
  for (const Route& route : server->routes().routes()) {
    if (route.method == Method::delete_) continue;
    const std::string& target = all.at(std::string(to_string(route.method)) + " " + route.pattern).target;
    const std::string path = target.substr(0, target.find('?'));
    EXPECT_LT(ask(route.method, path, "auditor").status, 500) << path;
    for (const QueryParameter& missing : route.query) {
      if (!missing.is_required) continue;
      std::string query;
      for (const QueryParameter& other : route.query) {
        if (other.is_required && other.name != missing.name)
          query += (query.empty() ? "?" : "&") + other.name + "=x";
      }
      const Reply reply = ask(route.method, path + query, "auditor");
      EXPECT_EQ(reply.code(), "E_REQUEST") << path << query;
      EXPECT_TRUE(testing::text(reply.json(), "detail")
                      .starts_with("missing query parameter \"" + missing.name + "\""))
          << reply.body;
      ++omitted;
    }
  }
  EXPECT_GE(omitted, 10);
}

TEST_F(ApiVisibility, the_operators_listener_serves_no_ledger_data_without_its_token) {
  const std::map<std::string, Row> all = rows();
  for (const HttpHeaders& headers : {HttpHeaders{}, HttpHeaders{{"Authorization", "Bearer secre"}},
                                     HttpHeaders{{"Authorization", "Bearer " + token("auditor")}}}) {
    std::set<std::string> open;
    for (const Route& route : server->routes().routes()) {
      if (route.visibility.value != Visibility::operator_) continue;
      if (operator_status(all.at("GET " + route.pattern).target, headers) != 401) open.insert(route.pattern);
    }
    EXPECT_EQ(open, (std::set<std::string>{"/metrics", "/v1/peers"}));
  }
}

TEST_F(ApiVisibility, the_operators_listener_has_its_own_routes_and_the_public_ones_only) {
  const std::map<std::string, Row> all = rows();
  for (const Route& route : server->routes().routes()) {
    if (route.method != Method::get) continue;
    const Row& row = all.at("GET " + route.pattern);
    const Visibility visibility = route.visibility.value;
    const bool is_there =
        visibility == Visibility::operator_ || (visibility == Visibility::public_ && row.expected[0] == 200);
    EXPECT_EQ(visibility == Visibility::operator_ ? get_as_operator(row.target).status
                                                  : operator_status(row.target),
              is_there ? 200 : 404)
        << route.pattern;
  }
}

// Whoever had it could guess everybody's balances.
TEST_F(ApiVisibility, no_route_shows_the_secret_of_the_nodes) {
  chain.upgrade_to(2);
  (void)record(registration("late", 501));
  const Digest secret = chain.ledger().secret().value().value();
  for (const auto& [name, row] : rows()) {
    if (!name.starts_with("GET ")) continue;
    std::vector<std::string> answers = {get_as_operator(row.target).body};
    for (const char* who : {"", "exchange", "regulator", "auditor"})
      answers.push_back(get(row.target, who).body);
    for (const std::string& answer : answers) {
      for (const std::string& form : {std::string(secret.text()), crypto::to_hex(secret.view()),
                                      crypto::to_base64(secret.view()), crypto::to_base64url(secret.view())})
        EXPECT_EQ(answer.find(form), std::string::npos) << name;
    }
  }
}

TEST_F(ApiVisibility, who_may_not_read_is_told_the_same_whether_or_not_it_exists) {
  const auto without_trace = [this](const std::string& target) {
    json::object problem = get(target, "buyer").json();
    problem.erase("trace");
    return problem;
  };
  const json::object there = without_trace("/v1/records/" + own);
  EXPECT_EQ(there.at("code"), "E_NOT_PARTY");
  EXPECT_EQ(without_trace("/v1/records/" + std::string(64, '1')), there);
  EXPECT_EQ(without_trace("/v1/records/" + own.substr(0, 8)), there);
  EXPECT_EQ(without_trace("/v1/records/11111111"), there);
  EXPECT_EQ(without_trace("/v1/records/" + own + "/receipt"), there);
  EXPECT_EQ(without_trace("/v1/subjects/contract/ct-0000000000"), there);
  EXPECT_EQ(without_trace("/v1/subjects/contract/" + std::string(32, '1')), there);
  EXPECT_EQ(without_trace("/v1/subjects/income/" + member + "/CNY"), there);
  for (const std::string at : {"exchange", "exchange-2"})
    EXPECT_EQ(without_trace("/v1/subjects/account/avail/" + member + "@" + chain.oid(at) + "/CNY"), there);
  for (const std::string none : {"licence/lc-0000000000", "hold/ct-0000000000/1", "payout/po-0000000000"})
    EXPECT_EQ(without_trace("/v1/subjects/" + none), there);
}

// Nobody can agree to what he may not read.
TEST_F(ApiVisibility, records_about_decisions_are_for_every_session) {
  constexpr std::uint16_t kGovern = 37;
  ledger::proto::Govern body;
  body.mutable_propose()->mutable_members()->add_remove(3);
  const auto envelope = chain.envelope({ledger::testing::spec("exchange", kGovern, body)});
  (void)backend.run({envelope});
  const std::string proposal = crypto::to_hex(envelope->records()[0].id.view());
  for (std::size_t n = 0; n < kAudience.size(); ++n) {
    EXPECT_EQ(get("/v1/records/" + proposal, kAudience[n]).status, kSession[n]) << kAudience[n];
    EXPECT_EQ(get("/v1/records/" + proposal + "/receipt", kAudience[n]).status, kSession[n]) << kAudience[n];
  }
}

TEST_F(ApiVisibility, an_envelope_is_for_those_who_may_read_each_of_its_records) {
  ledger::proto::Org body;
  body.mutable_update()->set_oid(chain.oid("buyer"));
  body.mutable_update()->mutable_profile()->set_name("other");
  ledger::proto::Org mine = body;
  mine.mutable_update()->set_oid(member);
  const auto envelope = chain.envelope({ledger::testing::spec("member", testing::kOrg, mine),
                                        ledger::testing::spec("buyer", testing::kOrg, body)});
  (void)backend.run({envelope});
  const std::string target = "/v1/records/" + crypto::to_hex(envelope->id().view());
  EXPECT_EQ(get(target, "member").code(), "E_NOT_PARTY") << "the buyer's record is in it";
  EXPECT_EQ(get(target, "regulator").status, 200);
  const std::string record = crypto::to_hex(envelope->records()[0].id.view());
  EXPECT_EQ(get("/v1/records/" + record, "member").status, 200);
  EXPECT_EQ(get("/v1/records/" + record, "buyer").code(), "E_NOT_PARTY");
}

TEST_F(ApiVisibility, effects_on_what_the_caller_may_not_read_are_withheld) {
  const json::object shown = get("/v1/records/" + own, "member").json();
  std::size_t withheld = 0;
  for (const json::value& effect : shown.at("effects").as_array()) {
    const json::object& one = effect.as_object();
    if (one.contains("withheld")) {
      EXPECT_EQ(one.size(), 1U) << "nor whose subject it is";
      ++withheld;
    } else {
      EXPECT_TRUE(one.contains("fields")) << json::serialize(one);
    }
  }
  EXPECT_EQ(withheld, 1U) << "the spent id";
}

TEST_F(ApiVisibility, an_exchange_does_not_supervise_the_sales_that_pay_its_tax_authority) {
  auto admission = registration("tax-office", 501, "exchange-2");
  auto body = ledger::parse_canonical<ledger::proto::Org>(admission.body, ledger::Code::E_FORMAT).value();
  body.mutable_register_()->set_kinds(0, ledger::proto::ORG_KIND_TAX_AUTHORITY);
  admission.body = ledger::serialise_canonical(body);
  (void)record(admission);
  const auto caller = api::Caller::of(backend, chain.key("exchange-2").public_key());
  EXPECT_TRUE(caller.may_read({body.register_().oid()}));
  EXPECT_FALSE(caller.may_read({body.register_().oid(), chain.oid("buyer")}));
}

TEST_F(ApiVisibility, a_record_is_open_to_those_to_whom_it_gave_income) {
  ledger::proto::Record record;
  record.set_author(std::string(chain.key("buyer").public_key().text()));
  record.add_signers(std::string(chain.key("stranger").public_key().text()));
  record.set_on_behalf(chain.oid("merchant"));
  ledger::proto::IndexedEntry entry;
  entry.add_effects()->set_subject("income/" + chain.oid("vendor-b") + "/CNY");
  entry.add_effects()->set_subject("org/" + chain.oid("provider"));
  EXPECT_EQ(api::parties_of_record(backend, record, entry),
            (api::Oids{chain.oid("buyer"), chain.oid("merchant"), chain.oid("vendor-b")}));
}

TEST_F(ApiVisibility, organisations_are_found_in_text_fields_at_any_depth) {
  ledger::proto::OrgState state;
  state.set_admitted_by(chain.oid("exchange"));
  state.mutable_profile()->set_parent(chain.oid("bank"));
  state.mutable_profile()->set_name("no code");
  EXPECT_EQ(api::organisations_named(state), (api::Oids{chain.oid("exchange"), chain.oid("bank")}));
}

}  // namespace
}  // namespace circula::node
