// The values that a record replaces. Its summary has only the new ones.
#include <algorithm>

#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/operated.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.pb.h"
#include "ledger/attestations/attestation.pb.h"
#include "ledger/consequences/record_changes.h"
#include "ledger/controls/policy.pb.h"
#include "ledger/format/json_view.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/listing_details.pb.h"
#include "ledger/market/tariff.h"
#include "ledger/members/identity.pb.h"
#include "ledger/money/deposit.pb.h"
#include "ledger/money/position.pb.h"
#include "ledger/trade/contract.pb.h"

namespace circula::ledger {
namespace {

using enum Consequence::Kind;

// A misplaced digit changes an amount tenfold. Half of that also catches one with a second, smaller change.
constexpr int kUnusualFactor = 5;

Consequence::Kind kind_of_change(std::int64_t before, std::int64_t after) {
  const auto [low, high] = std::minmax(before, after);
  return before > 0 && static_cast<Wide>(low) * kUnusualFactor <= high ? kUnusual : kChange;
}

void add_amount(RecordChanges& changes, std::string_view code, const SubjectKey& key,
                const std::string& currency, std::int64_t before, std::int64_t after) {
  if (before == after) return;
  changes.add(kind_of_change(before, after), code, key,
              {{"currency", currency}, {"before", std::to_string(before)}, {"after", std::to_string(after)}});
}

template <class Fields>
void add_amounts(RecordChanges& changes, std::string_view code, std::int64_t (Fields::*amount)() const) {
  for (const auto& [key, is_new, before, after] : changes.of<Fields>()) {
    if (!is_new) add_amount(changes, code, key, after.currency(), (before.*amount)(), (after.*amount)());
  }
}

template <class Fields>
void add_texts(RecordChanges& changes, std::string_view code, const auto& text_of) {
  for (const auto& [key, is_new, before, after] : changes.of<Fields>()) {
    if (!text_of(before).empty() && text_of(before) != text_of(after))
      changes.add(kChange, code, key, {{"before", text_of(before)}, {"after", text_of(after)}});
  }
}

// The key of the version before <kind>/<id>/<version>.
SubjectKey previous_version(std::string_view kind, const SubjectKey& key) {
  return fmt::format("{}/{}/{}", kind, key_part(key, 1),
                     must(crypto::u64_from_decimal(key_part(key, 2))) - 1);
}

void add_prices(RecordChanges& changes) {
  add_amounts(changes, "price", &proto::ListingState::price_minor);
  add_amounts(changes, "total", &proto::ContractState::total_minor);
  add_amounts(changes, "price_cap", &proto::OperatedState::price_cap_micros);
  for (const auto& [key, is_new, before, after] : changes.of<proto::OperationYearState>())
    add_amount(changes, "revenue_cap", key, after.revenue_cap().currency(), before.revenue_cap().cap_minor(),
               after.revenue_cap().cap_minor());
  for (const auto& [key, is_new, before, after] : changes.of<proto::PositionState>()) {
    if (!is_new)
      add_amount(changes, "clearing_limit", key, key_part(key, 2), before.limit_minor(), after.limit_minor());
  }
  for (const auto& [key, is_new, before, after] : changes.of<proto::DepositState>()) {
    if (!before.oid().empty()) changes.add(kChange, "deposit", key, json_view(before));
  }
  for (const auto& [key, is_new, before, after] : changes.of<proto::TariffState>()) {
    if (const auto old = changes.now.read<proto::TariffState>(previous_version("tariff", key)))
      changes.add(kind_of_change(highest_price_micros(old->tariff()), highest_price_micros(after.tariff())),
                  "tariff", key, json_view(*old));
  }
}

void add_terms(RecordChanges& changes) {
  for (const auto& [key, is_new, before, after] : changes.of<proto::AgreementVersionState>()) {
    if (!is_new || kind_of(key) != SubjectKind::kAgreement) continue;
    const auto agreement = changes.now.must_read<proto::AgreementState>(agreement_key(key_part(key, 1)));
    for (const SubjectKey& source : {previous_version("agreement", key), previous_version("terms", key)}) {
      const auto old = changes.now.read<proto::AgreementVersionState>(source);
      if (old && old->terms().steps_size() != 0)
        changes.add(kChange, "terms", source,
                    {{"currency", agreement.currency()}, {"before", json_view(old->terms())}});
    }
  }
  for (const auto& [key, is_new, before, after] : changes.of<proto::PolicyState>()) {
    if (after.pending_from_s() != 0 && after.pending_from_s() != before.pending_from_s())
      changes.add(kChange, "policy", key, json_view(after));
  }
  for (const auto& [key, is_new, before, after] : changes.of<proto::AttestationState>()) {
    if (!is_new && before.revoked_at_s() == 0 && after.revoked_at_s() == 0)
      changes.add(kChange, "attestation", key, json_view(before));
  }
}

void add_holders(RecordChanges& changes) {
  for (const auto& [key, is_new, before, after] : changes.of<proto::RightState>()) {
    if (before.holders().empty() || after.holders().empty()) continue;
    changes.add(kChange, "holders", key,
                {{"right", key_part(key, 2)}, {"before", json_view(before)}, {"after", json_view(after)}});
    for (const proto::Holder& holder : before.holders()) {
      if (key.ends_with("/O") && held_ppm(after, holder.oid()) == 0)
        changes.add(kNext, "payees_unconfirmed", key, {{"oid", holder.oid()}});
    }
  }
  if (!changes.of<proto::RightState>().empty()) return;
  // Since rules 2, the shares move only when the registrar signs.
  const auto add_request = [&](const auto& given) {
    const proto::RightState table = right_table(changes.now, short_id(given.subject()), given.right());
    const auto holder = std::ranges::find(table.holders(), given.from(), &proto::Holder::oid);
    if (holder == table.holders().end() || holder->ppm() < given.ppm()) return;
    changes.add(
        kChange, "share_given", title_key(short_id(given.subject())),
        {{"oid", given.from()}, {"before_ppm", holder->ppm()}, {"after_ppm", holder->ppm() - given.ppm()}});
    if (given.right() == proto::RIGHT_KIND_OPERATION && holder->ppm() == given.ppm())
      changes.add(kNext, "payees_unconfirmed", title_key(short_id(given.subject())), {{"oid", given.from()}});
  };
  for (const auto& [key, is_new, before, request] : changes.of<proto::TitleRequestState>()) {
    if (is_new && request.has_transfer()) add_request(request.transfer());
    if (is_new && request.has_surrender()) add_request(request.surrender());
  }
}

template <class Title>
void add_title_dates(RecordChanges& changes) {
  for (const auto& [key, is_new, before, after] : changes.of<Title>()) {
    if (before.valid_to_s() != 0 && after.valid_to_s() > before.valid_to_s())
      changes.add(kChange, "valid_to", key,
                  {{"before_s", std::to_string(before.valid_to_s())},
                   {"after_s", std::to_string(after.valid_to_s())}});
    if (after.notice_ends_s() != before.notice_ends_s() && after.notice_ends_s() > changes.now.time_s())
      changes.add(kNext, "notice", key, {{"ends_s", std::to_string(after.notice_ends_s())}});
  }
}

}  // namespace

void find_replaced_values(RecordChanges& changes) {
  add_prices(changes);
  add_terms(changes);
  add_holders(changes);
  add_title_dates<proto::AssetState>(changes);
  add_title_dates<proto::ProductState>(changes);
  add_texts<proto::OrgState>(changes, "name", [](const auto& org) { return org.profile().name(); });
  add_texts<proto::AssetState>(changes, "name",
                               [](const auto& asset) { return asset.description().title(); });
  add_texts<proto::ProductState>(changes, "name", [](const auto& product) { return product.title(); });
  add_texts<proto::ListingDetails>(changes, "description", [](const auto& all) { return all.description(); });
}

}  // namespace circula::ledger
