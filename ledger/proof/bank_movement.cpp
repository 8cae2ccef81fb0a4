#include "ledger/proof/bank_movement.h"

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/clearing/clearing.h"
#include "ledger/format/canonical.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/values/object_id.h"

namespace circula::ledger {
namespace {

std::string reference_text(const proto::DataDigest& reference) {
  return crypto::to_hex(crypto::as_bytes(reference.digest()));
}

Result<BankMovement> clearing_movement(const proto::Record& record) {
  CIRCULA_TRY(const auto body, parse_canonical<proto::Clearing>(crypto::as_bytes(record.body())));
  const proto::ClearingReport& report = body.has_paid() ? body.paid() : body.received();
  return BankMovement{"clearing", object_text(ObjectKind::kCycle, short_id(report.cycle())),
                      reference_text(report.bank_reference())};
}

Result<BankMovement> payout_movement(const proto::Posted& posted, const proto::Record& record) {
  CIRCULA_TRY(const auto body, parse_canonical<proto::Payout>(crypto::as_bytes(record.body())));
  return BankMovement{
      body.has_returned() ? "return" : "payout",
      object_text(ObjectKind::kPayout, short_id(posted.reference())),
      reference_text(body.has_returned() ? body.returned().bank_reference() : body.paid().bank_reference())};
}

// A correction has the value date and the reference of its deposit.
Result<BankMovement> deposit_movement(const proto::Posted& posted, const proto::Record& record,
                                      const FirstRecordOf& first_record_of) {
  const std::string id = crypto::to_hex(crypto::as_bytes(posted.reference()));
  const bool is_correction = record.version() == 2;
  CIRCULA_TRY(const auto original, is_correction ? first_record_of("deposit/" + id) : record);
  CIRCULA_TRY(const auto body, parse_canonical<proto::FundsIn>(crypto::as_bytes(original.body())));
  // Under rules 1 a deposit is not an object, and is identified by its record.
  const bool is_object = posted.lines(0).counter().starts_with("deposit/");
  return BankMovement{is_correction ? "correction" : "deposit",
                      is_object ? object_text(ObjectKind::kDeposit, short_id(posted.reference())) : id,
                      reference_text(body.bank_reference()),
                      body.value_date_s() > 0 ? std::optional(body.value_date_s()) : std::nullopt};
}

}  // namespace

Result<BankMovement> bank_movement(ByteView effect, const proto::Record& record,
                                   const FirstRecordOf& first_record_of) {
  CIRCULA_TRY(const auto decoded, decode_effect(effect));
  CIRCULA_TRY(const auto posted, parse_canonical<proto::Posted>(crypto::as_bytes(decoded.fields)));
  if (posted.lines().empty()) return error(Code::E_FORMAT, "a posting has no lines");
  if (record.type() == kRecordClearing) return clearing_movement(record);
  return posted.cause() == proto::MONEY_CAUSE_FUNDS_IN ? deposit_movement(posted, record, first_record_of)
                                                       : payout_movement(posted, record);
}

}  // namespace circula::ledger
