// A consortium in a directory of its own, used as its members use it: each command is a process, each member
// has a home.
#pragma once

#include <gtest/gtest.h>

#include <csignal>
#include <set>
#include <string>
#include <vector>

#include "cli/shell/free_port.h"
#include "tests/e2e/circula_process.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/patience.h"

namespace circula::e2e {

using ledger::test::read_text;
using ledger::test::write_text;

class Consortium : public ::testing::Test {
 protected:
  void bring_up(const std::vector<std::string>& more = {}) {
    std::vector<std::string> words{"up", "--dir", net(), "--voters", "4", "--learners", "1", "--json"};
    words.insert(words.end(), more.begin(), more.end());
    const Ended ended = run(words, variables());
    ASSERT_EQ(ended.exit, 0) << ended.err;
    up_ = true;
  }
  void TearDown() override {
    for (const Invited& node : invited_) {
      ::kill(node.pid, SIGTERM);
      EXPECT_EQ(wait_for(node.pid), 0) << read_text(node.log);
    }
    if (up_) (void)run({"down", "--dir", net()}, variables());
    // A node that a sanitizer has ended is missed by few tests: the others go on, and `up` starts it again.
    std::error_code none;
    for (const auto& node : std::filesystem::directory_iterator(net(), none)) {
      if (!std::filesystem::exists(node.path() / "node.log", none)) continue;
      const std::string log = read_text(node.path() / "node.log");
      for (const char* report : {"Sanitizer: ", "CIRCULA_ABORT_ON_RULE_FAULT: "})
        EXPECT_EQ(log.find(report), std::string::npos) << log;
    }
  }
  [[nodiscard]] std::string net() const { return scratch_ / "net"; }
  [[nodiscard]] std::string file(const std::string& name) const { return scratch_ / name; }
  [[nodiscard]] Variables variables(const std::string& context = {}) const {
    Variables all{{"CIRCULA_HOME", scratch_ / "home"}, {"LC_ALL", "C.UTF-8"}};
    if (!context.empty()) all["CIRCULA_CTX"] = context;
    return all;
  }
  [[nodiscard]] Ended as(const std::string& context, const std::vector<std::string>& words) const {
    return run(words, variables(context));
  }
  // The id of a new asset of the provider's.
  std::string submit_asset(const std::string& title) {
    write_text(file(title), "data of " + title);
    const Ended ended =
        as("provider", {"submit", "asset", "--title", title, "--content", file(title), "--json"});
    EXPECT_EQ(ended.exit, 0) << ended.err;
    return value_at(ended.out, "/id");
  }
  std::string certified_asset(const std::string& title) {
    const std::string asset = submit_asset(title);
    EXPECT_EQ(as("registrar", {"submit", "certify", "notice", asset}).exit, 0);
    const Ended issued = as("registrar", {"submit", "certify", "issue", asset, "--through", "2089-12-31",
                                          "--holders", "@provider=1000000"});
    EXPECT_EQ(issued.exit, 0) << issued.err;
    return asset;
  }
  // A node that is in no genesis: made by its organisation, invited by node 1, and following. It begins with
  // a snapshot, also of a chain as short as these, or with all blocks by the one command that an owner needs.
  enum class Begins { kWithSnapshot, kByOneCommand };
  struct Invited {
    std::string invite;
    std::string url;
    std::string log;
    pid_t pid = 0;
  };
  Invited invite_and_join(const std::string& organisation, Begins begins = Begins::kWithSnapshot) {
    std::set<std::uint16_t> taken;
    const std::string address = "127.0.0.1:" + std::to_string(cli::take_free_ports(1, taken).value());
    const std::string name = "invited-" + std::to_string(invited_.size() + 1);
    const std::string place = file(name);
    Invited node{file(name + ".json"), {}, file(name + ".log")};
    const Ended made = as(organisation, {"node", "init", "--dir", place, "--address", address});
    EXPECT_EQ(made.exit, 0) << made.err;
    const Ended invited = as("exchange-a", {"node", "invite", place + "/member.json", "--config",
                                            net() + "/1/node.toml", "-o", node.invite});
    EXPECT_EQ(invited.exit, 0) << invited.err;
    const std::string config = place + "/node.toml";
    const std::vector<std::string> join{"node", "join", node.invite, "--dir", place};
    const auto was_late = [&] {
      return read_text(node.log).find("Address already in use") != std::string::npos;
    };
    for (int tries = 0; tries < 3; ++tries) {  // another test may take its ports before it does
      std::filesystem::remove(config);
      write_text(node.log, "");
      if (begins == Begins::kByOneCommand) {
        node.pid = start_logged(join, node.log, variables(organisation));
      } else {
        std::vector<std::string> words = join;
        words.push_back("--no-run");
        const Ended joined = as(organisation, words);
        EXPECT_EQ(joined.exit, 0) << joined.err;
        write_text(config, "storage.snapshot_blocks = 1\n" + read_text(config));
        node.pid = start_logged({"node", "run", "--config", config}, node.log);
      }
      EXPECT_TRUE(eventually(
          [&] { return was_late() || read_text(node.log).find("ready http=") != std::string::npos; }));
      if (!was_late()) break;
      EXPECT_NE(wait_for(node.pid), 0);
    }
    const std::string said = read_text(node.log), ready = "ready http=";
    const auto url = said.find(ready) + ready.size();
    node.url = said.substr(url, said.find(' ', url) - url);
    invited_.push_back(node);
    return node;
  }
  // Of any node.
  [[nodiscard]] std::string status(const std::string& url, const std::string& pointer) const {
    return value_at(run({"status", "--url", url, "--json"}, variables()).out, pointer);
  }
  void sign(const std::string& context, const std::string& draft) {
    const Ended ended = as(context, {"sign", draft, "--yes", "--quiet"});
    ASSERT_EQ(ended.exit, 0) << context << ": " << ended.err;
  }

  ledger::test::ScratchDirectory scratch_;
  bool up_ = false;
  std::vector<Invited> invited_;
};

}  // namespace circula::e2e
