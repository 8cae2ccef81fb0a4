#include "ledger/families.h"

#include <algorithm>
#include <array>

#include "ledger/agreements/agreement.h"
#include "ledger/agreements/event_refund.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/period_close.h"
#include "ledger/agreements/pins.h"
#include "ledger/approvals/approval.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/custody.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/objection.h"
#include "ledger/assets/product.h"
#include "ledger/assets/protection.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/royalties.h"
#include "ledger/assets/title.h"
#include "ledger/assets/withdrawal.h"
#include "ledger/attestation_family.h"
#include "ledger/clearing/clearing.h"
#include "ledger/controls/mandate.h"
#include "ledger/controls/policy.h"
#include "ledger/decisions/resolution.h"
#include "ledger/disputes/dispute.h"
#include "ledger/duties/erasure.h"
#include "ledger/duties/recall.h"
#include "ledger/duties/seizure.h"
#include "ledger/duties/yearly_risk.h"
#include "ledger/format/genesis.h"
#include "ledger/market/listing.h"
#include "ledger/market/listing_details.h"
#include "ledger/market/order.h"
#include "ledger/market/tariff.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/faults.h"
#include "ledger/members/govern.h"
#include "ledger/members/organisation.h"
#include "ledger/members/outage.h"
#include "ledger/members/pending_upgrade.h"
#include "ledger/members/record_key.h"
#include "ledger/members/suspension.h"
#include "ledger/members/terms.h"
#include "ledger/metering/usage.h"
#include "ledger/money/account.h"
#include "ledger/money/deposit.h"
#include "ledger/money/funds.h"
#include "ledger/money/payout_recovery.h"
#include "ledger/money/payout_request.h"
#include "ledger/operations/operation.h"
#include "ledger/operations/public_data.h"
#include "ledger/pledges/encumbrance.h"
#include "ledger/pledges/pledge.h"
#include "ledger/security/security.h"
#include "ledger/sharing/share.h"
#include "ledger/storage/directory.h"
#include "ledger/trade/acceptance.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/buy.h"
#include "ledger/trade/contract.h"
#include "ledger/trade/delivery.h"
#include "ledger/trade/exclusivity.h"
#include "ledger/trade/firm_licence.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/lending.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/offer.h"
#include "ledger/trade/purchased_licence.h"
#include "ledger/trade/reported_version.h"
#include "ledger/trade/settlement.h"
#include "ledger/values/feature.h"

