// The API keys that a deal's recipient has named, so that it can revoke them singly. The keys themselves are not stored.
//
// Invariant: a change is durable before it is confirmed, and a revoked key stays listed until it would have expired.
// Thread rule: any thread. Only add() and revoke() block, and their callers must not overlap.
#pragma once

#include <boost/json/array.hpp>
#include <map>
#include <vector>

#include "node/runtime/mutex.h"
#include "services/connector/closures.h"
#include "services/connector/store.h"
#include "services/connector/token.h"

namespace circula::cli::connector {

// The times before which a deal's tokens are revoked, by the signer's key in hex. The empty key applies to all.
struct Revocations : std::map<std::string, Seconds> {
  [[nodiscard]] Seconds before_s(const std::string& signer) const {
    return std::max(contains("") ? at("") : 0, contains(signer) ? at(signer) : 0);
  }
};

class NamedKeys {
 public:
  explicit NamedKeys(const std::string& store) : directory_(store + "/api-keys"), closures_(store) {}

  // Adds the deals whose lists are damaged to `damaged`.
  [[nodiscard]] Result<void> load(DamagedDeals& damaged);
  [[nodiscard]] bool is_revoked(const Token& token) const;

  // These omit the keys that have expired, or that `revoked` covers.
  [[nodiscard]] boost::json::array usable(const std::string& deal, const Revocations& revoked) const;
  // Repeating it changes nothing. E_SESSION unless the token has an id and a name, and E_LIMIT.
  [[nodiscard]] Result<void> add(const Token& token, const Revocations& revoked);
  // With `only_signer`, E_ROLE for another signer's key. E_NOT_FOUND.
  [[nodiscard]] Result<void> revoke(const std::string& deal, const std::string& id,
                                    const std::optional<std::string>& only_signer,
                                    const Revocations& revoked);
  // `key` is from the list of closures. A restored store may not have known it.
  [[nodiscard]] Result<void> revoke_again(const std::string& deal, const boost::json::object& key);

 private:
  struct Key {
    std::string id, name;
    Seconds issued_s = 0, expires_s = 0;
    bool is_revoked = false;
    std::string signer = {};  // empty if release 0.5.0 listed it

    [[nodiscard]] static Key from(const boost::json::object& view);
    [[nodiscard]] boost::json::object json() const;
  };

  [[nodiscard]] std::vector<Key> current(const std::string& deal, const Revocations& revoked) const;
  [[nodiscard]] Result<void> save(const std::string& deal, std::vector<Key> keys);

  const std::string directory_;
  const Closures closures_;
  mutable node::Mutex mutex_;
  std::map<std::string, std::vector<Key>> keys_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::connector
