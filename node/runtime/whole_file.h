// Small files that people and commands have written for a node: a configuration, a genesis, an invite.
//
// Any thread.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "crypto/user_message.h"

namespace circula::node {

// Far above any genesis file, and small enough to reject a wrong path quickly.
inline constexpr std::size_t kWholeFileBytesMax = std::size_t{64} << 20;

// The bytes of the file, or nothing when it cannot be opened or exceeds the limit.
[[nodiscard]] std::optional<std::string> read_whole(const std::filesystem::path& path);
// The error message for a file that read_whole() refused.
[[nodiscard]] UserMessage unreadable_file(const std::filesystem::path& path);

}  // namespace circula::node
