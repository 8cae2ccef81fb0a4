#include "ledger/operations/reserved_data.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/title.h"
#include "ledger/attestations/overruling.h"
#include "ledger/operations/operation.pb.h"

namespace circula::ledger {
namespace {

SubjectKey reservation_key(const std::string& digest) {
  return reserved_key(Digest::from(crypto::as_bytes(digest)));
}

proto::ReservedState reservation_of(Execution& execution, const std::string& digest) {
  if (digest.empty()) return {};
  return execution.read<proto::ReservedState>(reservation_key(digest)).value_or(proto::ReservedState());
}

}  // namespace

bool is_reserved_data(Execution& execution, const std::string& digest) {
  const std::string asset = reservation_of(execution, digest).asset();
  return !asset.empty() &&
         read_registered(execution, short_id(asset))->status() != proto::ASSET_STATUS_REVOKED;
}

bool has_reserved_data(Execution& execution, const Registered& asset) {
  const proto::TitleState title = title_of(execution, asset);
  return is_reserved_data(execution, title.data()) || is_reserved_data(execution, title.grouped());
}

Result<void> reserve_data(Execution& execution, const Registered& asset,
                          const proto::OperationState& operation) {
  const proto::TitleState title = title_of(execution, asset);
  for (const std::string& digest : {title.data(), title.grouped()}) {
    const proto::ReservedState earlier = reservation_of(execution, digest);
    for (const std::string& regulator : earlier.regulators()) {
      CIRCULA_TRY(require_overruling(execution, regulator, {operation.department(), operation.operator_()}));
    }
  }
  proto::ReservedState state;
  state.set_asset(is_reserved_data(execution, title.data()) ? reservation_of(execution, title.data()).asset()
                                                            : std::string(asset.id().text()));
  execution.change(reservation_key(title.data()), kEffectReserved, state, state);
  return {};
}

void bar_reserved_data(Execution& execution, const Registered& asset) {
  const std::string digest = title_of(execution, asset).data();
  proto::ReservedState state = reservation_of(execution, digest);
  if (std::ranges::count(state.regulators(), execution.author_oid()) != 0) return;
  state.add_regulators(execution.author_oid());
  execution.change(reservation_key(digest), kEffectReserved, state, state);
}

}  // namespace circula::ledger
