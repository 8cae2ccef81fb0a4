// The signature scheme of new keys.
#pragma once

#include "cli/shell/command.h"
#include "ledger/format/key_handle.h"

namespace circula::cli {

inline constexpr Option kSchemeOption = {
    "--scheme", "SCHEME", "Create record keys of this scheme: ed25519 (default), or sm2 from rules 4"};

[[nodiscard]] inline Result<crypto::Scheme> scheme_option(const Arguments& arguments) {
  const std::string name = arguments.text("scheme", "ed25519");
  if (name == "ed25519") return crypto::Scheme::kEd25519;
  if (name == "sm2") return crypto::Scheme::kSm2;
  return error(Code::E_USAGE, UserMessage("--scheme must be ed25519 or sm2, not \"{}\"", name));
}

}  // namespace circula::cli
