#include "client/files/local_file.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>
#include <thread>

#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

// The second `draft transfer` replaced the first one, with the signatures that it had collected.
TEST(LocalFile, a_draft_with_signatures_is_not_replaced_by_default) {
  const ledger::test::ScratchDirectory scratch;
  const std::string usual = scratch / "transfer.draft.json";
  EXPECT_EQ(place_for_draft("", usual).value(), usual);
  ledger::test::write_text(usual, R"({"signatures": []})");
  EXPECT_EQ(place_for_draft("", usual).value(), usual);
  ledger::test::write_text(usual, R"({"signatures": [{"key": "00"}]})");
  EXPECT_FALSE(place_for_draft("", usual));
  EXPECT_EQ(place_for_draft("other.json", usual).value(), "other.json");
}

// `circula verify <(curl …)` read nothing, and accused the node.
TEST(LocalFile, a_pipe_is_read_to_its_end) {
  const ledger::test::ScratchDirectory scratch;
  const std::string pipe = scratch / "pipe";
  ASSERT_EQ(mkfifo(pipe.c_str(), 0600), 0);
  const std::string sent(100'000, 'x');
  std::thread writer([&] { EXPECT_TRUE(cli::write_text(pipe, sent)); });
  EXPECT_EQ(cli::read_text(pipe).value(), sent);
  writer.join();
  EXPECT_TRUE(std::filesystem::is_fifo(pipe)) << "it was replaced by a file";
}

// `-o /dev/null` as root replaced the device by a file.
TEST(LocalFile, a_device_is_written_to) {
  const ledger::test::ScratchDirectory scratch;
  const std::string link = scratch / "null";
  std::filesystem::create_symlink("/dev/null", link);
  EXPECT_TRUE(cli::write_text(link, "gone"));
  EXPECT_TRUE(std::filesystem::is_symlink(link));
  EXPECT_EQ(cli::read_text(link).value(), "");
}

// A draft that several people sign could be read by the first of them alone afterwards.
TEST(LocalFile, a_file_that_is_replaced_keeps_its_place_and_permissions) {
  const ledger::test::ScratchDirectory scratch;
  const std::string file = scratch / "shared.json", link = scratch / "link.json";
  ledger::test::write_text(file, "old");
  const auto all = std::filesystem::perms(0664);
  std::filesystem::permissions(file, all);
  std::filesystem::create_symlink("shared.json", link);
  EXPECT_TRUE(cli::write_text(link, "new"));
  EXPECT_TRUE(std::filesystem::is_symlink(link));
  EXPECT_EQ(ledger::test::read_text(file), "new");
  EXPECT_EQ(std::filesystem::status(file).permissions(), all);
}

// Two people were asked about one draft at the same time: the signature of the first was lost.
TEST(LocalFile, a_change_since_it_was_read_is_seen) {
  const ledger::test::ScratchDirectory scratch;
  const std::string draft = scratch / "draft.json";
  ledger::test::write_text(draft, "unsigned");
  EXPECT_TRUE(check_unchanged(draft, "unsigned"));
  ledger::test::write_text(draft, "signed by one");
  EXPECT_EQ(check_unchanged(draft, "unsigned").error().code, ledger::Code::E_DRAFT);
}

TEST(LocalFile, only_the_size_of_a_file_is_one) {
  const ledger::test::ScratchDirectory scratch;
  ledger::test::write_text(scratch / "data", "12345");
  EXPECT_EQ(file_bytes(scratch / "data").value(), 5U);
  EXPECT_EQ(file_bytes(scratch.path()).error().code, ledger::Code::E_FILE);
}

TEST(LocalFile, what_is_written_once_is_not_replaced) {
  const ledger::test::ScratchDirectory scratch;
  const std::string policy = scratch / "policy.txt";
  EXPECT_TRUE(write_text_once(policy, "ours"));
  EXPECT_TRUE(write_text_once(policy, "ours"));
  EXPECT_FALSE(write_text_once(policy, "another chain's"));
  EXPECT_EQ(ledger::test::read_text(policy), "ours");
}

}  // namespace
}  // namespace circula::cli::testing
