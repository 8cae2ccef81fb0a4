// What a hosting connector's customers must hear of: listed products that it should deliver but cannot, withdrawn
// revisions, and a restore that may have reopened something.
//
// Thread rule: check() from one thread; the others from any.
#pragma once

#include <atomic>
#include <string>
#include <vector>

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
  // After a publication, so that the product can be bought at once.
  void forget(const std::string& product, std::uint32_t version);
  // After a withdrawal.
  void search_soon() { next_search_ms_ = 0; }
  // The response of /v1/missing.
  [[nodiscard]] boost::json::object view() const;

 private:
  std::atomic<std::uint64_t> next_search_ms_ = 0;
  mutable node::Mutex mutex_;
  std::vector<Item> items_ CIRCULA_GUARDED_BY(mutex_);
  boost::json::array withdrawals_ CIRCULA_GUARDED_BY(mutex_);
  ledger::Seconds reopened_s_ CIRCULA_GUARDED_BY(mutex_) = 0;
};

}  // namespace circula::cli::connector
