#include "node/runtime/whole_file.h"

#include <cerrno>
#include <fstream>
#include <system_error>

namespace circula::node {

std::optional<std::string> read_whole(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  if (!in) return std::nullopt;
  std::string text;
  char part[4096];
  while (in.read(part, sizeof part) || in.gcount() > 0) {
    text.append(part, static_cast<std::size_t>(in.gcount()));
    if (text.size() > kWholeFileBytesMax) return std::nullopt;
  }
  return text;
}

UserMessage unreadable_file(const std::filesystem::path& path) {
  if (!std::ifstream(path).is_open())
    return UserMessage("cannot read {}: {}", path.string(), std::generic_category().message(errno));
  return UserMessage("cannot read {} (larger than {} MiB)", path.string(), kWholeFileBytesMax >> 20);
}

}  // namespace circula::node
