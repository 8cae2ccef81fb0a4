#include "ledger/format/subject.h"

#include <algorithm>
#include <array>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/values/rule_fault.h"

namespace circula::ledger {
namespace {

constexpr std::string_view kEffectSalt = "circula/v1/effect";
constexpr std::size_t kSaltBytes = 16;

constexpr auto kSubjectKinds = [] {
  using enum ObjectKind;
  return std::to_array<SubjectKindRow>({
#define CIRCULA_SUBJECT(name, number, prefix, audience, forms, object) \
  {SubjectKind::name, #prefix, Audience::audience, forms, object},
#include "ledger/format/subject_kinds.inc"
#undef CIRCULA_SUBJECT
  });
}();

}  // namespace

std::span<const SubjectKindRow> subject_kinds() { return kSubjectKinds; }

const SubjectKindRow& row_of(SubjectKind kind) {
  const auto row = std::ranges::find(kSubjectKinds, kind, &SubjectKindRow::kind);
  assume(row != std::end(kSubjectKinds), "every subject kind has a row");
  return *row;
}

std::optional<SubjectKind> find_kind(std::string_view key) {
  const std::string_view prefix = key.substr(0, key.find('/'));
  for (const SubjectKindRow& row : kSubjectKinds) {
    if (row.prefix == prefix) return row.kind;
  }
  return std::nullopt;
}

SubjectKind kind_of(std::string_view key) { return must(find_kind(key)); }

std::optional<ObjectKind> object_of(std::string_view subject_kind) {
  const auto* row = std::ranges::find(kSubjectKinds, subject_kind, &SubjectKindRow::prefix);
  return row == kSubjectKinds.end() ? std::nullopt : row->object;
}

bool has_blind(SubjectKind kind) {
  return kind != SubjectKind::kReplay && row_of(kind).audience != Audience::kEverybody;
}

Bytes Subject::value() const {
  Bytes out;
  out.reserve(42 + fields.size());
  crypto::put_u8(out, kStateVersion);
  crypto::put_u8(out, static_cast<std::uint8_t>(kind));
  crypto::put_u64be(out, count());
  crypto::put_bytes(out, history.root().view());
  crypto::put_bytes(out, fields);
  return out;
}

Result<StateValue> decode_state_value(ByteView bytes) {
  crypto::Reader in(bytes);
  StateValue value;
  const std::uint8_t version = in.u8();
  value.kind = static_cast<SubjectKind>(in.u8());
  value.count = in.u64be();
  value.history_root = in.fixed<Digest>();
  if (!in.ok() || version != kStateVersion) return error(Code::E_FORMAT, "not a state value of version 1");
  value.fields = crypto::as_text(in.bytes(in.remaining()));
  return value;
}

Bytes encode(const Effect& effect) {
  Bytes out;
  out.reserve(11 + Blind::kSize + effect.fields.size());
  crypto::put_u8(out, effect.blind ? kBlindEffectVersion : kEffectVersion);
  if (effect.blind) crypto::put_bytes(out, effect.blind->view());
  crypto::put_u16be(out, effect.type);
  crypto::put_u64be(out, effect.seq);
  crypto::put_bytes(out, effect.fields);
  return out;
}

Result<Effect> decode_effect(ByteView bytes) {
  crypto::Reader in(bytes);
  Effect effect;
  const std::uint8_t version = in.u8();
  if (version == kBlindEffectVersion) effect.blind = in.fixed<Blind>();
  effect.type = in.u16be();
  effect.seq = in.u64be();
  if (!in.ok() || (version != kEffectVersion && version != kBlindEffectVersion))
    return error(Code::E_FORMAT, "not an effect of version 1 or 2");
  effect.fields = crypto::as_text(in.bytes(in.remaining()));
  return effect;
}

Digest history_leaf(std::uint64_t log_index, ByteView effect) {
  Bytes leaf;
  leaf.reserve(8 + effect.size());
  crypto::put_u64be(leaf, log_index);
  crypto::put_bytes(leaf, effect);
  return crypto::leaf_hash(leaf);
}

EffectLeaves::EffectLeaves(ByteView seed) { seeded_.update(kEffectSalt).update(seed); }

Digest EffectLeaves::leaf(std::uint16_t number, std::string_view subject_key, ByteView effect) const {
  Bytes number_bytes;
  crypto::put_u16be(number_bytes, number);
  const Digest salt = crypto::Sha256(seeded_).update(number_bytes).finish();
  Bytes leaf;
  leaf.reserve(kSaltBytes + 2 + subject_key.size() + effect.size());
  crypto::put_bytes(leaf, salt.view().first(kSaltBytes));
  crypto::put_u16be(leaf, static_cast<std::uint16_t>(subject_key.size()));
  crypto::put_bytes(leaf, subject_key);
  crypto::put_bytes(leaf, effect);
  return crypto::leaf_hash(leaf);
}

}  // namespace circula::ledger
