#include "services/common/body_pool.h"

namespace circula::cli::service {

std::shared_ptr<void> BodyPool::reserve(const std::string& payer, std::size_t bytes) {
  {
    const node::Lock lock(mutex_);
    const auto share = shares_.find(payer);
    if (total_ + bytes > bytes_max_ ||
        (share == shares_.end() ? 0 : share->second) + bytes > share_bytes_max_)
      return nullptr;
    total_ += bytes;
    shares_[payer] += bytes;
  }
  return {this, [this, payer, bytes](void*) {
            const node::Lock lock(mutex_);
            total_ -= bytes;
            if ((shares_[payer] -= bytes) == 0) shares_.erase(payer);
          }};
}

}  // namespace circula::cli::service
