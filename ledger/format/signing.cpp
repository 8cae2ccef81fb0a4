#include "ledger/format/signing.h"

#include "crypto/encoding.h"
#include "ledger/values/feature.h"

namespace circula::ledger {

Bytes statement(std::string_view context, const Digest& chain_id, ByteView rest) {
  Bytes out;
  out.reserve(context.size() + Digest::kSize + rest.size());
  crypto::put_bytes(out, context);
  crypto::put_bytes(out, chain_id.view());
  crypto::put_bytes(out, rest);
  return out;
}

Bytes possession_statement(const Digest& chain_id, std::string_view oid) {
  return statement(kPossessionContext, chain_id, crypto::as_bytes(oid));
}

std::optional<MemberSignature> parse_member_signature(std::uint64_t rules, std::string_view bytes) {
  if (crypto::scheme_of_signature(bytes) == Scheme::kSm2 && !has_feature(rules, Feature::kSm2Keys))
    return std::nullopt;
  return MemberSignature::parse(crypto::as_bytes(bytes));
}

bool has_sm2_signature(const Signatures& signatures) {
  return std::ranges::any_of(signatures, [](const auto& entry) { return entry.second.is_sm2(); });
}

}  // namespace circula::ledger
