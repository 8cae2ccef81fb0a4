// The ledger's own subjects: replay buckets, unique marks, configuration; and record 39 CLOCK.
#pragma once

#include "ledger/format/envelope.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kChainFamily;

inline constexpr std::uint16_t kEffectSpent = 1;
inline constexpr std::uint16_t kEffectUniqueTaken = 2;
inline constexpr std::uint16_t kEffectChainFounded = 3;
inline constexpr std::uint16_t kEffectParametersSet = 4;
inline constexpr std::uint16_t kEffectVotersSet = 5;

// Marks `key` (unique/...) as taken by `subject`. REQUIRES: it does not exist, or the family has found that
// what took it no longer counts.
void take_unique(Execution& execution, const SubjectKey& key, const SubjectKey& subject);

// Marks a record id as spent in the bucket of its expiry.
void spend(Execution& execution, std::uint64_t expires_at_ms);
// The effect of that, as the bucket's history has it.
[[nodiscard]] Bytes spent_effect(const Digest& record_id, std::uint64_t seq);
[[nodiscard]] std::uint32_t expiry_hour(std::uint64_t expires_at_ms);

// Whether the record is valid at this ledger time: E_TIME, E_EARLY, E_EXPIRED.
[[nodiscard]] Result<void> check_record_time(const ChainContext& chain, const proto::Record& record,
                                             std::uint64_t time_ms);

}  // namespace circula::ledger
