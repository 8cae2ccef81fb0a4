#include "ledger/assets/withdrawal.h"

#include "ledger/assets/custody.h"

namespace circula::ledger {
namespace {

constexpr EffectType kWithdrawalEffects[] = {
    effect_type<proto::WithdrawalState>(kEffectConsentWithdrawn, "consent withdrawn")};
constexpr SubjectFields kWithdrawalSubjects[] = {
    subject_fields<proto::WithdrawalState>(SubjectKind::kWithdrawal, "withdrawal/", nothing_at_stake)};

}  // namespace

const Family kWithdrawalFamily = {"withdrawal", {}, kWithdrawalEffects, kWithdrawalSubjects, {}};

void record_withdrawal(Execution& execution, const ShortId& asset) {
  proto::WithdrawalState state;
  state.set_number(count_withdrawals(execution, asset) + 1);
  state.set_withdrawn_at_s(execution.time_s());
  state.set_erase_by_s(erasure_deadline(execution));
  state.set_by(execution.author_oid());
  execution.change(withdrawal_key(asset), kEffectConsentWithdrawn, state, state);
  execution.change(withdrawal_key(asset, state.number()), kEffectConsentWithdrawn, state, state);
}

std::uint64_t count_withdrawals(Execution& execution, const ShortId& asset) {
  const auto newest = execution.read<proto::WithdrawalState>(withdrawal_key(asset));
  return newest ? newest->number() : 0;
}

std::optional<proto::WithdrawalState> first_withdrawal_since(Execution& execution, const ShortId& asset,
                                                             std::int64_t time_s) {
  auto first = execution.read<proto::WithdrawalState>(withdrawal_key(asset));
  if (!first || first->withdrawn_at_s() < time_s) return std::nullopt;
  for (std::uint64_t low = 1; low < first->number();) {
    const std::uint64_t middle = low + (first->number() - low) / 2;
    auto candidate = execution.read<proto::WithdrawalState>(withdrawal_key(asset, middle));
    assume(candidate.has_value(), "withdrawals are numbered without gaps");
    if (candidate->withdrawn_at_s() < time_s) {
      low = middle + 1;
    } else {
      first = std::move(candidate);
    }
  }
  return first;
}

}  // namespace circula::ledger
