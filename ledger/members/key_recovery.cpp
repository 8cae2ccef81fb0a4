#include "ledger/members/key_recovery.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "ledger/members/identity.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

std::optional<proto::KeyRecover> recover_operation(const proto::Record& record) {
  constexpr std::uint32_t kKeyRecordType = 2;
  if (record.type() != kKeyRecordType) return std::nullopt;
  proto::Key body;
  if (!body.ParseFromString(record.body()) || !body.has_recover()) return std::nullopt;
  return body.recover();
}

template <class Fields>
Result<Fields> required_fields(const SubjectReader& read, const SubjectKey& key) {
  const auto subject = read(key);
  if (!subject) return subject.error();
  Fields fields;
  if (*subject && fields.ParseFromString((*subject)->fields)) return fields;
  return error(Code::E_STORAGE_CORRUPT, UserMessage("{} is missing from the state or is malformed", key));
}

}  // namespace

UserMessage KeyRecovery::describe(std::uint64_t ledger_time_ms) const {
  const auto time = [](std::uint64_t ms) { return format_time(static_cast<Seconds>(ms / 1000)); };
  const UserMessage start = UserMessage("exchange {} registered recovery key {} for institution {}", exchange,
                                        public_key, institution);
  if (is_pending(ledger_time_ms))
    return UserMessage("{}; it is PENDING and becomes an officer key at {} unless revoked", start,
                       time(valid_from_ms));
  if (revoked_at_ms != 0 && revoked_at_ms < valid_from_ms)
    return UserMessage("{}; it was cancelled at {}", start, time(revoked_at_ms));
  const UserMessage activated =
      valid_from_ms == 0 ? UserMessage("{}; it became an officer key immediately", start)
                         : UserMessage("{}; it became an officer key at {}", start, time(valid_from_ms));
  return revoked_at_ms == 0 ? activated
                            : UserMessage("{} and was revoked at {}", activated, time(revoked_at_ms));
}

bool recovers_a_key(const proto::Record& record) { return recover_operation(record).has_value(); }

Result<std::optional<KeyRecovery>> institution_key_recovery(const proto::Record& record,
                                                            const SubjectReader& read) {
  const auto recover = recover_operation(record);
  if (!recover) return std::optional<KeyRecovery>();
  const auto organisation = required_fields<proto::OrgState>(read, org_key(recover->oid()));
  if (!organisation) return organisation.error();
  if (std::ranges::none_of(organisation->kinds(), is_institution)) return std::optional<KeyRecovery>();
  const auto state_of = [&read](const std::string& key) {
    return required_fields<proto::KeyState>(read, key_key(PublicKey::from(crypto::as_bytes(key))));
  };
  const auto author = state_of(record.author());
  if (!author) return author.error();
  const auto key = state_of(recover->public_key());
  if (!key) return key.error();
  return std::optional(KeyRecovery{recover->oid(), author->oid(),
                                   crypto::to_hex(crypto::as_bytes(recover->public_key())),
                                   static_cast<std::uint64_t>(key->not_before_s()) * 1000,
                                   static_cast<std::uint64_t>(key->revoked_at_s()) * 1000});
}

}  // namespace circula::ledger
