// CIRCULA_FEATURE(name, first rules version, topic, earlier behaviour, new behaviour)
//
// A released feature's version never changes. The texts are Markdown, from which tests/ledger/feature_test.cpp
// generates the table in docs/reference/older-rules.md. Links are relative to docs/reference/records.
CIRCULA_FEATURE(kStandardScopes, 2, "[Regions](common.md#regions) and [industries](common.md#industries)",
                "Compared by prefix: `350000` does not cover `350203`",
                "Compared as the standards define them: `350000` is Fujian and covers `350203`; `I` covers `64`")
CIRCULA_FEATURE(kCurrencies2026, 2, "[Currencies](common.md#currencies)",
                "List of 2024", "List of September 2026")
CIRCULA_FEATURE(kTitles, 2, "[Titles](assets.md#titles)",
                "One per content digest, with all three rights and any term",
                "Several per digest; the rights depend on the data's origin; a term of up to 5 years, renewable")
CIRCULA_FEATURE(kRegisteredTransfers, 2, "[Transfers](rights.md#rights)",
                "Take effect immediately", "Require the registrar's signature")
CIRCULA_FEATURE(kObjections, 2, "[Objections](assets.md#objection)",
                "None", "Block a title until they are decided")
CIRCULA_FEATURE(kStandaloneLicences, 2, "[Standalone licences](rights.md#licence)",
                "None", "Can be exclusive, sublicensed and used to make products")
CIRCULA_FEATURE(kFreezes, 2, "[Regulatory orders](rights.md#reg_order)",
                "None", "Freeze titles and money")
CIRCULA_FEATURE(kUnpredictableCertificates, 2, "[Trade certificate numbers](trade.md#trade-certificates)",
                "Sequential", "Include 6 unpredictable characters")
CIRCULA_FEATURE(kBlinding, 2, "Effects on private subjects; deadline entries",
                "Hashes can confirm a guess of a small value", "[Blinded](../formats.md#blinds)")
CIRCULA_FEATURE(kResolutions, 2, "[Institutions, settlement banks, parameters and codes](governance.md#resolutions)",
                "Fixed at genesis", "Changed by resolution")
CIRCULA_FEATURE(kUpgradeByResolution, 2, "Upgrade of the rules",
                "Officers sign the upgrade block", "Decided by [resolution](governance.md#resolutions)")
CIRCULA_FEATURE(kDepositCorrections, 2, "[Incorrect deposits](money.md#funds_in)",
                "Cannot be corrected", "Corrected by the bank")
CIRCULA_FEATURE(kDailyPayoutThreshold, 2, "Threshold for a second finance key on [payouts](money.md#payout)",
                "Applies per payout", "Applies to a day's total")
CIRCULA_FEATURE(kPayoutRequests, 2, "[Payout](money.md#payout) references and accounts",
                "None", "Payouts can have references and go to registered accounts")
CIRCULA_FEATURE(kActiveExchangeSigns, 2, "Signing a [contract](trade.md#contract)",
                "No separate check of the exchange's status", "The exchange must be active")
CIRCULA_FEATURE(kStrictNames, 2, "[Names](common.md#field-types)",
                "Any non-empty text", "No invisible characters or irregular spaces")
CIRCULA_FEATURE(kReadOnlyAuditKeys, 2, "[Audit keys](common.md#order-of-checks)",
                "Can be among a record's signers", "Cannot sign records")
CIRCULA_FEATURE(kFixedInstitutionScopes, 2, "[Changing an organisation's own region or industry](members.md#org-update)",
                "Forbidden for regulators", "Forbidden for all institutions")
CIRCULA_FEATURE(kStrictSuspensions, 2, "[Suspensions](members.md#org-suspend-and-reinstate)",
                "A regulator can suspend itself",
                "No organisation can suspend itself; an exchange can lift only its own or a predecessor's suspension")
CIRCULA_FEATURE(kFounderExit, 2, "[Exit](members.md#org-exit) of ordinary members from genesis",
                "Not possible", "Requires any active exchange's signature")
CIRCULA_FEATURE(kVoterConflicts, 2, "[Concurrent changes](governance.md#concurrent-changes) to the number of voters",
                "Not detected", "Conflict")
CIRCULA_FEATURE(kAutomaticActivation, 2, "Active [record types](#record-types)",
                "Listed in genesis", "Also all types and versions added after rules 1")
CIRCULA_FEATURE(kLargeReadSets, 2, "[Subjects that a record can touch](common.md#order-of-checks)",
                "2,048", "4,096")
