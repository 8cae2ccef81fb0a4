#include "client/text/web_files.h"

#include <cstdlib>

// In the order of their paths; the last one has none.
struct EmbeddedFile {
  const char* path;
  const char* begin;
  const char* end;
};
extern "C" const EmbeddedFile circula_web_files[];

namespace circula::cli {

std::optional<std::string_view> web_file(std::string_view path) {
  for (const EmbeddedFile* file = circula_web_files; file->path != nullptr; ++file) {
    if (file->path == path) return std::string_view(file->begin, file->end);
  }
  return std::nullopt;
}

node::PageFiles pages() {
  if (const char* directory = std::getenv("CIRCULA_PAGES")) return node::pages_in(directory);
  return [](const std::string& path) -> std::optional<std::string> {
    const auto file = web_file("pages/" + path);
    return file ? std::optional<std::string>(*file) : std::nullopt;
  };
}

}  // namespace circula::cli
