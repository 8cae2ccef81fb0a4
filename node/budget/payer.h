// Decides whose budget pays for an envelope or a read. This is node policy, and never affects the validity of a block.
//
// Thread rule: any thread.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/format/envelope.h"
#include "ledger/members/identity.pb.h"
#include "ledger/state/execution.h"

namespace circula::node {

enum class Allowance : std::uint8_t {
  kAnonymous,  // a client without a session; or, together, all envelopes without a registered key
  kMember,
  kInstitution,
  kSuspended,  // the valid keys of an organisation that is suspended or has left
  kInvalidKeys,  // an organisation's keys that can sign nothing: revoked, outside their period, or for reading only
  kReserve,  // urgent envelopes (is_urgent())
};

struct Payer {
  Allowance allowance = Allowance::kAnonymous;
  std::string name = {};  // an organisation's code, or an address
  // Set if the reserve may pay. Each key usage has its own, so that a stolen key cannot exhaust the officers'.
  ledger::proto::KeyUsage reserve = ledger::proto::KEY_USAGE_UNSPECIFIED;

  [[nodiscard]] bool has_reserve() const { return reserve != ledger::proto::KEY_USAGE_UNSPECIFIED; }
  [[nodiscard]] bool has_full_budget() const {
    return allowance == Allowance::kMember || allowance == Allowance::kInstitution;
  }
  auto operator<=>(const Payer&) const = default;
};

[[nodiscard]] bool is_key_valid(const ledger::proto::KeyState& key, std::int64_t time_s);

// Whether every record is a key revocation, a suspension, a regulatory order or governance.
[[nodiscard]] bool is_urgent(const ledger::Envelope& envelope);

// The organisation of the first record's author or, if that key is unknown, of the first registered key. `time_ms` is
// the present, by the chain's clock.
[[nodiscard]] ledger::Result<Payer> payer_of_envelope(const ledger::SubjectReader& read,
                                                      const ledger::Envelope& envelope,
                                                      std::uint64_t time_ms);
// For the key of a session, which is valid.
[[nodiscard]] ledger::Result<Payer> payer_of_session(const ledger::SubjectReader& read,
                                                     const crypto::PublicKey& key);

}  // namespace circula::node
