#include "crypto/member_signature.h"

namespace circula::crypto {

Result<MemberSignature> to_member_signature(const Result<Bytes>& bytes) {
  if (!bytes) return bytes.error();
  if (const auto signature = MemberSignature::parse(*bytes)) return *signature;
  return malformed(UserMessage("a signature must have 64 bytes, or 65 for SM2, not {}", bytes->size()));
}

}  // namespace circula::crypto