CIRCULA_FEATURE(kExplicitRules, 2, "Rules version in configurations and block entries",
                "Omitted", "Included")
CIRCULA_FEATURE(kApprovedKeyRecovery, 3, "[Key recovery](members.md#key-recover)",
                "One exchange suffices",
                "Requires a second institution; for an institution's key, two thirds of the voters")
CIRCULA_FEATURE(kStrictRenames, 3, "[Renaming an organisation](members.md#org-update)",
                "Any text, if the region and industry are unchanged", "The new name must be a valid name")
CIRCULA_FEATURE(kApprovedProfiles, 3, "[Changing a region, industry or parent](members.md#org-update)",
                "No regulator or parent signs",
                "A new parent signs; a regulator approves a move or the removal of a parent")
CIRCULA_FEATURE(kRegulatorRanks, 3, "[Precedence among regulators](members.md#precedence)",
                "Any regulator in scope can lift a suspension or revoke a last key",
                "A superior regulator's acts bind lower regulators and exchanges")
CIRCULA_FEATURE(kSuspensionRemedies, 3, "[Suspended organisations](common.md#organisation-status)",
                "Cannot renew titles, and their roles cannot change",
                "Can renew titles; a resolution can change their roles or appoint a successor")
CIRCULA_FEATURE(kDecidableObjections, 3, "Overdue [objections](assets.md#objection) by a regulator's affiliate",
                "That regulator cannot decide them", "That regulator can reject them")
CIRCULA_FEATURE(kNodeLimits, 3, "[Learners](governance.md#node-limits)",
                "Unlimited", "4 per organisation, and 8 additions per 30 days")
CIRCULA_FEATURE(kStopExemptions, 3, "[Emergency stops](governance.md#resolution-stop)",
                "Apply to all operations of a type", "Exempt regulatory orders, suspensions and key revocations")
CIRCULA_FEATURE(kNoSelfVeto, 3, "[A regulator's veto](governance.md#limits-on-regulators)",
                "Applies to all proposals", "Does not apply to its own release, roles or nodes")
CIRCULA_FEATURE(kProtectedVotes, 3, "[Suspended operators of voters](governance.md#limits-on-regulators)",
                "Cannot approve proposals", "Keep their votes, and a regulator alone cannot revoke their last key")
CIRCULA_FEATURE(kExpiringUpgrades, 3, "[A pending upgrade of the rules](governance.md#resolution-rules)",
                "Blocks membership changes and never expires", "Allows membership changes and expires")
CIRCULA_FEATURE(kPayoutHandover, 3, "Pending payouts of a [replaced bank](governance.md#settlement-banks)",
                "Pass to the current bank when the replaced bank exits",
                "Prevent the bank's exit until they end or are taken over")
CIRCULA_FEATURE(kLateReturns, 3, "[Returning](money.md#payout-paid-and-returned) a payout marked as paid",
                "Not possible", "Recorded by the current bank")
CIRCULA_FEATURE(kResidualPayouts, 3, "Guarantee funds, and the money of former members",
                "Cannot be paid out", "[Paid out](money.md#payout-residual) with a regulator's approval")
CIRCULA_FEATURE(kPinnedParties, 3, "Parties of a superseded agreement version",
                "Can exit", "Cannot exit while a contract [pins](agreements.md#pinned-versions) the version")
CIRCULA_FEATURE(kListingDetails, 3, "[Listing details](market.md#listing-details)",
                "None", "Description, category, data items, coverage, delivery and links")
CIRCULA_FEATURE(kFrozenReserves, 3, "[Holds and guarantee funds](rights.md#consequences-of-a-freeze) of a frozen organisation",
                "Can be spent", "Cannot be spent")
CIRCULA_FEATURE(kFrozenDerivatives, 3, "[Freezes](rights.md#consequences-of-a-freeze) with `with_products`",
                "Block the sale of derived products", "Freeze derived products and assets completely")
CIRCULA_FEATURE(kFrozenTwins, 3, "New titles to the data of a [frozen title](rights.md#consequences-of-a-freeze)",
                "Can be certified", "Cannot be certified")
CIRCULA_FEATURE(kGuardedProducts, 3, "New versions and retirement of a frozen or contested [product](rights.md#product)",
                "Allowed", "Blocked")
CIRCULA_FEATURE(kCureAfterFreeze, 3, "[Milestone deadlines](rights.md#deadlines-after-a-freeze) after a freeze",
                "Unchanged", "At least the cure period remains")
CIRCULA_FEATURE(kStrictAdoption, 3, "[Adopting](assets.md#certify-adopt) an external certificate",
                "The adopter signs alone; competing titles are ignored",
                "The applicant and holders also sign; a competing title prevents it")
CIRCULA_FEATURE(kStrictRequests, 3, "[Pending requests](assets.md#asset_update)",
                "Survive a change of holders; reserve no shares",
                "Changes and deregistrations end when shares move; transfers reserve their shares")
CIRCULA_FEATURE(kLateChallenges, 3, "[Deregistered and expired titles](assets.md#end-of-a-title)",
                "Accept no objections; only expired ones can be revoked", "Accept objections and can be revoked")
CIRCULA_FEATURE(kLongCertificateMarks, 3, "Unpredictable part of a [trade certificate number](trade.md#trade-certificates)",
                "6 characters", "13 characters")
CIRCULA_FEATURE(kSecuredRoyalties, 3, "[Required royalties](rights.md#required-royalties)",
                "Earlier steps can consume them; inherited only with the basis `OWN`",
                "Must be payable in full; inherited by every derived product")
CIRCULA_FEATURE(kCheckedReports, 3, "[Reported deals](trade.md#contract-report)",
                "Lineage and royalties are not checked", "Both are checked, and the product version is pinned")
CIRCULA_FEATURE(kLastingBars, 3, "[Bar after a revoked licence](rights.md#expiry-and-revocation)",
                "Caused by either side; lifted by any licence or sublicence",
                "Caused only by the licensor; lifted only when a licence from the holders starts")
CIRCULA_FEATURE(kFullLineage, 3, "A revoked certificate or licence in a [lineage](rights.md#clean-lineage)",
                "Blocks the sale of derived products", "Also blocks standalone licences, and reaches derived assets")
CIRCULA_FEATURE(kReservedLicences, 3, "[Sublicences](rights.md#licence-grant)",
                "Can exhaust a title's licence limit", "Leave 8 licences for the holders")
CIRCULA_FEATURE(kStrictExclusivity, 3, "[Exclusive licences](rights.md#exclusivity)",
                "Exclude new licences", "Also restrict derivation, reported deals and transfers of right U")
CIRCULA_FEATURE(kPurchasedLicences, 3, "[Purchased licences](rights.md#purchased-licences)",
                "Not a basis for products; run until they expire", "A basis for products; can be ended by agreement")
CIRCULA_FEATURE(kConfidentialTerms, 3, "[Terms of agreements](agreements.md#confidential-terms)",
                "Public", "Public or confidential")
CIRCULA_FEATURE(kGuaranteePeriods, 3, "[Guarantees](agreements.md#guarantee-periods)",
                "Pay for any range of days that a party closes", "Pay once per calendar month, quarter or year")
CIRCULA_FEATURE(kLateEarnings, 3, "A sale [settled after its period was closed](agreements.md#late-settlements)",
                "Counts towards no guarantee", "Counts on the day of its settlement")
CIRCULA_FEATURE(kGuarantorSafeguards, 3, "[Guarantors](agreements.md#guarantors) at an exchange",
                "Need no finance key, are debited while suspended, and can exit before the last close",
                "Give finance approval, owe the top-up while suspended, and cannot exit before the last close")
CIRCULA_FEATURE(kApprovedAdvances, 3, "Advances from the guarantee fund for a [refund](agreements.md#refund)",
                "Automatic", "Require a regulator's signature")
CIRCULA_FEATURE(kMergedClaims, 3, "[Claims](money.md#postings) beyond a debtor's first 64",
                "Rejected", "Merged per creditor")
CIRCULA_FEATURE(kFrozenCorrections, 3, "A frozen bank's [correction](money.md#funds_in-correct) of its own deposit",
                "Allowed, but debits nothing", "Rejected if it would debit the bank")
CIRCULA_FEATURE(kReusedPayoutAccounts, 3, "Withdrawn [payout](money.md#payout) accounts",
                "Count towards the limit of 64", "Are replaced when the limit is reached")
CIRCULA_FEATURE(kGuarantees, 3, "Violations of the [guarantees](../../guarantees.md)",
                "Reported by the audit", "Fail the audit")
CIRCULA_FEATURE(kApprovalInbox, 3, "Collecting signatures for a draft",
                "By exchanging files", "Also in the [approval inbox](approvals.md)")
CIRCULA_FEATURE(kApprovalPolicies, 3, "Required signatures",
                "The same for all organisations", "An [approval policy](controls.md#policy) can add to them")
CIRCULA_FEATURE(kMandates, 3, "Acting for another organisation",
                "Not possible", "Within a [mandate](controls.md#delegate)")
CIRCULA_FEATURE(kAttestations, 3, "[Attestations](attestations.md)",
                "None", "Credentials, assessments, valuations and filings")
CIRCULA_FEATURE(kSecurityGates, 3, "Personal data, and products of a lower grade than their inputs",
                "Cannot be registered", "Can be registered, subject to [gates](security.md#gates)")
CIRCULA_FEATURE(kRecalls, 3, "[Recalls](rights.md#reg_order-recall) and [seizures](rights.md#reg_order-seize)",
                "None", "A regulator can order erasure, and move frozen shares or money to a custodian")
CIRCULA_FEATURE(kDuties, 3, "[Duties](duties.md)",
                "None", "Erasures and yearly risk assessments have deadlines")
CIRCULA_FEATURE(kPledges, 3, "[Pledges](pledges.md)",
                "None", "Shares of a right can secure a debt")
CIRCULA_FEATURE(kTerms, 3, "[Assessment and security parameters](common.md#assessment-and-security-parameters)",
                "None", "Switches, periods and thresholds, changed by resolution")
CIRCULA_FEATURE(kDisputes, 3, "[Disputes](disputes.md)",
                "None", "A contract's forum can set the price of a milestone; creditors can waive claims")
CIRCULA_FEATURE(kCheckedBuyers, 3, "[Starting a delivery](trade.md#delivery-start)",
                "The buyer is not checked", "The buyer must be active, and neither frozen nor in debt")
CIRCULA_FEATURE(kFrozenIncome, 3, "Reducing an accepted milestone of a [frozen seller](trade.md#frozen-sellers)",
                "Allowed", "Requires a ruling or the regulator's signature")
CIRCULA_FEATURE(kAbandonedDeals, 3, "[Abandoned deals](trade.md#abandoned-deals)",
                "Stay open until a side acts; reported deals cannot be terminated", "A regulator can terminate them")
CIRCULA_FEATURE(kSharing, 3, "[Catalogue entries and government sharing](sharing.md)",
                "None", "Members catalogue their data, and departments request it from each other")
CIRCULA_FEATURE(kOperations, 3, "[Public data](operations.md)",
                "Traded like other data", "Can be reserved for authorised operators, with price and revenue caps")
CIRCULA_FEATURE(kBills, 3, "Settling less than a milestone's amount",
                "Requires the seller and the exchange", "Can also follow from a [bill](metering.md#bills)")
CIRCULA_FEATURE(kMeteredUse, 3, "Prices of listings",
                "Fixed or free", "Can also be [metered](metering.md), with a tiered tariff")
CIRCULA_FEATURE(kClearing, 3, "Buying and selling at another exchange",
                "Not possible", "Possible between exchanges that have joined [clearing](clearing.md)")
CIRCULA_FEATURE(kIdempotentRegistration, 3, "Registering the same asset or product twice",
                "Not detected", "Rejected if both records have an [idempotency key](assets.md#idempotency-keys)")
CIRCULA_FEATURE(kProtectedHolders, 3, "[Changing the agreement](agreements.md#protection-of-later-holders) of a title that is frozen or changing hands",
                "Unrestricted", "Requires the regulator, lender or recipient")
CIRCULA_FEATURE(kNeutralReductions, 3, "A refund or reduction in which [the exchange has an interest](trade.md#interested-exchanges)",
                "The exchange approves it", "Also requires a regulator")
CIRCULA_FEATURE(kGuardedRefunds, 3, "A [refund](agreements.md#refunds-after-a-close) that undercuts the guarantee of a closed period",
                "Allowed", "Requires a regulator or a ruling")
CIRCULA_FEATURE(kSuspendedSellers, 3, "Started milestones of a [suspended seller](trade.md#contract-terminate)",
                "The buyer can end them when they are overdue", "Keep their holds until 10 days after reinstatement")
CIRCULA_FEATURE(kReplacedExchanges, 3, "An exchange that has a [successor](governance.md#successors)",
                "Admits members and signs for its fee", "Does neither; the successor can end its listings")
CIRCULA_FEATURE(kPrivateOpenItems, 3, "A refused [exit](members.md#org-exit)",
                "Reports the number of open items", "Omits the number")
CIRCULA_FEATURE(kApplicantConsent, 3, "[Certifying](assets.md#certify-issue) a title for a holder that did not apply",
                "The registrar decides", "Also requires the applicants")
CIRCULA_FEATURE(kOutdatedTerminations, 3, "A [termination](trade.md#contract-terminate) drafted before a rejection or acceptance",
                "Ends that milestone too", "Rejected")
CIRCULA_FEATURE(kTierRefunds, 3, "A [refund](agreements.md#refunds-of-tiered-sales) of a sale that used up part of a tier",
                "Allowed", "Requires the payees who lose by it, a regulator or a ruling")
CIRCULA_FEATURE(kSm2Keys, 4, "[Members' keys](members.md#key)",
                "Ed25519", "Ed25519 or SM2")
CIRCULA_FEATURE(kNodeOperators, 4, "[Running voters and proposing decisions](governance.md#node-operators)",
                "Exchanges and banks run voters; proposers need a node",
                "Node operators also run voters; any exchange can propose")
CIRCULA_FEATURE(kFirmExclusivity, 4, "[Ending a sole or exclusive licence](rights.md#ending-an-exclusive-licence)",
                "The licensor decides", "Also requires the licensee, the licence's forum or a regulator")
CIRCULA_FEATURE(kCosignedCorrections, 4, "[Correcting a deposit](money.md#funds_in-correct)",
                "The bank signs", "The bank and the exchange sign")
CIRCULA_FEATURE(kSeizureNotice, 4, "[Seizures](rights.md#notice-of-a-seizure)",
                "Take effect immediately", "Take effect after a notice period, in which a superior can stop them")
CIRCULA_FEATURE(kOutageGrace, 4, "Deadlines during an [outage](common.md#outages)",
                "Keep running", "Move to the end of a grace period")
CIRCULA_FEATURE(kLocalSuspensions, 4, "[An exchange's suspension](members.md#suspension-at-an-exchange) of a member",
                "Applies everywhere", "Applies at that exchange")
CIRCULA_FEATURE(kLastingCollateral, 4, "[Expiry of a pledged title](pledges.md#expiry-of-the-title)",
                "Ends the lender's remedy", "Postponed until 3 years after the debt is due")
CIRCULA_FEATURE(kSisterCompanies, 4, "A registrar's [sister companies](members.md#affiliation)",
                "Count as independent", "Count as affiliated")
CIRCULA_FEATURE(kReviewedState, 4, "[Outdated drafts](common.md#reviewed-state)",
                "Detected by their creation time", "Also detected by a digest of the state that was reviewed")
CIRCULA_FEATURE(kFairShares, 4, "A block's [limits on effects and deadlines](common.md#shares-of-a-block)",
                "One member can use them up", "Each other member keeps a share")
CIRCULA_FEATURE(kStandingOffers, 5, "[Standing offers](trade.md#standing-offers)",
                "None", "A buyer signs alone, and the seller can settle its purchase once it is accepted")
CIRCULA_FEATURE(kPriceOnRequest, 5, "[Pricing models](market.md#listing)",
                "A listing has a price or a tariff, or is free", "Also a price on request")
CIRCULA_FEATURE(kOwnWords, 5, "[Listing details](market.md#listing-details)",
                "A category is a code", "Also the seller's own category, unit of price and business contact")
CIRCULA_FEATURE(kBilledTerminations, 5, "[Terminating](trade.md#contract-terminate) a started metered month",
                "Forfeits its calls", "Bills the seller's last count")
CIRCULA_FEATURE(kFrozenAcceptance, 5, "[The acceptance period](rights.md#deadlines-after-a-freeze) during a freeze",
                "Continues", "Starts again when the freeze is lifted")
CIRCULA_FEATURE(kArbitratingHosts, 5, "An exchange that is an arbitrator, or related to the forum, as an [agent](controls.md#acting-as-an-agent)",
                "Cannot act", "Can deliver for a seller")
CIRCULA_FEATURE(kLastingDrafts, 5, "A sale while a change of tiers or totals [awaits signatures](common.md#reviewed-state)",
                "Voids the draft", "Voids it only by reaching another tier or the total, or if the payees change")
CIRCULA_FEATURE(kOrdinaryText, 5, "[The scan for personal data](common.md#personal-data-in-text)",
                "Also refuses some quantities, links, file names and company mailboxes", "Accepts these")
CIRCULA_FEATURE(kDescribedProducts, 5, "A [product without inputs](rights.md#products-that-are-only-described)",
                "Refused", "Can be listed and ordered, but has no standing offer")
CIRCULA_FEATURE(kLoneRecovery, 5, "The officers who sign a [recovery block](../formats.md#recovery-blocks)",
                "Belong to two organisations", "Can both belong to an organisation that runs every node")
