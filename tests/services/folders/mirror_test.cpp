#include "services/folders/mirror.h"

#include <random>

#include "crypto/hash.h"
#include "tests/services/folders/folder_fixture.h"

namespace circula::cli::folders {
namespace {

class Mirrors : public FolderTest {
 protected:
  // Omitting a staged file interrupts the update while files move.
  Result<void> update(const Files& files, std::size_t staged_max = SIZE_MAX) const {
    FileList list;
    for (const auto& [path, content] : files) list.push_back({path, crypto::sha256(content)});
    Mirror mirror(scratch / "copy");
    CIRCULA_TRY([[maybe_unused]] const auto lock, mirror.lock());
    CIRCULA_TRY(const auto planned, mirror.plan(list));
    for (const Entry& file : std::span(planned.written).first(std::min(staged_max, planned.written.size())))
      ledger::test::write_text(mirror.staged(file.sha256), files.at(file.path));
    return mirror.apply(planned, "statement", format_sums(list));
  }
  [[nodiscard]] Files copy() const {
    Files files = ledger::test::contents_of(scratch / "copy");
    std::erase_if(files, [](const auto& file) { return file.first.starts_with(".circula/"); });
    return files;
  }
};

TEST_F(Mirrors, reach_any_revision_from_any_interrupted_one) {
  std::mt19937 random(1);
  const auto random_files = [&] {
    Files files{{"always", "x"}};
    for (std::string path : {"a", "b", "c"}) {
      for (unsigned depth = random() % 3; depth > 0; --depth) path += random() % 2 == 0 ? "/p" : "/q";
      if (random() % 4 != 0) files[path] = std::to_string(random() % 3);
    }
    return files;
  };
  write("copy", {{"notes.txt", "mine"}});
  int interrupted = 0;
  for (int round = 0; round < 30; ++round) {
    for (unsigned n = random() % 3; n > 0; --n) interrupted += update(random_files(), random() % 2) ? 0 : 1;
    Files wanted = random_files();
    ASSERT_TRUE(update(wanted)) << round;
    wanted["notes.txt"] = "mine";
    ASSERT_EQ(copy(), wanted) << round;
  }
  EXPECT_GT(interrupted, 5);
}

TEST_F(Mirrors, never_destroy_what_the_user_has_written) {
  const Files first{{"changed", "1"}, {"deleted", "1"}, {"same", "1"}, {"was_directory/a", "1"}};
  const Files second{{"added", "2"}, {"changed", "2"}, {"new/a", "2"}, {"same", "1"}, {"was_directory", "2"}};
  for (const char* path :
       {"added", "changed", "deleted", "new", "same", "was_directory/b", "was_directory/.hidden"}) {
    std::filesystem::remove_all(scratch / "copy");
    ASSERT_TRUE(update(first));
    write("copy", {{path, "mine"}});
    const Files before = copy();
    EXPECT_THAT(update(second).error().detail.text(),
                ::testing::HasSubstr(std::string("copy/") + path + "\""));
    EXPECT_EQ(copy(), before);
  }
}

TEST_F(Mirrors, follow_no_link) {
  ASSERT_TRUE(update({{"a", "1"}}));
  write("outside", {{"b", "1"}});
  std::filesystem::create_directory_symlink(scratch / "outside", scratch / "copy/link");
  EXPECT_FALSE(update({{"link/b", "2"}}));
  EXPECT_FALSE(update({{"link", "2"}}));
  EXPECT_EQ(ledger::test::contents_of(scratch / "outside"), (Files{{"b", "1"}}));
}

}  // namespace
}  // namespace circula::cli::folders
