#include "node/chain/evidence_file.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/note.h"
#include "ledger/format/entry.h"
#include "node/chain/message_file.h"
#include "node/finality/cosigners.h"
#include "node/finality/member_proof.h"
#include "node/replica/censorship.h"
#include "node/replica/invalid_block.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::string_view kEvidenceFormat = "circula-evidence-2";
constexpr std::string_view kEvidence = "evidence";

ledger::Error not_shown(UserMessage detail) { return error(Code::E_PROOF, std::move(detail)); }

// The checkpoint that a member signed, when the evidence is one, of this log.
struct Signed {
  std::uint64_t size = 0;
  Digest root{};
};
std::optional<Signed> signed_checkpoint(const proto::Evidence& evidence, const std::string& origin) {
  if (evidence.statements().empty()) return std::nullopt;
  if (evidence.kind() == "cosignature") {
    proto::Cosigned cosigned;
    if (!cosigned.ParseFromString(evidence.statements(0)) || cosigned.root().size() != Digest::kSize)
      return std::nullopt;
    return Signed{cosigned.size(), Digest::from(crypto::as_bytes(cosigned.root()))};
  }
  const auto note = crypto::Note::parse(evidence.statements(0));
  const auto checkpoint =
      note ? crypto::Checkpoint::parse(note->text) : crypto::Result<crypto::Checkpoint>(note.error());
  if (!checkpoint || checkpoint->origin != origin) return std::nullopt;
  return Signed{checkpoint->size, checkpoint->root};
}

Result<void> prove_contradiction(const Signed& signed_one, const ledger::LogIndex& index,
                                 const FinalCheckpoint& covering, proto::ProvenEvidence& proven) {
  if (signed_one.size > covering.size)
    return error(Code::E_UNAVAILABLE,
                 UserMessage("the first {} entries of the log are not all final yet", signed_one.size));
  const auto hashes = index.log_hashes();
  const auto root = crypto::head_at(*hashes, signed_one.size);
  if (!root) return error(Code::E_UNAVAILABLE, root.error().detail);
  if (*root == signed_one.root)
    return not_shown("the signed root hash matches the log, so it proves no misconduct");
  if (signed_one.size == covering.size) return {};
  const auto path = crypto::prove_consistency(*hashes, signed_one.size, covering.size);
  if (!path) return error(Code::E_UNAVAILABLE, path.error().detail);
  proven.set_root(std::string(root->text()));
  write_path(*path, *proven.mutable_consistency());
  return {};
}

// What verify_evidence() checks, one function a kind; each gives the sentence that it shows.
class EvidenceCheck {
 public:
  EvidenceCheck(const ledger::Genesis& genesis, const proto::ProvenEvidence& proven, const MemberLog& members,
                const crypto::Checkpoint& final_checkpoint)
      : genesis_(genesis), proven_(proven), members_(members), final_(final_checkpoint) {}

  Result<UserMessage> run() const {
    const std::string& kind = proven_.evidence().kind();
    if (kind == "headers") return two_headers();
    if (kind == "cosignature") return cosignature();
    if (kind == "checkpoint") return checkpoint();
    if (kind == "block") return of_signer(check_invalid_block(proven_.evidence(), genesis_, members_));
    if (kind == "censorship")
      return of_signer(check_censorship(proven_.evidence(), genesis_.chain_id(), members_));
    return not_shown("unknown kind of evidence");
  }

 private:
  UserMessage name_of(std::uint32_t node) const {
    const MemberLog::Member* member = members_.member(static_cast<NodeNumber>(node));
    return member == nullptr ? UserMessage("node {}", node)
                             : UserMessage("node {} of {}", node, member->oid());
  }

  std::optional<ledger::BlockFrame> header_of(const std::string& statement) const {
    ledger::proto::BlockFrame message;
    if (!message.ParseFromString(statement)) return std::nullopt;
    auto frame = ledger::decode_signed_header(message, genesis_.chain_id());
    return frame ? std::optional(std::move(*frame)) : std::nullopt;
  }

  Result<UserMessage> two_headers() const {
    const auto& statements = proven_.evidence().statements();
    if (statements.size() != 2) return not_shown("two headers are needed");
    const auto one = header_of(statements[0]), two = header_of(statements[1]);
    const bool same_place = one && two && one->header.height == two->header.height &&
                            one->header.term == two->header.term &&
                            one->header.proposer == two->header.proposer;
    if (!same_place || one->hash == two->hash) return not_shown("the headers do not conflict");
    if (!is_signed_by_proposer(*one, members_) || !is_signed_by_proposer(*two, members_))
      return not_shown("a header is not signed");
    return UserMessage("{} signed two different blocks for height {} and term {}",
                       name_of(one->header.proposer), one->header.height, one->header.term);
  }

