// Range headers: a selected range lies within the file.
#include <cstdlib>

#include "node/http/header_fields.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  for (const std::uint64_t file_bytes :
       {std::uint64_t{0}, std::uint64_t{1}, std::uint64_t{1000}, UINT64_MAX}) {
    const auto range = circula::node::selected_range({reinterpret_cast<const char*>(data), size}, file_bytes);
    if (range && (range->begin > range->end || range->end > file_bytes)) std::abort();
  }
  return 0;
}
