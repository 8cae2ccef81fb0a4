// What a posting on an exchange's bank account means to a bank statement. The posting's record has these facts.
//
// Thread rule: values.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "ledger/format/envelope.h"
#include "ledger/format/subject_key.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

struct BankMovement {
  std::string_view kind;  // "deposit", "correction", "payout", "return" or "clearing"
  std::string id;
  std::string bank_reference;                // its digest, in hex
  std::optional<Seconds> value_date_s = {};  // none: the day of posting
};

// Returns the record that created this subject.
using FirstRecordOf = std::function<Result<proto::Record>(const SubjectKey&)>;

// `effect` is a leaf of the account's history. E_FORMAT if it and the record are not a bank movement.
[[nodiscard]] Result<BankMovement> bank_movement(ByteView effect, const proto::Record& record,
                                                 const FirstRecordOf& first_record_of);

}  // namespace circula::ledger
