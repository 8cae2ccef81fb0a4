// How rules of the audit read effects. The numbers are those of docs/reference/formats.md, "Subjects", that no other header names:
// only the file that writes such an effect knows them, and the audit is not to ask it.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "crypto/encoding.h"
#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

namespace effect_number {
inline constexpr std::uint16_t kNoticeOpened = 801;
inline constexpr std::uint16_t kAssetRevoked = 805;
inline constexpr std::uint16_t kCertificateIssued = 806;
inline constexpr std::uint16_t kLicenceGranted = 1201;
inline constexpr std::uint16_t kGrant = 1203;
inline constexpr std::uint16_t kProductVersionOpened = 1401;
inline constexpr std::uint16_t kProductVersionMade = 1402;
inline constexpr std::uint16_t kProductRetired = 1403;
inline constexpr std::uint16_t kListed = 1501;
inline constexpr std::uint16_t kListingStatus = 1503;
inline constexpr std::uint16_t kOrderPlaced = 1601;
inline constexpr std::uint16_t kOrderAccepted = 1602;
inline constexpr std::uint16_t kDeliveryStarted = 2001;
inline constexpr std::uint16_t kDeliveryCompleted = 2003;
inline constexpr std::uint16_t kDeliveryTerminated = 2005;
inline constexpr std::uint16_t kMilestonesDeemed = 2203;
inline constexpr std::uint16_t kAgreementOpened = 2601;
inline constexpr std::uint16_t kAgreementTerms = 2602;
inline constexpr std::uint16_t kAgreementEnded = 2603;
inline constexpr std::uint16_t kGuaranteePeriod = 2606;
inline constexpr std::uint16_t kPayoutBank = 2905;
}  // namespace effect_number

// Visits each effect on a subject whose key begins with one of these. What does not decode is I04's to find.
template <class Visit>
void each_effect(const AuditedEntry& entry, std::initializer_list<std::string_view> prefixes, Visit&& visit) {
  for (const AppliedEffect& applied : entry.effects) {
    for (const std::string_view prefix : prefixes) {
      if (!applied.subject.starts_with(prefix)) continue;
      if (const auto effect = decode_effect(applied.bytes)) visit(applied.subject, *effect);
      break;
    }
  }
}

[[nodiscard]] inline bool changes_subject(const AuditedEntry& entry, std::string_view prefix) {
  return std::ranges::any_of(entry.effects,
                             [&](const AppliedEffect& effect) { return effect.subject.starts_with(prefix); });
}

template <class Fields>
[[nodiscard]] Fields read_effect(const Effect& effect) {
  Fields fields;
  (void)fields.ParseFromString(effect.fields);
  return fields;
}

// A subject after the last block; empty if it does not exist.
template <class Fields>
[[nodiscard]] Fields ledger_fields(const Ledger& ledger, const SubjectKey& key) {
  Fields fields;
  if (const auto subject = ledger.subject(key); subject && *subject)
    (void)fields.ParseFromString((*subject)->fields);
  return fields;
}

// An id as keys have it, of a key "right/<id>/O" or of a field of a message.
[[nodiscard]] inline std::string id_in_key(std::string_view key) {
  const std::string_view parts = key.substr(key.find('/') + 1);
  return std::string(parts.substr(0, parts.find('/')));
}
[[nodiscard]] inline std::string id_in_field(const std::string& bytes) {
  return crypto::to_hex(crypto::as_bytes(bytes));
}

[[nodiscard]] inline std::int64_t seconds_of(const AuditedEntry& entry) {
  return static_cast<std::int64_t>(entry.time_ms / 1000);
}

}  // namespace circula::ledger
