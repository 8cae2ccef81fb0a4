#include "ledger/assets/idempotency.h"

#include <algorithm>

#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/members/chain_family.h"

namespace circula::ledger {
namespace {

constexpr std::string_view kIdempotencyPrefix = "once";

bool has_effect_on(const Execution& execution, const SubjectKey& key) {
  return std::ranges::count(execution.effects(), key, &AppliedEffect::subject) != 0;
}

// Nonces and content digests share the namespace, because their lengths differ.
Result<void> register_once(Execution& execution, std::string_view identity, const SubjectKey& created) {
  const SubjectKey key = registration_key(execution.author_oid(), identity);
  if (const auto taken = execution.read<proto::UniqueState>(key))
    return error(Code::E_DUPLICATE,
                 UserMessage("this is already registered as {}; change that title instead", taken->subject()),
                 "nonce");
  take_unique(execution, key, created);
  return {};
}

}  // namespace

std::string idempotency_nonce(std::string_view name) {
  return std::string(kIdempotencyPrefix).append(crypto::sha256(name).text()).substr(0, ShortId::kSize);
}

SubjectKey registration_key(std::string_view oid, std::string_view nonce) {
  return unique_key("registration", crypto::Sha256().update(oid).update("/").update(nonce).finish());
}

Result<void> take_idempotency_key(Execution& execution, const proto::Record& record) {
  if (!execution.rules().has(Feature::kIdempotentRegistration)) return {};
  if (!record.nonce().starts_with(kIdempotencyPrefix)) return {};
  const SubjectKey asset = asset_key(execution.new_id()), product = product_key(execution.new_id());
  if (has_effect_on(execution, product)) return register_once(execution, record.nonce(), product);
  if (!has_effect_on(execution, asset)) return {};
  CIRCULA_TRY(register_once(execution, record.nonce(), asset));
  const auto state = execution.read<proto::AssetState>(asset).value_or(proto::AssetState());
  return register_once(execution, state.description().content().digest(), asset);
}

}  // namespace circula::ledger
