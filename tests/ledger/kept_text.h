#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <string>

#include "tests/ledger/scratch_directory.h"

namespace circula::ledger::test {

// Expects a checked-in file to contain `text`. With CIRCULA_RENEW=1, writes the file first.
inline void expect_kept_text(const std::string& path, const std::string& text) {
  if (std::getenv("CIRCULA_RENEW") != nullptr) std::ofstream(path) << text;
  EXPECT_EQ(read_text(path), text) << path << " is outdated: run this test with CIRCULA_RENEW=1";
}

}  // namespace circula::ledger::test
