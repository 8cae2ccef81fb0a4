// Passes a fuzzer's input to code that opens a path.
#pragma once

#include <sys/mman.h>
#include <unistd.h>

#include <cstdlib>
#include <string>
#include <string_view>

// Each call replaces the content of the same file.
inline std::string memory_file(std::string_view content) {
  static const int file = memfd_create("input", 0);
  if (file < 0 || ftruncate(file, 0) != 0) std::abort();
  if (pwrite(file, content.data(), content.size(), 0) != static_cast<ssize_t>(content.size())) std::abort();
  return "/proc/self/fd/" + std::to_string(file);
}
