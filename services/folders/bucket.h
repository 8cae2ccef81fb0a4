// Files in S3-compatible storage. Each is a series of objects NAME.0, NAME.1 and so on, so that none needs a multipart
// upload.
//
// Thread rule: any thread; every call blocks.
#pragma once

#include <atomic>
#include <string>

#include "client/result.h"

namespace circula::cli::folders {

struct BucketConfig {
  std::string url;  // without a final slash; empty if there is no bucket
  std::string region, credentials_file;
};

// Passing errors are retried. Each call fails with E_UNAVAILABLE during an outage.
class Bucket {
 public:
  explicit Bucket(BucketConfig config) : config_(std::move(config)) {}

  [[nodiscard]] bool is_configured() const { return !config_.url.empty(); }
  [[nodiscard]] Result<void> put(const std::string& name, int descriptor, std::uint64_t size_bytes);
  // Some of the bytes in [begin, end), from `begin` on. E_DIGEST if they are missing.
  [[nodiscard]] Result<std::string> read(const std::string& name, std::uint64_t begin, std::uint64_t end);
  [[nodiscard]] Result<void> remove(const std::string& name, std::uint64_t size_bytes);

 private:
  struct Reply {
    long status = 0;
    std::string body = {};

    // A wrong bucket or server also returns 404.
    [[nodiscard]] bool lacks_object() const;
  };
  [[nodiscard]] Result<Reply> send(const char* method, const std::string& object, std::string_view body = {},
                                   const std::string& range = {});
  [[nodiscard]] Error refusal(const Reply& reply) const;

  const BucketConfig config_;
  std::atomic<std::uint64_t> paused_until_ms_ = 0;
};

}  // namespace circula::cli::folders
