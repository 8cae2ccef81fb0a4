// The leaves of an entry's effects tree, for the change feed's proof (docs/reference/changes.md, "Proof"). Unlike a
// receipt, it discloses each effect's salt instead of the record, which the reader may have no right to see.
#pragma once

#include <boost/json/array.hpp>
#include <optional>
#include <vector>

#include "crypto/hash.h"
#include "ledger/format/block.pb.h"
#include "ledger/format/envelope.pb.h"
#include "ledger/state/index.pb.h"
#include "node/api/access.h"
#include "node/api/backend.h"

namespace circula::node::api {

// docs/reference/formats.md, "Effects".
class EffectSalts {
 public:
  explicit EffectSalts(crypto::ByteView seed);
  [[nodiscard]] boost::json::string text(std::uint16_t number) const;

 private:
  crypto::Sha256 seeded_;
};

// Whether a reader may see the subject's effects without access to the record that caused them.
[[nodiscard]] bool may_follow(const Backend& backend, const Caller& caller, const ledger::SubjectKey& key);

// Keeps the last block and envelope, so pass entries in log order.
class EffectProofs {
 public:
  explicit EffectProofs(const Backend& backend) : backend_(backend) {}

  [[nodiscard]] ledger::Result<boost::json::array> of(const ledger::proto::IndexedEntry& entry,
                                                      const std::vector<bool>& is_disclosed);
  // Valid until the next call.
  [[nodiscard]] ledger::Result<crypto::ByteView> salt_seed(const ledger::proto::IndexedEntry& entry);

 private:
  const Backend& backend_;
  std::optional<std::uint64_t> height_;
  ledger::proto::StoredBlock block_;
  std::optional<std::uint32_t> body_;
  ledger::proto::Envelope envelope_;
};

}  // namespace circula::node::api
