#include "node/chain/config.h"

#include <gtest/gtest.h>

#include "tests/ledger/scratch_directory.h"

namespace circula::node {
namespace {

TEST(NodeConfig, every_default_is_good) {
  const auto config = parse_config("node_id = 3", "/somewhere");
  ASSERT_TRUE(config) << config.error().detail;
  EXPECT_EQ(config->node_id, 3);
  EXPECT_EQ(config->genesis, "/somewhere/genesis.json");
  EXPECT_EQ(config->reserve_bytes, 268'435'456U);
}

TEST(NodeConfig, of_a_release_with_two_signature_verifiers_is_read) {
  EXPECT_TRUE(parse_config("node_id = 3\nsignatures = \"batches\"", "/"));
}

TEST(Config, has_views_and_a_subject_cache_unless_told_otherwise) {
  const NodeConfig usual = parse_config("node_id = 3", "/").value();
  EXPECT_TRUE(usual.has_views);
  EXPECT_EQ(std::to_string(usual.subject_cache_bytes),
            std::ranges::find(config_keys(), "storage.subject_cache_bytes", &ConfigKey::name)->fallback);
  const NodeConfig lean =
      parse_config("node_id = 3\nviews = false\nstorage.subject_cache_bytes = 7", "/").value();
  EXPECT_FALSE(lean.has_views);
  EXPECT_EQ(lean.subject_cache_bytes, 7U);
  EXPECT_EQ(parse_config("node_id = 3\nviews = \"no\"", "/").error().detail,
            "expected true or false, without quotes");
}

TEST(NodeConfig, limits_the_interval_of_witnessing) {
  const auto with_interval = [](const std::string& value) {
    return parse_config("node_id = 3\n[witnessing]\ninterval_seconds = " + value, "/");
  };
  EXPECT_EQ(parse_config("node_id = 3", "/").value().witness_interval_s, 1U);
  EXPECT_EQ(with_interval("86400").value().witness_interval_s, 86'400U);
  for (const char* invalid : {"0", "-1", "86401", "0.5", "\"1m\""})
    EXPECT_EQ(with_interval(invalid).error().field, "witnessing.interval_seconds") << invalid;
}

TEST(NodeConfig, reads_budgets) {
  const auto fallback = [](std::string_view key) {
    return std::stoull(std::string(std::ranges::find(config_keys(), key, &ConfigKey::name)->fallback));
  };
  const BudgetConfig usual = parse_config("node_id = 3", "/").value().budget;
  EXPECT_EQ(usual.member,
            (BudgetLimits{fallback("budget.bytes_per_day"), fallback("budget.seconds_per_hour")}));
  EXPECT_EQ(usual.envelope_accesses, fallback("budget.envelope_accesses"));

  const std::string own = "[[budget.organisations]]\noid = \"91350100M000100Y43\"\nbytes_per_day = 0\n";
  const std::string whole = own + "seconds_per_hour = 9\n";
  const BudgetConfig set =
      parse_config("node_id = 3\n[budget]\nseconds_per_hour = 7\n" + whole, "/").value().budget;
  EXPECT_EQ(set.member, (BudgetLimits{usual.member.bytes_per_day, 7}));
  EXPECT_EQ(set.organisations.at("91350100M000100Y43"), (BudgetLimits{0, 9}));

  for (const auto& [text, field] : std::vector<std::pair<std::string, std::string>>{
           {"budget.bytes_per_day = 256", "budget.bytes_per_day"},
           {"budget.organisations = 1", "budget.organisations"},
           {"budget.organisations = [1]", "budget.organisations[0]"},
           {own, "budget.organisations[0]"},
           {own + "seconds_per_hour = \"9\"", "budget.organisations[0].seconds_per_hour"},
           {whole + whole, "budget.organisations[1].oid"},
           {"budget.organisations = [{oid = \"91350100M000100Y44\", bytes_per_day = 0, seconds_per_hour = "
            "0}]",
            "budget.organisations[0].oid"},
           {"http.portals = [\"http://portal.example\"]", "http.portals"},
           {"http.portals = [\"https://a.example; script-src *\"]", "http.portals"},
           {"http.address_header =  \"X-Real-IP\"", "http.address_header"}}) {
    const auto config = parse_config("node_id = 3\n" + text, "/");
    ASSERT_FALSE(config) << text;
    EXPECT_EQ(config.error().field, field) << text;
  }
}

TEST(NodeConfig, an_unknown_key_is_refused_with_the_nearest_name) {
  const auto config = parse_config("node_id = 3\n[listen]\npeer = \"127.0.0.1:1\"", "/");
  ASSERT_FALSE(config);
  EXPECT_EQ(config.error().code, ledger::Code::E_CONFIG);
  EXPECT_NE(config.error().detail.text().find("listen.peers"), std::string::npos) << config.error().detail;
}

TEST(NodeConfig, ignore_voters_lists_other_nodes_once_each) {
  const auto with = [](const std::string& value) {
    return parse_config("node_id = 3\nignore_voters = " + value, "/");
  };
  EXPECT_EQ(with("[4, 2]").value().ignored_voters, (std::set<std::uint16_t>{2, 4}));
  EXPECT_TRUE(with("[]").value().ignored_voters.empty());
  for (const char* value : {"2", "\"2\"", "[\"2\"]", "[2, 4.0]", "[[2]]"})
    EXPECT_EQ(with(value).error().detail.text(), "expected a list of node ids without quotes, such as [2]")
        << value;
  for (const char* value : {"[0]", "[-1]", "[65538]"})
    EXPECT_EQ(with(value).error().detail.text(), "a node id must be 1 to 65,535") << value;
  EXPECT_EQ(with("[3]").error().detail, "node 3 cannot ignore itself; remove its id from the list");
  EXPECT_EQ(with("[2, 2]").error().detail, "node 2 is listed twice");
  EXPECT_EQ(with("[2, 2]").error().field, "ignore_voters");
}

TEST(NodeConfig, says_the_line_that_does_not_parse) {
  const auto config = parse_config("node_id = 3\nlisten =", "/");
  ASSERT_FALSE(config);
  EXPECT_NE(config.error().detail.text().find("line 2"), std::string::npos) << config.error().detail;
}

TEST(NodeConfig, checks_each_value) {
  for (const char* text :
       {"", "node_id = 0", "node_id = 70000", "node_id = \"1\"", "node_id = 1\ngenesis = 7",
        "node_id = 1\n[listen]\nhttp = \"127.0.0.1\"", "node_id = 1\n[listen]\nhttp = \":80\"",
        "node_id = 1\n[listen]\nhttp = \"a:99999\"", "node_id = 1\n[[peers]]\nid = 1",
        "node_id = 1\npeers = 4", "node_id = 1\n[[peers]]\nid = 0\naddress = \"a:1\"",
        "node_id = 1\n[[peers]]\nid = 2\naddress = \"a:1\"\n[[peers]]\nid = 2\naddress = \"b:1\"",
        "node_id = 1\n[log]\nlevel = \"inof\"", "node_id = 1\n[log]\nformat = \"xml\"",
        "node_id = 1\n[http]\nhosts = \"node.example\"", "node_id = 1\n[http]\norigin = \"ledger.example\"",
        "node_id = 1\nlog = \"info\"", "node_id = 1\n[storage]\nreserve_bytes = -1",
        "node_id = 1\n[storage]\nreserve_bytes = 10\nresume_bytes = 9"}) {
    const auto config = parse_config(text, "/");
    ASSERT_FALSE(config) << text;
    EXPECT_EQ(config.error().code, ledger::Code::E_CONFIG) << text;
  }
}

// TOML takes "listen.http" in quotes for a word of its own: the node listened elsewhere, without a word.
TEST(NodeConfig, a_name_with_dots_in_quotes_is_no_section) {
  const auto config = parse_config("node_id = 1\n\"listen.http\" = \"127.0.0.1:8401\"", "/");
  ASSERT_FALSE(config);
  EXPECT_NE(config.error().detail.text().find("write listen.http without quotes"), std::string::npos)
      << config.error().detail;
}

TEST(NodeConfig, names_all_that_is_wrong_at_once) {
  const ledger::test::ScratchDirectory scratch;
  ledger::test::write_text(scratch / "node.toml",
                           "lissen = 1\n[listen]\nhttp = \"127.0.0.1\"\n[log]\nlevel = \"inof\"");
  std::string fields;
  for (const ledger::Error& fault : read_whole_config(scratch / "node.toml").faults)
    fields += fault.field + " ";
  EXPECT_EQ(fields, "lissen node_id listen.http log.level ");
}

TEST(NodeConfig, takes_ipv6_addresses_in_brackets) {
  const auto config = parse_config(
      "node_id = 1\n[listen]\npeers = \"[::1]:7400\"\nhttp = \"::1:7401\"\n[http]\n"
      "hosts = [\"::1\", \"[2001:db8::7]\", \"a.example\"]\n[[peers]]\nid = 2\naddress = \"[::1]:7402\"",
      "/");
  ASSERT_TRUE(config) << config.error().detail;
  EXPECT_EQ(config->listen_peers, (HostPort{"::1", 7400}));
  EXPECT_EQ(config->listen_http, (HostPort{"::1", 7401}));
  EXPECT_EQ(config->peers[0].address, (HostPort{"::1", 7402}));
  // As requests name them.
  EXPECT_EQ(config->http_hosts, (std::vector<std::string>{"[::1]", "[2001:db8::7]", "a.example"}));
}

TEST(NodeConfig, reads_peers) {
  const auto config = parse_config("node_id = 1\n[[peers]]\nid = 2\naddress = \"10.0.0.2:7401\"", "/");
  ASSERT_TRUE(config) << config.error().detail;
  ASSERT_EQ(config->peers.size(), 1U);
  EXPECT_EQ(config->peers[0].address.host, "10.0.0.2");
  EXPECT_EQ(config->peers[0].address.port, 7401);
}

}  // namespace
}  // namespace circula::node
