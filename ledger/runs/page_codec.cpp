#include "ledger/runs/page_codec.h"

#include <zstd.h>

#include <memory>
#include <new>

#include "ledger/runs/page.h"

namespace circula::ledger::runs {
namespace {

constexpr std::size_t kPageBytesMax = kValueBytesMax + (1 << 20);  // the largest row, after a page of others

template <class Context>
using Owned = std::unique_ptr<Context, std::size_t (*)(Context*)>;

}  // namespace

// Execution waits for look-ups in state/, and a negative level omits the entropy coding that would slow them. Entries
// are mostly read in order.
PageStyle page_style_of(Instance instance) {
  if (instance == Instance::kScratch) return {4 << 10, ZSTD_minCLevel()};
  if (instance == Instance::kIndex) return {16 << 10, 1};
  if (instance == Instance::kViews) return {8 << 10, 1};
  return {4 << 10, -1};
}

void compress_page(ByteView page, int level, Bytes& out) {
  thread_local const Owned<ZSTD_CCtx> context(ZSTD_createCCtx(), ZSTD_freeCCtx);
  const std::size_t begin = out.size();
  out.resize(begin + ZSTD_compressBound(page.size()));
  const std::size_t size =
      ZSTD_compressCCtx(context.get(), &out[begin], out.size() - begin, page.data(), page.size(), level);
  if (ZSTD_isError(size) != 0) throw std::bad_alloc();  // with that much room, nothing else can fail
  out.resize(begin + size);
}

std::optional<Bytes> decompress_page(ByteView frame) {
  thread_local const Owned<ZSTD_DCtx> context(ZSTD_createDCtx(), ZSTD_freeDCtx);
  const auto size = ZSTD_getFrameContentSize(frame.data(), frame.size());  // errors are larger than any page
  if (size > kPageBytesMax) return std::nullopt;
  Bytes page(size);
  if (ZSTD_decompressDCtx(context.get(), page.data(), page.size(), frame.data(), frame.size()) != size)
    return std::nullopt;
  return page;
}

}  // namespace circula::ledger::runs
