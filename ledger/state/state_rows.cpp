#include "ledger/state/state_rows.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"

namespace circula::ledger {

Bytes subject_row_key(const Digest& key_hash) {
  Bytes key;
  crypto::put_u8(key, kSubjectRows);
  crypto::put_bytes(key, key_hash.view());
  return key;
}

Bytes due_row_key(const DueRow& row) {
  Bytes key = row_tag(kDueRows);
  crypto::put_u64be(key, row.time_ms);
  if (!row.owner.empty()) crypto::put_bytes(key, row.owner + kAfterDueOwner);
  crypto::put_bytes(key, row.subject);
  crypto::put_u8(key, 0);
  crypto::put_u16be(key, row.rule);
  return key;
}

Result<DueRow> decode_due_row(ByteView key) {
  crypto::Reader in(key.subspan(1));
  DueRow row;
  row.time_ms = in.u64be();
  if (in.remaining() < 3) return error(Code::E_STORAGE_CORRUPT, "a deadline row is truncated");
  row.subject = crypto::as_text(in.bytes(in.remaining() - 3));
  if (const std::size_t end = row.subject.find(kAfterDueOwner); end != std::string::npos) {
    row.owner = row.subject.substr(0, end);
    row.subject.erase(0, end + 1);
  }
  (void)in.u8();
  row.rule = in.u16be();
  return row;
}

Bytes spent_row_key(const SpentId& id) {
  Bytes key;
  crypto::put_u8(key, kSpentRows);
  crypto::put_u32be(key, id.hour);
  crypto::put_bytes(key, id.record_id.view());
  return key;
}

Bytes encode_subject_row(const SubjectKey& key, const Subject& subject) {
  const Bytes value = subject.value();
  const Bytes history = subject.history.serialise();
  Bytes row;
  row.reserve(2 + key.size() + 4 + value.size() + 8 + history.size());
  crypto::put_u16be(row, static_cast<std::uint16_t>(key.size()));
  crypto::put_bytes(row, key);
  crypto::put_u32be(row, static_cast<std::uint32_t>(value.size()));
  crypto::put_bytes(row, value);
  crypto::put_u64be(row, subject.newest_entry);
  crypto::put_bytes(row, history);
  return row;
}

std::string_view key_in_subject_row(ByteView bytes) {
  crypto::Reader in(bytes);
  return crypto::as_text(in.bytes(in.u16be()));
}

Result<SubjectRow> decode_subject_row(ByteView bytes) {
  crypto::Reader in(bytes);
  SubjectRow row;
  row.key = crypto::as_text(in.bytes(in.u16be()));
  const ByteView value = in.bytes(in.u32be());
  row.value.assign(value.begin(), value.end());
  const std::uint64_t newest_entry = in.u64be();
  auto history = crypto::CompactRange::parse(in.bytes(in.remaining()));
  auto decoded = decode_state_value(value);
  if (!history || !decoded) return error(Code::E_STORAGE_CORRUPT, "a subject row is malformed");
  row.subject = {decoded->kind, std::move(*history), std::move(decoded->fields), newest_entry};
  if (row.subject.count() != decoded->count || row.subject.history.root() != decoded->history_root) {
    return error(Code::E_STORAGE_CORRUPT,
                 UserMessage("the stored history of {} does not match its root hash", row.key));
  }
  return row;
}

}  // namespace circula::ledger
