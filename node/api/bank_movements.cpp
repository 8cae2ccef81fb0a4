#include "node/api/bank_movements.h"

#include "crypto/try.h"
#include "ledger/money/account.pb.h"
#include "ledger/proof/bank_movement.h"
#include "node/api/stored_body.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

ledger::Error damaged_posting(std::uint64_t index) {
  return ledger::error(ledger::Code::E_STORAGE_CORRUPT,
                       UserMessage("cannot read the record of entry {}", index));
}

class MovementReader {
 public:
  explicit MovementReader(const Backend& backend) : backend_(backend) {}

  // Appends one row for each line of the posting.
  ledger::Result<void> append(const ledger::HistoryRow& row, boost::json::array& rows) {
    const auto effect = ledger::decode_effect(row.effect);
    ledger::proto::Posted posted;
    if (!effect || !posted.ParseFromString(effect->fields) || posted.lines().empty())
      return damaged_posting(row.log_index);
    auto record = record_at(row.log_index);
    if (!record) return record.error();
    const std::string posting_date = date_;
    CIRCULA_TRY(const auto movement, ledger::bank_movement(row.effect, *record, [this](const auto& key) {
                  return first_record_of(key);
                }));
    boost::json::object view{
        {"index", number_text(row.log_index)},
        {"posting_date", posting_date},
        {"value_date", movement.value_date_s ? ledger::day_key(*movement.value_date_s) : date_},
        {"kind", movement.kind},
        {"id", movement.id},
        {"bank_reference", movement.bank_reference}};
    for (const ledger::proto::PostingLine& line : posted.lines()) {
      view["amount_minor"] = std::to_string(line.amount_minor());
      rows.push_back(view);
    }
    return {};
  }

 private:
  ledger::Result<ledger::proto::Record> first_record_of(const ledger::SubjectKey& key) {
    CIRCULA_TRY(const auto first, backend_.index().history(key, 0, 1));
    if (first.empty()) return damaged_posting(index_);
    return record_at(first.front().log_index);
  }

  ledger::Result<ledger::proto::Record> record_at(std::uint64_t index) {
    index_ = index;
    const auto indexed = backend_.index().entry(index);
    if (!indexed) return indexed.error();
    const auto entry = *indexed ? record_entry(**indexed) : std::nullopt;
    if (!entry) return damaged_posting(index);
    if (entry->envelope_id != envelope_id_) {
      const auto block = backend_.index().block((*indexed)->height());
      if (!block || !*block) return block ? damaged_posting(index) : block.error();
      auto envelope = stored_body(backend_, (*indexed)->height(), (*indexed)->body());
      if (!envelope) return envelope.error();
      envelope_id_ = entry->envelope_id;
      envelope_ = std::move(*envelope);
      date_ = ledger::day_key(static_cast<ledger::Seconds>((*block)->time_ms() / 1000));
    }
    return envelope_->records().at(entry->position).fields;
  }

  const Backend& backend_;
  // Of the record read last. Consecutive postings often share an envelope.
  std::uint64_t index_ = 0;
  crypto::Digest envelope_id_;
  ledger::EnvelopePtr envelope_;
  std::string date_;
};

}  // namespace

ledger::Result<boost::json::array> bank_movements(const Backend& backend,
                                                  std::span<const ledger::HistoryRow> rows) {
  MovementReader reader(backend);
  boost::json::array movements;
  for (const ledger::HistoryRow& row : rows) {
    if (auto appended = reader.append(row, movements); !appended) return appended.error();
  }
  return movements;
}

}  // namespace circula::node::api