namespace circula::ledger {
namespace {

constexpr const Family* kFamilies1[] = {
    &kChainFamily,      &kOrganisationFamily, &kRecordKeyFamily, &kAssetFamily,       &kCertificateFamily,
    &kRightsFamily,     &kProductFamily,      &kListingFamily,   &kOrderFamily,       &kAgreementFamily,
    &kContractFamily,   &kLicenceFamily,      &kHoldFamily,      &kDeliveryFamily,    &kAcceptanceFamily,
    &kSettlementFamily, &kIncomeFamily,       &kRefundFamily,    &kPeriodCloseFamily, &kAccountFamily,
    &kFundsFamily,      &kGovernFamily,       &kFaultFamily,
};

// Each later family, with the feature that activates it. Guards run in this order, so append new families.
constexpr std::pair<const Family*, Feature> kLaterFamilies[] = {
    {&kFreezeGuardFamily, Feature::kFreezes},
    {&kResolutionFamily, Feature::kResolutions},
    {&kDepositFamily, Feature::kDepositCorrections},
    {&kPayoutRequestFamily, Feature::kPayoutRequests},
    {&kTitleFamily, Feature::kTitles},
    {&kObjectionFamily, Feature::kObjections},
    {&kRegOrderFamily, Feature::kFreezes},
    {&kLendingFamily, Feature::kStandaloneLicences},
    {&kUnfrozenFamily, Feature::kCureAfterFreeze},
    {&kAgreementV2Family, Feature::kConfidentialTerms},
    {&kPayoutRecoveryFamily, Feature::kResidualPayouts},
    {&kPinsFamily, Feature::kPinnedParties},
    {&kListingDetailsFamily, Feature::kListingDetails},
    {&kRoyaltiesFamily, Feature::kSecuredRoyalties},
    {&kReportedVersionFamily, Feature::kCheckedReports},
    {&kExclusivityFamily, Feature::kStrictExclusivity},
    {&kPurchasedLicenceFamily, Feature::kPurchasedLicences},
    {&kApprovalFamily, Feature::kApprovalInbox},
    {&kPendingUpgradeFamily, Feature::kExpiringUpgrades},
    {&kTermsFamily, Feature::kTerms},
    {&kAttestationFamily, Feature::kAttestations},
    {&kProtectionFamily, Feature::kSecurityGates},
    {&kPolicyFamily, Feature::kApprovalPolicies},
    {&kMandateFamily, Feature::kMandates},
    {&kRecallFamily, Feature::kRecalls},
    {&kCustodyFamily, Feature::kDuties},
    {&kWithdrawalFamily, Feature::kDuties},
    {&kErasureFamily, Feature::kDuties},
    {&kYearlyRiskFamily, Feature::kDuties},
    {&kSecurityFamily, Feature::kSecurityGates},
    {&kTariffFamily, Feature::kMeteredUse},
    {&kUsageFamily, Feature::kMeteredUse},
    {&kBillFamily, Feature::kBills},
    {&kPledgeFamily, Feature::kPledges},
    {&kEncumbranceFamily, Feature::kPledges},
    {&kDisputeFamily, Feature::kDisputes},
    {&kClearingFamily, Feature::kClearing},
    {&kShareFamily, Feature::kSharing},
    {&kOperationFamily, Feature::kOperations},
    {&kPublicDataFamily, Feature::kOperations},
    {&kOutageFamily, Feature::kOutageGrace},
    {&kLateAcceptanceFamily, Feature::kOutageGrace},
    {&kSuspensionFamily, Feature::kLocalSuspensions},
    {&kSeizureNoticeFamily, Feature::kSeizureNotice},
    {&kFirmLicenceFamily, Feature::kFirmExclusivity},
    {&kOfferFamily, Feature::kStandingOffers},
    {&kBuyFamily, Feature::kStandingOffers},
};

template <std::uint16_t version>
constexpr auto families_of_rules() {
  constexpr auto kIsActive = [](const auto& row) { return has_feature(version, row.second); };
  std::array<const Family*, std::size(kFamilies1) + std::ranges::count_if(kLaterFamilies, kIsActive)> all{};
  auto next = std::ranges::copy(kFamilies1, all.begin()).out;
  for (const auto& row : kLaterFamilies) {
    if (kIsActive(row)) *next++ = row.first;
  }
  return all;
}
constexpr auto kFamilies2 = families_of_rules<2>();
constexpr auto kFamilies3 = families_of_rules<3>();
constexpr auto kFamilies4 = families_of_rules<4>();
constexpr auto kFamilies5 = families_of_rules<5>();

constexpr Rules make_rules(std::uint16_t version, std::span<const Family* const> families) {
  Limits limits;
  // Freezes are looked up for a product's whole lineage and for every payee.
  if (has_feature(version, Feature::kLargeReadSets)) limits.subjects_per_entry *= 2;
  if (has_feature(version, Feature::kFairShares)) {
    limits.due_rows_per_member = 32;
    limits.effect_bytes_per_member = std::size_t{1} << 20;
  }
  return {version, families, limits};
}

constexpr Rules kRules1 = make_rules(1, kFamilies1);
constexpr Rules kRules2 = make_rules(2, kFamilies2);
constexpr Rules kRules3 = make_rules(3, kFamilies3);
constexpr Rules kRules4 = make_rules(4, kFamilies4);
constexpr Rules kRules5 = make_rules(5, kFamilies5);
constexpr const Rules* kAllRules[] = {&kRules1, &kRules2, &kRules3, &kRules4, &kRules5};
constexpr RuleBook kBook{kAllRules};
static_assert(kRules5.number() == kNewestRules && kVersions.rules == kNewestRules);

}  // namespace

const RuleBook& rule_book() { return kBook; }
const Rules& rules_1() { return kRules1; }

}  // namespace circula::ledger
