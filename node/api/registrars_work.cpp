#include "node/api/registrars_work.h"

#include "ledger/assets/asset.pb.h"
#include "ledger/assets/objection.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/title.pb.h"
#include "ledger/values/object_id.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

namespace proto = ledger::proto;
using ledger::SubjectKey;
using ledger::SubjectKind;

struct Title {
  std::string region;
  std::string industry;
  std::string registrar;
};

// An asset says where it lies, and a product lies where its maker does.
std::optional<Title> title_with_id(const Backend& backend, const std::string& bytes) {
  const ledger::ShortId id = ledger::short_id(bytes);
  if (const auto asset = read<proto::AssetState>(backend, ledger::asset_key(id)))
    return Title{asset->description().region(), asset->description().industry(), asset->registrar()};
  const auto product = read<proto::ProductState>(backend, ledger::product_key(id));
  if (!product) return std::nullopt;
  const auto maker = read<proto::OrgState>(backend, ledger::org_key(product->maker()));
  if (!maker) return std::nullopt;
  return Title{maker->profile().region(), maker->profile().industry(), product->registrar()};
}

std::optional<Title> title_behind(const Backend& backend, const SubjectKey& key) {
  switch (ledger::kind_of(key)) {
    case SubjectKind::kAsset:
    case SubjectKind::kProduct:
      return title_with_id(backend, views::name_in_key(std::string_view(key).substr(key.find('/') + 1)));
    case SubjectKind::kObjection: {
      const auto objection = read<proto::ObjectionState>(backend, key);
      return objection ? title_with_id(backend, objection->subject()) : std::nullopt;
    }
    case SubjectKind::kTitleRequest: {
      const auto request = read<proto::TitleRequestState>(backend, key);
      return request ? title_with_id(backend, request->subject()) : std::nullopt;
    }
    default:
      return std::nullopt;
  }
}

}  // namespace

std::function<bool(const SubjectKey&)> looks_after(const Backend& backend, const Caller& caller) {
  if (!caller.reads_everything() && !caller.is_regulator_in_part() && !caller.is_registrar()) return {};
  return [&](const SubjectKey& key) {
    const auto title = title_behind(backend, key);
    return title && (caller.supervises(title->region, title->industry) ||
                     (caller.is_registrar() && caller.has_titles_of(title->registrar)));
  };
}

}  // namespace circula::node::api