  // What was signed before a recovery, above its place, may have been good, and was given up with those who
  // held it. Of a note only its lines know when they were signed: it is excused whenever that was.
  bool may_have_been_given_up(std::uint64_t size) const {
    proto::Cosigned cosigned;
    const bool has_time = proven_.evidence().kind() == "cosignature" &&
                          genesis_.message().clock() == ledger::proto::CLOCK_WALL &&
                          cosigned.ParseFromString(proven_.evidence().statements(0));
    return std::ranges::any_of(proven_.configured(), [&](const proto::ConfiguredBlock& configured) {
      const auto frame = ledger::decode_frame(configured.frame(), genesis_.chain_id());
      const auto entry = ledger::decode_entry(crypto::as_bytes(configured.entry()));
      const auto* block = entry ? std::get_if<ledger::BlockEntry>(&*entry) : nullptr;
      return frame && frame->header.kind == ledger::BlockKind::kRecovery && block != nullptr &&
             size > block->first && (!has_time || cosigned.time_s() * 1'000 <= block->time_ms);
    });
  }

  // The final log has another root where the member signed one.
  Result<UserMessage> against_log(const UserMessage& who) const {
    const auto signed_one = signed_checkpoint(proven_.evidence(), genesis_.message().origin());
    if (!signed_one) return not_shown("the evidence contains no signed checkpoint");
    Digest root = final_.root;
    if (signed_one->size != final_.size) {
      const auto path = read_path(proven_.consistency());
      if (!path || proven_.root().size() != Digest::kSize)
        return not_shown("the log's own root is not proven");
      root = Digest::from(crypto::as_bytes(proven_.root()));
      if (auto fits = crypto::verify_consistency(signed_one->size, root, final_.size, final_.root, *path);
          !fits)
        return not_shown(UserMessage("the log's own root is not proven: {}", fits.error().detail));
    }
    if (root == signed_one->root)
      return not_shown("the signed root hash matches the log, so it proves no misconduct");
    if (may_have_been_given_up(signed_one->size))
      return not_shown("the signed entries may have been discarded by a recovery");
    return UserMessage("{} signed the root {} for {} entries; the final log has {}", who,
                       crypto::to_hex(signed_one->root.view()), signed_one->size,
                       crypto::to_hex(root.view()));
  }

  Result<UserMessage> cosignature() const {
    proto::Cosigned cosigned;
    const MemberLog::Member* signer = members_.member(static_cast<NodeNumber>(proven_.evidence().signer()));
    const auto signed_one = signed_checkpoint(proven_.evidence(), genesis_.message().origin());
    if (signer == nullptr || signer->node_id() != proven_.evidence().signer() || !signed_one ||
        !cosigned.ParseFromString(proven_.evidence().statements(0)) ||
        cosigned.cosignature().size() != crypto::Signature::kSize ||
        cosigned.time_s() > crypto::kMaxCosignatureTime)
      return not_shown("the evidence contains no cosignature by a member");
    const std::string text =
        crypto::Checkpoint{genesis_.message().origin(), signed_one->size, signed_one->root, {}}.format();
    const std::string message = crypto::cosignature_message(text, cosigned.time_s());
    const crypto::VerifyJob job{crypto::PublicKey::from(crypto::as_bytes(signer->cosign_key())),
                                crypto::as_bytes(message),
                                crypto::Signature::from(crypto::as_bytes(cosigned.cosignature()))};
    if (!crypto::verify_batch({&job, 1}).front()) return not_shown("the member's cosignature is invalid");
    return against_log(name_of(signer->node_id()));
  }

  Result<UserMessage> checkpoint() const {
    const auto note = proven_.evidence().statements().empty()
                          ? crypto::Result<crypto::Note>(
                                crypto::Error{crypto::Fault::kMalformed, "the signed note is missing"})
                          : crypto::Note::parse(proven_.evidence().statements(0));
    if (!note) return not_shown(note.error().detail);
    const CosignerRules rules{genesis_.message().origin(), genesis_.message().parameters().finality_extra(),
                              members_};
    UserMessage who;
    for (const NodeNumber node : rules.signers(*note, members_.newest_height() + 1)) {
      who = who.empty() ? name_of(node) : UserMessage("{}, {}", who, name_of(node));
    }
    if (who.empty()) return not_shown("no member has signed the checkpoint");
    return against_log(who);
  }

  Result<UserMessage> of_signer(Result<UserMessage> shown) const {
    if (!shown) return shown;
    const std::uint32_t node = proven_.evidence().signer();
    const MemberLog::Member* member = members_.member(static_cast<NodeNumber>(node));
    return member == nullptr ? UserMessage("{} {}", name_of(node), *shown)
                             : UserMessage("node {} of {} {}", node, member->oid(), *shown);
  }

  const ledger::Genesis& genesis_;
  const proto::ProvenEvidence& proven_;
  const MemberLog& members_;
  const crypto::Checkpoint& final_;
};

std::optional<proto::ProvenEvidence> read_evidence(std::string_view text) {
  proto::ProvenEvidence evidence;
  if (!read_message_file(text, kEvidence, evidence)) return std::nullopt;
  return evidence;
}

std::optional<std::uint64_t> unknown_recovery(const ledger::Genesis& genesis,
                                              const proto::ProvenEvidence& proven,
                                              const ledger::AcceptedRecoveries& known) {
  for (const proto::ConfiguredBlock& configured : proven.configured()) {
    const auto frame = ledger::decode_frame(configured.frame(), genesis.chain_id());
    if (frame && frame->header.kind == ledger::BlockKind::kRecovery && !known.contains(frame->header.height))
      return frame->header.height;
  }
  return std::nullopt;
}

}  // namespace

