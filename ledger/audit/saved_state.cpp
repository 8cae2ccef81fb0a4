#include "ledger/audit/saved_state.h"

#include "crypto/try.h"

namespace circula::ledger {

Result<void> save_state(AuditMemory& memory, const Reader& state, GuaranteeAudit& guarantees) {
  // Sizes precede their content, so everything is read twice.
  std::uint64_t guarantee_bytes = 0;
  AuditMemory measure([&guarantee_bytes](ByteView piece) { guarantee_bytes += piece.size(); });
  guarantees.save(measure);
  measure.drain();
  std::uint64_t rows = guarantee_bytes == 0 ? 0 : 1;
  const auto count = [&rows](ByteView, ByteView) { return ++rows > 0; };
  CIRCULA_TRY(state.scan(KeyRange::all(), Direction::kForward, count));

  memory.write(rows);
  return state.scan(KeyRange::all(), Direction::kForward, [&](ByteView key, ByteView value) {
    if (guarantee_bytes != 0) {
      memory.write(key, std::exchange(guarantee_bytes, 0));
      guarantees.save(memory);
    }
    memory.write(key, value);
    return true;
  });
}

Result<ByteView> restore_state(AuditMemory& memory, Storage& state) {
  constexpr std::size_t kBatchBytes = 16 << 20;
  std::uint64_t rows = 0;
  memory(rows);
  ByteView guarantees;
  WriteBatch batch;
  std::pair<ByteView, ByteView> row, next;
  if (rows > 0) memory(row);
  for (; rows > 1 && memory.good(); --rows, row = next) {
    memory(next);
    if (crypto::as_text(row.first) == crypto::as_text(next.first)) {
      guarantees = row.second;
    } else {
      batch.put(row.first, row.second);
    }
    if (batch.size_bytes() < kBatchBytes) continue;
    CIRCULA_TRY(state.write(batch));
    batch.clear();
  }
  batch.put(row.first, row.second);
  CIRCULA_TRY(state.write(batch));
  return guarantees;
}

}  // namespace circula::ledger
