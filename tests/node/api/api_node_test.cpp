#include <cstdlib>
#include <fstream>
#include <set>
#include <sstream>

#include "crypto/encoding.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"
#include "tests/paths.h"

namespace circula::node {
namespace {

namespace json = boost::json;
using testing::text;

class ApiNode : public testing::ApiServer {};

TEST_F(ApiNode, status_names_the_chain_and_how_far_the_node_is) {
  const json::object status = get("/v1/status").json();
  EXPECT_EQ(status.at("node"), 1);
  EXPECT_EQ(text(status, "role"), "leader");
  EXPECT_EQ(text(status, "chain_id"), crypto::to_hex(chain.genesis().chain_id().view()));
  EXPECT_EQ(text(status, "origin"), "test.example/ledger");
  EXPECT_EQ(text(status, "clock"), "wall");
  EXPECT_EQ(text(status, "profile"), "rehearsal");
  EXPECT_EQ(status.at("rehearsal"), true);
  EXPECT_EQ(text(status, "durability"), "fsync");
  EXPECT_EQ(text(status, "version"), "1.2.3");
  EXPECT_EQ(status.at("voters_up"), 1);
  EXPECT_EQ(status.at("finality_quorum"), 1);
  EXPECT_EQ(text(status.at("checkpoint"), "size"), "2");
  EXPECT_EQ(text(status.at("checkpoint"), "root"), crypto::to_hex(backend.final_checkpoint().root.view()));
  EXPECT_EQ(status.at("ready"), true);
}

// By this operators see who is behind while a consortium is upgraded.
TEST_F(ApiNode, status_names_the_program_of_each_node) {
  backend.change_status([&] { backend.peers[1].up = false; });
  const json::object status = get("/v1/status").json();
  EXPECT_EQ(status.at("rules"), (json::object{{"in_force", chain.genesis().message().rules()},
                                              {"known", backend.status().rules}}));
  EXPECT_EQ(status.at("nodes"), json::parse(R"([
      {"node_id": 1, "role": "voter", "up": true, "program": "1.2.3", "rules": 2, "messages": 1},
      {"node_id": 2, "role": "learner", "up": false, "program": null, "rules": 1, "messages": 1}])"));
}

TEST_F(ApiNode, status_says_why_there_is_no_leader_and_what_finality_waits_for) {
  const json::object before = get("/v1/status").json();
  EXPECT_FALSE(before.contains("why_not_leader"));
  EXPECT_FALSE(before.contains("why_not_final"));
  backend.change_status([&] {
    backend.why_not_leader = "2 of 3 votes";
    backend.why_not_final = "1 of 3 cosignatures for block 17: nodes 1";
  });
  const json::object status = get("/v1/status").json();
  EXPECT_EQ(text(status, "why_not_leader"), backend.why_not_leader);
  EXPECT_EQ(text(status, "why_not_final"), backend.why_not_final);
}

TEST_F(ApiNode, the_clock_is_the_ledgers) {
  (void)record(registration("member", 500));
  const json::object clock = get("/v1/clock").json();
  EXPECT_EQ(text(clock, "ledger_time_ms"), std::to_string(backend.status().ledger_time_ms));
  EXPECT_EQ(text(clock, "ledger_time").substr(0, 4), "2023");
  EXPECT_EQ(text(clock, "height"), "1");
}

TEST_F(ApiNode, health_is_told_with_the_reason) {
  EXPECT_EQ(get("/livez").body, "ok\n");
  EXPECT_EQ(get("/readyz").body, "ok\n");
  EXPECT_FALSE(get("/v1/clock").headers.contains("ledger-stale"));
  backend.why_not_ready = "no leader";
  EXPECT_EQ(get("/v1/clock").headers.at("ledger-stale"), "1");
  backend.is_alive = false;
  const Reply reply = get("/readyz");
  EXPECT_EQ(reply.status, 503);
  EXPECT_EQ(text(reply.json(), "detail"), "no leader");
  EXPECT_EQ(get("/livez").status, 503);
  EXPECT_EQ(text(get("/v1/status").json(), "not_ready"), "no leader");
}

TEST_F(ApiNode, findings_stand_in_the_status_and_in_the_probe) {
  EXPECT_EQ(get("/v1/status").json().at("findings"), json::array());
  backend.health_now = {{{.kind = FindingKind::kCertificateEnds,
                          .node = 2,
                          .text = "node 2's HTTPS certificate ends in 5 days",
                          .remedy = "renew it",
                          .command = "renew --now",
                          .since_ms = 1'682'899'200'000,
                          .until_ms = 1'683'331'200'000}},
                        {1, 0, "the next failure"}};
  const json::object status = get("/v1/status").json();
  EXPECT_EQ(status.at("findings"), json::parse(R"([{
      "finding": "certificate_ends", "node_id": 2,
      "since_ms": "1682899200000", "since": "2023-05-01T08:00:00+08:00",
      "until_ms": "1683331200000", "until": "2023-05-06T08:00:00+08:00",
      "text": "node 2's HTTPS certificate ends in 5 days", "remedy": "renew it", "command": "renew --now",
      "message": {"id": "node 2's HTTPS certificate ends in 5 days", "arguments": []},
      "remedy_message": {"id": "renew it", "arguments": []}}])"));
  EXPECT_EQ(status.at("survives"),
            json::parse(R"({"ordering": 1, "finality": 0, "text": "the next failure"})"));
  EXPECT_EQ(get("/readyz").body, "ok\n");  // as scripts compare it
  const Reply good = get("/readyz?verbose");
  EXPECT_EQ(good.status, 200);
  EXPECT_EQ(good.body,
            "ok\ncertificate_ends: node 2's HTTPS certificate ends in 5 days; renew it: renew --now\n");
  backend.why_not_ready = "no leader";
  const Reply bad = get("/readyz");
  EXPECT_EQ(bad.status, 503);
  EXPECT_EQ(bad.code(), "E_UNAVAILABLE");
  EXPECT_EQ(bad.json().at("findings"), status.at("findings"));
}

TEST_F(ApiNode, health_alone_is_told_under_any_host) {
  const HttpHeaders from_elsewhere{{"Origin", "http://10.1.2.3:8401"}};
  std::set<std::string> told;
  for (const Route& route : server->routes().routes()) {
    if (route.method == Method::get && get(route.pattern, "", from_elsewhere).status != 421)
      told.insert(route.pattern);
  }
  EXPECT_EQ(told, (std::set<std::string>{"/livez", "/readyz"}));
}

TEST_F(ApiNode, every_code_can_be_looked_up) {
  const json::object all = get("/v1/errors").json();
  EXPECT_EQ(all.at("errors").as_array().size(), ledger::outcome_table().size());
  for (const ledger::OutcomeRow& row : ledger::outcome_table()) {
    const json::object one = get("/errors/" + std::string(row.name)).json();
    EXPECT_EQ(one.at("exit_code"), row.exit_code);
    EXPECT_EQ(text(one, "remedy"), row.remedy);
    EXPECT_EQ(text(one, "zh"), row.chinese);
  }
  EXPECT_EQ(get("/errors/E_NOTHING_SUCH").code(), "E_NOT_FOUND");
}

TEST_F(ApiNode, the_operator_sees_refusals_peers_and_metrics) {
  EXPECT_EQ(post("/v1/records", Bytes{1, 2, 3}).code(), "E_CANONICAL");
  const json::object evidence = get_as_operator("/v1/evidence").json();
  ASSERT_EQ(evidence.at("evidence").as_array().size(), 1U);
  const std::string id = text(evidence.at("evidence").at(0), "id");
  EXPECT_EQ(get_as_operator("/v1/evidence/" + id).json().at("format").as_string(), "circula-evidence-2");
  EXPECT_EQ(get_as_operator("/v1/evidence/00").status, 404);
  const json::object rejections = get_as_operator("/v1/rejections").json();
  ASSERT_EQ(rejections.at("rejections").as_array().size(), 1U);
  EXPECT_EQ(text(rejections.at("rejections").at(0), "code"), "E_CANONICAL");
  EXPECT_EQ(get_as_operator("/v1/peers").json().at("peers").at(1), json::parse(R"({
      "node_id": 2, "role": "learner", "up": true, "program": null, "rules": 1, "messages": 1, "acknowledged_height": "0",
      "cosigned_height": "0", "failures": "0", "address": "127.0.0.1:7402"})"));
  EXPECT_TRUE(get_as_operator("/metrics").body.starts_with("circula_blocks_total 3\n"));
}

TEST_F(ApiNode, a_session_is_one_keys_and_ends) {
  const json::object me = get("/v1/whoami", "provider.cdo").json();
  EXPECT_EQ(text(me, "oid"), chain.oid("provider"));
  EXPECT_EQ(text(me, "usage"), "cdo");
  EXPECT_EQ(text(me, "reads"), "own");
  EXPECT_EQ(me.at("kinds").at(0), "provider");
  EXPECT_EQ(text(get("/v1/whoami", "regulator").json(), "reads"), "all");
  EXPECT_EQ(text(get("/v1/whoami", "exchange").json(), "reads"), "members");
  EXPECT_EQ(remove("/v1/session", "provider.cdo").status, 204);
  EXPECT_EQ(get("/v1/whoami", "provider.cdo").code(), "E_SESSION");
}

TEST_F(ApiNode, a_session_ends_with_its_hour_and_with_its_key) {
  EXPECT_EQ(get("/v1/whoami", "provider.cdo").status, 200);
  ledger::proto::Key revocation;
  revocation.mutable_revoke()->set_public_key(std::string(chain.key("provider.cdo").public_key().text()));
  revocation.mutable_revoke()->set_reason("lost");
  (void)record(ledger::testing::spec("provider", 2, revocation));
  EXPECT_EQ(get("/v1/whoami", "provider.cdo").code(), "E_SESSION");
  EXPECT_EQ(open_session("provider.cdo", server->origin()).code(), "E_KEY_UNKNOWN");
  EXPECT_EQ(get("/v1/whoami", "buyer").status, 200);
  now_ms += 3'600'000;
  EXPECT_EQ(get("/v1/whoami", "buyer").code(), "E_SESSION");
}

TEST_F(ApiNode, a_session_opens_only_once_its_key_is_valid) {
  using ledger::testing::addition;
  using ledger::testing::spec;
  ledger::proto::Key body = addition(chain, "later", chain.oid("provider"), ledger::proto::KEY_USAGE_CDO);
  body.mutable_add()->set_not_before_s(chain.now_s() + 100);
  (void)record(spec("provider", 2, body));
  chain.advance_ms(99'000);
  (void)backend.run({});
  EXPECT_EQ(open_session("later", server->origin()).code(), "E_KEY_UNKNOWN");
  chain.advance_ms(1'000);
  (void)backend.run({});
  EXPECT_EQ(get("/v1/whoami", "later").status, 200);
}

TEST_F(ApiNode, a_session_opens_only_for_a_known_key_and_our_origin) {
  EXPECT_EQ(open_session("stranger", server->origin()).code(), "E_KEY_UNKNOWN");
  EXPECT_EQ(open_session("buyer", "http://elsewhere.example").code(), "E_SESSION");
  for (const std::string body : {"", "{}", "[]", "{\"key\": \"00\"}"}) {
    EXPECT_EQ(post("/v1/session", "application/json", body).code(), "E_REQUEST") << body;
  }
}

TEST_F(ApiNode, the_page_for_people_names_every_route) {
  std::ifstream file(paths::source("docs/reference/api.md"));
  std::stringstream page;
  page << file.rdbuf();
  for (const Route& route : server->routes().routes()) {
    std::string pattern = route.pattern;
    // The page describes the kinds of subjects in one place, and the parameters of tiles by name.
    for (const std::string family : {"/v1/subjects/", "/v1/history/", "/v1/lines/", "/v1/proofs/"}) {
      if (pattern.starts_with(family) && pattern.ends_with("*}")) pattern = family + "{kind}/{id…}";
    }
    if (pattern.starts_with("/v1/movements/")) pattern = "/v1/movements/account/{id…}";
    if (pattern.starts_with("/v1/timelines/")) pattern = "/v1/timelines/{kind}/{id}";
    if (pattern == "/tile/{tile*}") pattern = "/tile/{L}/{N}";
    EXPECT_NE(page.str().find(std::string(to_string(route.method)) + " " + pattern), std::string::npos)
        << to_string(route.method) << " " << pattern;
  }
}

// An answer from a part of the ledger would be a wrong one, and caches would keep it.
TEST_F(ApiNode, a_node_that_lacks_history_says_so) {
  backend.history_lacks_before = 17;
  for (const char* target :
       {"/v1/entries", "/tile/0/000.p/2", "/v1/events", "/v1/subjects?prefix=org/", "/checkpoint"})
    EXPECT_EQ(get(target).status, 503) << target;
  EXPECT_EQ(get("/v1/status").status, 200);
  EXPECT_EQ(get("/livez").status, 200);
  backend.history_lacks_before = 0;
  EXPECT_EQ(get("/v1/entries").status, 200);
}

// /v1/openapi.json

std::string read_source(const std::string& name) { return ledger::test::read_text(paths::source(name)); }

class OpenApiDocument : public testing::ApiServer {
 protected:
  // Each operation under "get /v1/clock".
  [[nodiscard]] std::map<std::string, json::object> operations() const {
    std::map<std::string, json::object> all;
    for (const auto& path : document.at("paths").as_object()) {
      for (const auto& operation : path.value().as_object())
        all[std::string(operation.key()) + " " + std::string(path.key())] = operation.value().as_object();
    }
    return all;
  }

  json::object document = get("/v1/openapi.json").json();
};

// What stands below "$ref" anywhere in the value.
void collect_references(const json::value& value, std::set<std::string>& references) {
  if (const json::array* array = value.if_array()) {
    for (const json::value& one : *array) collect_references(one, references);
  } else if (const json::object* object = value.if_object()) {
    for (const auto& member : *object) {
      if (member.key() == "$ref")
        references.insert(std::string(member.value().as_string()));
      else
        collect_references(member.value(), references);
    }
  }
}

// "/v1/history/org/{id*}" as OpenAPI writes it.
std::string openapi_path(std::string pattern) {
  const std::size_t star = pattern.find("*}");
  return star == std::string::npos ? pattern : pattern.erase(star, 1);
}

TEST_F(OpenApiDocument, has_every_route_and_no_other) {
  const auto described = operations();
  std::size_t served = 0;
  for (const Route& route : server->routes().routes()) {
    const std::string name = lower_case(to_string(route.method)) + " " + openapi_path(route.pattern);
    ASSERT_TRUE(described.contains(name)) << name;
    const json::object& operation = described.at(name);
    ++served;
    EXPECT_EQ(text(operation, "x-visibility"), to_string(route.visibility.value)) << name;
    EXPECT_NE(text(operation, "summary"), "") << name;
    std::set<std::string> parameters;
    for (const json::value& one : operation.at("parameters").as_array()) parameters.insert(text(one, "name"));
    for (const QueryParameter& one : route.query)
      EXPECT_TRUE(parameters.contains(one.name)) << name << " " << one.name;
  }
  EXPECT_EQ(described.size(), served);
}

TEST_F(OpenApiDocument, says_of_every_route_what_it_answers) {
  std::map<std::string, std::string> ids;
  for (const auto& [name, operation] : operations()) {
    const std::string id = text(operation, "operationId");
    EXPECT_NE(id, "") << name
                      << ": its row has a summary alone; it needs an Operation (node/http/route_table.h)";
    EXPECT_TRUE(ids.try_emplace(id, name).second) << id << " is " << name << " and " << ids[id];
  }
}

TEST_F(OpenApiDocument, asks_for_a_session_where_one_is_needed) {
  for (const auto& [name, operation] : operations()) {
    const std::string visibility = text(operation, "x-visibility");
    const json::array& security = operation.at("security").as_array();
    const bool is_needed = !security.empty() && security.front().as_object().contains("session");
    EXPECT_EQ(is_needed, visibility == "party" || visibility == "regulator") << name;
  }
}

TEST_F(OpenApiDocument, has_each_schema_that_is_used_and_no_other) {
  const json::value whole = document;
  std::set<std::string> used, reached;
  collect_references(document.at("paths"), used);
  while (!used.empty()) {
    const std::string reference = used.extract(used.begin()).value();
    if (!reached.insert(reference).second) continue;
    json::error_code missing;
    const json::value* component = whole.find_pointer(reference.substr(1), missing);
    ASSERT_TRUE(component != nullptr) << "nothing in node/openapi/ is called " << reference;
    collect_references(*component, used);
  }
  for (const auto& schema : document.at("components").at("schemas").as_object()) {
    EXPECT_TRUE(reached.contains("#/components/schemas/" + std::string(schema.key())))
        << schema.key() << " is used by no route";
  }
}

// A line for each operation and schema, so that a difference is as large as the change.
std::string lines_of(const json::object& document) {
  std::string out;
  const auto put = [&out](const json::object& members, std::size_t depth, const auto& put_inner) -> void {
    out += "{";
    for (bool is_first = true; const auto& member : members) {
      out += std::string(is_first ? "" : ",") + "\n" + json::serialize(member.key()) + ": ";
      is_first = false;
      if (depth > 0 && member.value().is_object())
        put_inner(member.value().as_object(), depth - 1, put_inner);
      else
        out += json::serialize(member.value());
    }
    out += "\n}";
  };
  put(document, 2, put);
  return out + "\n";
}

// The SDK for JavaScript is built without C++, and takes its types from a copy.
TEST_F(OpenApiDocument, stands_in_the_sdk_as_it_is_served) {
  const std::string copy = "sdk/js/openapi.json";
  document["info"].as_object()["version"] = json::parse(read_source("package.json")).at("version");
  const std::string served = lines_of(document);
  if (std::getenv("CIRCULA_RENEW") != nullptr) ledger::test::write_text(paths::source(copy), served);
  EXPECT_TRUE(read_source(copy) == served)
      << copy << " is not what this program serves. If the change is meant: CIRCULA_RENEW=1 "
      << paths::binary("node_test") << " --gtest_filter='OpenApiDocument.*'";
}

TEST_F(ApiNode, a_401_from_a_handler_names_the_authentication_scheme) {
  const Reply refused = open_session("exchange", "http://other.example");
  EXPECT_EQ(refused.status, 401);
  EXPECT_EQ(refused.headers.at("www-authenticate"), "Bearer");
}

}  // namespace
}  // namespace circula::node
