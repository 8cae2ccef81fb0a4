#include "services/folders/file_list.h"

#include <fmt/core.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "tests/paths.h"

namespace circula::cli::folders {
namespace {

const std::string kSomeDigest(64, 'a');

// The SDK reads the same vectors.
TEST(FolderLists, accept_only_paths_that_every_system_can_store) {
  const boost::json::value vectors = read_json(paths::source("tests/vectors/folder_paths.json")).value();
  for (const char* kind : {"good", "bad"}) {
    for (const boost::json::value& list : vectors.at(kind).as_array()) {
      std::string sums;
      for (const boost::json::value& path : list.as_array())
        sums += kSomeDigest + "  " + std::string(path.as_string()) + "\n";
      const auto files = parse_sums(sums);
      EXPECT_EQ(files ? format_sums(*files) : "", kind == std::string("good") ? sums : "") << list;
    }
  }
}

TEST(FolderLists, have_one_spelling) {
  const std::string a = kSomeDigest + "  a\n", b = kSomeDigest + "  b\n";
  EXPECT_TRUE(parse_sums(a + b));
  for (const std::string& text :
       {std::string(), b + a, a + a, a + "\n", a.substr(0, a.size() - 1), a.substr(1), kSomeDigest + " *a\n",
        kSomeDigest + "  a\r\n", std::string(64, 'A') + "  a\n", kSomeDigest + "\n"})
    EXPECT_FALSE(parse_sums(text)) << text;
}

TEST(FolderLists, have_at_most_10000_files) {
  std::string sums;
  for (std::size_t n = 0; n < kFilesMax; ++n) sums += fmt::format("{}  {:05}\n", kSomeDigest, n);
  EXPECT_TRUE(parse_sums(sums));
  EXPECT_EQ(parse_sums(sums + kSomeDigest + "  z\n").error().code, Code::E_LIMIT);
}

}  // namespace
}  // namespace circula::cli::folders
