#include "node/views/related_lists.h"

#include <algorithm>
#include <functional>
#include <ranges>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/signing.h"
#include "ledger/values/organisation_code.h"

namespace circula::node::views {
namespace {

using ledger::Bytes;
using ledger::ByteView;
using ledger::SubjectKey;
using ledger::WriteBatch;

constexpr std::uint8_t kRowsOfView = 'r';
constexpr std::uint8_t kListRows = 1;
constexpr std::size_t kUsualRowBytes = 128;

Bytes own_row(const SubjectKey& key, ListGroup group) {
  Bytes row{kRowsOfView, static_cast<std::uint8_t>(group)};
  crypto::put_bytes(row, key);
  return row;
}

void put_name(Bytes& out, const Name& name) {
  crypto::put_u8(out, static_cast<std::uint8_t>(name.size()));
  crypto::put_bytes(out, name);
}

Bytes encode(const RelatedSubject& subject) {
  Bytes out;
  crypto::put_u64be(out, subject.newest_entry);
  crypto::put_u8(out, subject.waits ? 1 : 0);
  for (const Name& name : subject.names) put_name(out, name);
  return out;
}

RelatedSubject decode_subject(ByteView bytes) {
  crypto::Reader in(bytes);
  RelatedSubject subject;
  subject.newest_entry = in.u64be();
  subject.waits = in.u8() == 1;
  while (in.ok() && in.remaining() > 0) subject.names.emplace(crypto::as_text(in.bytes(in.u8())));
  return subject;
}

Bytes begin_of(const RelatedList& list) {
  Bytes row;
  row.reserve(kUsualRowBytes);
  crypto::put_u8(row, kRowsOfView);
  crypto::put_u8(row, kListRows);
  put_name(row, list.name);
  crypto::put_u8(row, list.waits ? 1 : 0);
  crypto::put_u8(row, static_cast<std::uint8_t>(list.kind));
  return row;
}

Bytes row_at(Bytes begin, const RelatedPlace& place) {
  crypto::put_u64be(begin, place.before_end);
  crypto::put_bytes(begin, place.key);
  return begin;
}

// The subject of the list's kind that has the list's name as its id. Empty if the name is no id.
SubjectKey key_by_id(const RelatedList& list) {
  if (list.name.size() != ledger::ShortId::kSize) return {};
  return std::string(ledger::row_of(list.kind).prefix) + "/" + crypto::to_hex(crypto::as_bytes(list.name));
}

void each_list_row(const SubjectKey& key, const RelatedSubject& subject,
                   const std::function<void(const Bytes&)>& visit) {
  const RelatedPlace place{~subject.newest_entry, key};
  const ledger::SubjectKind kind = ledger::kind_of(key);
  for (const Name& name : subject.names) {
    if (key_by_id({name, kind}) != key) visit(row_at(begin_of({name, kind, subject.waits}), place));
  }
}

// Nothing if the subject is not in the list.
ledger::Result<std::optional<RelatedPlace>> place_in(const ledger::WriteBehind& rows, const RelatedList& list,
                                                     const SubjectKey& key) {
  CIRCULA_TRY(const auto subject, find_related(rows, key));
  const bool is_in = subject && subject->names.contains(list.name) && (subject->waits || !list.waits);
  return is_in ? std::optional(RelatedPlace{~subject->newest_entry, key}) : std::nullopt;
}

ledger::Result<std::vector<RelatedPlace>> places_at(const ledger::WriteBehind& rows, const Bytes& begin,
                                                    const std::optional<RelatedPlace>& after,
                                                    std::size_t limit) {
  ledger::KeyRange range = ledger::KeyRange::prefix(begin);
  if (after) {
    range.begin = row_at(begin, *after);
    range.begin.push_back(0);  // the next key that there can be
  }
  std::vector<RelatedPlace> found;
  auto scanned = rows.scan(range, ledger::Direction::kForward, [&](ByteView row, ByteView) {
    crypto::Reader in(row.subspan(begin.size()));
    const std::uint64_t before_end = in.u64be();
    found.push_back({before_end, SubjectKey(crypto::as_text(in.bytes(in.remaining())))});
    return found.size() < limit;
  });
  if (!scanned) return scanned.error();
  return found;
}

}  // namespace

Name name_in_key(std::string_view part) {
  if (ledger::check_oid(std::string(part))) return Name(part);
  const auto bytes = crypto::from_hex(part);
  const bool is_name =
      bytes && (bytes->size() == ledger::ShortId::kSize || bytes->size() == ledger::Digest::kSize);
  return is_name ? Name(bytes->begin(), bytes->end()) : Name();
}

ledger::Result<std::optional<RelatedSubject>> find_related(const ledger::WriteBehind& rows,
                                                           const SubjectKey& key, ListGroup group) {
  CIRCULA_TRY(const auto stored, rows.get(own_row(key, group)));
  return stored ? std::optional(decode_subject(*stored)) : std::nullopt;
}

void put_related(ledger::WriteBehind& rows, const SubjectKey& key,
                 const std::optional<RelatedSubject>& before, const RelatedSubject& now, ListGroup group) {
  if (before == now) return;
  WriteBatch changes;
  changes.reserve(2 * now.names.size() + 1, 2 * (now.names.size() + 1) * kUsualRowBytes);
  if (before) each_list_row(key, *before, [&changes](const Bytes& row) { changes.remove(row); });
  each_list_row(key, now, [&changes](const Bytes& row) { changes.put(row, {}); });
  changes.put(own_row(key, group), encode(now));
  rows.publish(changes);
}

ledger::Result<std::vector<RelatedPlace>> related_places(const ledger::WriteBehind& rows,
                                                         const RelatedList& list,
                                                         const std::optional<RelatedPlace>& after,
                                                         std::size_t limit) {
  CIRCULA_TRY(auto found, places_at(rows, begin_of({list.name, list.kind, true}), after, limit));
  const auto merge = [&found](std::vector<RelatedPlace> others) {
    std::ranges::inplace_merge(found, found.insert_range(found.end(), others | std::views::as_rvalue));
  };
  if (!list.waits) {
    CIRCULA_TRY(auto closed, places_at(rows, begin_of(list), after, limit));
    merge(std::move(closed));
  }
  if (const SubjectKey key = key_by_id(list); !key.empty()) {
    CIRCULA_TRY(const auto own, place_in(rows, list, key));
    if (own > after) merge({*own});
  }
  found.resize(std::min(found.size(), limit));
  return found;
}

ledger::Result<bool> is_listed(const ledger::WriteBehind& rows, const RelatedList& list,
                               const RelatedPlace& place) {
  CIRCULA_TRY(const auto found, place_in(rows, list, place.key));
  return found == place;
}

}  // namespace circula::node::views
