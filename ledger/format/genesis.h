// Genesis: the first bytes of a chain, and everything that is agreed before the first record.
//
// chain_id is the SHA-256 of the canonical Genesis message; the file beside it carries the founders'
// signatures over "circula/v1/genesis\n" || chain_id by a record key of each founder: the organisations
// that run its voters.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "ledger/format/genesis.pb.h"
#include "ledger/format/signing.h"
#include "ledger/values/outcome.h"

namespace circula::ledger {

inline constexpr std::uint32_t kFormatVersion = 1;  // of stored and signed bytes
// The rules of a new production chain, and the newest that are approved for one.
inline constexpr std::uint32_t kProductionRules = 5;
inline constexpr std::uint32_t kNewestRules = 5;  // that this program has
inline constexpr std::size_t kVotersMax = 9;      // more would slow Raft and add nothing

class Genesis {
 public:
  // Checks form and sense: every list in its order, every key valid, proofs of possession good, at least one
  // voter, an officer key for each organisation.
  [[nodiscard]] static Result<Genesis> decode(Bytes canonical);

  [[nodiscard]] const Bytes& bytes() const { return bytes_; }
  [[nodiscard]] const Digest& chain_id() const { return chain_id_; }
  [[nodiscard]] const proto::Genesis& message() const { return message_; }
  [[nodiscard]] const proto::Configuration& configuration() const { return message_.configuration(); }
  // oids of the organisations that run a voter, ascending: each must sign.
  [[nodiscard]] std::vector<std::string> founders() const;
  // Each founder has signed with one of its own genesis keys.
  [[nodiscard]] Result<void> check_signatures(const Signatures& signatures) const;
  // Short form for people to compare by telephone: the chain id's first 16 bytes in groups of four hex.
  [[nodiscard]] std::string fingerprint() const;

 private:
  Genesis() = default;
  [[nodiscard]] Result<void> check() const;

  Bytes bytes_;
  Digest chain_id_{};
  proto::Genesis message_;
};

[[nodiscard]] Bytes genesis_statement(const Digest& chain_id);

// Whether the chain is one that people depend on, and not scripted or a rehearsal.
[[nodiscard]] bool is_production(const proto::Genesis& genesis);
// Rules 2 were never approved, because they lack the economic guarantees.
[[nodiscard]] bool are_production_rules(std::uint64_t rules);
// Whether this chain may be founded with these rules, or upgraded to them. No record's outcome depends on it.
[[nodiscard]] bool are_rules_approved(const proto::Genesis& genesis, std::uint64_t rules);
// The message for rules that are not.
[[nodiscard]] UserMessage unapproved_rules_text(std::uint64_t rules);

// An organisation as a member file has it, and its keys, which nobody else may have: E_USCC, E_FORMAT, E_PI_FIELD,
// E_ROLE, E_KEY_REUSED, E_POP, E_LAST_KEY.
[[nodiscard]] Result<void> check_organisation(std::uint32_t rules,
                                              const proto::GenesisOrganisation& organisation,
                                              const std::string& field, std::set<std::string>& keys);

[[nodiscard]] Result<void> check_origin(const std::string& origin);
[[nodiscard]] bool has_sm2_key(const proto::GenesisOrganisation& organisation);

// The waiting periods of a profile.
[[nodiscard]] proto::Parameters default_parameters(proto::Profile profile);

// Cosignatures that make a block final, for n voters: more than two thirds of them, or more than half of up
// to three, and `extra` beyond that; all of them when there are fewer than it takes, as after a recovery.
[[nodiscard]] std::uint32_t finality_quorum(std::uint32_t voters, std::uint32_t extra);
[[nodiscard]] std::uint32_t voter_count(const proto::Configuration& configuration);

}  // namespace circula::ledger
