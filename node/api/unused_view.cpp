#include "node/api/unused_view.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.pb.h"
#include "ledger/sharing/catalogue_content.h"
#include "ledger/sharing/share.pb.h"
#include "ledger/trade/lending.pb.h"
#include "node/api/stored_fields.h"
#include "node/views/unused_rows.h"

namespace circula::node::api {
namespace {

using ledger::Result;
using ledger::SubjectKind;
using ledger::WriteBehind;

// The id can be a product's; its mark is then never read.
Result<void> mark_asset_used(WriteBehind& rows, const std::string& id) {
  return id.empty() ? Result<void>() : views::mark_used(rows, ledger::asset_key(ledger::short_id(id)));
}

constexpr std::string_view kRightOrder = "HUO";

std::string largest_in(const ledger::proto::RightState& table) {
  const auto largest = std::ranges::max_element(table.holders(), {}, &ledger::proto::Holder::ppm);
  return largest == table.holders().end() ? std::string() : largest->oid();
}

// The largest holder of the first of `rights` that the certificate includes.
Result<std::string> largest_holder(const Backend& backend, const std::string& id,
                                   std::string_view rights = kRightOrder) {
  for (const char right : rights) {
    CIRCULA_TRY(const auto table,
                stored_fields<ledger::proto::RightState>(backend, ledger::right_key(id, right)));
    if (table && !table->holders().empty()) return largest_in(*table);
  }
  return std::string();
}

Result<void> group_asset(const Backend& backend, const std::string& id,
                         const ledger::proto::AssetState& asset, WriteBehind& rows) {
  for (const auto& source : asset.description().sources()) {
    CIRCULA_TRY(mark_asset_used(rows, source.asset()));
  }
  if (asset.certificate().empty()) return {};
  std::optional<views::UnusedGroup> group;
  CIRCULA_TRY(const auto title, stored_fields<ledger::proto::TitleState>(backend, ledger::title_key(id)));
  if (asset.status() == ledger::proto::ASSET_STATUS_CERTIFIED && !(title && title->lapsed())) {
    CIRCULA_TRY(auto holder, largest_holder(backend, id));
    group = {std::move(holder), "asset", asset.description().region().substr(0, 2)};
  }
  return views::set_unused_group(rows, ledger::asset_key(id), group);
}

// Whether one holder had a majority throughout the new effects, as is usual. False if in doubt.
bool keeps_majority(const views::Change& change) {
  constexpr std::uint64_t kHalfPpm = 500'000;
  if (change.new_effects == nullptr || change.new_effects->back().seq + 1 != change.subject.count())
    return false;
  std::uint64_t moved = 0;
  for (const ledger::HistoryRow& row : *change.new_effects) {
    const auto effect = ledger::decode_effect(row.effect);
    ledger::proto::RightTransferred move;
    if (!effect || effect->type != ledger::kEffectRightTransferred || !move.ParseFromString(effect->fields))
      return false;
    moved += move.ppm();
  }
  return std::ranges::any_of(change.fields<ledger::proto::RightState>().holders(),
                             [moved](const auto& holder) { return holder.ppm() > kHalfPpm + moved; });
}

// An earlier right makes this one irrelevant.
Result<void> follow_holder(const Backend& backend, const std::string& id, const views::Change& change,
                           WriteBehind& rows) {
  if (keeps_majority(change)) return {};
  CIRCULA_TRY(const auto earlier,
              largest_holder(backend, id, kRightOrder.substr(0, kRightOrder.find(change.key.back()))));
  if (!earlier.empty()) return {};
  return views::set_unused_holder(rows, ledger::asset_key(id),
                                  largest_in(change.fields<ledger::proto::RightState>()));
}

// The ledger records the use of an entry only if departments can request it.
Result<void> group_entry(const views::Change& change, WriteBehind& rows) {
  const auto& entry = change.fields<ledger::proto::CatalogueState>();
  std::optional<views::UnusedGroup> group;
  if (entry.status() == ledger::proto::CATALOGUE_STATUS_PUBLISHED && ledger::is_shareable(entry.content()))
    group = {entry.provider(), "catalogue", {}};
  return views::set_unused_group(rows, change.key, group);
}

// Sales are ignored, or this public list would reveal each product's first private deal.
Result<void> mark_used_by(const views::Change& change, WriteBehind& rows) {
  namespace proto = ledger::proto;
  const SubjectKind kind = change.subject.kind;
  const bool is_version = std::ranges::count(change.key, '/') > 1;
  if (kind == SubjectKind::kGrant) return mark_asset_used(rows, change.fields<proto::GrantState>().subject());
  if (kind == SubjectKind::kAgreement && !is_version)
    return mark_asset_used(rows, change.fields<proto::AgreementState>().product());
  if (kind == SubjectKind::kProduct && is_version) {
    const auto& version = change.fields<proto::ProductVersionState>();
    for (const auto& input : version.description().inputs()) {
      CIRCULA_TRY(mark_asset_used(rows, input.subject()));
    }
  }
  if (kind != SubjectKind::kShare) return {};
  const auto& share = change.fields<proto::ShareState>();
  if (share.granted_at_s() == 0) return {};
  return views::mark_used(rows, ledger::catalogue_key(ledger::short_id(share.catalogue())));
}

}  // namespace

bool UnusedView::follows(SubjectKind kind) const {
  using enum SubjectKind;
  return kind == kAsset || kind == kRight || kind == kAgreement || kind == kProduct || kind == kGrant ||
         kind == kCatalogue || kind == kShare || kind == kTitle;
}

Result<void> UnusedView::note(const views::Change& change, WriteBehind& rows) {
  using ledger::proto::AssetState;
  const SubjectKind kind = change.subject.kind;
  const std::string id = change.key.substr(change.key.find('/') + 1, 2 * ledger::ShortId::kSize);
  if (kind == SubjectKind::kCatalogue) return group_entry(change, rows);
  if (kind == SubjectKind::kAsset) return group_asset(backend_, id, change.fields<AssetState>(), rows);
  if (kind == SubjectKind::kTitle) {
    if (!change.fields<ledger::proto::TitleState>().lapsed()) return {};
    return views::set_unused_group(rows, ledger::asset_key(id), std::nullopt);
  }
  if (kind != SubjectKind::kRight) return mark_used_by(change, rows);
  if (change.subject.count() == 1) return {};  // the certificate that opens a right also changes its asset
  return follow_holder(backend_, id, change, rows);
}

}  // namespace circula::node::api
