// Nodes that verify signatures in batches, beside nodes that verify each by itself.
#include "tests/e2e/consortium.h"

namespace circula::e2e {
namespace {

class Batches : public Consortium {};

// Three of four voters must cosign, so both kinds are always among them. The bench looks up each record that
// was acknowledged on every node, and compares their roots.
TEST_F(Batches, nodes_with_and_without_them_make_one_ledger) {
  bring_up();
  ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
  for (const char* node : {"/1", "/2", "/5"}) {
    const std::string config = net() + node + "/node.toml";
    write_text(config, "signatures = \"single\"\n" + read_text(config));
  }
  bring_up();
  const Ended loaded =
      run({"bench", "--dir", net(), "--clients", "8", "--seconds", "2", "--json"}, variables());
  EXPECT_EQ(loaded.exit, 0) << loaded.err << loaded.out;
  EXPECT_FALSE(certified_asset("Bus GPS").empty());
}

}  // namespace
}  // namespace circula::e2e
