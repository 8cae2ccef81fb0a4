#include "node/api/coverage_view.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/product.pb.h"
#include "ledger/attestations/attestation.h"
#include "ledger/members/identity.pb.h"
#include "node/api/stored_fields.h"
#include "node/views/coverage_rows.h"

namespace circula::node::api {
namespace {

using ledger::Result;
using ledger::SubjectKey;
using ledger::SubjectKind;
using views::CoverageFigure;

// Bounds the work for each change of a title or organisation.
constexpr std::size_t kAttestedStandardsMax = 256;

struct CoveredItem {
  SubjectKey key;
  ledger::Seconds end = 0;                   // 0: it is not counted
  std::uint32_t version = 0;                 // a product's latest
  std::optional<std::string> province = {};  // of an organisation
  views::CoverageEnds ends = {};
};

CoveredItem covered_item(const views::Change& change) {
  namespace proto = ledger::proto;
  CoveredItem item{change.key};
  if (change.subject.kind == SubjectKind::kAsset) {
    const auto& asset = change.fields<proto::AssetState>();
    if (asset.status() != proto::ASSET_STATUS_CERTIFIED) return item;
    item.end = asset.valid_to_s();
    for (const std::string& code : asset.description().standards())
      item.ends[{code, CoverageFigure::kClaimed}] = item.end;
  } else if (change.subject.kind == SubjectKind::kProduct) {
    const auto& product = change.fields<proto::ProductState>();
    if (product.status() != proto::ASSET_STATUS_CERTIFIED || product.retired()) return item;
    item.end = product.valid_to_s();
    item.version = product.versions();
  } else if (const auto& member = change.fields<proto::OrgState>();
             member.status() != proto::ORG_STATUS_EXITED) {
    const std::string province = member.profile().region().substr(0, 2);
    item.end = INT64_MAX;
    item.province = province;
    item.ends[{province, CoverageFigure::kMembers}] = item.end;
  }
  return item;
}

// Empty unless the attestation affects coverage.
Result<std::optional<CoveredItem>> attested_item(const Backend& backend, const ledger::Subject& attestation) {
  ledger::proto::AttestationState state;
  if (!state.ParseFromString(attestation.fields) || !(state.has_cdo() || state.has_conformity()))
    return std::optional<CoveredItem>();
  const auto& scope = state.scope();
  const SubjectKey key = scope.subject().empty() ? ledger::org_key(scope.organisation())
                         : scope.version() == 0  ? ledger::asset_key(ledger::short_id(scope.subject()))
                                                 : ledger::product_key(ledger::short_id(scope.subject()));
  CIRCULA_TRY(const auto subject, backend.subject(key));
  return subject ? std::optional(covered_item({key, *subject, backend.index()})) : std::nullopt;
}

Result<void> add_attested_coverage(const Backend& backend, CoveredItem& item) {
  const std::string prefix = "attestation" + item.key.substr(item.key.find('/'));
  const std::string version = item.version == 0 ? "" : std::to_string(item.version) + "/";
  CIRCULA_TRY(auto keys,
              backend.index().subjects(prefix + "/conformity/" + version, {}, kAttestedStandardsMax));
  if (item.province) keys.push_back(prefix + "/cdo");
  for (const SubjectKey& key : keys) {
    CIRCULA_TRY(const auto state, stored_fields<ledger::proto::AttestationState>(backend, key));
    if (!state || state->revoked_at_s() != 0) continue;
    const auto group = state->has_cdo()
                           ? views::CoverageGroup{item.province.value_or(""), CoverageFigure::kWithCdo}
                           : views::CoverageGroup{state->scope().standard(), CoverageFigure::kAttested};
    item.ends[group] = std::min(item.end, state->to_s());
  }
  return {};
}

}  // namespace

bool CoverageView::follows(SubjectKind kind) const {
  return kind == SubjectKind::kAsset || kind == SubjectKind::kProduct || kind == SubjectKind::kOrg ||
         kind == SubjectKind::kAttestation;
}

Result<void> CoverageView::note(const views::Change& change, ledger::WriteBehind& rows) {
  std::optional<CoveredItem> item;
  // Every attested item has a row, so other titles need no search for attestations.
  bool may_be_attested = change.subject.kind == SubjectKind::kAttestation;
  if (may_be_attested) {
    CIRCULA_TRY(item, attested_item(backend_, change.subject));
  } else if (std::ranges::count(change.key, '/') == 1) {
    item = covered_item(change);
    if (!change.is_new || !item->ends.empty()) {
      CIRCULA_TRY(may_be_attested, views::has_coverage(rows, change.key));
    }
  }
  if (!item || (!may_be_attested && item->ends.empty())) return {};
  if (may_be_attested) {
    CIRCULA_TRY(add_attested_coverage(backend_, *item));
  }
  CIRCULA_TRY(const std::uint64_t time_ms, change.time_ms());
  return views::put_coverage(rows, item->key, item->ends, static_cast<ledger::Seconds>(time_ms / 1000));
}

}  // namespace circula::node::api
