#include "node/api/record_reader.h"

#include "crypto/try.h"
#include "ledger/values/calendar.h"
#include "node/api/stored_body.h"
#include "node/api/views.h"

namespace circula::node::api {

ledger::Error unreadable_record(std::uint64_t index) {
  return ledger::error(ledger::Code::E_STORAGE_CORRUPT,
                       UserMessage("cannot read the record of entry {}", index));
}

ledger::Result<ledger::proto::Record> RecordReader::at(std::uint64_t index) {
  index_ = index;
  CIRCULA_TRY(const auto indexed, backend_.index().entry(index));
  const auto entry = indexed ? record_entry(*indexed) : std::nullopt;
  if (!entry) return unreadable_record(index);
  if (entry->envelope_id != envelope_id_) {
    CIRCULA_TRY(const auto block, backend_.index().block(indexed->height()));
    if (!block) return unreadable_record(index);
    CIRCULA_TRY(envelope_, stored_body(backend_, indexed->height(), indexed->body()));
    envelope_id_ = entry->envelope_id;
    date_ = ledger::day_key(static_cast<ledger::Seconds>(block->time_ms() / 1000));
  }
  return envelope_->records().at(entry->position).fields;
}

ledger::Result<ledger::proto::Record> RecordReader::first_of(const ledger::SubjectKey& key) {
  CIRCULA_TRY(const auto first, backend_.index().history(key, 0, 1));
  if (first.empty()) return unreadable_record(index_);
  return at(first.front().log_index);
}

}  // namespace circula::node::api
