// What `find` shows of what a node finds.
#include <gtest/gtest.h>

#include <fstream>

#include "tests/cli/command_run.h"
#include "tests/ledger/asset_records.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"

namespace circula::cli::testing {
namespace {

class Find : public node::testing::ApiServer {
 protected:
  CommandRun ask(std::vector<std::string> words) {
    words.insert(words.begin(), "find");
    words.insert(words.end(), {"--home", scratch_ / "home", "--url", server->origin()});
    return run(words);
  }
  void title(const std::string& of) {
    (void)ledger::testing::certified(chain, "provider", ledger::testing::asset_body(of));
    backend.finalise();
  }

  ledger::test::ScratchDirectory scratch_;
};

TEST_F(Find, a_title_is_shown_with_its_certificate_and_whose_it_is) {
  title("River weather 2023");
  title("Harbour \"traffic\"");
  const CommandRun weather = ask({"weather", "RIVER"});
  EXPECT_EQ(weather.exit, 0) << weather.err;
  EXPECT_TRUE(weather.out.starts_with("\"River weather 2023\"  as-")) << weather.out;
  EXPECT_NE(weather.out.find("\n    certified  certificate "), std::string::npos) << weather.out;
  EXPECT_TRUE(weather.out.ends_with("  \"provider\"\n")) << weather.out;
  EXPECT_TRUE(ask({"traffic"}).out.starts_with("\"Harbour \\\"traffic\\\"\"  as-")) << ask({"traffic"}).out;
  EXPECT_EQ(ask({"buyer"}).out, "\"buyer\"  " + chain.oid("buyer") + "\n");
}

TEST_F(Find, a_file_leads_to_the_titles_to_its_data) {
  const std::string file = scratch_ / "data.csv";
  // asset_body() takes the digest of the title for that of the data.
  std::ofstream(file) << "River weather 2023";
  title("River weather 2023");
  EXPECT_TRUE(ask({"--file", file}).out.starts_with("\"River weather 2023\"  as-"))
      << ask({"--file", file}).err;
  std::ofstream(file) << "altered";
  EXPECT_TRUE(ask({"--file", file}).out.starts_with("No title matches this file"))
      << ask({"--file", file}).out << ask({"--file", file}).err;
  EXPECT_EQ(ask({}).exit, 2);
}

TEST_F(Find, it_says_when_there_is_more_and_when_there_is_nothing) {
  for (const char* of : {"data a", "data bb", "data ccc"}) title(of);
  EXPECT_TRUE(ask({"data", "--limit", "2"})
                  .out.ends_with("More results are available: add a word, or use `--limit 20`.\n"));
  EXPECT_EQ(ask({"data"}).out.find("More results"), std::string::npos);
  EXPECT_TRUE(ask({"zebra"}).out.starts_with("No public name matches all the words"));
}

}  // namespace
}  // namespace circula::cli::testing
