// Subjects: every object of the ledger's state, each with a history of its own.
//
//   state value  version u8 || kind u8 || count u64be || history_root[32] || fields
//   effect       version u8 || type u16be || seq u64be || fields;  seq is the leaf's number in the history
//                with a blind (has_blind()): version u8 || blind[16] || type u16be || seq u64be || fields
//   history leaf u64be(log index) || effect
//
// Invariants: 1. count is the number of effects so far, and the version that `expects` names; 2. the history
// root is the RFC 9162 head over the leaves; 3. fields are a canonical message of the kind.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "crypto/hash.h"
#include "crypto/merkle.h"
#include "ledger/format/signing.h"
#include "ledger/format/subject_key.h"
#include "ledger/values/object_id.h"
#include "ledger/values/outcome.h"

namespace circula::ledger {

inline constexpr std::uint8_t kStateVersion = 1;
inline constexpr std::uint8_t kEffectVersion = 1;
inline constexpr std::uint8_t kBlindEffectVersion = 2;
inline constexpr std::size_t kSubjectValueBytesMax = 16 * 1024;

// 256 leaves, a tile of the C2SP format. Subtrees of histories have their heads stored from this level on.
inline constexpr unsigned kStoredLevel = 8;

// The frozen kind bytes; the prefix before the first '/' of a key names the same kind.
enum class SubjectKind : std::uint8_t {
#define CIRCULA_SUBJECT(name, number, prefix, audience, forms, object) name = number,
#include "ledger/format/subject_kinds.inc"
#undef CIRCULA_SUBJECT
};

// Who may read the subjects of a kind (docs/reference/records/common.md, "Subject visibility"). What a rule says of
// them is for the same readers.
enum class Audience : std::uint8_t {
  kEverybody,
  kAuthorities,  // whoever runs a node, regulators, auditors
  // Its parties, whom node/api/access.cpp finds:
  kNamed,             // the organisations that its fields name: enough for most new kinds
  kOwner,             // the one whose code stands in its key
  kSides,             // seller, buyer and exchange of the contract whose id stands in its key
  kAgreementParties,  // all that a version of the agreement in its key names
  kOrderParties,
  kEventParties,
  kAccountParties,
  kPayoutParties,
  kClearingParties,  // the exchanges concerned, and their current settlement banks
  kDepositParties,   // one payee is not to learn from a correction who the other one was
  kPledgeParties,    // holder, lender and registrar; not the assessor or the purchaser
  kDisputeParties,   // seller, buyer and exchange; also the forum, but not its own exchange or regulators
};
[[nodiscard]] constexpr bool is_for_parties(Audience audience) {
  return audience != Audience::kEverybody && audience != Audience::kAuthorities;
}

struct SubjectKindRow {
  SubjectKind kind;
  std::string_view prefix;
  Audience audience;
  std::string_view forms;
  std::optional<ObjectKind> object;
};
[[nodiscard]] std::span<const SubjectKindRow> subject_kinds();
[[nodiscard]] const SubjectKindRow& row_of(SubjectKind kind);
[[nodiscard]] std::optional<SubjectKind> find_kind(std::string_view key);
// REQUIRES: the key begins with a kind's prefix.
[[nodiscard]] SubjectKind kind_of(std::string_view key);
// The kind of object that the first id in such a key names: an asset for both "asset" and "right".
[[nodiscard]] std::optional<ObjectKind> object_of(std::string_view subject_kind);
// Whether effects on subjects of the kind have a blind from rules 2 on: those that are not public. The ids
// that replay/ commits to are, and who takes a snapshot makes its effects again.
[[nodiscard]] bool has_blind(SubjectKind kind);

struct Subject {
  SubjectKind kind{};
  crypto::CompactRange history;    // its size is the count
  std::string fields;              // canonical message
  std::uint64_t newest_entry = 0;  // log index of the newest effect; kept beside the value, not committed

  [[nodiscard]] std::uint64_t count() const { return history.size(); }
  [[nodiscard]] Bytes value() const;  // the state value
};

// A state value on its own, as proofs carry it.
struct StateValue {
  SubjectKind kind{};
  std::uint64_t count = 0;
  Digest history_root{};
  std::string fields;
};
[[nodiscard]] Result<StateValue> decode_state_value(ByteView bytes);  // E_FORMAT

// Makes a hash over an effect useless to whoever guesses the rest of it (node_secret.h).
using Blind = crypto::FixedBytes<16, struct BlindTag>;

struct Effect {
  std::uint16_t type = 0;  // 100 x record type + n; 1 to 99 for the ledger's own
  std::uint64_t seq = 0;
  std::string fields;
  std::optional<Blind> blind = {};
};
[[nodiscard]] Bytes encode(const Effect& effect);
[[nodiscard]] Result<Effect> decode_effect(ByteView bytes);  // E_FORMAT

[[nodiscard]] Digest history_leaf(std::uint64_t log_index, ByteView effect);

// A leaf of an entry's effects tree: salt[16] || u16be(key length) || subject key || effect. The salt, the
// first 16 bytes of SHA-256("circula/v1/effect" || seed || u16be number), keeps a public entry from
// confirming a guess of what it changed. The seed is the record's bytes, genesis' bytes, or the subject's
// history root before a due entry.
class EffectLeaves {
 public:
  explicit EffectLeaves(ByteView seed);
  [[nodiscard]] Digest leaf(std::uint16_t number, std::string_view subject_key, ByteView effect) const;

 private:
  crypto::Sha256 seeded_;  // a record is hashed once, however many effects it has
};
[[nodiscard]] inline Digest effect_leaf(ByteView seed, std::uint16_t number, std::string_view subject_key,
                                        ByteView effect) {
  return EffectLeaves(seed).leaf(number, subject_key, effect);
}

}  // namespace circula::ledger
