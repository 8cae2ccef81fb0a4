// The first bytes of everything that is signed. Each kind of statement has a context line of its own, so a
// signature made for one is worth nothing for another.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

#include "crypto/bytes.h"
#include "crypto/member_signature.h"

namespace circula::ledger {

using crypto::Bytes;
using crypto::ByteView;
using crypto::Digest;
using crypto::MemberSignature;
using crypto::PublicKey;
using crypto::Scheme;
using crypto::ShortId;
using crypto::Signature;

using Signatures = std::map<PublicKey, MemberSignature>;

inline constexpr std::string_view kEnvelopeContext = "circula/v1/envelope\n";
inline constexpr std::string_view kSm2EnvelopeContext = "circula/v1/envelope-sm3\n";
inline constexpr std::string_view kPossessionContext = "circula/v1/possession\n";
inline constexpr std::string_view kBlockContext = "circula/v1/block\n";
inline constexpr std::string_view kPeerContext = "circula/v1/peer\n";
inline constexpr std::string_view kGenesisContext = "circula/v1/genesis\n";
inline constexpr std::string_view kRecoveryContext = "circula/v1/recovery\n";
inline constexpr std::string_view kRulesContext = "circula/v1/rules\n";
inline constexpr std::string_view kAcknowledgementContext = "circula/v1/acknowledgement\n";
inline constexpr std::string_view kInviteContext = "circula/v1/invite\n";
inline constexpr std::string_view kSessionContext = "circula/v1/session\n";

// context || chain_id || rest
[[nodiscard]] Bytes statement(std::string_view context, const Digest& chain_id, ByteView rest);

// What a new key signs to show that its holder has it: the organisation that it will belong to.
[[nodiscard]] Bytes possession_statement(const Digest& chain_id, std::string_view oid);

// Empty unless the length is that of a scheme that these rules support.
[[nodiscard]] std::optional<MemberSignature> parse_member_signature(std::uint64_t rules,
                                                                    std::string_view bytes);
[[nodiscard]] bool has_sm2_signature(const Signatures& signatures);

}  // namespace circula::ledger
