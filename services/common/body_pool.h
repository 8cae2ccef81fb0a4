// Shares the memory for large request bodies, so that neither one member nor all strangers together can occupy it.
//
// Thread rule: any thread; nothing blocks.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "node/runtime/mutex.h"

namespace circula::cli::service {

class BodyPool {
 public:
  // Has room for `bodies` of the largest size, of which one payer can take one and a half.
  BodyPool(std::size_t body_bytes_max, std::size_t bodies)
      : bytes_max_(bodies * body_bytes_max), share_bytes_max_(body_bytes_max * 3 / 2) {}

  [[nodiscard]] std::size_t bytes_max() const { return bytes_max_; }
  // Null if there is no room. Otherwise the bytes return with the pointer, which must not outlive the pool.
  [[nodiscard]] std::shared_ptr<void> reserve(const std::string& payer, std::size_t bytes);

 private:
  const std::size_t bytes_max_, share_bytes_max_;
  node::Mutex mutex_;
  std::map<std::string, std::size_t> shares_ CIRCULA_GUARDED_BY(mutex_);
  std::size_t total_ CIRCULA_GUARDED_BY(mutex_) = 0;
};

}  // namespace circula::cli::service
