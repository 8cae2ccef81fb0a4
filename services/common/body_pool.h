// Shares the memory for large request bodies, so that neither one member nor all strangers together can occupy it.
//
// Thread rule: any thread; nothing blocks.
#pragma once

#include <map>
#include <memory>

#include "services/portal/site.h"

namespace circula::cli::portal {

class BodyPool {
 public:
  static constexpr std::size_t kBytesMax = 4 * kDocumentBytesMax, kShareBytesMax = kDocumentBytesMax * 3 / 2;

  // Null if there is no room. Otherwise the bytes return with the pointer, which must not outlive the pool.
  [[nodiscard]] std::shared_ptr<void> reserve(const std::string& payer, std::size_t bytes);

 private:
  node::Mutex mutex_;
  std::map<std::string, std::size_t> shares_ CIRCULA_GUARDED_BY(mutex_);
  std::size_t total_ CIRCULA_GUARDED_BY(mutex_) = 0;
};

}  // namespace circula::cli::portal
