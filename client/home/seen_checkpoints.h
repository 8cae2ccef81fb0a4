// The newest checkpoint that a home has verified, in HOME/checkpoint-NAME.json. Without a writable home, it lasts until
// the process ends.
//
// Invariant: the remembered size never decreases.
// Thread rule: any thread and process.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "client/home/home.h"
#include "client/result.h"
#include "crypto/hash.h"
#include "node/runtime/mutex.h"

namespace circula::cli {

struct SeenCheckpoint {
  std::uint64_t size = 0;  // 0: none yet
  crypto::Digest root{};
  // These two are from the newest bundle, which a receipt's checkpoint can follow.
  std::uint64_t time_ms = 0;
  std::uint64_t recovery_index = 0;  // of the newest recovery; 0: none
  // Whether its rules keep an idle chain producing blocks. Unknown until its voters have been proven.
  std::optional<bool> has_outages = {};
  // The age from which it is refused; 0: any age is allowed. Unknown until it is needed.
  std::optional<std::uint64_t> age_limit_ms = {};
};

class SeenCheckpoints {
 public:
  [[nodiscard]] Result<SeenCheckpoint> newest(const Home& home, const std::string& name);
  // Ignores a checkpoint that is older than the remembered one.
  [[nodiscard]] Result<void> remember(const Home& home, const std::string& name, const SeenCheckpoint& seen);

 private:
  node::Mutex mutex_;
  std::map<std::string, SeenCheckpoint> unsaved_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli
