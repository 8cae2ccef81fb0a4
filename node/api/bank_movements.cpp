#include "node/api/bank_movements.h"

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/clearing/clearing.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"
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
    boost::json::object view{
        {"index", number_text(row.log_index)}, {"posting_date", date_}, {"value_date", date_}};
    if (record->type() == ledger::kRecordClearing) {
      CIRCULA_TRY(describe_clearing(view, *record));
    } else if (posted.cause() == ledger::proto::MONEY_CAUSE_FUNDS_IN) {
      CIRCULA_TRY(describe_deposit(view, posted, std::move(*record)));
    } else {
      CIRCULA_TRY(describe_payout(view, posted, *record));
    }
    for (const ledger::proto::PostingLine& line : posted.lines()) {
      view["amount_minor"] = std::to_string(line.amount_minor());
      rows.push_back(view);
    }
    return {};
  }

 private:
  ledger::Result<void> describe_clearing(boost::json::object& view,
                                         const ledger::proto::Record& record) const {
    ledger::proto::Clearing body;
    if (!body.ParseFromString(record.body())) return damaged_posting(index_);
    const ledger::proto::ClearingReport& report = body.has_paid() ? body.paid() : body.received();
    view["kind"] = "clearing";
    view["id"] = ledger::object_text(ledger::ObjectKind::kCycle, ledger::short_id(report.cycle()));
    view["bank_reference"] = hex_text(crypto::as_bytes(report.bank_reference().digest()));
    return {};
  }

  ledger::Result<void> describe_payout(boost::json::object& view, const ledger::proto::Posted& posted,
                                       const ledger::proto::Record& record) const {
    ledger::proto::Payout payout;
    if (!payout.ParseFromString(record.body())) return damaged_posting(index_);
    view["kind"] = payout.has_returned() ? "return" : "payout";
    view["id"] = ledger::object_text(ledger::ObjectKind::kPayout, ledger::short_id(posted.reference()));
    const auto& reference =
        payout.has_returned() ? payout.returned().bank_reference() : payout.paid().bank_reference();
    view["bank_reference"] = hex_text(crypto::as_bytes(reference.digest()));
    return {};
  }

  ledger::Result<void> describe_deposit(boost::json::object& view, const ledger::proto::Posted& posted,
                                        ledger::proto::Record record) {
    const std::string id = crypto::to_hex(crypto::as_bytes(posted.reference()));
    const bool is_correction = record.version() == 2;
    if (is_correction) {  // it has the value date and the reference of its deposit
      const auto first = backend_.index().history("deposit/" + id, 0, 1);
      if (!first) return first.error();
      if (first->empty()) return damaged_posting(index_);
      auto original = record_at(first->front().log_index);
      if (!original) return original.error();
      record = std::move(*original);
    }
    ledger::proto::FundsIn deposit;
    if (!deposit.ParseFromString(record.body())) return damaged_posting(index_);
    view["kind"] = is_correction ? "correction" : "deposit";
    // Under rules 1 a deposit is not an object, and is identified by its record.
    view["id"] = posted.lines(0).counter().starts_with("deposit/")
                     ? ledger::object_text(ledger::ObjectKind::kDeposit, ledger::short_id(posted.reference()))
                     : id;
    view["value_date"] = deposit.value_date_s() > 0 ? ledger::day_key(deposit.value_date_s()) : date_;
    view["bank_reference"] = hex_text(crypto::as_bytes(deposit.bank_reference().digest()));
    return {};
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