Result<proto::ProvenEvidence> prove_evidence(const ledger::Genesis& genesis, const proto::Evidence& evidence,
                                             const ledger::LogIndex& index, const ChainStore& store,
                                             const FinalCheckpoint& newest) {
  if (newest.note.empty()) return error(Code::E_UNAVAILABLE, "no checkpoint is final yet");
  proto::ProvenEvidence proven;
  *proven.mutable_evidence() = evidence;
  auto covering = prove_members(index, store, newest.height, newest, *proven.mutable_configured());
  if (!covering) return covering.error();
  proven.set_note(covering->note);
  if (evidence.kind() == "cosignature" || evidence.kind() == "checkpoint") {
    const auto signed_one = signed_checkpoint(evidence, genesis.message().origin());
    if (!signed_one) return not_shown("the evidence contains no signed checkpoint");
    if (auto shown = prove_contradiction(*signed_one, index, *covering, proven); !shown) return shown.error();
  }
  // Nothing is given away that would convince nobody.
  auto recoveries = store.recoveries();
  if (!recoveries) return recoveries.error();
  const EvidenceVerdict verdict = verify_evidence(genesis, write_evidence(proven), *recoveries);
  if (!verdict.good()) return verdict.result().error();
  return proven;
}

std::string write_evidence(const proto::ProvenEvidence& evidence) {
  return write_message_file(kEvidenceFormat, kEvidence, evidence);
}

EvidenceVerdict verify_evidence(const ledger::Genesis& genesis, std::string_view text,
                                const ledger::AcceptedRecoveries& recoveries) {
  EvidenceVerdict verdict;
  auto proven = read_evidence(text);
  // Words that nothing bears out could name somebody else.
  if (proven && write_evidence(*proven) != text) proven.reset();
  if (!verdict.add(
          "file",
          proven
              ? Result<UserMessage>(UserMessage("evidence of the kind {}", proven->evidence().kind()))
              : not_shown("the file is malformed, has an unsupported version, or contains unproven claims")))
    return verdict;
  verdict.unknown_recovery = unknown_recovery(genesis, *proven, recoveries);
  MemberProof members(genesis, recoveries);
  const auto added = members.add(proven->configured());
  const auto final_checkpoint =
      added ? members.check_final(proven->note()) : Result<crypto::Checkpoint>(added.error());
  UserMessage known;
  if (final_checkpoint)
    known = UserMessage("known from genesis to a final log of {} entries", final_checkpoint->size);
  for (const std::uint64_t height : members.in_need())
    known =
        known.followed_by(UserMessage("at block {} a majority handed over, for want of a quorum", height));
  if (!verdict.add("members", final_checkpoint ? Result<UserMessage>(known) : final_checkpoint.error()))
    return verdict;
  const auto shown = EvidenceCheck(genesis, *proven, members.members(), *final_checkpoint).run();
  if (verdict.add("evidence", shown)) verdict.shows = *shown;
  return verdict;
}

}  // namespace circula::node
