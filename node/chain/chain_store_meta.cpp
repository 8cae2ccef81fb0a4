// What stands in meta/ beside the blocks.
#include "crypto/checkpoint.h"

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "crypto/note.h"
#include "ledger/format/canonical.h"
#include "node/chain/chain_rows.h"
#include "node/chain/chain_store.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

Result<FinalCheckpoint> read_final(std::string text, std::uint64_t height) {
  const auto note = crypto::Note::parse(text);
  const auto checkpoint =
      note ? crypto::Checkpoint::parse(note->text) : crypto::Result<crypto::Checkpoint>(note.error());
  if (!checkpoint)
    return error(Code::E_STORAGE_CORRUPT,
                 UserMessage("invalid final checkpoint in meta/: {}", checkpoint.error().detail));
  return FinalCheckpoint{height, checkpoint->size, checkpoint->root, std::move(text)};
}

Result<void> put(ledger::Storage& storage, std::string_view key, ByteView value) {
  ledger::WriteBatch batch;
  batch.put(name(key), value);
  return storage.write(batch);
}

}  // namespace

Result<void> ChainStore::claim() {
  auto stored = meta_.get(name("chain"));
  if (!stored) return stored.error();
  if (!*stored) return put(meta_, "chain", genesis_.chain_id().view());
  if (crypto::as_text(**stored) == genesis_.chain_id().text()) return {};
  return error(Code::E_CHAIN,
               UserMessage("the data directory belongs to chain {}", crypto::to_hex(**stored)));
}

Result<void> ChainStore::claim_for(const crypto::PublicKey& node) {
  auto stored = meta_.get(name("node"));
  if (!stored) return stored.error();
  if (!*stored) return put(meta_, "node", node.view());
  if (crypto::as_text(**stored) == node.text()) return {};
  return error(
      Code::E_CONFIG,
      "the data directory belongs to another node of this chain, whose votes this node must not reuse",
      "data_dir");
}

Result<void> ChainStore::accept_recovery(std::uint64_t height, const ledger::AcceptedRecovery& recovery,
                                         const FinalCheckpoint& before,
                                         const std::set<std::uint64_t>& earlier) {
  auto accepted = recoveries();
  if (!accepted) return accepted.error();
  auto handed_over = handovers();
  if (!handed_over) return handed_over.error();
  const auto restored = meta_.get(name("restored"));
  if (!restored) return restored.error();
  ledger::WriteBatch batch;
  // One that is not in this chain will never come, and its last checkpoint may be one of other blocks.
  for (const auto& [other, given_up] : *accepted) {
    if (!earlier.contains(other)) batch.remove(numbered(kRecovery, other));
  }
  for (auto other = handed_over->upper_bound(before.height); other != handed_over->end(); ++other)
    batch.remove(numbered(kHandover, other->first));
  Bytes value;
  crypto::put_bytes(value, recovery.block_hash.view());
  crypto::put_bytes(value, ledger::serialise_canonical(recovery.configuration));
  if (!before.note.empty()) batch.put(numbered(kHandover, before.height), crypto::as_bytes(before.note));
  batch.put(numbered(kRecovery, height), value);
  // One node votes alone from here on: what it has forgotten of before no longer matters, nor does what
  // others remember of it when they vote again.
  if (!*restored) batch.remove(name("contradiction"));
  batch.remove(name("met"));
  return meta_.write(batch);
}

Result<ledger::AcceptedRecoveries> ChainStore::recoveries() const {
  ledger::AcceptedRecoveries found;
  const auto visit = [&](ByteView key, ByteView value) {
    ledger::AcceptedRecovery& recovery = found[number_in(key)];
    recovery.block_hash = Digest::from(value.first(Digest::kSize));
    const ByteView configuration = value.subspan(Digest::kSize);
    return recovery.configuration.ParseFromArray(configuration.data(),
                                                 static_cast<int>(configuration.size()));
  };
  auto scanned = meta_.scan(ledger::KeyRange::prefix(name(kRecovery)), ledger::Direction::kForward, visit);
  if (!scanned) return scanned.error();
  return found;
}

Result<void> ChainStore::save_hard_state(const consensus::HardState& state) {
  Bytes value;
  crypto::put_u64be(value, state.term.value);
  crypto::put_u16be(value, state.vote.value);
  return put(meta_, "hard", value);
}

Result<void> ChainStore::save_checkpoints(const std::optional<BlockCheckpoint>& promise,
                                          const std::optional<FinalCheckpoint>& final_checkpoint) {
  ledger::WriteBatch batch;
  if (promise) {
    Bytes value;
    crypto::put_u64be(value, promise->height);
    crypto::put_u64be(value, promise->size);
    crypto::put_bytes(value, promise->root.view());
    batch.put(name("promise"), value);
  }
  if (final_checkpoint) {
    Bytes height;
    crypto::put_u64be(height, final_checkpoint->height);
    batch.put(name("final"), crypto::as_bytes(final_checkpoint->note));
    batch.put(name("final_height"), height);
  }
  return meta_.write(batch);
}

Result<Incarnation> ChainStore::begin_incarnation() {
  auto stored = meta_.get(name("incarnation"));
  if (!stored) return stored.error();
  Incarnation next;
  next.number = (*stored ? crypto::Reader(**stored).u64be() : 0) + 1;
  std::uint8_t life[8];
  crypto::random_bytes(life);
  next.life = crypto::Reader(life).u64be();
  Bytes value;
  crypto::put_u64be(value, next.number);
  if (auto saved = put(meta_, "incarnation", value); !saved) return saved.error();
  return next;
}

