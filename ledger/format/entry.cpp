#include "ledger/format/entry.h"

#include "crypto/encoding.h"
#include "ledger/values/feature.h"

namespace circula::ledger {
namespace {

using crypto::put_bytes;
using crypto::put_u16be;
using crypto::put_u32be;
using crypto::put_u64be;

Bytes begin(std::uint8_t tag) { return {tag, kEntryVersion}; }

Bytes write(const RecordEntry& entry) {
  Bytes out = begin(RecordEntry::kTag);
  put_u16be(out, entry.outcome);
  put_u16be(out, entry.type);
  put_u16be(out, entry.type_version);
  put_u16be(out, entry.position);
  put_bytes(out, entry.envelope_id.view());
  put_bytes(out, entry.body_hash.view());
  put_bytes(out, entry.record_id.view());
  put_u16be(out, entry.effects);
  put_bytes(out, entry.effects_root.view());
  return out;
}

// No rules have version 0, but an entry that names it is well-formed.
bool names_its_rules(const BlockEntry& entry) {
  return entry.rules == 0 || has_feature(entry.rules, Feature::kExplicitRules);
}

Bytes write(const BlockEntry& entry) {
  Bytes out = {BlockEntry::kTag, names_its_rules(entry) ? kRulesEntryVersion : kEntryVersion};
  put_u64be(out, entry.height);
  put_u64be(out, entry.first);
  put_u32be(out, entry.entries);
  put_bytes(out, entry.block_hash.view());
  put_bytes(out, entry.state_root.view());
  put_u64be(out, entry.state_keys);
  put_u64be(out, entry.time_ms);
  put_u32be(out, entry.term);
  put_u16be(out, entry.proposer);
  if (!names_its_rules(entry)) return out;
  put_u16be(out, entry.rules);
  put_bytes(out, entry.secret_hash.view());
  return out;
}

Bytes write(const DueEntry& entry) {
  Bytes out = {DueEntry::kTag, entry.subject_hash ? kEntryVersion : kRulesEntryVersion};
  put_u16be(out, entry.rule);
  if (entry.subject_hash) put_bytes(out, entry.subject_hash->view());
  put_u16be(out, entry.effects);
  put_bytes(out, entry.effects_root.view());
  return out;
}

Bytes write(const GenesisEntry& entry) {
  Bytes out = begin(GenesisEntry::kTag);
  put_bytes(out, entry.chain_id.view());
  put_u16be(out, entry.effects);
  put_bytes(out, entry.effects_root.view());
  return out;
}

// Fields of a struct are read in the order in which braces list them.
RecordEntry read_record(crypto::Reader& in) {
  return {in.u16be(),         in.u16be(),         in.u16be(), in.u16be(),        in.fixed<Digest>(),
          in.fixed<Digest>(), in.fixed<Digest>(), in.u16be(), in.fixed<Digest>()};
}

BlockEntry read_block(crypto::Reader& in, std::uint8_t version) {
  BlockEntry entry{in.u64be(), in.u64be(), in.u32be(), in.fixed<Digest>(), in.fixed<Digest>(),
                   in.u64be(), in.u64be(), in.u32be(), in.u16be()};
  if (version == kEntryVersion) return entry;
  entry.rules = in.u16be();
  entry.secret_hash = in.fixed<Digest>();
  return entry;
}

DueEntry read_due(crypto::Reader& in, std::uint8_t version) {
  DueEntry entry;
  entry.rule = in.u16be();
  if (version == kEntryVersion) entry.subject_hash = in.fixed<Digest>();
  entry.effects = in.u16be();
  entry.effects_root = in.fixed<Digest>();
  return entry;
}

}  // namespace

Bytes encode(const Entry& entry) {
  return std::visit([](const auto& kind) { return write(kind); }, entry);
}

Result<Entry> decode_entry(ByteView bytes) {
  crypto::Reader in(bytes);
  const std::uint8_t tag = in.u8();
  const std::uint8_t version = in.u8();
  const bool is_known = version == kEntryVersion ||
                        (version == kRulesEntryVersion && (tag == BlockEntry::kTag || tag == DueEntry::kTag));
  if (!in.ok() || !is_known) return error(Code::E_FORMAT, "unknown entry version");
  Entry entry;
  switch (tag) {
    case RecordEntry::kTag:
      entry = read_record(in);
      break;
    case BlockEntry::kTag:
      entry = read_block(in, version);
      break;
    case DueEntry::kTag:
      entry = read_due(in, version);
      break;
    case GenesisEntry::kTag:
      entry = GenesisEntry{in.fixed<Digest>(), in.u16be(), in.fixed<Digest>()};
      break;
    default:
      return error(Code::E_FORMAT, UserMessage("unknown entry kind {}", tag));
  }
  if (auto done = in.finish("entry"); !done) return error(Code::E_FORMAT, done.error().detail);
  if (const auto* block = std::get_if<BlockEntry>(&entry);
      block != nullptr && names_its_rules(*block) == (version == kEntryVersion))
    return error(Code::E_FORMAT, "the entry version does not match its rules version");
  return entry;
}

}  // namespace circula::ledger
