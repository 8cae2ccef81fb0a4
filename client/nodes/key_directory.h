// Keys of organisations on the ledger, as a node lists them.
#pragma once

#include <string>
#include <vector>

#include "client/nodes/node_client.h"
#include "crypto/bytes.h"

namespace circula::cli {

class KeyDirectory {
 public:
  // With `now_ms`, searches skip the keys that have expired or are not yet valid, such as a deputy's.
  explicit KeyDirectory(NodeClient& client, std::uint64_t now_ms = 0)
      : client_(client), now_s_(static_cast<std::int64_t>(now_ms / 1000)) {}

  // Keys of the organisation with one of the usages, in their order, that are not revoked. E_NOT_FOUND.
  [[nodiscard]] Result<std::vector<crypto::PublicKey>> find_all(const std::string& oid,
                                                                const std::vector<std::string>& usages);
  [[nodiscard]] Result<crypto::PublicKey> find(const std::string& oid,
                                               const std::vector<std::string>& usages);
  [[nodiscard]] std::string owner(const crypto::PublicKey& key);  // empty: unknown

 private:
  struct Row {
    crypto::PublicKey key{};
    std::string oid;
    std::string usage;
    bool is_valid = true;
  };
  [[nodiscard]] Result<void> load();

  NodeClient& client_;
  std::int64_t now_s_;
  std::vector<Row> rows_;
  bool loaded_ = false;
};

}  // namespace circula::cli