Result<void> ChainStore::save_standing(const Standing::Kept& kept) {
  ledger::WriteBatch batch;
  Bytes met;
  for (const auto& [node, incarnation] : kept.met) {
    crypto::put_u16be(met, node);
    crypto::put_u64be(met, incarnation.number);
    crypto::put_u64be(met, incarnation.life);
  }
  batch.put(name("met"), met);
  batch.put(name("contradiction"), crypto::as_bytes(kept.contradiction));
  return meta_.write(batch);
}

Result<Standing::Kept> ChainStore::standing() const {
  auto met = meta_.get(name("met"));
  if (!met) return met.error();
  auto contradiction = meta_.get(name("contradiction"));
  if (!contradiction) return contradiction.error();
  Standing::Kept kept;
  if (*contradiction) kept.contradiction = crypto::as_text(**contradiction);
  if (!*met) return kept;
  constexpr std::size_t kRowBytes = 18;
  crypto::Reader in(**met);
  for (std::size_t left = (*met)->size() / kRowBytes; left > 0; --left) {
    const NodeNumber node = in.u16be();
    const std::uint64_t number = in.u64be();
    kept.met[node] = {number, in.u64be()};
  }
  return kept;
}

Result<void> ChainStore::mark_restored() {
  ledger::WriteBatch batch;
  batch.put(name("restored"), {});
  batch.put(name("contradiction"), name("this node was restored from a backup, which contains no votes"));
  return meta_.write(batch);
}

Result<void> ChainStore::clear_restored() {
  ledger::WriteBatch batch;
  batch.remove(name("restored"));
  batch.remove(name("contradiction"));
  return meta_.write(batch);
}

Result<void> ChainStore::save_handover(const FinalCheckpoint& checkpoint) {
  ledger::WriteBatch batch;
  batch.put(numbered(kHandover, checkpoint.height), crypto::as_bytes(checkpoint.note));
  return meta_.write(batch);
}

Result<void> ChainStore::save_agreed_rules(const ledger::proto::RulesInForce& rules) {
  ledger::WriteBatch batch;
  batch.put(name("rules"), ledger::serialise_canonical(rules));
  return meta_.write(batch);
}

Result<std::optional<ledger::proto::RulesInForce>> ChainStore::agreed_rules() const {
  auto stored = meta_.get(name("rules"));
  if (!stored) return stored.error();
  if (!*stored) return std::optional<ledger::proto::RulesInForce>();
  auto rules = ledger::parse_canonical<ledger::proto::RulesInForce>(**stored);
  if (!rules) return rules.error();
  return std::optional(std::move(*rules));
}

Result<std::map<std::uint64_t, FinalCheckpoint>> ChainStore::handovers() const {
  std::map<std::uint64_t, FinalCheckpoint> found;
  std::optional<ledger::Error> fault;
  const auto visit = [&](ByteView key, ByteView value) {
    auto checkpoint = read_final(std::string(crypto::as_text(value)), number_in(key));
    if (!checkpoint) {
      fault = checkpoint.error();
      return false;
    }
    found[checkpoint->height] = std::move(*checkpoint);
    return true;
  };
  auto scanned = meta_.scan(ledger::KeyRange::prefix(name(kHandover)), ledger::Direction::kForward, visit);
  if (!scanned) return scanned.error();
  if (fault) return *fault;
  return found;
}

Result<std::optional<FinalCheckpoint>> ChainStore::handover(std::uint64_t height) const {
  auto note = meta_.get(numbered(kHandover, height));
  if (!note) return note.error();
  if (!*note) return std::optional<FinalCheckpoint>();
  auto checkpoint = read_final(std::string(crypto::as_text(**note)), height);
  if (!checkpoint) return checkpoint.error();
  return std::optional(std::move(*checkpoint));
}

// What this node voted, promised and knows to be final.
Result<std::uint64_t> ChainStore::settled_height() const {
  std::uint64_t settled = 0;
  for (const char* row : {"promise", "final_height"}) {  // both begin with a height
    auto stored = meta_.get(name(row));
    if (!stored) return stored.error();
    if (*stored) settled = std::max(settled, crypto::Reader(**stored).u64be());
  }
  return settled;
}

Result<void> ChainStore::recover_meta(Recovered& recovered) const {
  auto hard = meta_.get(name("hard"));
  auto promise = meta_.get(name("promise"));
  auto note = meta_.get(name("final"));
  auto note_height = meta_.get(name("final_height"));
  if (!hard) return hard.error();
  if (!promise) return promise.error();
  if (!note) return note.error();
  if (!note_height) return note_height.error();
  if (*hard) {
    crypto::Reader in(**hard);
    recovered.hard_state.term = {in.u64be()};
    recovered.hard_state.vote = {in.u16be()};
  }
  if (*promise) {
    crypto::Reader in(**promise);
    BlockCheckpoint checkpoint;
    checkpoint.height = in.u64be();
    checkpoint.size = in.u64be();
    checkpoint.root = in.fixed<Digest>();
    recovered.finality.promise = checkpoint;
  }
  if (*note && *note_height) {
    auto checkpoint = read_final(std::string(crypto::as_text(**note)), crypto::Reader(**note_height).u64be());
    if (!checkpoint) return checkpoint.error();
    recovered.finality.final_checkpoint = std::move(*checkpoint);
  }
  auto handed_over = handovers();
  if (!handed_over) return handed_over.error();
  recovered.finality.handovers = std::move(*handed_over);
  // A handover is synced by itself, before what follows it. One that leads to a recovery may be far ahead.
  for (const auto& [height, checkpoint] : recovered.finality.handovers) {
    if (height > recovered.finality.final_checkpoint.height && height <= recovered.tip.height)
      recovered.finality.final_checkpoint = checkpoint;
  }
  return {};
}

}  // namespace circula::node
