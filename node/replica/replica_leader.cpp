// The leader's part of the replica: when to propose a block, and what goes into it.
#include <algorithm>
#include <functional>

#include "consensus/quorum.h"
#include "node/replica/replica.h"

namespace circula::node {
namespace {

constexpr std::uint64_t kPipelineBlocksMax = 8;
constexpr std::uint64_t kOrderingLagMax = 64;   // ordering pauses when execution is further behind
constexpr std::size_t kFillBytes = 256 * 1024;  // worth a block of its own while another one is under way
constexpr std::size_t kFillRecords = 1024;
constexpr std::uint64_t kSlowWriteMs = 50;

bool fills_a_block(const RecordPool::Load& load) {
  return load.bytes >= kFillBytes || load.records >= kFillRecords;
}

RecordPool::Load load_of(const std::vector<ledger::EnvelopePtr>& envelopes) {
  RecordPool::Load load;
  for (const ledger::EnvelopePtr& envelope : envelopes) {
    load.bytes += envelope->bytes().size();
    load.records += envelope->records().size();
  }
  return load;
}

}  // namespace

bool Replica::may_propose() const {
  if (!is_leader() || read_only_ || log_.tip().height != raft_->log().last_index().value) return false;
  if (log_.tip().term != raft_->term().value) return false;  // the term's first block comes first
  if (!members_->votes(options_.self)) return false;         // leaves when its configuration is committed
  return log_.tip().height < log_.executed_height() + kOrderingLagMax &&
         log_.tip().height < raft_->commit_index().value + kPipelineBlocksMax;
}

// A majority has all that there is. Then nobody waits for a slow disk here.
bool Replica::only_own_disk_lags() const {
  return log_.tip().height == raft_->commit_index().value && pace_.writing_ms(now_ms_) >= kSlowWriteMs;
}

// What it is by most of the clocks that voters told lately, with their votes and answers; and no more than
// what a majority would take now. By a clock that is ahead alone it would make a block that the others hold
// back, and that stands in the way of all later ones, also when the clock is right again. 0, and so the time
// of the last block, as long as a majority takes none or has not told.
std::uint64_t Replica::block_clock_ms() const {
  std::vector<std::uint64_t> clocks{wall_.now_ms()};
  for (const auto& [peer, view] : peers_) {
    const auto told_ms = view.clock_at(now_ms_);
    if (told_ms && members_->votes(peer)) clocks.push_back(*told_ms);
  }
  std::ranges::sort(clocks, std::greater());
  const std::uint64_t median_ms = clocks[(clocks.size() - 1) / 2];
  const auto judging_ms = [this](consensus::NodeId voter) -> std::uint64_t {
    if (voter.value == options_.self) return wall_.now_ms();
    const PeerView* peer = peers_.find(voter.value);
    if (peer == nullptr || peer->takes_no_blocks) return 0;
    const auto told_ms = peer->clock_at(now_ms_);
    return told_ms ? *told_ms + peer->judge_ahead_ms : 0;
  };
  return std::min({wall_.now_ms(), median_ms,
                   consensus::quorum_reached<std::uint64_t>(raft_->log().configuration(), judging_ms)});
}

bool Replica::due_work_waits() const {
  return next_due_ms_ && genesis_.message().clock() == ledger::proto::CLOCK_WALL &&
         *next_due_ms_ <= std::max(log_.tip().time_ms, block_clock_ms()) &&
         log_.executed_height() == log_.tip().height && tenure_.may_make_due_block(now_ms_);
}

// Who is new cosigns what comes after the configuration: as long as nothing does, no checkpoint counts by the
// policy of now, and nobody could check a receipt with it.
bool Replica::new_members_wait() const {
  return members_->newest_height() != 0 && members_->newest_height() == log_.tip().height &&
         !ledger::is_joint(members_->newest()) && log_.executed_height() == log_.tip().height;
}

void Replica::build_first_block(const consensus::FirstBlockNeeded& needed) {
  if (log_.tip().height + 1 != needed.index.value) return;
  (void)propose(ledger::BlockKind::kFirstOfTerm, {}, block_clock_ms());
}

// At once when nothing is under way, for latency. Filled while the last block is, until it is executed here:
// each block costs everybody signatures and syncs, however few records it has.
void Replica::build_blocks() {
  while (may_propose()) {
    if (change_members()) return;
    const bool one_is_under_way =
        (log_.tip().height > log_.committed_height() || log_.lists_any()) && !only_own_disk_lags();
    // Asked with each envelope that comes, and so without a look at all that wait.
    if (one_is_under_way && !fills_a_block(pool_.unlisted())) return;
    std::vector<ledger::EnvelopePtr> envelopes = choose_envelopes();
    if (envelopes.empty() && !due_work_waits() && !new_members_wait()) return;
    if (one_is_under_way && !fills_a_block(load_of(envelopes))) return;
    if (envelopes.empty()) tenure_.made_due_block(now_ms_);
    if (!propose(ledger::BlockKind::kRecords, std::move(envelopes), block_clock_ms())) return;
    pump();
  }
}

// Oldest first, within a block's limits, leaving out what would only come to a time code, what stands in
// the log already, and what has to wait for its payer's next turn.
std::vector<ledger::EnvelopePtr> Replica::choose_envelopes() const {
  const bool scripted = genesis_.message().clock() == ledger::proto::CLOCK_SCRIPTED;
  const std::uint64_t parent_ms = log_.tip().time_ms;
  std::uint64_t time_ms = scripted ? parent_ms : std::max(parent_ms, block_clock_ms());
  std::vector<ledger::EnvelopePtr> chosen;
  std::size_t bytes = 0;
  std::size_t records = 0;
  struct Turn {
    std::size_t records = 0;
    bool is_over = false;  // so that a payer's envelopes keep their order
  };
  std::map<const RecordPool::Share*, Turn> turns;
  pool_.visit_unlisted([&](const ledger::EnvelopePtr& envelope) {
    if (was_executed(envelope->id())) return true;
    if (!pool_.is_first_of_intent(*envelope)) return true;
    const RecordPool::Share* share = pool_.share_of(envelope->body_hash());
    Turn& turn = turns[share];
    turn.is_over = turn.is_over || !pacing_.may_list(share->payer, share->listed_records + turn.records,
                                                     envelope->records().size(), now_ms_);
    if (turn.is_over && !pool_.is_acknowledged(envelope->body_hash())) return true;
    if (bytes + envelope->bytes().size() > ledger::kBlockBytesMax ||
        records + envelope->records().size() > ledger::kBlockRecordsMax) {
      return false;
    }
    const std::uint64_t with_it = scripted ? std::max(time_ms, envelope->latest_created_at_ms()) : time_ms;
    if (scripted && with_it - parent_ms > ledger::kScriptedJumpMaxMs) return true;
    const bool in_time =
        std::any_of(envelope->records().begin(), envelope->records().end(), [&](const auto& record) {
          return record.fields.expires_at_ms() > with_it &&
                 record.fields.created_at_ms() <= with_it + ledger::kEarlyToleranceMs;
        });
    if (!in_time) return true;
    time_ms = with_it;
    bytes += envelope->bytes().size();
    records += envelope->records().size();
    turn.records += envelope->records().size();
    chosen.push_back(envelope);
    return true;
  });
  return chosen;
}

bool Replica::propose(ledger::BlockKind kind, std::vector<ledger::EnvelopePtr> envelopes,
                      std::uint64_t clock_ms, Bytes configuration) {
  auto block = std::make_shared<ledger::Block>();
  std::vector<Digest> hashes;
  for (const ledger::EnvelopePtr& envelope : envelopes) hashes.push_back(envelope->body_hash());
  ledger::BlockHeader header;
  header.height = log_.tip().height + 1;
  header.term = raft_->term().value;
  header.parent = log_.tip().hash;
  header.time_ms = ledger::block_time_ms(genesis_.message().clock(), log_.tip().time_ms, clock_ms, envelopes);
  header.proposer = options_.self;
  header.kind = kind;
  block->frame =
      ledger::make_frame(header, hashes, std::move(configuration), genesis_.chain_id(), *options_.node_key);
  block->bodies = std::move(envelopes);

  const auto configured = configuration_of(block->frame);
  const std::uint32_t bytes = payload_bytes(*block);
  log_.offer(std::move(block));
  const consensus::ProposeResult result = raft_->propose({header.term}, {header.height}, bytes, configured);
  if (result == consensus::ProposeResult::kAccepted) return true;
  log_.withdraw_offers();
  return false;
}

}  // namespace circula::node
