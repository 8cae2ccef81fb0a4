#include "node/replica/invalid_block.h"

#include "crypto/encoding.h"
#include "node/finality/peer_message.h"

namespace circula::node {
namespace {

using ledger::Result;

ledger::Error not_shown(UserMessage detail) { return error(ledger::Code::E_PROOF, std::move(detail)); }

// Header, signature and configuration; what the block lists may be missing.
Result<ledger::BlockFrame> read_header(const ledger::proto::BlockFrame& message, const Digest& chain_id) {
  auto frame = ledger::decode_signed_header(message, chain_id);
  if (!frame) return not_shown(UserMessage("cannot parse the block: {}", frame.error().detail));
  const crypto::ByteView configuration = crypto::as_bytes(message.configuration());
  frame->configuration.assign(configuration.begin(), configuration.end());
  if (frame->header.config_hash != (configuration.empty() ? Digest{} : crypto::sha256(configuration)))
    return not_shown("the configuration is missing or does not match the header");
  return frame;
}

Result<ledger::Block> read_whole_block(const proto::Evidence& evidence,
                                       const ledger::proto::BlockFrame& message, const Digest& chain_id) {
  auto frame = ledger::decode_frame(message, chain_id);
  if (!frame) return not_shown("the header is valid, and the evidence omits the block's bodies");
  ledger::Block block{std::move(*frame), {}};
  for (int at = 1; at < evidence.statements_size(); ++at) {
    auto envelope = read_envelope(evidence.statements(at), chain_id);
    if (!envelope) return not_shown(UserMessage("cannot parse a body: {}", envelope.error().detail));
    block.bodies.push_back(std::move(*envelope));
  }
  if (!has_its_bodies(block)) return not_shown("the bodies are missing or do not match the block");
  return block;
}

Result<ledger::ParentLink> read_parent(const proto::Evidence& evidence, const ledger::BlockHeader& header,
                                       const ledger::Genesis& genesis) {
  if (header.height == 1) return ledger::ParentLink{0, 0, genesis.chain_id(), genesis.message().time_ms()};
  const auto before = ledger::decode_signed_header(evidence.parent(), genesis.chain_id());
  if (!before || before->hash != header.parent) return not_shown("the parent block is missing");
  return ledger::ParentLink{before->header.height, before->header.term, before->hash, before->header.time_ms};
}

}  // namespace

proto::Evidence invalid_block(const ledger::Block& block, const ledger::BlockFrame* parent,
                              const ledger::Error& reason, ShownBy shown_by) {
  proto::Evidence evidence;
  evidence.set_kind("block");
  evidence.set_signer(block.frame.header.proposer);
  if (shown_by == ShownBy::kBodies) {
    evidence.add_statements(block.frame.message().SerializeAsString());
    for (const ledger::EnvelopePtr& envelope : block.bodies)
      evidence.add_statements(std::string(crypto::as_text(envelope->bytes())));
  } else {
    ledger::proto::BlockFrame header = block.frame.signed_header();
    header.set_configuration(std::string(crypto::as_text(block.frame.configuration)));
    evidence.add_statements(header.SerializeAsString());
  }
  if (parent != nullptr) *evidence.mutable_parent() = parent->signed_header();
  evidence.set_reason(std::string(ledger::name(reason.code)) + ": " + reason.detail.text());
  return evidence;
}

Result<UserMessage> check_invalid_block(const proto::Evidence& evidence, const ledger::Genesis& genesis,
                                        const MemberLog& members) {
  ledger::proto::BlockFrame message;
  if (evidence.statements().empty() || !message.ParseFromString(evidence.statements(0)))
    return not_shown("the evidence contains no block");
  const auto frame = read_header(message, genesis.chain_id());
  if (!frame) return frame.error();
  const ledger::BlockHeader& header = frame->header;
  if (header.proposer != evidence.signer() || !is_signed_by_proposer(*frame, members))
    return not_shown("the block is not signed by the accused proposer");
  const auto parent = read_parent(evidence, header, genesis);
  if (!parent) return parent.error();

  const ledger::InForce in_force = members.in_force(header.height);
  Result<void> valid = ledger::check_header(*frame, *parent, in_force);
  if (valid) {
    const auto block = read_whole_block(evidence, message, genesis.chain_id());
    if (!block) return block.error();
    valid = ledger::check_block(*block, *parent, genesis.message().clock(), in_force);
  }
  if (valid) return not_shown("the block is valid");
  // The members are those of another time, and nothing shows that they were the same at this block.
  const std::string& field = valid.error().field;
  const bool recovers = header.kind == ledger::BlockKind::kRecovery;
  if (field == "header.proposer" || field == "members" || field == "suite" ||
      (recovers && field == "configuration"))
    return not_shown("the membership at this block is not proven");
  return UserMessage("signed an invalid block {}: {}", header.height, valid.error().detail);
}

}  // namespace circula::node
