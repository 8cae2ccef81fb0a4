#include "ledger/members/identity.h"

#include <algorithm>

#include "crypto/ed25519.h"
#include "ledger/format/signing.h"
#include "ledger/members/govern.h"
#include "ledger/members/outage.h"
#include "ledger/values/classification_code.h"

namespace circula::ledger {

bool has_kind(const proto::OrgState& organisation, proto::OrgKind kind) {
  return std::find(organisation.kinds().begin(), organisation.kinds().end(), kind) !=
         organisation.kinds().end();
}

bool is_regulator(Execution& execution, const std::string& oid) {
  if (oid.empty()) return false;
  const auto organisation = execution.read<proto::OrgState>(org_key(oid));
  return organisation && has_kind(*organisation, proto::ORG_KIND_REGULATOR);
}

Result<proto::OrgState> active_organisation(Execution& execution, std::string_view oid,
                                            std::string_view field) {
  auto organisation = execution.read<proto::OrgState>(org_key(oid));
  if (!organisation)
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", oid), std::string(field));
  if (organisation->status() == proto::ORG_STATUS_SUSPENDED) {
    return error(Code::E_ORG_SUSPENDED, UserMessage("{} is suspended", oid), std::string(field));
  }
  if (organisation->status() != proto::ORG_STATUS_ACTIVE) {
    return error(Code::E_STATE, UserMessage("{} is no longer a member", oid), std::string(field));
  }
  return *std::move(organisation);
}

Result<Signer> active_signer(Execution& execution, const PublicKey& key, const std::string& field) {
  const SubjectKey name = key_key(key);
  const auto state = execution.read<proto::KeyState>(name);
  if (!state) return error(Code::E_KEY_UNKNOWN, UserMessage("{} is not registered", name), field);
  if (state->revoked_at_s() != 0)
    return error(Code::E_KEY_REVOKED, UserMessage("{} was revoked", name), field);
  // A postdated officer key may be a recovery, which the organisation must have had the time to revoke.
  const std::uint64_t delay_ms =
      state->usage() == proto::KEY_USAGE_OFFICER ? execution.parameters().key_recovery_delay_ms() : 0;
  const bool early = end_of_wait(execution, state->not_before_s(), delay_ms) > execution.time_s();
  const bool late = state->not_after_s() != 0 && state->not_after_s() <= execution.time_s();
  if (early || late)
    return error(Code::E_KEY_EXPIRED, UserMessage("{} has expired or is not yet valid", name), field);
  return Signer{key, state->oid(), state->usage(), scheme_of(*state)};
}

Scheme scheme_of(const proto::KeyState& key) {
  return key.scheme() == proto::KEY_SCHEME_SM2 ? Scheme::kSm2 : Scheme::kEd25519;
}

Result<void> check_scheme(const Signer& signer, Scheme used, std::string_view field) {
  if (signer.scheme == used) return {};
  return error(Code::E_KEY_UNKNOWN,
               UserMessage("{} is not registered as an {} key", key_key(signer.key), crypto::to_string(used)),
               std::string(field));
}

bool supervises(const CodeBook& codes, const proto::OrgState& regulator, std::string_view region,
                std::string_view industry) {
  return has_kind(regulator, proto::ORG_KIND_REGULATOR) &&
         codes.region_lies_within(region, regulator.profile().region()) &&
         industry_lies_within(codes.rules(), industry, regulator.profile().industry());
}

void adjust_open_items(Execution& execution, const std::map<std::string, int>& by_oid) {
  for (const auto& [oid, change] : by_oid) {
    if (change == 0 || !execution.exists(org_key(oid))) continue;
    proto::OpenItemsState state;
    const std::uint64_t before = open_items_of(execution, oid);
    const auto magnitude = static_cast<std::uint64_t>(change < 0 ? -change : change);
    assume(change > 0 || before >= magnitude, "only an open item can be closed");
    state.set_open_items(change > 0 ? before + magnitude : before - magnitude);
    proto::OrgOpenItems effect;
    effect.set_open_items(state.open_items());
    execution.change(open_items_key(oid), kEffectOrgOpenItems, effect, state);
  }
}

std::uint64_t open_items_of(Execution& execution, std::string_view oid) {
  const auto state = execution.read<proto::OpenItemsState>(open_items_key(oid));
  return state ? state->open_items() : 0;
}

Result<void> check_new_key(Execution& execution, std::string_view oid, const std::string& public_key,
                           const std::string& possession, const std::string& key_field) {
  const std::string possession_field = key_field.substr(0, key_field.find('.')) + ".possession";
  if (public_key.size() != PublicKey::kSize)
    return error(Code::E_FORMAT, "the public key must be 32 bytes", key_field);
  const auto proof = parse_member_signature(execution.rules().number(), possession);
  if (!proof) return error(Code::E_FORMAT, "the signature must be 64 bytes", possession_field);
  const PublicKey key = PublicKey::from(crypto::as_bytes(public_key));
  const Bytes signed_bytes = possession_statement(execution.chain().chain_id, oid);
  const crypto::VerifyJob job{key, signed_bytes, *proof};
  if (!crypto::verify_batch({&job, 1})[0]) {
    return error(Code::E_POP,
                 UserMessage("the new key's proof of possession is not valid for {} on this chain", oid),
                 possession_field);
  }
  if (execution.exists(key_key(key)))
    return error(Code::E_KEY_REUSED, "the key is already registered", key_field);
  if (is_node_key(execution, public_key))
    return error(Code::E_KEY_REUSED, "the key has already been used by a node", key_field);
  return {};
}

void add_key(Execution& execution, std::string_view oid, const std::string& public_key,
             const std::string& possession, proto::KeyUsage usage, std::int64_t not_before_s,
             std::int64_t not_after_s) {
  proto::KeyAdded effect;
  effect.set_oid(std::string(oid));
  effect.set_usage(usage);
  effect.set_not_before_s(not_before_s);
  effect.set_not_after_s(not_after_s);
  if (crypto::scheme_of_signature(possession) == Scheme::kSm2) effect.set_scheme(proto::KEY_SCHEME_SM2);
  proto::KeyState state;
  state.set_oid(std::string(oid));
  state.set_usage(usage);
  state.set_not_before_s(not_before_s);
  state.set_not_after_s(not_after_s);
  if (effect.has_scheme()) state.set_scheme(effect.scheme());
  execution.change(key_key(PublicKey::from(crypto::as_bytes(public_key))), kEffectKeyAdded, effect, state);
}

void add_officer(proto::OrgState& organisation, const std::string& public_key, std::int64_t not_before_s,
                 std::int64_t not_after_s) {
  proto::OfficerKey& officer = *organisation.add_officers();
  officer.set_public_key(public_key);
  officer.set_not_after_s(not_after_s);
  officer.set_not_before_s(not_before_s);
}

void found_organisation(Execution& execution, const proto::GenesisOrganisation& organisation) {
  proto::OrgRegistered effect;
  *effect.mutable_kinds() = organisation.kinds();
  *effect.mutable_profile() = organisation.profile();
  effect.set_registrar_code(organisation.registrar_code());
  proto::OrgState state;
  *state.mutable_kinds() = organisation.kinds();
  *state.mutable_profile() = organisation.profile();
  state.set_status(proto::ORG_STATUS_ACTIVE);
  state.set_registrar_code(organisation.registrar_code());
  for (const proto::GenesisKey& key : organisation.keys()) {
    if (key.usage() == proto::KEY_USAGE_OFFICER) add_officer(state, key.public_key(), 0, 0);
  }
  execution.change(org_key(organisation.oid()), kEffectOrgRegistered, effect, state);
  for (const proto::GenesisKey& key : organisation.keys()) {
    add_key(execution, organisation.oid(), key.public_key(), key.possession(), key.usage(), 0, 0);
  }
}

}  // namespace circula::ledger
