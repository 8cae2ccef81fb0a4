#include "node/api/bank_movements.h"

#include "crypto/try.h"
#include "ledger/money/account.pb.h"
#include "ledger/proof/bank_movement.h"
#include "node/api/record_reader.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

class MovementReader {
 public:
  explicit MovementReader(const Backend& backend) : records_(backend) {}

  // Appends one row for each line of the posting.
  ledger::Result<void> append(const ledger::HistoryRow& row, boost::json::array& rows) {
    const auto effect = ledger::decode_effect(row.effect);
    ledger::proto::Posted posted;
    if (!effect || !posted.ParseFromString(effect->fields) || posted.lines().empty())
      return unreadable_record(row.log_index);
    auto record = records_.at(row.log_index);
    if (!record) return record.error();
    const std::string posting_date = records_.date();
    CIRCULA_TRY(const auto movement, ledger::bank_movement(row.effect, *record, [this](const auto& key) {
                  return records_.first_of(key);
                }));
    boost::json::object view{
        {"index", number_text(row.log_index)},
        {"posting_date", posting_date},
        {"value_date", movement.value_date_s ? ledger::day_key(*movement.value_date_s) : records_.date()},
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
  RecordReader records_;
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
