// A member's key, wherever its secret is held: in memory, or in a device that can fail or refuse to sign.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "crypto/ed25519.h"
#include "ledger/values/outcome.h"

namespace circula::ledger {

class KeyHandle {
 public:
  // Returns a valid signature by the key, or an error.
  using Function = std::function<Result<crypto::Signature>(crypto::ByteView message)>;

  KeyHandle(const crypto::PublicKey& key, Function function)
      : public_key_(key), function_(std::move(function)) {}
  // Borrows the key, which must outlive the handle.
  KeyHandle(const crypto::SigningKey& key)
      : KeyHandle(key.public_key(), [&key](crypto::ByteView message) { return key.sign(message); }) {}
  // Owns the key.
  KeyHandle(crypto::SigningKey&& key) : public_key_(key.public_key()) {
    const auto owned = std::make_shared<crypto::SigningKey>(std::move(key));
    function_ = [owned](crypto::ByteView message) { return owned->sign(message); };
  }

  [[nodiscard]] const crypto::PublicKey& public_key() const { return public_key_; }
  [[nodiscard]] Result<crypto::Signature> sign(crypto::ByteView message) const { return function_(message); }

 private:
  crypto::PublicKey public_key_;
  Function function_;
};

}  // namespace circula::ledger
