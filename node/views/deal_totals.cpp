#include "node/views/deal_totals.h"

#include <fmt/format.h>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/views/sale_postings.h"

namespace circula::node::views {
namespace {

using ledger::Bytes;
using ledger::ByteView;
using ledger::Result;
using ledger::SubjectKind;

constexpr std::size_t kGroupPartiesMax = 64;  // a group is part of a key

enum class DealRow : std::uint8_t { kSubject, kGroup, kAll };

Bytes deal_row(DealRow kind, std::string_view name = {}) {
  Bytes row{'d', static_cast<std::uint8_t>(kind)};
  crypto::put_bytes(row, name);
  return row;
}

std::string group_of(const DealReaders& readers) {
  return fmt::format("{} {}", readers.subject, fmt::join(readers.parties, " "));
}

DealReaders readers_of(std::string_view group) {
  DealReaders readers{{}, ledger::SubjectKey(group.substr(0, group.find(' ')))};
  while (group.find(' ') != std::string_view::npos) {
    group.remove_prefix(group.find(' ') + 1);
    if (!group.empty()) readers.parties.emplace(group.substr(0, group.find(' ')));
  }
  return readers;
}

void put_unless_empty(ledger::WriteBatch& batch, const Bytes& row, const Bytes& value) {
  value.empty() ? batch.remove(row) : batch.put(row, value);
}

// `counted` is the value of a subject's row. `changed` collects the new totals, by row.
Result<void> add_to_totals(const ledger::WriteBehind& rows, ByteView counted, int sign,
                           std::map<Bytes, MarketTotals>& changed) {
  if (counted.empty()) return {};
  crypto::Reader in(counted);
  const Bytes group = deal_row(DealRow::kGroup, crypto::as_text(in.bytes(in.u16be())));
  const MarketTotals part = MarketTotals::decode(in.bytes(in.remaining()));
  for (const Bytes& row : {group, deal_row(DealRow::kAll)}) {
    const auto [totals, is_first] = changed.try_emplace(row);
    if (is_first) {
      CIRCULA_TRY(const auto stored, rows.get(row));
      if (stored) totals->second = MarketTotals::decode(*stored);
    }
    totals->second.add(part, sign);
  }
  return {};
}

}  // namespace

bool DealTotalsView::follows(SubjectKind kind) const {
  using enum SubjectKind;
  return kind == kContract || kind == kEvent || kind == kHold || kind == kPayout || kind == kAgent ||
         kind == kDisputed;
}

Result<void> DealTotalsView::note(const Change& change, ledger::WriteBehind& rows) {
  const SubjectKind kind = change.subject.kind;
  if (kind == SubjectKind::kEvent && !is_sale(change.key)) return {};
  if (kind != SubjectKind::kAgent && kind != SubjectKind::kDisputed)
    return count(change, change.key, change.subject, rows);
  const ledger::SubjectKey key = ledger::contract_key(change.key.substr(change.key.find('/') + 1));
  CIRCULA_TRY(const auto contract, seams_.subject(key));
  return contract ? count(change, key, *contract, rows) : Result<void>();
}

std::string DealTotalsView::find_group(const ledger::SubjectKey& key) const {
  const DealReaders readers = seams_.readers(key);
  return group_of(readers.parties.size() <= kGroupPartiesMax ? readers : DealReaders{{}, key});
}

Result<void> DealTotalsView::count(const Change& cause, const ledger::SubjectKey& key,
                                   const ledger::Subject& subject, ledger::WriteBehind& rows) const {
  const Bytes own = deal_row(DealRow::kSubject, key);
  // A new contract may already be counted, through a change of its agents.
  const bool is_uncounted = cause.is_new && subject.kind != SubjectKind::kContract;
  CIRCULA_TRY(const auto stored, is_uncounted ? std::optional<Bytes>() : rows.get(own));
  const Bytes before = stored.value_or(Bytes());
  Bytes counted;
  if (const MarketTotals part(key, subject); !part.empty()) {
    crypto::Reader in(before);
    const bool keeps_readers = stored && cause.subject.kind == SubjectKind::kContract;
    const std::string group =
        keeps_readers ? std::string(crypto::as_text(in.bytes(in.u16be()))) : find_group(key);
    crypto::put_u16be(counted, static_cast<std::uint16_t>(group.size()));
    crypto::put_bytes(counted, group);
    crypto::put_bytes(counted, part.encode());
  }
  if (before == counted) return {};
  std::map<Bytes, MarketTotals> changed;
  CIRCULA_TRY(add_to_totals(rows, before, -1, changed));
  CIRCULA_TRY(add_to_totals(rows, counted, 1, changed));
  ledger::WriteBatch batch;
  put_unless_empty(batch, own, counted);
  for (const auto& [row, totals] : changed) put_unless_empty(batch, row, totals.encode());
  rows.publish(batch);
  return {};
}

Result<MarketTotals> totals_of_all_deals(const ledger::WriteBehind& rows) {
  CIRCULA_TRY(const auto stored, rows.get(deal_row(DealRow::kAll)));
  return MarketTotals::decode(stored.value_or(Bytes()));
}

Result<DealGroups> DealGroups::read(const ledger::WriteBehind& rows) {
  DealGroups all;
  const Bytes prefix = deal_row(DealRow::kGroup);
  const auto add = [&](ByteView row, ByteView value) {
    all.groups_.emplace_back(crypto::as_text(row.subspan(prefix.size())), Bytes(value.begin(), value.end()));
    return true;
  };
  CIRCULA_TRY(rows.scan(ledger::KeyRange::prefix(prefix), ledger::Direction::kForward, add));
  return all;
}

MarketTotals DealGroups::totals(const std::function<bool(const DealReaders&)>& includes) const {
  MarketTotals sum;
  for (const auto& [group, totals] : groups_) {
    if (includes(readers_of(group))) sum.add(MarketTotals::decode(totals));
  }
  return sum;
}

}  // namespace circula::node::views
