// Names of organisations as people paste them.
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"

namespace circula::cli::testing {
namespace {

using PastedNames = node::testing::ApiServer;

TEST_F(PastedNames, match_in_any_case_unless_that_is_ambiguous) {
  const ledger::test::ScratchDirectory scratch;
  const boost::json::object aliases{
      {"shop", chain.oid("provider")}, {"twin", chain.oid("buyer")}, {"Twin", chain.oid("bank")}};
  ASSERT_TRUE(cli::write_text(scratch / "home/aliases.json", boost::json::serialize(aliases)));
  const auto shown = [&](const std::string& name) {
    const CommandRun done =
        run({"show", name, "--json", "--home", scratch / "home", "--url", server->origin()});
    return done.exit == 0 ? std::string(boost::json::parse(done.out).at("id").as_string()) : done.err;
  };
  EXPECT_EQ(shown(" @BUYER "), chain.oid("buyer"));
  EXPECT_EQ(shown("@Shop"), chain.oid("provider"));
  EXPECT_EQ(shown("@Twin"), chain.oid("bank"));
  EXPECT_NE(shown("@TWIN").find("E_NOT_FOUND"), std::string::npos);
}

}  // namespace
}  // namespace circula::cli::testing
