#include "node/views/market_view.h"

#include <algorithm>
#include <optional>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/agreements/agreement.pb.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/agreements/income.pb.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/product.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/members/identity.pb.h"
#include "ledger/values/calendar.h"
#include "node/views/market_rows.h"
#include "node/views/market_sales.h"

namespace circula::node::views {
namespace {

using ledger::HistoryRow;
using ledger::Result;
using ledger::SubjectKey;
using ledger::SubjectKind;
using ledger::WriteBehind;

constexpr std::size_t kProvinceDigits = 2;

std::string named(std::string_view figure, const std::string& of) { return std::string(figure) + of; }

Result<std::string> month_of(const ledger::LogIndex& index, std::uint64_t entry) {
  CIRCULA_TRY(const auto row, index.entry(entry));
  CIRCULA_TRY(const auto block, index.block(row ? row->height() : 0));
  return ledger::month_key(static_cast<ledger::Seconds>((block ? block->time_ms() : 0) / 1000));
}

// What a subject began with never changes, whatever it has become since.
template <class Message>
Result<Message> first_effect(const ledger::LogIndex& index, const SubjectKey& key) {
  CIRCULA_TRY(const auto rows, index.history(key, 0, 1));
  Message message;
  if (rows.empty()) return message;
  const auto effect = ledger::decode_effect(rows.front().effect);
  if (effect) message.ParseFromString(effect->fields);
  return message;
}

Result<std::string> first_month(const Change& change) {
  if (change.subject.count() == 1) return month_of(change.index, change.subject.newest_entry);
  CIRCULA_TRY(const auto rows, change.index.history(change.key, 0, 1));
  return month_of(change.index, rows.empty() ? change.subject.newest_entry : rows.front().log_index);
}

bool has_parts(const SubjectKey& key, std::ptrdiff_t parts) { return std::ranges::count(key, '/') == parts; }

void add_span(proto::MarketSpans& spans, const std::string& figure, const std::string& from,
              const std::string& to = {}) {
  if (!to.empty() && to <= from) return;
  proto::MarketSpan& span = *spans.add_spans();
  span.set_figure(figure);
  span.set_from(from);
  span.set_to(to);
}

Result<void> count_organisation(const Change& change, WriteBehind& rows) {
  CIRCULA_TRY(const auto month, first_month(change));
  const auto& organisation = change.fields<ledger::proto::OrgState>();
  proto::MarketSpans spans;
  for (const int kind : organisation.kinds())
    add_span(spans, named(kInstitutions, std::to_string(kind)), month);
  return count_as(rows, change.key, spans);
}

Result<void> count_listing(const Change& change, WriteBehind& rows) {
  const auto& state = change.fields<ledger::proto::ListingState>();
  const bool is_live = state.status() == ledger::proto::LISTING_STATUS_LISTED ||
                       state.status() == ledger::proto::LISTING_STATUS_SUSPENDED;
  CIRCULA_TRY(const auto from, first_month(change));
  CIRCULA_TRY(const auto newest, month_of(change.index, change.subject.newest_entry));
  proto::MarketSpans spans;
  add_span(spans, named(kListed, state.exchange()), from, is_live ? "" : newest);
  return count_as(rows, change.key, spans);
}

// An asset that is certified, and used or not.
Result<void> count_asset(WriteBehind& rows, const std::string& id, const std::string& province,
                         const std::string& from, const std::string& to) {
  CIRCULA_TRY(const auto used, used_since(rows, id));
  proto::MarketSpans spans;
  add_span(spans, named(kCertified, province), from, to);
  if (!used.empty()) add_span(spans, named(kUsed, province), std::max(from, used), to);
  return count_as(rows, "asset/" + id, spans);
}

// It is used from this month on, or has been before.
Result<void> note_use(WriteBehind& rows, const std::string& asset, const std::string& month) {
  const std::string id = crypto::to_hex(crypto::as_bytes(asset));
  CIRCULA_TRY(const auto used, used_since(rows, id));
  if (!used.empty() && used <= month) return {};
  use_since(rows, id, month);
  CIRCULA_TRY(const auto counted, counted_as(rows, "asset/" + id));
  if (counted.spans().empty()) return {};
  const proto::MarketSpan& certified = counted.spans(0);
  return count_asset(rows, id, certified.figure().substr(kCertified.size()), certified.from(),
                     certified.to());
}

Result<void> note_sources(const Change& change, const ledger::proto::AssetState& state, WriteBehind& rows) {
  const auto& sources = state.description().sources();
  if (std::ranges::all_of(sources, [](const auto& source) { return source.asset().empty(); })) return {};
  CIRCULA_TRY(const auto registered, first_month(change));
  for (const auto& source : sources) {
    if (source.asset().empty()) continue;
    CIRCULA_TRY(note_use(rows, source.asset(), registered));
  }
  return {};
}

// The month of its first certificate: the one that it is counted from already, or else that of its history,
// which may be long.
Result<std::string> certified_since(const Change& change, const WriteBehind& rows) {
  CIRCULA_TRY(const auto counted, counted_as(rows, change.key));
  if (!counted.spans().empty()) return counted.spans(0).from();
  CIRCULA_TRY(const auto history, change.index.history(change.key, 0, change.subject.count()));
  const auto certified = std::ranges::find_if(history, [](const HistoryRow& row) {
    const auto effect = ledger::decode_effect(row.effect);
    return effect && effect->type == ledger::kEffectAssetCertified;
  });
  if (certified == history.end()) return std::string();
  return month_of(change.index, certified->log_index);
}

Result<void> note_asset(const Change& change, WriteBehind& rows) {
  const auto& state = change.fields<ledger::proto::AssetState>();
  CIRCULA_TRY(note_sources(change, state, rows));
  if (state.certificate().empty()) return {};
  CIRCULA_TRY(const auto from, certified_since(change, rows));
  if (from.empty()) return {};
  CIRCULA_TRY(const auto newest, month_of(change.index, change.subject.newest_entry));
  return count_asset(rows, change.key.substr(change.key.find('/') + 1),
                     state.description().region().substr(0, kProvinceDigits), from,
                     state.status() == ledger::proto::ASSET_STATUS_CERTIFIED ? "" : newest);
}

Result<void> note_agreement(const Change& change, WriteBehind& rows) {
  if (!has_parts(change.key, 1)) return {};
  CIRCULA_TRY(const auto month, first_month(change));
  return note_use(rows, change.fields<ledger::proto::AgreementState>().product(), month);
}

Result<void> note_product(const Change& change, WriteBehind& rows) {
  CIRCULA_TRY(const auto month, first_month(change));
  if (has_parts(change.key, 1)) {
    proto::MarketSpans spans;
    add_span(spans, std::string(kProducts), month);
    return count_as(rows, change.key, spans);
  }
  const auto& version = change.fields<ledger::proto::ProductVersionState>();
  for (const auto& input : version.description().inputs()) {
    CIRCULA_TRY(note_use(rows, input.subject(), month));
  }
  return {};
}

void add_part(proto::MarketSale& sale, ledger::proto::OrgKind role, std::int64_t amount_minor) {
  const auto same = std::ranges::find(*sale.mutable_given(), role, &proto::MarketGiven::role);
  proto::MarketGiven& given = same == sale.mutable_given()->end() ? *sale.add_given() : *same;
  given.set_role(role);
  given.set_amount_minor(capped_sum(given.amount_minor(), amount_minor));
}

Result<ledger::proto::OrgKind> first_role(const ledger::LogIndex& index, const std::string& oid,
                                          MarketView::Roles& known) {
  if (const auto found = known.find(oid); found != known.end()) return found->second;
  CIRCULA_TRY(const auto registered, first_effect<ledger::proto::OrgRegistered>(index, ledger::org_key(oid)));
  if (registered.kinds().empty()) return ledger::proto::ORG_KIND_UNSPECIFIED;
  return known[oid] = static_cast<ledger::proto::OrgKind>(registered.kinds(0));
}

// What the sale of `change` gave to each role.
Result<proto::MarketSale> parts_of(const Change& change, const ledger::proto::EventState& event,
                                   MarketView::Roles& roles) {
  proto::MarketSale sale;
  sale.set_exchange(event.exchange());
  CIRCULA_TRY(const auto nodes, change.index.subjects(change.key + "/", {}, event.nodes()));
  for (const SubjectKey& key : nodes) {
    CIRCULA_TRY(const auto made, first_effect<ledger::proto::NodeDistributed>(change.index, key));
    for (const ledger::proto::NodeLine& line : made.node().lines()) {
      if (line.payee().empty() || line.amount_minor() == 0) continue;  // a royalty is the next node's
      CIRCULA_TRY(const auto role, first_role(change.index, line.payee(), roles));
      add_part(sale, role, line.amount_minor());
    }
  }
  return sale;
}

// A sale counts once, as it was settled: a refund does not take it back.
Result<void> note_sale(const Change& change, MarketView::Roles& roles, WriteBehind& rows) {
  if (!has_parts(change.key, 1)) return {};
  CIRCULA_TRY(const auto counted, change.is_new ? false : is_counted(rows, change.key));
  if (counted) return {};
  const auto& event = change.fields<ledger::proto::EventState>();
  CIRCULA_TRY(const auto name, first_month(change));
  CIRCULA_TRY(const auto sale, parts_of(change, event, roles));
  return count_sale(rows, change.key, event.currency(), name, sale,
                    trading_pair(event.seller(), event.buyer()));
}

}  // namespace

bool MarketView::counts(SubjectKind kind) {
  return kind == SubjectKind::kOrg || kind == SubjectKind::kAsset || kind == SubjectKind::kAgreement ||
         kind == SubjectKind::kProduct || kind == SubjectKind::kListing;
}

bool MarketView::follows(SubjectKind kind) const { return counts(kind) || kind == SubjectKind::kEvent; }

Result<void> MarketView::note(const Change& change, WriteBehind& rows) {
  switch (ledger::kind_of(change.key)) {
    case SubjectKind::kOrg:
      return count_organisation(change, rows);
    case SubjectKind::kAsset:
      return note_asset(change, rows);
    case SubjectKind::kAgreement:
      return note_agreement(change, rows);
    case SubjectKind::kEvent:
      return note_sale(change, roles_, rows);
    case SubjectKind::kProduct:
      return note_product(change, rows);
    case SubjectKind::kListing:
      return count_listing(change, rows);
    default:
      return {};
  }
}

}  // namespace circula::node::views
