// The changes that no later record of the signers can undo.
#include <algorithm>

#include "ledger/agreements/event.pb.h"
#include "ledger/assets/objection.pb.h"
#include "ledger/assets/operated.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/consequences/record_changes.h"
#include "ledger/controls/mandate.pb.h"
#include "ledger/disputes/dispute.pb.h"
#include "ledger/duties/recall.pb.h"
#include "ledger/format/json_view.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/pledges/pledge.h"
#include "ledger/sharing/catalogue.pb.h"
#include "ledger/sharing/share.pb.h"
#include "ledger/trade/firm_licence.h"
#include "ledger/trade/lending.pb.h"
#include "ledger/trade/milestone.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/offer.pb.h"

namespace circula::ledger {
namespace {

using enum Consequence::Kind;

template <class Fields>
void add_created(RecordChanges& changes, std::string_view code) {
  for (const auto& one : changes.of<Fields>()) {
    if (one.is_new) changes.add(kIrreversible, code, one.key);
  }
}

template <class Fields>
void add_ended_if(RecordChanges& changes, const auto& has_ended) {
  for (const auto& [key, is_new, before, after] : changes.of<Fields>()) {
    if (!is_new && !has_ended(before) && has_ended(after))
      changes.add(kIrreversible, "ended", key, {{"subject", key_part(key, 0)}});
  }
}

template <class Fields>
void add_ended(RecordChanges& changes, auto... statuses) {
  add_ended_if<Fields>(changes, [=](const Fields& fields) { return ((fields.status() == statuses) || ...); });
}

void add_endings(RecordChanges& changes) {
  using namespace proto;
  add_ended<OrgState>(changes, ORG_STATUS_EXITED);
  add_ended<AssetState>(changes, ASSET_STATUS_CANCELLED, ASSET_STATUS_REFUSED, ASSET_STATUS_REVOKED);
  add_ended<ProductState>(changes, ASSET_STATUS_CANCELLED, ASSET_STATUS_REFUSED, ASSET_STATUS_REVOKED);
  add_ended<ObjectionState>(changes, OBJECTION_STATUS_UPHELD, OBJECTION_STATUS_REJECTED,
                            OBJECTION_STATUS_WITHDRAWN);
  add_ended<ListingState>(changes, LISTING_STATUS_DELISTED);
  add_ended<OrderState>(changes, ORDER_STATUS_REJECTED, ORDER_STATUS_CANCELLED);
  add_ended<ContractState>(changes, CONTRACT_STATUS_TERMINATED);
  add_ended<LicenceState>(changes, LICENCE_STATUS_TERMINATED);
  add_ended<DisputeState>(changes, DISPUTE_STATUS_WITHDRAWN, DISPUTE_STATUS_AGREED, DISPUTE_STATUS_RULED);
  add_ended<PledgeState>(changes, PLEDGE_STATUS_RELEASED, PLEDGE_STATUS_ENFORCED);
  add_ended<ShareState>(changes, SHARE_STATUS_ENDED);
  add_ended_if<KeyState>(changes, [](const auto& key) { return key.revoked_at_s() != 0; });
  add_ended_if<ProductState>(changes, [](const auto& product) { return product.retired(); });
  add_ended_if<GrantState>(changes, [](const auto& grant) { return grant.ended_at_s() != 0; });
  add_ended_if<MandateState>(changes, [](const auto& mandate) { return !mandate.revoked_by().empty(); });
  add_ended_if<OperationState>(changes, [](const auto& operation) { return operation.ended_at_s() != 0; });
}

// A count and a dispute's outcome accept a milestone too, and have consequences of their own.
void add_acceptances(RecordChanges& changes) {
  if (!changes.of<proto::DisputeState>().empty()) return;
  for (const auto& [key, is_new, before, after] : changes.of<proto::ContractState>()) {
    for (int at = 0; at < std::min(before.milestones_size(), after.milestones_size()); ++at) {
      const proto::MilestoneState& milestone = after.milestones(at);
      if (before.milestones(at).status() == proto::CONTRACT_STATUS_DELIVERED && !is_metered(milestone) &&
          milestone.status() == proto::CONTRACT_STATUS_ACCEPTED && !milestone.deemed())
        changes.add(
            kIrreversible, "accepted", key,
            {{"currency", after.currency()}, {"amount_minor", std::to_string(milestone.amount_minor())}});
    }
  }
}

// Whoever buys shares of a title, or lends against them, cannot remove these licences.
void add_firm_licences(RecordChanges& changes, const SubjectKey& cause, const ShortId& title) {
  for (const auto& [id, grant] : firm_licences(changes.now, title)) {
    changes.found.push_back(
        {kIrreversible,
         "firm_licence",
         {cause, grant_key(id)},
         {{"licensee", grant.licensee()}, {"to_s", std::to_string(grant.terms().to_s())}}});
  }
}

void add_burdens(RecordChanges& changes) {
  if (!changes.now.rules().has(Feature::kFirmExclusivity)) return;
  for (const auto& right : changes.of<proto::RightState>())
    add_firm_licences(changes, right.key, first_id_in(right.key));
  for (const auto& [key, is_new, before, after] : changes.of<proto::GrantState>()) {
    if (is_new && after.has_forum()) changes.add(kIrreversible, "forum", key, {{"forum", after.forum()}});
  }
  for (const auto& [key, is_new, before, after] : changes.of<proto::PledgeState>()) {
    if (!is_new) continue;
    const ShortId id = short_id(after.subject());
    add_firm_licences(changes, key, id);
    const Seconds ends_s =
        changes.now.read<proto::TitleState>(title_key(id)).value_or(proto::TitleState()).ends_s();
    if (const Seconds until_s = secured_until(after.maturity_s()); ends_s != 0 && ends_s < until_s)
      changes.add(kIrreversible, "collateral", key, {{"to_s", std::to_string(until_s)}});
  }
}

// A purchase's record does not contain its terms, so the review needs them here.
void add_contracts(RecordChanges& changes) {
  for (const auto& [key, is_new, before, after] : changes.of<proto::ContractState>()) {
    if (!is_new) continue;
    if (!LiveContract{changes.record, after}.is_purchase()) {
      changes.add(kIrreversible, "contract", key);
      continue;
    }
    const auto licence = changes.now.must_read<proto::LicenceState>(licence_key(changes.record));
    changes.add(kIrreversible, "purchase", key,
                {{"seller", after.seller()},
                 {"licence", json_view(licence.terms())},
                 {"acceptance_days", after.acceptance_days()},
                 {"forum", after.forum()},
                 {"has_periods", after.milestones_size() > 1}});
  }
}

// Mandates are private, so the buyer is told of the possibility.
void add_judging_hosts(RecordChanges& changes) {
  if (!changes.now.rules().has(Feature::kArbitratingHosts)) return;
  for (const auto& [key, is_new, before, after] : changes.of<proto::ContractState>()) {
    if (is_new && !after.exchange().empty() && are_affiliated(changes.now, after.exchange(), after.forum()))
      changes.add(kUnusual, "host_is_forum", key, {{"exchange", after.exchange()}, {"forum", after.forum()}});
  }
}

}  // namespace

void find_irreversible(RecordChanges& changes) {
  add_contracts(changes);
  add_created<proto::EventState>(changes, "payment");
  add_created<proto::PayoutState>(changes, "payout");
  add_created<proto::PledgeState>(changes, "pledge");
  add_created<proto::WaiverState>(changes, "waiver");
  for (const auto& seizure : changes.of<proto::SeizureState>()) {
    if (seizure.after.seized_at_s() != 0) changes.add(kIrreversible, "seizure", seizure.key);
  }
  add_created<proto::AssetState>(changes, "public");
  add_created<proto::ProductVersionState>(changes, "public");
  add_created<proto::ListingState>(changes, "public");
  add_created<proto::ObjectionState>(changes, "public");
  add_created<proto::CatalogueState>(changes, "public");
  add_acceptances(changes);
  add_endings(changes);
  add_burdens(changes);
  add_judging_hosts(changes);
  for (const auto& offer : changes.of<proto::OfferState>()) {
    if (offer.after.withdrawn_at_s() == 0) changes.add(kIrreversible, "offer", offer.key);
  }
  for (const auto& [key, is_new, before, after] : changes.of<proto::RightState>()) {
    if (!before.holders().empty() && !after.holders().empty()) changes.add(kIrreversible, "transfer", key);
  }
}

}  // namespace circula::ledger
