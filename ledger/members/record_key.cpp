#include "ledger/members/record_key.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/key_approval.h"
#include "ledger/members/outage.h"
#include "ledger/members/quorum.h"
#include "ledger/members/replaced_exchange.h"
#include "ledger/members/successors.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr int kOfficersMax = 32;         // keeps the organisation's row small
constexpr int kKeyRecoveryOfficers = 2;  // of the exchange

constexpr std::uint16_t kEffectOrgOfficers = 104;

SubjectKey key_subject(const std::string& public_key) {
  return key_key(PublicKey::from(crypto::as_bytes(public_key)));
}

// Room for another officer key; those whose time is over are not listed any longer.
Result<void> make_room(proto::OrgState& organisation, std::int64_t time_s, const std::string& field) {
  auto& officers = *organisation.mutable_officers();
  const auto ended = std::remove_if(officers.begin(), officers.end(), [&](const proto::OfficerKey& officer) {
    return officer.not_after_s() != 0 && officer.not_after_s() <= time_s;
  });
  officers.erase(ended, officers.end());
  if (officers.size() < kOfficersMax) return {};
  return error(Code::E_LIMIT, "the organisation has reached the limit of 32 officer keys", field);
}

// Takes the officer key out, or ends it, and checks that one remains that has begun and has no end.
Result<void> keep_an_officer(proto::OrgState& organisation, const std::string& public_key,
                             std::int64_t not_after_s, const Execution& execution, const std::string& field) {
  auto& officers = *organisation.mutable_officers();
  for (int item = 0; item < officers.size(); ++item) {
    if (officers[item].public_key() != public_key) continue;
    not_after_s == 0 ? (void)officers.erase(officers.begin() + item)
                     : officers[item].set_not_after_s(not_after_s);
    break;
  }
  const bool remains = std::any_of(officers.begin(), officers.end(), [&](const proto::OfficerKey& officer) {
    return officer.not_after_s() == 0 &&
           end_of_wait(execution, officer.not_before_s(), execution.parameters().key_recovery_delay_ms()) <=
               execution.time_s();
  });
  if (remains) return {};
  return error(Code::E_LAST_KEY, "the organisation must keep at least one active officer key with no expiry",
               field);
}

void write_officers(Execution& execution, std::string_view oid, const proto::OrgState& organisation) {
  proto::OrgOfficersChanged effect;
  *effect.mutable_officers() = organisation.officers();
  execution.change(org_key(oid), kEffectOrgOfficers, effect, organisation);
}

// The author's organisation, whose officer signs.
Result<proto::OrgState> officers_organisation(Execution& execution) {
  auto organisation = active_organisation(execution, execution.author_oid(), "author");
  if (!organisation) return organisation;
  if (auto signed_by = execution.require(execution.author_oid(), kOfficer, "author"); !signed_by)
    return signed_by.error();
  return organisation;
}

Result<void> add(Execution& execution, const proto::KeyAdd& body) {
  const std::string& oid = execution.author_oid();
  auto organisation = officers_organisation(execution);
  if (!organisation) return organisation.error();
  if (body.usage() == proto::KEY_USAGE_UNSPECIFIED)
    return error(Code::E_FORMAT, "the key requires a usage", "add.usage");
  if (body.not_before_s() < 0 || body.not_after_s() < 0 ||
      (body.not_after_s() != 0 && body.not_after_s() <= std::max(body.not_before_s(), execution.time_s()))) {
    return error(Code::E_TIME, "the key's validity period must end after it starts, and in the future",
                 "add.not_after_s");
  }
  if (auto good = check_new_key(execution, oid, body.public_key(), body.possession(), "add.public_key");
      !good)
    return good;
  if (body.usage() == proto::KEY_USAGE_OFFICER) {
    if (auto room = make_room(*organisation, execution.time_s(), "add.usage"); !room) return room;
    add_officer(*organisation, body.public_key(), body.not_before_s(), body.not_after_s());
    write_officers(execution, oid, *organisation);
  }
  add_key(execution, oid, body.public_key(), body.possession(), body.usage(), body.not_before_s(),
          body.not_after_s());
  return {};
}

// The key that a rotation replaces, of this organisation and valid.
Result<proto::KeyState> find_replaced(Execution& execution, const proto::KeyRotate& body,
                                      const std::string& oid) {
  const std::string field = "rotate.replaces";
  if (body.replaces().size() != PublicKey::kSize)
    return error(Code::E_FORMAT, "the public key must be 32 bytes", field);
  auto old = execution.read<proto::KeyState>(key_subject(body.replaces()));
  if (!old || old->oid() != oid)
    return error(Code::E_NOT_FOUND, UserMessage("the key is not registered to {}", oid), field);
  if (old->revoked_at_s() != 0) return error(Code::E_KEY_REVOKED, "the key has already been revoked", field);
  if (old->not_after_s() != 0 && old->not_after_s() <= execution.time_s())
    return error(Code::E_KEY_EXPIRED, "the key has expired", field);
  return *old;
}

