// A signature by a member's key, which is Ed25519 or SM2. Nodes' signatures have the type Signature, so they can
// never be SM2.
#pragma once

#include <optional>

#include "crypto/bytes.h"
#include "crypto/result.h"

namespace circula::crypto {

enum class Scheme : std::uint8_t { kEd25519, kSm2 };

using Sm2Signature = FixedBytes<65, struct Sm2SignatureTag>;  // the key's SEC 1 prefix || r || s

[[nodiscard]] constexpr std::string_view to_string(Scheme scheme) {
  return scheme == Scheme::kSm2 ? "SM2" : "Ed25519";
}

// The length of a signature identifies its scheme.
[[nodiscard]] constexpr Scheme scheme_of_signature(std::string_view signature) {
  return signature.size() == Sm2Signature::kSize ? Scheme::kSm2 : Scheme::kEd25519;
}

class MemberSignature {
 public:
  MemberSignature() = default;
  MemberSignature(const Signature& signature) : MemberSignature(signature.view()) {}
  MemberSignature(const Sm2Signature& signature) : MemberSignature(signature.view()) {}

  // Empty unless the length is that of a scheme.
  [[nodiscard]] static std::optional<MemberSignature> parse(ByteView bytes) {
    if (bytes.size() != Signature::kSize && bytes.size() != Sm2Signature::kSize) return std::nullopt;
    return MemberSignature(bytes);
  }

  [[nodiscard]] Scheme scheme() const { return scheme_of_signature(text()); }
  [[nodiscard]] bool is_sm2() const { return scheme() == Scheme::kSm2; }
  [[nodiscard]] ByteView view() const { return {bytes_.data(), size_}; }
  [[nodiscard]] std::string_view text() const { return as_text(view()); }

  friend bool operator==(const MemberSignature&, const MemberSignature&) = default;

 private:
  explicit MemberSignature(ByteView bytes) : size_(static_cast<std::uint8_t>(bytes.size())) {
    std::ranges::copy(bytes, bytes_.begin());
  }

  std::array<std::uint8_t, Sm2Signature::kSize> bytes_{};
  std::uint8_t size_ = Signature::kSize;
};

// Takes the result of from_hex() or from_base64().
[[nodiscard]] Result<MemberSignature> to_member_signature(const Result<Bytes>& bytes);

}  // namespace circula::crypto
