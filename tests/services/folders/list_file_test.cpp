#include "services/folders/list_file.h"

#include <fcntl.h>
#include <random>

#include "tests/services/folders/folder_fixture.h"

namespace circula::cli::folders {
namespace {

using ListFiles = FolderTest;

// Names are drawn from the characters around the slash, and some are long.
TEST_F(ListFiles, find_what_a_scan_finds) {
  std::mt19937 random(1);
  const auto some_path = [&] {
    std::string path;
    for (auto length = 1 + random() % 5; length > 0; --length) path += ".//0 a"[random() % 6];
    return "d" + path + (random() % 20 == 0 ? std::string(990, 'x') : "x");
  };
  for (const int count : {1, 2, 300}) {
    std::set<std::string> paths;
    while (std::ssize(paths) < count) paths.insert(some_path());
    FileList files;
    for (const std::string& path : paths) files.push_back({path, crypto::sha256(path), path.size(), 7});
    const std::string text = format_list(files);
    ledger::test::write_text(scratch / "list", text);
    const ListFile list({ledger::system_disk(), ledger::system_disk().open(scratch / "list", O_RDONLY)},
                        text.size());

    for (const std::string& path : paths)
      EXPECT_EQ(list.find(path).value().value().sha256, crypto::sha256(path));
    for (int probe = 0; probe < 300; ++probe) {
      const std::string path = probe == 0 ? "z" : some_path(),
                        directory = path.substr(0, path.rfind('/') + 1);
      EXPECT_EQ(list.find(path).value().has_value(), paths.contains(path)) << path;
      std::set<std::string> names;
      for (const std::string& one : paths) {
        const std::size_t slash = one.find('/', directory.size());
        if (one.starts_with(directory))
          names.insert(
              one.substr(0, slash == std::string::npos ? slash : slash + 1).substr(directory.size()));
      }
      EXPECT_THAT(list.names_in(directory).value(), ::testing::UnorderedElementsAreArray(names)) << directory;
    }
  }
}

TEST_F(ListFiles, are_checked_again_after_a_write) {
  const Statement statement = publish({{"a", "1"}, {"b", "2"}});
  const std::string path = std::filesystem::path(store.statement_path(id, 1)).replace_extension(".files");
  const std::string text = ledger::test::read_text(path);
  for (const bool is_intact : {true, false}) {
    std::filesystem::remove(path);
    ledger::test::write_text(path, is_intact ? text : text.substr(text.find('\n') + 1));
    EXPECT_EQ(store.open_list(statement).has_value(), is_intact);
  }
}

}  // namespace
}  // namespace circula::cli::folders
