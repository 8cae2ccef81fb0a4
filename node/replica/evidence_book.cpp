#include "node/replica/evidence_book.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "node/replica/censorship.h"
#include "node/replica/invalid_block.h"

namespace circula::node {
namespace {

constexpr std::uint64_t kOfSignerBytesMax = 8 * 1024 * 1024;  // of large pieces
constexpr std::size_t kLargeBytes = 4 * 1024;
constexpr std::size_t kCrimesMax = 1'024;                     // that are remembered
constexpr std::size_t kCensorshipBytesMax = 2 * 1024 * 1024;  // a hundred headers with what they list

// Of an invalid block: beyond all terms, which are below 2^32.
std::uint64_t number_of(const Digest& block_hash) {
  std::uint64_t number = 1;
  for (std::size_t at = 0; at < 7; ++at) number = number << 8 | block_hash[at];
  return number;
}

}  // namespace

std::optional<proto::Evidence> EvidenceBook::judge(const proto::Evidence& found) {
  const std::optional<Crime> crime = crime_in(found);
  if (!crime || !is_new(crime->place)) return std::nullopt;
  proto::Evidence evidence;
  evidence.set_kind(found.kind());
  evidence.set_signer(found.signer());
  evidence.set_reason(crime->reason);
  *evidence.mutable_statements() = found.statements();
  if (found.kind() == "block") *evidence.mutable_parent() = found.parent();
  if (!admit(evidence)) return std::nullopt;
  return evidence;
}

std::optional<EvidenceBook::Crime> EvidenceBook::crime_in(const proto::Evidence& found) const {
  if (found.kind() == "headers") return two_headers_in(found);
  if (found.kind() == "censorship") return censorship_in(found);
  if (found.kind() == "block") return invalid_block_in(found);
  return std::nullopt;
}

std::optional<EvidenceBook::Crime> EvidenceBook::two_headers_in(const proto::Evidence& found) const {
  if (found.statements_size() != 2) return std::nullopt;
  std::vector<ledger::BlockFrame> frames;
  for (const std::string& statement : found.statements()) {
    ledger::proto::BlockFrame message;
    if (!message.ParseFromString(statement)) return std::nullopt;
    auto frame = ledger::decode_signed_header(message, genesis_.chain_id());
    if (!frame) return std::nullopt;
    frames.push_back(std::move(*frame));
  }
  const ledger::BlockHeader& one = frames[0].header;
  const ledger::BlockHeader& two = frames[1].header;
  const bool shown = one.height == two.height && one.term == two.term && one.proposer == two.proposer &&
                     one.proposer == found.signer() && frames[0].hash != frames[1].hash &&
                     is_signed_by_proposer(frames[0], *members_) &&
                     is_signed_by_proposer(frames[1], *members_);
  if (!shown) return std::nullopt;
  return Crime{{one.height, one.term},
               UserMessage("signed two blocks for height {} and term {}", one.height, one.term).text()};
}

std::optional<EvidenceBook::Crime> EvidenceBook::censorship_in(const proto::Evidence& found) const {
  const auto shown = check_censorship(found, genesis_.chain_id(), *members_);
  if (!shown) return std::nullopt;
  proto::Acknowledgement acknowledgement;
  (void)acknowledgement.ParseFromString(found.statements(0));
  return Crime{{0, acknowledgement.term()}, shown->text()};
}

std::optional<EvidenceBook::Crime> EvidenceBook::invalid_block_in(const proto::Evidence& found) const {
  if (found.statements().empty()) return std::nullopt;
  ledger::proto::BlockFrame message;
  (void)message.ParseFromString(found.statements(0));
  const Digest block_hash = crypto::sha256(crypto::as_bytes(message.header()));
  if (has_invalid_block(block_hash)) return std::nullopt;
  const auto shown = check_invalid_block(found, genesis_, *members_);
  if (!shown) return std::nullopt;
  return Crime{{0, number_of(block_hash)}, shown->text()};
}

bool EvidenceBook::is_new(const Place& place) {
  if (!crimes_.insert(place).second) return false;
  if (crimes_.size() > kCrimesMax) crimes_.erase(crimes_.begin());
  return true;
}

bool EvidenceBook::admit(const proto::Evidence& evidence) {
  Against& against = against_[static_cast<NodeNumber>(evidence.signer())];
  const std::size_t bytes = evidence.ByteSizeLong();
  const bool is_large = bytes > kLargeBytes;
  if (against.pieces >= kOfSignerMax || (is_large && against.large_bytes + bytes > kOfSignerBytesMax))
    return false;
  ++against.pieces;
  if (is_large) against.large_bytes += bytes;
  return true;
}

bool EvidenceBook::has_invalid_block(const Digest& block_hash) const {
  return crimes_.contains({0, number_of(block_hash)});
}

bool EvidenceBook::was_cheated(const proto::Evidence& cosignature) const {
  constexpr std::uint64_t kBlocksAfter = 64;  // that it executes until it notices, at the most
  proto::Cosigned statement;
  if (cosignature.kind() != "cosignature" || !statement.ParseFromString(cosignature.statements(0)))
    return false;
  const std::uint64_t height = statement.height();
  const auto two_blocks = crimes_.lower_bound({height > kBlocksAfter ? height - kBlocksAfter : 1, 0});
  return two_blocks != crimes_.end() && two_blocks->first <= height;
}

bool EvidenceBook::may_travel(const proto::Evidence& evidence) {
  return evidence.ByteSizeLong() <=
         (evidence.kind() == "censorship" ? kCensorshipBytesMax : kPassedOnBytesMax);
}

void EvidenceBook::told(const proto::Evidence& evidence, std::set<NodeNumber> to) {
  if (evidence.ByteSizeLong() > kPassedOnBytesMax) return;
  told_.push_back({evidence, std::move(to)});
  if (told_.size() > kToldMax) told_.pop_front();
}

std::vector<proto::Evidence> EvidenceBook::tell_missed(NodeNumber peer) {
  std::vector<proto::Evidence> missed;
  for (Told& told : told_) {
    if (told.to.insert(peer).second) missed.push_back(told.evidence);
  }
  return missed;
}

}  // namespace circula::node
