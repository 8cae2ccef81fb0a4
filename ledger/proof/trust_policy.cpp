#include "ledger/proof/trust_policy.h"

#include <algorithm>
#include <set>
#include <utility>

#include "crypto/encoding.h"

namespace circula::ledger {
namespace {

using LineKey = std::pair<std::string, std::uint32_t>;

std::set<LineKey> known_keys(const crypto::Policy& policy, std::string_view origin) {
  std::set<LineKey> known;
  for (const crypto::Policy::Log& log : policy.logs) {
    if (log.key.name == origin) known.emplace(log.key.name, log.key.id());
  }
  for (const crypto::Policy::Witness& witness : policy.witnesses) {
    known.emplace(witness.key.name, witness.key.id());
  }
  return known;
}

std::string_view first_line(std::string_view text) { return text.substr(0, text.find('\n')); }

// The note is of the policy's log, and no listed key has two signature lines.
Result<void> check_note_lines(const crypto::Policy& policy, std::string_view signed_note) {
  const auto note = crypto::Note::parse(signed_note);
  if (!note) return error(Code::E_PROOF, note.error().detail);
  const std::string_view origin = first_line(note->text);
  if (std::ranges::none_of(policy.logs, [&](const auto& log) { return log.key.name == origin; })) {
    return error(
        Code::E_TRUST,
        UserMessage("the checkpoint is from another chain: its log is {}, but the trust policy is for {}",
                    origin, (policy.logs.empty() ? "none" : policy.logs.front().key.name)));
  }
  const std::set<LineKey> known = known_keys(policy, origin);
  std::set<LineKey> seen;
  for (const crypto::NoteSignature& line : note->signatures) {
    const LineKey key{line.name, line.key_id};
    if (!known.contains(key)) continue;
    if (!seen.insert(key).second)
      return error(Code::E_PROOF, UserMessage("duplicate signature line for {}", line.name));
  }
  return {};
}

}  // namespace

std::string cosigner_name(std::string_view origin, std::uint32_t node_id) {
  return std::string(origin) + "/node/" + std::to_string(node_id);
}

crypto::Policy make_policy(std::string_view origin, const proto::Configuration& configuration,
                           std::uint32_t finality_extra) {
  crypto::Policy policy;
  crypto::Policy::Group finality{"finality", 0, {}};
  for (const proto::Member& member : configuration.members()) {
    if (member.role() != proto::MEMBER_ROLE_VOTER) continue;
    const auto key = [](const std::string& bytes) { return PublicKey::from(crypto::as_bytes(bytes)); };
    policy.logs.push_back(
        {{std::string(origin), crypto::SignatureType::kEd25519, key(member.log_key())}, {}});
    const std::string name = "node-" + std::to_string(member.node_id());
    policy.witnesses.push_back({name,
                                {cosigner_name(origin, member.node_id()), crypto::SignatureType::kCosignature,
                                 key(member.cosign_key())},
                                {}});
    finality.members.push_back(name);
  }
  finality.threshold = finality_quorum(voter_count(configuration), finality_extra);
  policy.quorum = finality.name;
  policy.groups.push_back(std::move(finality));
  return policy;
}

crypto::Policy make_policy(const Genesis& genesis) {
  return make_policy(genesis.message().origin(), genesis.configuration(),
                     genesis.message().parameters().finality_extra());
}

std::string policy_file(const Genesis& genesis) { return policy_file(genesis, genesis.configuration()); }

std::string policy_file(const Genesis& genesis, const proto::Configuration& voters) {
  const proto::Genesis& message = genesis.message();
  return "# Trust policy of " + message.origin() + "\n# chain " + crypto::to_hex(genesis.chain_id().view()) +
         "\n" + make_policy(message.origin(), voters, message.parameters().finality_extra()).format();
}

Result<crypto::Policy> read_policy(std::string_view text) {
  auto policy = crypto::Policy::parse(text);
  if (!policy) return error(Code::E_TRUST, policy.error().detail);
  return std::move(*policy);
}

Result<std::string> strip_note(const crypto::Policy& policy, std::string_view signed_note) {
  if (auto accepted = policy.accept(signed_note); !accepted) {
    return error(Code::E_TRUST, accepted.error().detail);
  }
  auto note = crypto::Note::parse(signed_note);
  if (!note) return error(Code::E_TRUST, note.error().detail);
  const std::set<LineKey> known = known_keys(policy, first_line(note->text));
  std::set<LineKey> seen;
  std::erase_if(note->signatures, [&](const crypto::NoteSignature& line) {
    const LineKey key{line.name, line.key_id};
    return !known.contains(key) || !seen.insert(key).second;
  });
  return note->format();
}

std::size_t unlisted_signatures(const crypto::Policy& policy, std::string_view signed_note) {
  const auto note = crypto::Note::parse(signed_note);
  if (!note) return 0;
  const std::set<LineKey> known = known_keys(policy, first_line(note->text));
  return static_cast<std::size_t>(
      std::ranges::count_if(note->signatures, [&known](const crypto::NoteSignature& line) {
        return !known.contains({line.name, line.key_id});
      }));
}

std::optional<crypto::AcceptedCheckpoint> verify_final_note(const crypto::Policy& policy,
                                                            std::string_view signed_note, Verdict& verdict) {
  if (auto lines = check_note_lines(policy, signed_note); !lines) {
    verdict.add("checkpoint", lines.error());
    return std::nullopt;
  }
  auto accepted = policy.accept(signed_note);
  if (!accepted && accepted.error().fault != crypto::Fault::kQuorum) {
    verdict.add("checkpoint", error(Code::E_TRUST, accepted.error().detail));
    // Of a key that the policy lists: whoever it is, it did not sign this text.
    verdict.contradicts = accepted.error().fault == crypto::Fault::kBadSignature;
    return std::nullopt;
  }
  const std::size_t ignored = unlisted_signatures(policy, signed_note);
  verdict.add(
      "checkpoint",
      UserMessage("signed by a log key of {}", first_line(signed_note))
          .followed_by(ignored == 0 ? "" : UserMessage("signatures of unlisted keys ignored: {}", ignored)));
  if (!accepted) {
    verdict.add("quorum", error(Code::E_TRUST, accepted.error().detail));
    return std::nullopt;
  }
  std::string names;
  for (const auto& cosigner : accepted->cosigners) names += (names.empty() ? "" : ", ") + cosigner.name;
  verdict.add("quorum", names.empty() ? "cosigned by nobody, as the policy allows"
                                      : UserMessage("cosigned by {}", names));
  return std::move(*accepted);
}

}  // namespace circula::ledger
