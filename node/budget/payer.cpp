#include "node/budget/payer.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/members/parsed_member.h"

namespace circula::node {
namespace {

using ledger::Result;

constexpr std::uint32_t kOrgType = 1;
constexpr std::uint32_t kKeyType = 2;
constexpr std::uint32_t kRegOrderType = 33;
constexpr std::uint32_t kGovernType = 37;

template <class Fields>
Result<std::shared_ptr<const Fields>> read_fields(const ledger::SubjectReader& read,
                                                  const ledger::SubjectKey& key) {
  CIRCULA_TRY(const auto subject, read(key));
  return subject ? ledger::parse_member<Fields>(subject->fields) : nullptr;
}

bool is_urgent_record(const ledger::SignedRecord& record) {
  const ledger::proto::Record& fields = record.fields;
  if (fields.type() == kOrgType) {
    ledger::proto::Org body;
    return body.ParseFromString(fields.body()) && body.has_suspend();
  }
  if (fields.type() == kKeyType) {
    ledger::proto::Key body;
    return body.ParseFromString(fields.body()) && body.has_revoke();
  }
  return fields.type() == kRegOrderType || fields.type() == kGovernType;
}

bool can_sign(const ledger::proto::KeyState& key, std::uint64_t time_ms) {
  return key.usage() != ledger::proto::KEY_USAGE_AUDIT &&
         is_key_valid(key, static_cast<std::int64_t>(time_ms / 1'000));
}

Result<Payer> organisation_as_payer(const ledger::SubjectReader& read, const std::string& oid) {
  CIRCULA_TRY(const auto organisation, read_fields<ledger::proto::OrgState>(read, ledger::org_key(oid)));
  if (!organisation || organisation->status() != ledger::proto::ORG_STATUS_ACTIVE)
    return Payer{Allowance::kSuspended, oid};
  const bool is_institution = std::ranges::any_of(organisation->kinds(), ledger::is_institution);
  return Payer{is_institution ? Allowance::kInstitution : Allowance::kMember, oid};
}

}  // namespace

bool is_key_valid(const ledger::proto::KeyState& key, std::int64_t time_s) {
  return key.revoked_at_s() == 0 && key.not_before_s() <= time_s &&
         (key.not_after_s() == 0 || time_s < key.not_after_s());
}

bool is_urgent(const ledger::Envelope& envelope) {
  return std::ranges::all_of(envelope.records(), is_urgent_record);
}

Result<Payer> payer_of_envelope(const ledger::SubjectReader& read, const ledger::Envelope& envelope,
                                std::uint64_t time_ms) {
  const auto read_key = [&](const crypto::PublicKey& key) {
    return read_fields<ledger::proto::KeyState>(read, ledger::key_key(key));
  };
  CIRCULA_TRY(
      auto key,
      read_key(crypto::PublicKey::from(crypto::as_bytes(envelope.records().front().fields.author()))));
  for (auto other = envelope.keys().begin(); !key && other != envelope.keys().end(); ++other) {
    CIRCULA_TRY(key, read_key(*other));
  }
  if (!key) return Payer{};
  if (!can_sign(*key, time_ms)) return Payer{Allowance::kInvalidKeys, key->oid()};
  CIRCULA_TRY(Payer payer, organisation_as_payer(read, key->oid()));
  if (is_urgent(envelope)) payer.reserve = key->usage();
  return payer;
}

Result<Payer> payer_of_session(const ledger::SubjectReader& read, const crypto::PublicKey& key) {
  CIRCULA_TRY(const auto state, read_fields<ledger::proto::KeyState>(read, ledger::key_key(key)));
  return state ? organisation_as_payer(read, state->oid()) : Payer{};
}

}  // namespace circula::node
