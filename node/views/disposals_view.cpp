#include "node/views/disposals_view.h"

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/rights.h"

namespace circula::node::views {
namespace {

ledger::Bytes disposals_prefix(std::string_view oid) {
  ledger::Bytes row{'h'};
  crypto::put_bytes(row, oid);
  crypto::put_u8(row, 0);
  return row;
}

void put_disposal(const ledger::SubjectKey& right, const ledger::HistoryRow& move,
                  ledger::WriteBehind& rows) {
  const std::string from = ledger::previous_holder(move.effect);
  if (from.empty()) return;
  ledger::Bytes row = disposals_prefix(from);
  crypto::put_u64be(row, move.log_index);
  crypto::put_bytes(row, right);
  rows.publish(row, {});
}

}  // namespace

ledger::Result<void> DisposalsView::note(const Change& change, ledger::WriteBehind& rows) {
  if (change.subject.count() == 1) return {};  // the first effect opens the right
  return change.each_new_effect(
      [&](const ledger::HistoryRow& move) { put_disposal(change.key, move, rows); });
}

ledger::Result<std::vector<ledger::SubjectKey>> disposals_since(const ledger::WriteBehind& rows,
                                                                const std::string& oid,
                                                                std::uint64_t first_entry,
                                                                std::size_t limit) {
  ledger::KeyRange range = ledger::KeyRange::prefix(disposals_prefix(oid));
  crypto::put_u64be(range.begin, first_entry);
  std::vector<ledger::SubjectKey> rights;
  const auto add = [&](ledger::ByteView row, ledger::ByteView) {
    rights.emplace_back(crypto::as_text(row.subspan(range.begin.size())));
    return rights.size() < limit;
  };
  CIRCULA_TRY(rows.scan(range, ledger::Direction::kForward, add));
  return rights;
}

}  // namespace circula::node::views
