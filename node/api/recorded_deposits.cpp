#include "node/api/recorded_deposits.h"

#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/deposit.pb.h"
#include "ledger/money/funds.pb.h"
#include "node/api/stored_fields.h"
#include "node/imports/plan.h"

namespace circula::node::api {

ledger::Result<const RecordedDeposits::ByAmount*> RecordedDeposits::recent(
    const ledger::SubjectKey& account) {
  constexpr std::uint64_t kPostingsMax = 200;
  const auto [known, is_new] = accounts_.try_emplace(account);
  if (!is_new) return &known->second;
  CIRCULA_TRY(const auto subject, backend_.subject(account));
  const std::uint64_t count = subject ? subject->count() : 0;
  CIRCULA_TRY(const auto rows,
              backend_.index().history(account, count - std::min(count, kPostingsMax), count));
  for (const ledger::HistoryRow& row : rows) {
    const auto effect = ledger::decode_effect(row.effect);
    ledger::proto::Posted posted;
    if (effect && posted.ParseFromString(effect->fields) &&
        posted.cause() == ledger::proto::MONEY_CAUSE_FUNDS_IN && !posted.lines().empty() &&
        posted.reference().size() == ledger::ShortId::kSize)
      known->second.emplace(std::to_string(posted.lines(0).amount_minor()),
                            ledger::deposit_key(ledger::short_id(posted.reference())));
  }
  return &known->second;
}

ledger::Result<std::optional<std::string>> RecordedDeposits::fact(const std::string& key) {
  const std::string which = key.substr(imports::kDepositsPrefix.size());
  const bool is_one = which.starts_with("deposit/");
  const ledger::SubjectKey subject = is_one ? which : which.substr(which.find('/') + 1);
  if (!caller_.may_read_subject(subject)) return std::optional<std::string>();
  std::vector<ledger::SubjectKey> deposits{subject};
  if (!is_one) {
    CIRCULA_TRY(const auto* by_amount, recent(subject));
    deposits.clear();
    for (auto [one, end] = by_amount->equal_range(which.substr(0, which.find('/'))); one != end; ++one)
      deposits.push_back(one->second);
  }
  boost::json::array list;
  for (const ledger::SubjectKey& deposit : deposits) {
    CIRCULA_TRY(const auto state, stored_fields<ledger::proto::DepositState>(backend_, deposit));
    if (!state || state->oid().empty() || !caller_.may_read_subject(deposit)) continue;
    CIRCULA_TRY(const auto record, records_.first_of(deposit));
    if (ledger::proto::FundsIn body; record.version() == 1 && body.ParseFromString(record.body()))
      list.push_back(boost::json::object{
          {"subject", deposit},
          {"value_date_s", body.value_date_s()},
          {"reference", crypto::to_hex(crypto::as_bytes(state->bank_reference().digest()))}});
  }
  return std::optional(boost::json::serialize(list));
}

}  // namespace circula::node::api
