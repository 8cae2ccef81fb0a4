#include "node/views/related_lists.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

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
constexpr std::uint8_t kOwnRows = 0, kListRows = 1;
constexpr std::size_t kUsualRowBytes = 128;

constexpr std::size_t kIdDigits = 2 * ledger::ShortId::kSize;

bool begins_with_id(ledger::SubjectKind kind) {
  return std::ranges::all_of(std::views::split(ledger::row_of(kind).forms, ' '),
                             [](const auto& form) { return form.front() == 'i'; });
}

// Keeps the order of the keys of one kind.
Bytes short_key(const SubjectKey& key) {
  std::string_view rest = std::string_view(key).substr(key.find('/') + 1);
  Bytes packed;
  if (begins_with_id(ledger::kind_of(key))) {
    packed = crypto::from_hex(rest.substr(0, kIdDigits)).value();
    rest.remove_prefix(kIdDigits);
  }
  crypto::put_bytes(packed, rest);
  return packed;
}

SubjectKey whole_key(ledger::SubjectKind kind, ByteView packed) {
  const std::size_t id_bytes = begins_with_id(kind) ? ledger::ShortId::kSize : 0;
  return fmt::format("{}/{}{}", ledger::row_of(kind).prefix, crypto::to_hex(packed.first(id_bytes)),
                     crypto::as_text(packed.subspan(id_bytes)));
}

Bytes own_row(ledger::SubjectKind kind, ByteView packed) {
  Bytes row;
  for (const std::uint8_t byte : {kRowsOfView, kOwnRows, std::to_underlying(kind)}) crypto::put_u8(row, byte);
  crypto::put_bytes(row, packed);
  return row;
}

void put_name(Bytes& out, const Name& name) {
  crypto::put_u8(out, static_cast<std::uint8_t>(name.size()));
  crypto::put_bytes(out, name);
}

Bytes encode(const RelatedSubject& subject) {
  Bytes out;
  out.reserve(2 * kUsualRowBytes);
  for (const ListPlaces* places : {&subject.newest, &subject.first}) {
    crypto::put_u64be(out, places->entry);
    crypto::put_u8(out, places->waits ? 1 : 0);
    for (const Name& name : places->names) put_name(out, name);
    crypto::put_u8(out, 0);
  }
  return out;
}

RelatedSubject decode_subject(ByteView bytes) {
  crypto::Reader in(bytes);
  RelatedSubject subject;
  for (ListPlaces* places : {&subject.newest, &subject.first}) {
    places->entry = in.u64be();
    places->waits = in.u8() == 1;
    while (const std::size_t length = in.u8()) places->names.emplace(crypto::as_text(in.bytes(length)));
  }
  return subject;
}

void begin_name(Bytes& row, const Name& name) {
  row.assign({kRowsOfView, kListRows});
  put_name(row, name);
}

void begin_list(Bytes& row, const Name& name, ledger::SubjectKind kind, bool waits) {
  begin_name(row, name);
  crypto::put_u8(row, waits ? 1 : 0);
  crypto::put_u8(row, std::to_underlying(kind));
}

void each_list_row(ledger::SubjectKind kind, ByteView packed, const ListPlaces& places,
                   const std::function<void(const Bytes&)>& visit) {
  Bytes row;
  for (const Name& name : places.names) {
    if (name == crypto::as_text(packed) && name.size() == ledger::ShortId::kSize && begins_with_id(kind))
      continue;
    begin_list(row, name, kind, places.waits);
    crypto::put_u64be(row, ~places.entry);
    crypto::put_bytes(row, packed);
    visit(row);
  }
}

// Nothing if the subject is not in the list.
ledger::Result<std::optional<RelatedPlace>> place_in(const ledger::WriteBehind& rows, const RelatedList& list,
                                                     const SubjectKey& key) {
  CIRCULA_TRY(const auto subject, find_related(rows, key));
  const bool is_in =
      subject && subject->newest.names.contains(list.name) && (subject->newest.waits || !list.waits);
  return is_in ? std::optional(RelatedPlace{~subject->newest.entry, key}) : std::nullopt;
}

// Either the open subjects of the list, or the others.
ledger::Result<std::vector<RelatedPlace>> places_at(const ledger::WriteBehind& rows, const RelatedList& list,
                                                    const std::optional<RelatedPlace>& after,
                                                    std::size_t limit) {
  Bytes begin;
  begin_list(begin, list.name, list.kind, list.waits);
  ledger::KeyRange range = ledger::KeyRange::prefix(begin);
  if (after) crypto::put_u64be(range.begin, after->before_end);
  std::vector<RelatedPlace> found;
  auto scanned = rows.scan(range, ledger::Direction::kForward, [&](ByteView row, ByteView) {
    crypto::Reader in(row.subspan(begin.size()));
    RelatedPlace place{in.u64be(), whole_key(list.kind, in.bytes(in.remaining()))};
    if (place > after) found.push_back(std::move(place));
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
                                                           const SubjectKey& key) {
  CIRCULA_TRY(const auto stored, rows.get(own_row(ledger::kind_of(key), short_key(key))));
  return stored ? std::optional(decode_subject(*stored)) : std::nullopt;
}

void put_related(ledger::WriteBehind& rows, const SubjectKey& key, const RelatedSubject& before,
                 const RelatedSubject& now) {
  if (before.newest == now.newest && before.first == now.first) return;
  WriteBatch changes;
  const std::size_t count = 2 * (now.newest.names.size() + now.first.names.size()) + 1;
  changes.reserve(count, count * kUsualRowBytes);
  const ledger::SubjectKind kind = ledger::kind_of(key);
  const Bytes packed = short_key(key);
  for (const auto places : {&RelatedSubject::newest, &RelatedSubject::first}) {
    if (before.*places == now.*places) continue;
    each_list_row(kind, packed, before.*places, [&changes](const Bytes& row) { changes.remove(row); });
    each_list_row(kind, packed, now.*places, [&changes](const Bytes& row) { changes.put(row, {}); });
  }
  changes.put(own_row(kind, packed), encode(now));
  rows.publish(changes);
}

ledger::Result<void> each_named(const ledger::WriteBehind& rows, const Name& name,
                                const std::function<bool(const SubjectKey&, bool waits)>& visit) {
  Bytes begin;
  begin_name(begin, name);
  return rows.scan(ledger::KeyRange::prefix(begin), ledger::Direction::kReverse, [&](ByteView row, ByteView) {
    crypto::Reader in(row.subspan(begin.size()));
    const bool waits = in.u8() == 1;
    const auto kind = static_cast<ledger::SubjectKind>(in.u8());
    (void)in.u64be();
    return visit(whole_key(kind, in.bytes(in.remaining())), waits);
  });
}

ledger::Result<std::vector<RelatedPlace>> related_places(const ledger::WriteBehind& rows,
                                                         const RelatedList& list,
                                                         const std::optional<RelatedPlace>& after,
                                                         std::size_t limit) {
  CIRCULA_TRY(auto found, places_at(rows, {list.name, list.kind, true}, after, limit));
  const auto merge = [&found](std::vector<RelatedPlace> others) {
    std::ranges::inplace_merge(found, found.insert_range(found.end(), others | std::views::as_rvalue));
  };
  if (!list.waits) {
    CIRCULA_TRY(auto closed, places_at(rows, list, after, limit));
    merge(std::move(closed));
  }
  if (list.name.size() == ledger::ShortId::kSize && begins_with_id(list.kind)) {
    CIRCULA_TRY(const auto own, place_in(rows, list, whole_key(list.kind, crypto::as_bytes(list.name))));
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
