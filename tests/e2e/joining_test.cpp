// A node that is not in genesis: invited, following, then in the place of a voter whose organisation it is
// of.
#include "cli/consortium/cluster.h"
#include "tests/e2e/consortium.h"
#include "tests/patience.h"

namespace circula::e2e {
namespace {

class Joining : public Consortium {
 protected:
  bool guest_is(const std::string& role) {
    return eventually([&] { return status(guest_.url, "/role") == role; });
  }

  static bool told(const std::string& place, const std::string& event) {
    return read_text(place + "/node.log").find(event) != std::string::npos;
  }
  std::uint64_t final_size(std::size_t node) {
    const std::string url = cli::read_cluster(net()).value().nodes.at(node - 1).url();
    return std::stoull("0" + status(url, "/checkpoint/size"));
  }

  // Stops voter 4, loads the others and starts it again. False when it had all blocks before it looked for a
  // snapshot: then none is newer, and it goes on by them.
  bool skips_ahead(const std::string& place) {
    EXPECT_EQ(::kill(std::stoi(read_text(place + "/node.pid")), SIGKILL), 0);
    write_text(place + "/node.log", "");
    // It must lack more entries than there are subjects. So these records make none, in many small blocks.
    const std::uint64_t enough = final_size(1) + 2'000;
    while (final_size(1) < enough && !HasFailure()) {
      const Ended loaded =
          run({"bench", "--dir", net(), "--record", "org", "--clients", "8", "--seconds", "4"}, variables());
      EXPECT_EQ(loaded.exit, 0) << loaded.err << loaded.out;
    }
    up_again_ = start({"up", "--dir", net(), "--json"}, variables());
    const auto has_past = [&] {
      return std::filesystem::exists(place + "/past/VERSION") || told(place, "history_complete");
    };
    EXPECT_TRUE(eventually([&] { return has_past() || final_size(4) >= enough; }));
    if (has_past()) return true;
    (void)wait_for(up_again_);
    return false;
  }

  Invited guest_;
  pid_t up_again_ = 0;
};

TEST_F(Joining, an_invited_node_follows_and_takes_the_place_of_a_voter) {
  bring_up();
  const std::string before = submit_asset("before");
  guest_ = invite_and_join("exchange-d");
  const std::string& invite = guest_.invite;
  ASSERT_TRUE(guest_is("guest")) << read_text(guest_.log);
  ASSERT_TRUE(eventually([&] { return status(guest_.url, "/ready") == "true"; }));
  EXPECT_NE(read_text(guest_.log).find("history_complete"), std::string::npos);
  const Ended told = run({"history", before, "--url", guest_.url}, variables("provider"));
  EXPECT_NE(told.out.find("registered"), std::string::npos) << told.out << told.err;

  const Ended planned = as("exchange-d", {"voter", "replace", "4", invite, "--dry-run"});
  EXPECT_EQ(planned.exit, 0) << planned.err;
  EXPECT_NE(planned.out.find("at once"), std::string::npos) << planned.out;
  const std::string draft = file("replace.json");
  const Ended drafted = as("exchange-d", {"voter", "replace", "4", invite, "-o", draft, "--json"});
  ASSERT_EQ(drafted.exit, 0) << drafted.err;
  ASSERT_FALSE(value_at(drafted.out, "/plan/officers_of/1").starts_with("nothing at")) << drafted.out;
  sign("exchange-d", draft);
  const Ended last = as("exchange-a", {"sign", draft, "--yes", "--submit", "--json"});
  ASSERT_EQ(last.exit, 0) << last.err << last.out;
  EXPECT_EQ(value_at(last.out, "/status"), "final");

  ASSERT_TRUE(guest_is("follower") || status(guest_.url, "/role") == "leader") << status(guest_.url, "/role");
  (void)submit_asset("after");
  const auto is_record = [](const auto& entry) {
    return entry.path().filename().string().starts_with("node.started-");
  };
  EXPECT_TRUE(std::ranges::any_of(std::filesystem::directory_iterator(file("invited-1/keys")), is_record));
  const Ended listed = run({"voter", "list"}, variables());
  EXPECT_NE(listed.out.find("  6  voter"), std::string::npos) << listed.out << listed.err;
  EXPECT_EQ(listed.out.find("  4  voter"), std::string::npos) << listed.out;
}

// By all blocks it would be of no use until it has executed them.
TEST_F(Joining, a_voter_that_was_away_for_long_goes_on_from_a_snapshot) {
  bring_up();
  const std::string place = net() + "/4";
  const std::string config = place + "/node.toml";
  write_text(config, "storage.snapshot_blocks = 1\n" + read_text(config));  // 100 entries are many
  ASSERT_TRUE(succeeds_once([&] { return skips_ahead(place); })) << read_text(place + "/node.log");
  // Killed while it executes what came before, with a disk that garbles what was written of that.
  ASSERT_EQ(::kill(std::stoi(read_text(place + "/node.pid")), SIGKILL), 0);
  std::error_code done;  // it may have been too fast
  for (const auto& entry : std::filesystem::directory_iterator(place + "/past", done))
    write_text(entry.path(), "garbled");
  (void)wait_for(up_again_);
  ASSERT_EQ(run({"up", "--dir", net(), "--json"}, variables()).exit, 0) << read_text(place + "/node.log");
  EXPECT_TRUE(eventually([&] { return told(place, "history_complete"); })) << read_text(place + "/node.log");
  // With one more away every voter is needed.
  ASSERT_EQ(::kill(std::stoi(read_text(net() + "/3/node.pid")), SIGKILL), 0);
  (void)submit_asset("with its vote");
  ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
  up_ = false;
  const Ended audited = run({"audit", "--dir", place, "--json"}, variables());
  EXPECT_EQ(audited.exit, 0) << audited.err;
  EXPECT_EQ(value_at(audited.out, "/findings"), "0") << audited.out;
}

}  // namespace
}  // namespace circula::e2e
