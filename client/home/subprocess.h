// Runs another program, without a shell, and collects its output.
//
// The program inherits the environment and the process group, so it can prompt on /dev/tty and Ctrl-C stops it.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "crypto/bytes.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

// Searches PATH. Skips relative entries, because the working directory may contain untrusted files.
[[nodiscard]] std::optional<std::string> find_executable(const std::string& name);

inline constexpr std::size_t kSubprocessOutputBytesMax = 4096;  // enough for a certificate

struct SubprocessResult {
  std::optional<int> exit_status;  // 128 + N after signal N; empty after a timeout
  // The last kSubprocessOutputBytesMax bytes of each stream.
  std::string output;
  std::string diagnostics;
};

// Replaces the inherited variable of that name. An empty value unsets it.
struct SubprocessVariable {
  std::string name;
  std::string value;
};

// `words` starts with the executable's path. After `timeout`, sends SIGTERM and then SIGKILL.
// E_FILE if the program cannot be started.
[[nodiscard]] ledger::Result<SubprocessResult> run_subprocess(std::vector<std::string> words,
                                                              const SubprocessVariable& variable,
                                                              crypto::ByteView input,
                                                              std::chrono::seconds timeout);

}  // namespace circula::cli
