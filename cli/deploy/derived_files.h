// Brings the derived files of a deployment's directory up to date, and describes the differences.
#pragma once

#include <boost/json/array.hpp>
#include <map>
#include <string>

#include "client/result.h"

namespace circula::cli::deploy {

struct DerivedFile {
  enum class Kind : std::uint8_t { kText, kScript, kSecret };  // a secret is never shown

  std::string text;
  Kind kind = Kind::kText;
};
// By path, such as "hosts/a/install".
using DerivedFiles = std::map<std::string, DerivedFile>;

struct FileChange {
  std::string path;
  std::string change;      // "added", "changed" or "removed"
  std::string lines = {};  // of a changed text, each after "-" or "+"
};

// Touches only the files that differ, and removes the others from hosts/, institutions/ and staff/. It keeps each
// host's `program` and restored data.
[[nodiscard]] Result<std::vector<FileChange>> update_files(const std::string& directory,
                                                           const DerivedFiles& files);

// Copies the running tarball to `directory`, unless it is there. Returns whether it was copied.
[[nodiscard]] Result<bool> update_program(const std::string& directory);

}  // namespace circula::cli::deploy
