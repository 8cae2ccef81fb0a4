// Compresses the pages of a run with Zstandard, each as a frame of its own.
//
// Threads: any; each has its own contexts.
#pragma once

#include <optional>

#include "ledger/storage/disk_storage.h"

namespace circula::ledger::runs {

struct PageStyle {
  std::size_t bytes;  // of rows, before compression; a look-up decompresses one page
  int level;
};
[[nodiscard]] PageStyle page_style_of(Instance instance);

// Appends the frame to `out`.
void compress_page(ByteView page, int level, Bytes& out);
// Nothing unless it is one frame, of a size that a page can have.
[[nodiscard]] std::optional<Bytes> decompress_page(ByteView frame);

}  // namespace circula::ledger::runs