Result<void> rotate(Execution& execution, const proto::KeyRotate& body) {
  const std::string& oid = execution.author_oid();
  auto organisation = officers_organisation(execution);
  if (!organisation) return organisation.error();
  auto old = find_replaced(execution, body, oid);
  if (!old) return old.error();
  if (body.overlap_until_s() <= execution.time_s())
    return error(Code::E_TIME, "the overlap must end in the future", "rotate.overlap_until_s");
  if (old->not_after_s() != 0 && body.overlap_until_s() > old->not_after_s()) {
    return error(Code::E_TIME, "the overlap must not extend beyond the old key's expiry",
                 "rotate.overlap_until_s");
  }
  if (auto good = check_new_key(execution, oid, body.public_key(), body.possession(), "rotate.public_key");
      !good)
    return good;

  if (old->usage() == proto::KEY_USAGE_OFFICER) {
    if (auto room = make_room(*organisation, execution.time_s(), "rotate"); !room) return room;
    add_officer(*organisation, body.public_key(), 0, 0);
    if (auto kept = keep_an_officer(*organisation, body.replaces(), body.overlap_until_s(), execution,
                                    "rotate.replaces");
        !kept)
      return kept;
    write_officers(execution, oid, *organisation);
  }
  proto::KeyRotated effect;
  effect.set_replaced_by(body.public_key());
  effect.set_not_after_s(body.overlap_until_s());
  old->set_replaced_by(body.public_key());
  old->set_not_after_s(body.overlap_until_s());
  execution.change(key_subject(body.replaces()), kEffectKeyRotated, effect, *old);
  add_key(execution, oid, body.public_key(), body.possession(), old->usage(), 0, 0);
  return {};
}

// By an officer of its own organisation, or by an authority over it.
Result<void> check_may_revoke(Execution& execution, const std::string& oid,
                              const proto::OrgState& organisation) {
  if (oid == execution.author_oid()) return execution.require(oid, kOfficer, "author");
  CIRCULA_TRY(check_authority(execution, organisation));
  return check_may_sanction(execution, oid);
}

// Whoever stole an organisation's only officer key would object to every recovery. A regulator takes it from
// a suspended one, which then has none until an exchange vouches for a new one.
bool may_take_the_last(Execution& execution, const std::string& oid, const proto::OrgState& organisation) {
  return organisation.status() == proto::ORG_STATUS_SUSPENDED && oid != execution.author_oid() &&
         is_regulator(execution, execution.author_oid());
}

Result<void> revoke(Execution& execution, const proto::KeyRevoke& body) {
  if (auto good = check_text(execution.rules().number(), body.reason(), kReasonBytesMax, "revoke.reason");
      !good)
    return good;
  if (body.compromised_since_s() < 0 || body.compromised_since_s() > execution.time_s()) {
    return error(Code::E_TIME, "the time of compromise must be between 1970 and now",
                 "revoke.compromised_since_s");
  }
  if (body.public_key().size() != PublicKey::kSize)
    return error(Code::E_FORMAT, "the public key must be 32 bytes", "revoke.public_key");
  auto key = execution.read<proto::KeyState>(key_subject(body.public_key()));
  if (!key) return error(Code::E_NOT_FOUND, "the key is not registered", "revoke.public_key");
  auto organisation = execution.read<proto::OrgState>(org_key(key->oid()));
  if (!organisation)
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", key->oid()), "revoke.public_key");
  if (auto allowed = check_may_revoke(execution, key->oid(), *organisation); !allowed) return allowed;
  if (key->revoked_at_s() != 0)
    return error(Code::E_KEY_REVOKED, "the key has already been revoked", "revoke.public_key");
  if (key->usage() == proto::KEY_USAGE_OFFICER) {
    auto kept = keep_an_officer(*organisation, body.public_key(), 0, execution, "revoke.public_key");
    if (!kept && !may_take_the_last(execution, key->oid(), *organisation)) return kept;
    if (!kept && has_protected_vote(execution, key->oid())) {
      CIRCULA_TRY(require_key_approvals(execution, key->oid(), *organisation));
    } else if (!kept && execution.rules().has(Feature::kRegulatorRanks)) {
      CIRCULA_TRY(require_last_key_approval(execution));
    }
    write_officers(execution, key->oid(), *organisation);
  }
  proto::KeyRevoked effect;
  effect.set_by(execution.author_oid());
  effect.set_reason(body.reason());
  effect.set_compromised_since_s(body.compromised_since_s());
  key->set_revoked_at_s(execution.time_s());
  key->set_reason(body.reason());
  key->set_compromised_since_s(body.compromised_since_s());
  execution.change(key_subject(body.public_key()), kEffectKeyRevoked, effect, *key);
  return {};
}

