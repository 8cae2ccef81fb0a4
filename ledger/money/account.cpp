#include "ledger/money/account.h"

#include <algorithm>

#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"
#include "ledger/money/participants.h"
#include "ledger/money/settlement_banks.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

constexpr EffectType kAccountEffects[] = {
    effect_type<proto::BankAppointed>(kEffectBankAppointed, "bank appointed"),
    effect_type<proto::Posted>(kEffectPosted, "posted"),
};
constexpr SubjectFields kAccountSubjects[] = {
    subject_fields<proto::AccountState>(SubjectKind::kAccount, "account/", account_stake),
    subject_fields<proto::BankState>(SubjectKind::kBank, "bank/", nothing_at_stake),
};

unsigned finance_signatures(Execution& execution, std::int64_t amount_minor) {
  const std::int64_t above = execution.parameters().two_finance_above_minor();
  return above > 0 && amount_minor > above ? 2 : 1;
}

SubjectKey bank_reference_key(Execution& execution, const proto::DataDigest& reference, const Venue& venue) {
  return transfer_key(bank_appointments(execution), venue, execution.author_oid(), reference);
}

}  // namespace

const Family kAccountFamily = {"account", {}, kAccountEffects, kAccountSubjects, {}};

SubjectKey account_key(AccountKind kind, std::string_view oid, const Venue& venue) {
  return account_key(to_string(kind), oid, venue.exchange, venue.currency);
}

SubjectKey bank_key(const Venue& venue) { return bank_key(venue.exchange, venue.currency); }

Result<void> require_account(Execution& execution, std::string_view oid, const Venue& venue,
                             std::string_view field) {
  CIRCULA_TRY(const std::string home, home_of_guest(execution, oid, venue.exchange, field));
  if (home.empty()) return {};
  const proto::ClearingState clearing = clearing_of(execution, venue.currency);
  const auto is_home = [&](const proto::ClearingParticipant& participant) {
    return exchange_in_charge(execution, participant.exchange()) == home;
  };
  if (participant_status(clearing, venue.exchange) != proto::PARTICIPANT_STATUS_UNSPECIFIED &&
      std::ranges::any_of(clearing.participants(), is_home))
    return {};
  return require_trading_account(execution, oid, venue, field);
}

Result<void> require_trading_account(Execution& execution, std::string_view oid, const Venue& venue,
                                     std::string_view field) {
  CIRCULA_TRY(check_still_in_charge(execution, venue.exchange, field));
  CIRCULA_TRY(const std::string home, home_of_guest(execution, oid, venue.exchange, field));
  if (home.empty()) return {};
  UserMessage detail = UserMessage("{} has its accounts at {}, not at {}", oid, home, venue.exchange);
  if (execution.rules().has(Feature::kClearing)) {
    const proto::ClearingState clearing = clearing_of(execution, venue.currency);
    auto joined = check_participates(clearing, {home, venue.currency}, field);
    if (joined) joined = check_participates(clearing, venue, field);
    if (joined) return {};
    detail = detail.followed_by(joined.error().detail);
  }
  return error(Code::E_CROSS_EXCHANGE, detail, std::string(field));
}

Result<proto::BankState> settlement_bank(Execution& execution, std::string_view exchange,
                                         std::string_view currency, std::string_view field) {
  const auto organisation = execution.read<proto::OrgState>(org_key(exchange));
  if (!organisation)
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", exchange), std::string(field));
  if (!has_kind(*organisation, proto::ORG_KIND_EXCHANGE))
    return error(Code::E_ROLE, UserMessage("{} is not an exchange", exchange), std::string(field));
  const Venue venue{std::string(exchange), std::string(currency)};
  if (auto bank = execution.read<proto::BankState>(bank_key(venue))) {
    bank->set_bank(bank_at(bank_appointments(execution), venue, bank->bank(), execution.time_s()));
    return *bank;
  }
  return error(Code::E_BANK, UserMessage("{} has no settlement bank for \"{}\"", exchange, currency),
               std::string(field));
}

Result<void> require_finance(Execution& execution, std::string_view oid, std::int64_t amount_minor,
                             std::string_view field) {
  return execution.require(oid, kFinance, field, Code::E_POLICY, finance_signatures(execution, amount_minor));
}

bool is_former_member(Execution& execution, const std::string& oid) {
  const auto organisation = execution.read<proto::OrgState>(org_key(oid));
  return organisation && organisation->status() == proto::ORG_STATUS_EXITED;
}

Result<void> require_settlement_bank(Execution& execution, const Venue& venue, std::int64_t amount_minor,
                                     std::string_view field) {
  CIRCULA_TRY(const auto current, settlement_bank(execution, venue.exchange, venue.currency, field));
  return require_bank(execution, current.bank(), venue, amount_minor);
}

Result<void> require_bank(Execution& execution, const std::string& bank, const Venue& venue,
                          std::int64_t amount_minor) {
  if (bank != execution.author_oid())
    return error(Code::E_BANK,
                 UserMessage("the record must come from {}, the settlement bank of {}", bank, venue.exchange),
                 "author");
  return require_finance(execution, bank, amount_minor, "author");
}

Result<void> check_amount(std::int64_t amount_minor, const std::string& field) {
  if (amount_minor >= 1 && amount_minor <= kAmountMax) return {};
  return error(Code::E_AMOUNT, UserMessage("the amount must be 1 to {} minor units", kAmountMax), field);
}

Result<void> check_bank_reference(Execution& execution, const proto::DataDigest& reference,
                                  const Venue& venue, const std::string& field) {
  if (auto good = check_data_digest(reference, field); !good) return good;
  const auto taken = execution.read<proto::UniqueState>(bank_reference_key(execution, reference, venue));
  if (!taken) return {};
  return error(Code::E_BANK_REF,
               UserMessage("the bank reference is already used by {}", shown_key(taken->subject())), field);
}

void take_bank_reference(Execution& execution, const proto::DataDigest& reference, const Venue& venue,
                         const SubjectKey& taken_by) {
  take_unique(execution, bank_reference_key(execution, reference, venue), taken_by);
}

void appoint_bank(Execution& execution, const proto::SettlementBank& appointed) {
  proto::BankAppointed effect;
  effect.set_bank(appointed.bank());
  proto::BankState state;
  state.set_bank(appointed.bank());
  execution.change(bank_key({appointed.exchange(), appointed.currency()}), kEffectBankAppointed, effect,
                   state);
}

SubjectStake account_stake(Execution&, const SubjectKey& key) {
  const std::size_t begin = key.find('@') + 1;
  return {.exchange = key.substr(begin, key.rfind('/') - begin)};
}

}  // namespace circula::ledger
