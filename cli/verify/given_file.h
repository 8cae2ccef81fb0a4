// The file that somebody gives to `verify`: what it is shows in its size and its first characters. Most wrong
// files are good ones of another kind, and none is read whole to learn that.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/values/outcome.h"

namespace circula::cli {

enum class ProofKind : std::uint8_t {
  kReceipt,
  kBundle,
  kEvidence,
  kVoters,
  kLogProof,
  kCheckpoint,
  kDocument
};

struct GivenFile {
  ProofKind kind{};
  std::string text;
};

// E_PROOF for a file that proves nothing, and for one that is larger than any of its kind: it says what the
// file is, and which command takes it. Pipes are read as files are.
[[nodiscard]] ledger::Result<GivenFile> read_given_file(const std::string& path);

}  // namespace circula::cli
