#include "node/views/title_lists.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/imports/plan.h"

namespace circula::node::views {
namespace {

// The prefix keeps it apart from the ids that subjects name.
Name lookup_name(std::string_view key) {
  const auto hash = crypto::from_hex(key.substr(imports::kTitledPrefix.size()));
  return "t" + std::string(hash ? crypto::as_text(*hash) : "");
}

// Returns its applicant, or nothing once it has a certificate.
std::string add_lookups(const Change& title, ListPlaces& places) {
  if (title.subject.kind == ledger::SubjectKind::kAsset) {
    const auto& asset = title.fields<ledger::proto::AssetState>();
    const auto& description = asset.description();
    places.waits = asset.status() < ledger::proto::ASSET_STATUS_CANCELLED;
    places.names.insert(lookup_name(imports::titled_key("asset", asset.applicant(), description.title())));
    places.names.insert(
        lookup_name(imports::same_content_key(asset.applicant(), description.content().digest())));
    return asset.certificate().empty() ? asset.applicant() : std::string();
  }
  const auto& product = title.fields<ledger::proto::ProductState>();
  places.waits = !product.retired() && product.status() < ledger::proto::ASSET_STATUS_CANCELLED;
  places.names.insert(lookup_name(imports::titled_key("product", product.maker(), product.title())));
  return product.certificate().empty() ? product.maker() : std::string();
}

ledger::Result<std::uint64_t> registration_entry(const Change& title) {
  if (title.subject.count() == 1) return title.subject.newest_entry;
  CIRCULA_TRY(const auto first, title.index.history(title.key, 0, 1));
  return first.empty() ? title.subject.newest_entry : first.front().log_index;
}

}  // namespace

bool is_title(const ledger::SubjectKey& key) {
  return (key.starts_with("asset/") || key.starts_with("product/")) && std::ranges::count(key, '/') == 1;
}

ledger::Result<ListPlaces> title_places(const Change& title, const ListPlaces& before,
                                        const ledger::WriteBehind& rows) {
  ListPlaces now;
  const std::string applicant = add_lookups(title, now);
  now.names.insert(titles_of({}));
  now.names.insert(titles_of(applicant));
  for (const char letter : std::string_view(applicant.empty() ? "HUO" : "")) {
    CIRCULA_TRY(const auto right,
                find_related(rows, ledger::right_key(title.key.substr(title.key.find('/') + 1), letter)));
    if (!right) continue;
    for (const Name& name : right->newest.names) {
      if (ledger::check_oid(name)) now.names.insert(titles_of(name));
    }
  }
  CIRCULA_TRY(now.entry, before.names.empty() ? registration_entry(title) : before.entry);
  return now;
}

ledger::Result<std::string> titled_objects(const ledger::WriteBehind& rows, std::string_view key) {
  std::string ids;
  const auto add = [&ids](const ledger::SubjectKey& title, bool is_live) {
    const bool is_first = ids.empty();
    if (is_first || is_live) ids += name_in_key(std::string_view(title).substr(title.find('/') + 1));
    return is_first;
  };
  CIRCULA_TRY(each_named(rows, lookup_name(key), add));
  return ids;
}

}  // namespace circula::node::views
