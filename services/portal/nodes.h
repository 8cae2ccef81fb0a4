// The portal's reads of the ledger. Each is linearizable. Thread rule: any thread.
#pragma once

#include <boost/json/object.hpp>
#include <list>
#include <unordered_map>

#include "client/nodes/node_client.h"
#include "node/runtime/mutex.h"

namespace circula::cli::portal {

// The same whether or not the object exists.
[[nodiscard]] Error not_party();
[[nodiscard]] Error ledger_unreachable();

class Nodes {
 public:
  // `model` is for NodeClient::for_service(), and outlives this.
  Nodes(const NodeClient& model, std::chrono::seconds timeout, std::uint64_t cache_seconds)
      : model_(model), timeout_(timeout), cache_ms_(cache_seconds * 1000) {}

  [[nodiscard]] Result<boost::json::object> get(const std::string& target);
  // A connection of its own, for rare work.
  [[nodiscard]] NodeClient client() const { return model_.for_service(timeout_); }
  // While no node answers, returns the last answer if it is younger than cache_seconds. E_NOT_PARTY also stands for an
  // unknown object, and E_UNAVAILABLE for every failure of the nodes.
  [[nodiscard]] Result<boost::json::object> get_or_recent(const std::string& target);
  // The last answer to get_or_recent() within cache_seconds. Never blocks.
  [[nodiscard]] std::optional<boost::json::object> recent(const std::string& target) const;
  // Whether a node has answered on /v1/readers within cache_seconds, and none has refused the portal's sign-in since.
  [[nodiscard]] bool is_ready() const;

 private:
  struct Recent {
    std::string answer;
    std::uint64_t asked_ms = 0;
  };

  // An empty answer forgets the last one.
  void remember(const std::string& target, Recent answer);

  const NodeClient& model_;
  const std::chrono::seconds timeout_;
  const std::uint64_t cache_ms_;
  mutable node::Mutex mutex_;
  std::list<NodeClient> idle_ CIRCULA_GUARDED_BY(mutex_);
  std::unordered_map<std::string, Recent> recent_ CIRCULA_GUARDED_BY(mutex_);
  std::size_t recent_bytes_ CIRCULA_GUARDED_BY(mutex_) = 0;
  std::optional<std::uint64_t> answered_ms_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::portal
