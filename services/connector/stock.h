// The products that a hosting connector should deliver, by the ledger's mandates and listings, but cannot.
//
// Thread rule: check() from one thread; all() from any.
#pragma once

#include "client/nodes/node_client.h"
#include "node/runtime/mutex.h"

namespace circula::cli::connector {

struct Site;

class MissingStock {
 public:
  struct Item {
    std::string seller, listing, product;
    std::uint32_t version = 0;
  };

  // Searches at its first call, and then as often as is cheap. It also reports the items as problems.
  void check(Site& site, NodeClient& client, ledger::Seconds now_s);
  // Without those that have been published since.
  [[nodiscard]] std::vector<Item> all(Site& site) const;

 private:
  std::uint64_t next_search_ms_ = 0;
  mutable node::Mutex mutex_;
  std::vector<Item> items_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::connector
