// A member's key, wherever its secret is held: in memory, or in a device that can fail or refuse to sign.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "crypto/key_file.h"
#include "ledger/values/outcome.h"

namespace circula::ledger {

class KeyHandle {
 public:
  // Returns a valid signature by the key, or an error.
  using Function = std::function<Result<crypto::MemberSignature>(crypto::ByteView message)>;

  KeyHandle(const crypto::PublicKey& key, Function function, crypto::Scheme scheme = crypto::Scheme::kEd25519)
      : public_key_(key), function_(std::move(function)), scheme_(scheme) {}
  // Borrows the key, which must outlive the handle.
  KeyHandle(const crypto::SigningKey& key)
      : KeyHandle(key.public_key(), [&key](crypto::ByteView message) { return key.sign(message); }) {}
  // Owns the key.
  KeyHandle(crypto::SigningKey&& key) : public_key_(key.public_key()) {
    const auto owned = std::make_shared<crypto::SigningKey>(std::move(key));
    function_ = [owned](crypto::ByteView message) { return owned->sign(message); };
  }
  KeyHandle(const crypto::Sm2Key& key)
      : KeyHandle(
            key.public_key(), [key](crypto::ByteView message) { return key.sign(message); },
            crypto::Scheme::kSm2) {}
  [[nodiscard]] static KeyHandle owning(crypto::MemberKey key) {
    return std::visit([](auto& one) { return KeyHandle(std::move(one)); }, key);
  }

  [[nodiscard]] crypto::Scheme scheme() const { return scheme_; }
  [[nodiscard]] const crypto::PublicKey& public_key() const { return public_key_; }
  [[nodiscard]] Result<crypto::MemberSignature> sign(crypto::ByteView message) const {
    return function_(message);
  }

 private:
  crypto::PublicKey public_key_;
  Function function_;
  crypto::Scheme scheme_ = crypto::Scheme::kEd25519;
};

}  // namespace circula::ledger
