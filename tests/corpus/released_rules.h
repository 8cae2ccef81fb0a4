// The rules versions that a release has frozen, and the files that pin them.
#pragma once

#include <cstdint>
#include <string>

#include "tests/paths.h"

namespace circula::corpus {

inline constexpr std::uint32_t kReleasedVersions[] = {1, 2, 3, 4, 5};

// Chains that the release executed, as a proto::Corpus.
[[nodiscard]] inline std::string corpus_file(std::uint32_t rules) {
  return paths::source("tests/corpus/rules-" + std::to_string(rules) + ".pb");
}

// The release's .proto files, as `protoc --descriptor_set_out` writes them.
[[nodiscard]] inline std::string descriptor_file(std::uint32_t rules) {
  return paths::source("tests/corpus/rules-" + std::to_string(rules) + ".desc");
}

}  // namespace circula::corpus
