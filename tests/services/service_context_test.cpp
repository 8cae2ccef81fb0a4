#include "services/common/service_context.h"

#include <gtest/gtest.h>

#include <thread>

#include "client/files/local_file.h"
#include "client/nodes/node_client.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::service {
namespace {

TEST(ServiceContext, a_policy_that_one_thread_renews_holds_for_all_until_the_file_changes) {
  const ledger::test::ScratchDirectory scratch;
  const std::string path = scratch / "policy.txt";
  ASSERT_TRUE(write_text(path, "founders"));
  ServiceContext context({{}, "http://127.0.0.1:1", path, std::string(), {}});
  const NodeClient model = NodeClient::make(context).value();
  const NodeClient first = model.for_service({}), second = model.for_service({});

  std::thread([&] { EXPECT_TRUE(first.context().override_policy("successors")); }).join();
  EXPECT_EQ(second.context().policy_text().value(), "successors");

  ASSERT_TRUE(write_text(path, "edited"));
  EXPECT_EQ(second.context().policy_text().value(), "edited");
}

}  // namespace
}  // namespace circula::cli::service
