#include "ledger/controls/stake.h"

#include <algorithm>
#include <cstdlib>

#include "ledger/agreements/agreement.pb.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/title.pb.h"
#include "ledger/controls/mandate.pb.h"
#include "ledger/disputes/dispute.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/payout_limit.h"
#include "ledger/money/position.h"
#include "ledger/pledges/pledge.pb.h"
#include "ledger/sharing/share.pb.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {
namespace {

constexpr std::uint32_t kTypesWithAmount[] = {4, 13, 16, 17, 19, 20, 21, 22, 23, 24, 25, 26, 29, 30};
constexpr std::uint32_t kTypesWithGrade[] = {6,  7,  8,  11, 12, 13, 14, 15, 16, 17,
                                             19, 20, 21, 22, 23, 24, 25, 31, 32};

struct StakeItem {
  std::string title = {};  // 16 bytes, or empty
  std::string currency = {};
  std::int64_t amount_minor = 0;
  std::uint32_t grade = 0;  // of data that has no title
};

ShortId first_id_in(const SubjectKey& key) {
  return crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1, 2 * ShortId::kSize)).value();
}

// The larger of the totals before and after, so that neither small increases nor a reduction evade a threshold.
StakeItem contract_stake(Execution& execution, BlockState& state, const SubjectKey& key) {
  const auto contract = execution.must_read<proto::ContractState>(key);
  proto::ContractState before;
  if (const SubjectPtr stored = state.subject(key)) before.ParseFromString(stored->fields);
  return {contract.product(), contract.currency(), std::max(contract.total_minor(), before.total_minor())};
}

// A new payout includes the payee's others of the last 24 hours.
StakeItem payout_stake(Execution& execution, const SubjectKey& key) {
  const auto payout = execution.must_read<proto::PayoutState>(key);
  const bool is_new = key == payout_key(execution.new_id());
  const std::int64_t day_minor = is_new ? payouts_of_a_day(execution, payout.payee(), payout.currency()) : 0;
  return {{}, payout.currency(), std::max(payout.amount_minor(), day_minor)};
}

// The amount that is moved, paid or received, or a raised limit.
StakeItem position_stake(Execution& execution, BlockState& state, const SubjectKey& key) {
  const auto after = execution.must_read<proto::PositionState>(key);
  proto::PositionState before;
  if (const SubjectPtr stored = state.subject(key)) before.ParseFromString(stored->fields);
  const std::int64_t amount = after.limit_minor() > before.limit_minor()
                                  ? after.limit_minor()
                                  : std::abs(clearing_balance(after) - clearing_balance(before));
  return amount == 0 ? StakeItem() : StakeItem{{}, key.substr(key.rfind('/') + 1), amount};
}

// The sum of a new version's guarantees for one period. Only <kind>/<agreement>/<version> contains terms.
StakeItem guarantee_stake(Execution& execution, const SubjectKey& key) {
  if (std::ranges::count(key, '/') != 2) return {};
  const auto version = execution.must_read<proto::AgreementVersionState>(key);
  if (version.terms().guarantees().empty()) return {};
  StakeItem item{.currency =
                     execution.must_read<proto::AgreementState>(agreement_key(first_id_in(key))).currency()};
  for (const proto::Guarantee& guarantee : version.terms().guarantees())
    item.amount_minor += guarantee.amount_minor();
  return item;
}

// The published grade applies until a regulator has approved a lower one.
StakeItem catalogue_stake(Execution& execution, const SubjectKey& key) {
  const auto entry = execution.must_read<proto::CatalogueState>(key);
  return {.grade = std::max(entry.content().grade(), entry.proposed().grade())};
}

StakeItem stake_item(Execution& execution, BlockState& state, const SubjectKey& key) {
  switch (kind_of(key)) {
    case SubjectKind::kAsset:
    case SubjectKind::kProduct:
    case SubjectKind::kRight:
    case SubjectKind::kTitle:
      return {std::string(first_id_in(key).text())};
    case SubjectKind::kTitleRequest:
      return {execution.must_read<proto::TitleRequestState>(key).subject()};
    case SubjectKind::kGrant:
      return {execution.must_read<proto::GrantState>(key).subject()};
    case SubjectKind::kLicence:
      return {execution.must_read<proto::LicenceState>(key).product()};
    case SubjectKind::kListing:
    case SubjectKind::kListingDetails:
      return {execution.must_read<proto::ListingState>(listing_key(first_id_in(key))).product()};
    case SubjectKind::kOrder: {
      const auto order = execution.must_read<proto::OrderState>(key);
      return {order.product(), order.currency(), order.total_minor()};
    }
    case SubjectKind::kContract:
      return contract_stake(execution, state, key);
    case SubjectKind::kEvent: {
      if (key != event_key(first_id_in(key))) return {};
      const auto event = execution.must_read<proto::EventState>(key);
      return {event.product(), event.currency(), event.gross_minor()};
    }
    case SubjectKind::kDispute: {
      const auto dispute = execution.must_read<proto::DisputeState>(key);
      return {dispute.product(), dispute.currency(), dispute.amount_minor()};
    }
    case SubjectKind::kWaiver: {
      const auto waiver = execution.must_read<proto::WaiverState>(key);
      return {{}, waiver.currency(), waiver.amount_minor()};
    }
    case SubjectKind::kAgreement:
    case SubjectKind::kTerms:
      return guarantee_stake(execution, key);
    case SubjectKind::kPayout:
      return payout_stake(execution, key);
    case SubjectKind::kPosition:
      return position_stake(execution, state, key);
    case SubjectKind::kPledge: {
      const auto pledge = execution.must_read<proto::PledgeState>(key);
      return {pledge.subject(), pledge.currency(), pledge.secured_minor()};
    }
    case SubjectKind::kCatalogue:
      return catalogue_stake(execution, key);
    case SubjectKind::kShare:
      return {.grade = execution.must_read<proto::ShareState>(key).grade()};
    case SubjectKind::kMandate: {
      const auto terms = execution.must_read<proto::MandateState>(key).terms();
      return {{}, terms.currency(), terms.total_limit_minor()};
    }
    default:
      return {};
  }
}

}  // namespace

bool has_amount_at_stake(std::uint32_t record_type) {
  return std::ranges::count(kTypesWithAmount, record_type) != 0;
}

bool has_grade_at_stake(std::uint32_t record_type) {
  return std::ranges::count(kTypesWithGrade, record_type) != 0;
}

Stake stake_of(Execution& execution, BlockState& state) {
  Stake stake;
  for (const AppliedEffect& effect : execution.effects()) {
    const StakeItem item = stake_item(execution, state, effect.subject);
    if (!item.currency.empty() && item.amount_minor >= stake.amount_minor)
      stake = {effect.subject, item.currency, item.amount_minor, stake.grade};
    if (item.grade > stake.grade) {
      stake.subject = effect.subject;
      stake.grade = item.grade;
    }
    if (item.title.empty()) continue;
    if (const auto title = read_registered(execution, short_id(item.title))) {
      stake.grade = std::max(stake.grade, title->grade());
      if (stake.subject.empty()) stake.subject = title->key();
    }
  }
  return stake;
}

}  // namespace circula::ledger
