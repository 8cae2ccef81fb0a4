// GET /v1/changes. tests/e2e/feed*.py verify its proofs, and compare it with a ledger that has every kind of subject.
#include <thread>

#include "crypto/encoding.h"
#include "tests/node/api_server.h"

namespace circula::node::testing {
namespace {

namespace json = boost::json;

class ChangeFeed : public ApiServer {
 protected:
  ChangeFeed() {
    const auto sale =
        chain.put_on_sale("provider", "Index", 1'000, ledger::testing::all_to(chain.oid("provider")));
    const auto contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
    chain.fund("buyer", 1'000);
    (void)chain.settle_whole("provider", "buyer", contract, 1, 1'000);
    backend.finalise();
  }

  json::array changes(const std::string& reader, const std::string& limit = "10000") {
    json::array all;
    const std::string target = "/v1/changes?limit=" + limit;
    for (std::string after;;) {
      const json::object page = get(target + after, reader).json();
      for (const json::value& change : page.at("changes").as_array()) all.push_back(change);
      if (!page.at("more").as_bool()) return all;
      after = "&after=" + text(page, "after");
    }
  }

  std::vector<std::string> values_of(const std::string& kind, const std::string& field,
                                     const std::string& reader) {
    std::vector<std::string> values;
    for (const json::value& change : changes(reader)) {
      if (text(change, "kind") == kind) values.push_back(text(change.at("value"), field));
    }
    return values;
  }
};

TEST_F(ChangeFeed, has_every_version_from_genesis_to_the_current_state) {
  const json::array all = changes("regulator");
  EXPECT_EQ(text(all.at(0), "source"), "genesis");
  std::map<std::string, std::vector<json::value>> versions;
  for (const json::value& change : all) {
    auto& values = versions[text(change, "subject")];
    values.push_back(change.at("value"));
    EXPECT_EQ(text(change, "version"), std::to_string(values.size()));
  }
  EXPECT_EQ(versions.size(), backend.index().subjects("", "", 10'000)->size());
  for (const auto& [key, values] : versions) {
    const json::object subject = get("/v1/subjects/" + key, "regulator").json();
    EXPECT_EQ(text(subject, "version"), std::to_string(values.size())) << key;
    EXPECT_EQ(subject.at("fields"), values.back()) << key;
  }
}

TEST_F(ChangeFeed, has_the_value_at_the_time_of_each_change) {
  EXPECT_EQ(values_of("contract", "status", "buyer"),
            (std::vector<std::string>{"signed", "funded", "delivering", "delivered", "accepted", "settled"}));
}

TEST_F(ChangeFeed, is_the_same_for_every_page_size) {
  for (const char* limit : {"1", "7"}) EXPECT_EQ(changes("buyer", limit), changes("buyer")) << limit;
  EXPECT_EQ(text(get("/v1/changes?limit=1").json(), "after"), "0");
}

TEST_F(ChangeFeed, contains_exactly_the_subjects_that_the_caller_can_fetch) {
  const json::array all = changes("regulator");
  for (const std::string reader : {"", "merchant", "buyer", "provider", "bank", "exchange"}) {
    json::array readable;
    for (const json::value& change : all) {
      if (text(change, "kind") == "trade_certificate"
              ? reader == "provider" || reader == "exchange"
              : get("/v1/subjects/" + text(change, "subject"), reader).status == 200)
        readable.push_back(change);
    }
    EXPECT_EQ(changes(reader), readable) << reader;
  }
  EXPECT_TRUE(values_of("contract", "status", "merchant").empty());
}

TEST_F(ChangeFeed, proof_discloses_only_the_effects_of_the_changes) {
  for (const std::string reader : {"", "buyer", "regulator"}) {
    const json::object page = get("/v1/changes?limit=10000&proof=1", reader).json();
    std::size_t disclosed = 0;
    for (const json::value& entry : page.at("proof").at("entries").as_array()) {
      if (!entry.as_object().contains("effects")) continue;
      for (const json::value& effect : entry.at("effects").as_array())
        disclosed += effect.as_object().count("bytes");
    }
    EXPECT_EQ(disclosed, page.at("changes").as_array().size()) << reader;
  }
}

TEST_F(ChangeFeed, names_the_reader_and_its_scope) {
  const std::map<std::string, std::string> scopes{
      {"", "none"}, {"buyer", "own"}, {"exchange", "supervised"}, {"auditor", "all"}};
  for (const auto& [reader, scope] : scopes) {
    const json::object page = get("/v1/changes", reader).json();
    EXPECT_EQ(text(page, "scope"), scope);
    EXPECT_EQ(text(page, "reader"), reader.empty() ? "" : chain.oid(reader));
  }
}

TEST_F(ChangeFeed, omits_changes_until_they_are_final) {
  const json::array before = changes("buyer");
  chain.fund("buyer", 5);
  EXPECT_EQ(changes("buyer"), before);
  backend.finalise();
  EXPECT_GT(changes("buyer").size(), before.size());
}

TEST_F(ChangeFeed, waits_for_the_next_entry) {
  EXPECT_TRUE(get("/v1/changes?after=latest&wait_ms=1").json().at("changes").as_array().empty());
  const auto envelope = chain.envelope({registration("late", 900)});
  const std::jthread later([&] {
    backend.await_waiting();
    (void)backend.run({envelope});
  });
  const json::object page = get("/v1/changes?after=latest&wait_ms=60000").json();
  EXPECT_EQ(text(page.at("changes").at(0), "record"), crypto::to_hex(envelope->records()[0].id.view()));
}

TEST_F(ChangeFeed, keeps_a_cursor_that_is_ahead_of_the_node) {
  const json::object page = get("/v1/changes?after=18446744073709551614&proof=1").json();
  EXPECT_EQ(text(page, "after"), "18446744073709551614");
  EXPECT_FALSE(page.at("more").as_bool());
  EXPECT_FALSE(page.contains("proof"));
}

TEST_F(ChangeFeed, rejects_invalid_parameters) {
  for (const std::string query :
       {"after=-1", "after=18446744073709551615", "limit=0", "limit=10001", "wait_ms=60001", "proof=2"})
    EXPECT_EQ(get("/v1/changes?" + query).code(), "E_REQUEST") << query;
}

}  // namespace
}  // namespace circula::node::testing
