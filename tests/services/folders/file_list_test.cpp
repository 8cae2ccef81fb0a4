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

TEST(FolderLists, keep_earlier_names_and_skip_only_litter) {
  const boost::json::value vectors = read_json(paths::source("tests/vectors/folder_paths.json")).value();
  for (const boost::json::value& list : vectors.at("only_earlier").as_array()) {
    const FileList files{{list.at(0).as_string().c_str()}};
    EXPECT_TRUE(check_paths(files) && !check_new_paths(files)) << list;
  }
  for (const std::string kind : {"litter", "not_litter"}) {
    for (const boost::json::value& name : vectors.at(kind).as_array())
      EXPECT_EQ(is_litter(name.as_string()), kind == "litter") << name;
  }
}

TEST(FolderLists, have_at_most_200000_files) {
  std::string sums;
  for (std::size_t n = 0; n < 200'000; ++n) sums += fmt::format("{}  {:06}\n", kSomeDigest, n);
  EXPECT_TRUE(parse_sums(sums));
  EXPECT_EQ(parse_sums(sums + kSomeDigest + "  z\n").error().code, Code::E_LIMIT);
}

TEST(FolderLists, have_at_most_40_mib) {
  FileList files;
  for (std::size_t n = 0; n < 40 * 4096; ++n)
    files.push_back({fmt::format("{:0189}", n)});  // lines of 256 bytes
  EXPECT_TRUE(check_paths(files));
  files.back().path += "0";
  EXPECT_EQ(check_paths(files).error().code, Code::E_LIMIT);
}

}  // namespace
}  // namespace circula::cli::folders