// The author is an exchange, by two of its officers, and the organisation another one, of no other exchange.
Result<proto::OrgState> check_recovery(Execution& execution, const proto::KeyRecover& body) {
  const std::string& author = execution.author_oid();
  const auto exchange = active_organisation(execution, author, "author");
  if (!exchange) return exchange.error();
  if (!has_kind(*exchange, proto::ORG_KIND_EXCHANGE))
    return error(Code::E_ROLE, "only an exchange can recover an organisation's officer key", "author");
  if (auto signed_by = execution.require(author, kOfficer, "author"); !signed_by) return signed_by.error();
  const auto officers = std::ranges::count_if(execution.signers(), [&](const Signer& signer) {
    return signer.oid == author && signer.usage == proto::KEY_USAGE_OFFICER;
  });
  if (officers < kKeyRecoveryOfficers)
    return error(Code::E_POLICY, "two officers of the exchange must sign", "signers");
  auto organisation = execution.read<proto::OrgState>(org_key(body.oid()));
  if (!organisation)
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", body.oid()), "recover.oid");
  if (body.oid() == author)
    return error(Code::E_REF, "an exchange cannot recover its own key; ask another exchange", "recover.oid");
  const std::string exchange_of_it = exchange_in_charge(execution, organisation->admitted_by());
  if (!exchange_of_it.empty() && exchange_of_it != author)
    return error(Code::E_SCOPE, "the organisation is not a member of this exchange", "recover.oid");
  if (organisation->status() == proto::ORG_STATUS_EXITED)
    return error(Code::E_STATE, UserMessage("{} is no longer a member", body.oid()), "recover.oid");
  // The voters approve an institution's recovery, and the successor may have no other exchange to ask.
  if (std::ranges::none_of(organisation->kinds(), is_institution)) {
    CIRCULA_TRY(check_not_replaced(execution, author, "author"));
  }
  return *organisation;
}

// The delay leaves whoever still has an officer key the time to revoke the new one.
Result<void> recover(Execution& execution, const proto::KeyRecover& body) {
  auto organisation = check_recovery(execution, body);
  if (!organisation) return organisation.error();
  if (auto good =
          check_new_key(execution, body.oid(), body.public_key(), body.possession(), "recover.public_key");
      !good)
    return good;
  if (auto room = make_room(*organisation, execution.time_s(), "recover.oid"); !room) return room;
  std::uint64_t delay_ms = execution.parameters().key_recovery_delay_ms();
  if (execution.rules().has(Feature::kApprovedKeyRecovery)) {
    CIRCULA_TRY(require_key_approvals(execution, body.oid(), *organisation));
    // Regulators veto this decision by revoking the key.
    if (std::ranges::any_of(organisation->kinds(), is_institution))
      delay_ms = std::max<std::uint64_t>(delay_ms, execution.parameters().veto_window_ms());
  }
  const std::uint64_t begins_ms = execution.time_ms() + delay_ms;
  const auto not_before_s = static_cast<std::int64_t>((begins_ms + 999) / 1000);
  const std::int64_t from_s = not_before_s > execution.time_s() ? not_before_s : 0;
  add_officer(*organisation, body.public_key(), from_s, 0);
  write_officers(execution, body.oid(), *organisation);
  add_key(execution, body.oid(), body.public_key(), body.possession(), proto::KEY_USAGE_OFFICER, from_s, 0);
  return {};
}

Result<void> apply_key(Execution& execution, const proto::Key& body) {
  switch (body.op_case()) {
    case proto::Key::kAdd:
      return add(execution, body.add());
    case proto::Key::kRotate:
      return rotate(execution, body.rotate());
    case proto::Key::kRevoke:
      return revoke(execution, body.revoke());
    case proto::Key::kRecover:
      return recover(execution, body.recover());
    case proto::Key::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

// Whoever suspends an organisation may also recover its officer key: its officers can object all the same.
bool defends_keys(const proto::Key& body) { return body.op_case() == proto::Key::kRevoke; }

constexpr RecordType kRecordKeyRecords[] = {record_type<proto::Key, apply_key, defends_keys>(2, 1, "KEY")};
constexpr EffectType kRecordKeyEffects[] = {
    effect_type<proto::OrgOfficersChanged>(kEffectOrgOfficers, "officers changed"),
    effect_type<proto::KeyAdded>(kEffectKeyAdded, "key added"),
    effect_type<proto::KeyRotated>(kEffectKeyRotated, "key rotated"),
    effect_type<proto::KeyRevoked>(kEffectKeyRevoked, "key revoked"),
};
constexpr SubjectFields kRecordKeySubjects[] = {
    subject_fields<proto::KeyState>(SubjectKind::kKey, "key/", nothing_at_stake)};

}  // namespace

const Family kRecordKeyFamily = {"key", kRecordKeyRecords, kRecordKeyEffects, kRecordKeySubjects, {}};

}  // namespace circula::ledger
