#include "node/views/titled_view.h"

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/product.pb.h"
#include "ledger/values/object_id.h"
#include "node/imports/plan.h"

namespace circula::node::views {
namespace {

ledger::Bytes titled_prefix(std::string_view key) {
  ledger::Bytes row{'t', 1};
  crypto::put_bytes(row, key.substr(imports::kTitledPrefix.size()));
  return row;
}

// Concatenated; all rows have the same length.
ledger::Bytes titled_rows(const Change& change, const ledger::ObjectId& id) {
  ledger::Bytes rows;
  const auto add = [&](const std::string& key, bool has_ended) {
    crypto::put_bytes(rows, titled_prefix(key));
    crypto::put_u8(rows, has_ended ? 1 : 0);
    crypto::put_bytes(rows, id.view());
  };
  if (ledger::kind_of(change.key) == ledger::SubjectKind::kAsset) {
    const auto& asset = change.fields<ledger::proto::AssetState>();
    const bool has_ended = asset.status() >= ledger::proto::ASSET_STATUS_CANCELLED;
    add(imports::titled_key("asset", asset.applicant(), asset.description().title()), has_ended);
    add(imports::same_content_key(asset.applicant(), asset.description().content().digest()), has_ended);
  } else {
    const auto& product = change.fields<ledger::proto::ProductState>();
    add(imports::titled_key("product", product.maker(), product.title()),
        product.retired() || product.status() >= ledger::proto::ASSET_STATUS_CANCELLED);
  }
  return rows;
}

template <class Visit>
void each_titled_row(ledger::ByteView rows, const Visit& visit) {
  static const std::size_t size =
      titled_prefix(imports::same_content_key("", "")).size() + 1 + ledger::ObjectId::kSize;
  for (; rows.size() >= size; rows = rows.subspan(size)) visit(rows.first(size));
}

}  // namespace

ledger::Result<void> TitledView::note(const Change& change, ledger::WriteBehind& rows) {
  const auto id = crypto::fixed_from_hex<ledger::ObjectId>(change.key.substr(change.key.find('/') + 1));
  if (!id) return {};  // a product's version
  const ledger::Bytes current = titled_rows(change, *id);
  ledger::Bytes own{'t', 0};
  crypto::put_bytes(own, id->view());
  if (!change.is_new) {
    CIRCULA_TRY(const auto before, rows.get(own));
    if (before == current) return {};
    ledger::WriteBatch removed;
    if (before) each_titled_row(*before, [&](ledger::ByteView row) { removed.remove(row); });
    rows.publish(removed);
  }
  each_titled_row(current, [&](ledger::ByteView row) { rows.publish(row, {}); });
  rows.publish(own, current);
  return {};
}

ledger::Result<std::string> titled_objects(const ledger::WriteBehind& rows, std::string_view key) {
  const ledger::Bytes prefix = titled_prefix(key);
  std::string ids;
  const auto add = [&](ledger::ByteView row, ledger::ByteView) {
    const bool is_first = ids.empty(), has_ended = row[prefix.size()] != 0;
    if (is_first || !has_ended) ids += crypto::as_text(row.last(ledger::ObjectId::kSize));
    return is_first;
  };
  CIRCULA_TRY(rows.scan(ledger::KeyRange::prefix(prefix), ledger::Direction::kForward, add));
  return ids;
}

}  // namespace circula::node::views
