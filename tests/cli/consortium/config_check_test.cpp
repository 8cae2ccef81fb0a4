// `config check` and `node run` find the same faults, all at once.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <filesystem>

#include "node/chain/config.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

using ledger::test::read_text;
using ledger::test::write_text;

class ConfigCheck : public ::testing::Test {
 protected:
  // The home of a founder, with everything that its node needs.
  void found(const std::string& home, unsigned number) {
    const std::string address = "127.0.0.1:700" + std::to_string(number), draft = at(home + ".draft.json");
    const std::string genesis = at(home + "/genesis.json");
    for (const std::vector<std::string>& words :
         std::vector<std::vector<std::string>>{{"org", "init", "--name", home, "--oid", test_oid(number),
                                                "--kind", "exchange", "--address", address},
                                               {"genesis", "assemble", at(home + "/member.json"), "--voters",
                                                home, "--origin", "x/y", "--switches", "none", "-o", draft},
                                               {"sign", draft, "-y", "-q"},
                                               {"genesis", "finish", draft, "-o", genesis}}) {
      const CommandRun done = in(home, words);
      ASSERT_EQ(done.exit, 0) << done.err;
    }
  }
  CommandRun in(const std::string& home, std::vector<std::string> words) {
    words.insert(words.end(), {"--home", at(home)});
    return run(words);
  }
  [[nodiscard]] std::string at(const std::string& name) const { return scratch_ / name; }
  [[nodiscard]] std::string config() const { return at("a/node/node.toml"); }
  void replace(const std::string& from, const std::string& to) {
    std::string text = read_text(config());
    const auto found = text.find(from);
    ASSERT_NE(found, std::string::npos) << from << " in " << text;
    write_text(config(), text.replace(found, from.size(), to));
  }
  // "field: detail" of each.
  std::string faults(int exit) {
    const CommandRun checked = run({"config", "check", config(), "--json"});
    EXPECT_EQ(checked.exit, exit) << checked.out << checked.err;
    std::string text;
    const boost::json::value answer = boost::json::parse(checked.out);
    for (const auto& fault : answer.at("faults").as_array())
      text += std::string(fault.at("field").as_string()) + ": " +
              std::string(fault.at("detail").as_string()) + "\n";
    return text;
  }

  ledger::test::ScratchDirectory scratch_;
};

// The longest key stood in one word with its type: "storage.snapshot_blocksinteger".
TEST_F(ConfigCheck, has_a_gap_between_every_key_and_its_type) {
  ASSERT_NO_FATAL_FAILURE(found("a", 1));
  const CommandRun checked = run({"config", "check", config()});
  ASSERT_EQ(checked.exit, 0) << checked.out << checked.err;
  for (const node::ConfigKey& key : node::config_keys())
    EXPECT_NE(checked.out.find("\n  " + std::string(key.name) + "  "), std::string::npos) << key.name;
}

TEST_F(ConfigCheck, names_everything_that_is_missing) {
  write_text(at("node.toml"),
             "node_id = 1\ngenesis = \"none.json\"\nkeys_dir = \"nokeys\"\n[listen]\npeers = "
             "\"127.0.0.1:29840\"\nhttp = \"127.0.0.1:29840\"\noperator = \"127.0.0.1:29842\"");
  const CommandRun checked = run({"config", "check", at("node.toml"), "--json"});
  EXPECT_EQ(checked.exit, 9);
  for (const char* fault : {"none.json", "lacks node.pem, cosign.pem, log.pem, transport.pem",
                            "port 29840 is used by both listen.peers and listen.http"}) {
    EXPECT_NE(checked.out.find(fault), std::string::npos) << fault << " in\n" << checked.out;
  }
  EXPECT_EQ(checked.out.find("is valid"), std::string::npos);
}

TEST_F(ConfigCheck, knows_whose_the_keys_are) {
  ASSERT_NO_FATAL_FAILURE(found("a", 1));
  ASSERT_NO_FATAL_FAILURE(found("b", 2));
  EXPECT_EQ(faults(0), "");
  std::filesystem::copy_file(at("b/genesis.json"), at("a/node/genesis.json"),
                             std::filesystem::copy_options::overwrite_existing);
  EXPECT_NE(faults(9).find("the genesis to another chain"), std::string::npos);
  std::filesystem::permissions(at("a/node/keys/log.pem"), std::filesystem::perms::all);
  EXPECT_NE(faults(9).find("log.pem"), std::string::npos) << "others can read it";
  replace("node_id = 1", "node_id = 7");
  EXPECT_NE(faults(9).find("node 7 is not in the genesis"), std::string::npos);
}

// A typo, and a voter began with an empty disk: it never counted again under its id.
TEST_F(ConfigCheck, knows_whose_node_and_whose_data_are_meant) {
  ASSERT_NO_FATAL_FAILURE(found("a", 1));
  replace("node_id = 1", "node_id = 2");
  EXPECT_NE(faults(9).find("belong to node 1, not node 2"), std::string::npos);
  replace("node_id = 2", "node_id = 1");
  std::filesystem::create_directories(at("a/node/data/chain"));
  EXPECT_EQ(faults(0), "");
  replace("data_dir = \"data\"", "data_dir = \"date\"");
  EXPECT_NE(faults(9).find("contains node data; use that directory"), std::string::npos);
}

TEST_F(ConfigCheck, says_what_may_stand_there) {
  ASSERT_NO_FATAL_FAILURE(found("a", 1));
  write_text(config(), read_text(config()) + "[log]\nlevel = \"verbose\"\n[strage]\nreserve_bytes = 1\n");
  const std::string found = faults(9);
  EXPECT_NE(found.find("invalid value \"verbose\"; expected one of info, debug, warn, error"),
            std::string::npos)
      << found;
  EXPECT_NE(found.find("did you mean \"[storage]\"?"), std::string::npos) << found;
}

TEST_F(ConfigCheck, looks_at_addresses_and_certificates) {
  ASSERT_NO_FATAL_FAILURE(found("a", 1));
  replace("http = \"127.0.0.1", "http = \"0.0.0.0");
  EXPECT_NE(faults(9).find("requires a TLS certificate"), std::string::npos);
  write_text(config(), read_text(config()) + "[http]\ncertificate = \"c.pem\"\nprivate_key = \"k.pem\"\n");
  EXPECT_NE(faults(9).find("c.pem cannot be read as certificates"), std::string::npos);
  replace("peers = \"127.0.0.1", "peers = \"192.0.2.1");
  EXPECT_NE(faults(9).find("cannot listen on 192.0.2.1:7001"), std::string::npos);
}

// As 0.1 made them: what runs the node can sign for people.
TEST_F(ConfigCheck, says_which_keys_to_keep_apart) {
  ASSERT_NO_FATAL_FAILURE(found("a", 1));
  EXPECT_EQ(run({"config", "check", config()}).out.find("can also sign records"), std::string::npos);
  for (const char* key : {"node", "cosign", "log", "transport"})
    std::filesystem::rename(at("a/node/keys/") + key + ".pem", at("a/keys/") + key + ".pem");
  replace("keys_dir = \"keys\"", "keys_dir = \"../keys\"");
  const CommandRun checked = run({"config", "check", config()});
  EXPECT_EQ(checked.exit, 0) << checked.out;
  EXPECT_NE(checked.out.find("can also sign records"), std::string::npos) << checked.out;
}

}  // namespace
}  // namespace circula::cli::testing
