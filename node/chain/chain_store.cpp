#include "node/chain/chain_store.h"

#include <algorithm>
#include <cassert>

#include "crypto/encoding.h"
#include "ledger/format/canonical.h"
#include "node/chain/chain_rows.h"
#include "node/replica/block_log.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::uint64_t kVerifiedBlocks = 1'000;  // the newest, looked at by each start

// The row `key` until the block is there that a chain begins at.
Bytes waiting_row(const Bytes& key) {
  Bytes waiting = name(kBegun);
  waiting.insert(waiting.end(), key.begin(), key.end());
  return waiting;
}

}  // namespace

Result<void> ChainStore::note_configurations(const std::vector<BlockWrite>& writes) {
  ledger::WriteBatch batch;
  bool any = false;
  for (const BlockWrite& write : writes) {
    for (const BlockPtr& block : write.blocks) {
      if (block->frame.configuration.empty()) continue;
      batch.put(numbered(kConfigured, block->frame.header.height), {});
      any = true;
    }
  }
  return any ? meta_.write(batch) : Result<void>();
}

Result<void> ChainStore::write(const std::vector<BlockWrite>& writes) {
  if (auto noted = note_configurations(writes); !noted) return noted;
  ledger::WriteBatch batch;
  const bool truncates =
      std::ranges::any_of(writes, [](const auto& one) { return one.truncate_from.has_value(); });
  auto last =
      truncates ? last_height() : Result<std::uint64_t>(0U);  // of what is there, then of the batch so far
  if (!last) return last.error();
  for (const BlockWrite& write : writes) {
    if (write.truncate_from) {
      for (std::uint64_t height = *write.truncate_from; height <= *last; ++height)
        batch.remove(height_key(height));
    }
    for (const BlockPtr& block : write.blocks) {
      batch.put(height_key(block->frame.header.height), ledger::encode_block(*block));
      *last = std::max(*last, block->frame.header.height);
    }
  }
  return chain_.write(batch);
}

Result<std::optional<Bytes>> ChainStore::stored(std::uint64_t height) const {
  return chain_.get(height_key(height));
}

Result<BlockPtr> ChainStore::block(std::uint64_t height) const {
  auto bytes = stored(height);
  if (!bytes) return bytes.error();
  if (!*bytes) return error(Code::E_NOT_FOUND, UserMessage("chain/ has no block {}", height));
  auto block = ledger::decode_block(**bytes, genesis_.chain_id());
  if (!block)
    return error(Code::E_STORAGE_CORRUPT, UserMessage("block {}: {}", height, block.error().detail));
  return BlockPtr(std::make_shared<ledger::Block>(std::move(*block)));
}

Result<std::uint64_t> ChainStore::last_height() const {
  auto row = chain_.last(ledger::KeyRange::all());
  if (!row) return row.error();
  if (!*row) return std::uint64_t{0};
  return crypto::Reader((*row)->key).u64be();
}

Result<std::uint64_t> ChainStore::base() const {
  auto stored = meta_.get(name("base"));
  if (!stored) return stored.error();
  if (!*stored) return std::uint64_t{0};
  // Written before its block, which may not have come about.
  auto block = chain_.get(**stored);
  if (!block) return block.error();
  return *block ? crypto::Reader(**stored).u64be() : std::uint64_t{0};
}

Result<std::uint64_t> ChainStore::kept() const {
  auto stored = meta_.get(name("kept"));
  if (!stored) return stored.error();
  return *stored ? crypto::Reader(**stored).u64be() : std::uint64_t{0};
}

Result<std::uint64_t> ChainStore::first_height() const {
  auto below = kept();
  if (!below) return below.error();
  auto row = chain_.first({height_key(*below + 1), {}});
  if (!row) return row.error();
  return *row ? crypto::Reader((*row)->key).u64be() : std::uint64_t{0};
}

Result<void> ChainStore::begin_at(const ledger::Block& block, const MemberLog::ByHeight& members,
                                  const std::vector<FinalCheckpoint>& handovers) {
  auto known = recover();
  if (!known) return known.error();
  const std::uint64_t tip = known->tip.height;
  const std::uint64_t kept = std::min(tip, known->finality.final_checkpoint.height);
  assert(tip < block.frame.header.height);
  // A log may not end in a term that the node has never heard of: then its vote would seem lost.
  if (const consensus::Term term{block.frame.header.term}; known->hard_state.term < term) {
    if (auto saved = save_hard_state({term, consensus::kNobody}); !saved) return saved;
  }
  ledger::WriteBatch batch;
  batch.put(name("base"), height_key(block.frame.header.height));
  if (kept > 0) batch.put(name("kept"), height_key(kept));
  for (const auto& [height, configuration] : members) {
    if (height > 0)
      batch.put(waiting_row(numbered(kConfigured, height)), ledger::serialise_canonical(configuration));
  }
  for (const FinalCheckpoint& handover : handovers)
    batch.put(waiting_row(numbered(kHandover, handover.height)), crypto::as_bytes(handover.note));
  if (auto begun = meta_.write(batch); !begun) return begun;
  // From here on it counts.
  ledger::WriteBatch blocks;
  for (std::uint64_t gone = kept + 1; gone <= tip; ++gone) blocks.remove(height_key(gone));
  blocks.put(height_key(block.frame.header.height), ledger::encode_block(block));
  if (auto written = chain_.write(blocks); !written) return written;
  return settle_beginning();
}

// Without its block, all that was said of the chain below it must not count: this node's own blocks that are
// not final may be others.
Result<void> ChainStore::settle_beginning() {
  auto came_about = base();
  if (!came_about) return came_about.error();
  ledger::WriteBatch batch;
  auto scanned = meta_.scan(ledger::KeyRange::prefix(name(kBegun)), ledger::Direction::kForward,
                            [&](ByteView key, ByteView value) {
                              batch.remove(key);
                              if (*came_about != 0) batch.put(key.subspan(kBegun.size()), value);
                              return true;
                            });
  if (!scanned) return scanned;
  if (!batch.empty()) {
    if (auto written = meta_.write(batch); !written) return written;
  }
  return *came_about == 0 ? forget_base() : Result<void>();
}

Result<void> ChainStore::forget() {
  const auto clear = [](ledger::Storage& storage, const ledger::KeyRange& range) -> Result<void> {
    ledger::WriteBatch batch;
    auto scanned = storage.scan(range, ledger::Direction::kForward, [&](ByteView key, ByteView) {
      batch.remove(key);
      return true;
    });
    return scanned && !batch.empty() ? storage.write(batch) : scanned;
  };
  const auto clear_told = [&](std::string_view rows) {
    return clear(meta_, ledger::KeyRange::prefix(name(rows)));
  };
  // The checkpoint first: without its blocks it says that chain/ was lost.
  if (auto cleared = clear_told("final"); !cleared) return cleared;
  if (auto cleared = clear(chain_, ledger::KeyRange::all()); !cleared) return cleared;
  // The base last: while it is there, what is left is incomplete.
  for (const std::string_view rows :
       {kConfigured, kHandover, std::string_view("kept"), std::string_view("base")}) {
    if (auto cleared = clear_told(rows); !cleared) return cleared;
  }
  return {};
}

Result<void> ChainStore::write_past(const std::vector<ledger::Block>& blocks) {
  ledger::WriteBatch batch;
  for (const ledger::Block& block : blocks)
    batch.put(height_key(block.frame.header.height), ledger::encode_block(block));
  return chain_.write(batch);
}

Result<consensus::Log> ChainStore::complete() {
  auto last = last_height();
  if (!last) return last.error();
  auto configured = members(*last);
  if (!configured) return configured.error();
  auto whole = log(*last, *configured, {});
  if (!whole) return whole;
  ledger::WriteBatch batch;
  batch.remove(name("kept"));
  if (auto written = meta_.write(batch); !written) return written.error();
  return whole;
}

Result<void> ChainStore::forget_base() {
  auto stored = meta_.get(name("base"));
  if (!stored) return stored.error();
  if (!*stored) return {};
  ledger::WriteBatch batch;
  batch.remove(name("base"));
  batch.remove(name("kept"));
  return meta_.write(batch);
}

Result<void> ChainStore::drop_above(std::uint64_t height) {
  auto last = last_height();
  if (!last) return last.error();
  ledger::WriteBatch batch;
  for (std::uint64_t gone = height + 1; gone <= *last; ++gone) batch.remove(height_key(gone));
  return batch.empty() ? Result<void>() : chain_.write(batch);
}

// Terms never fall, so the first block of each is found by halving.
Result<std::vector<consensus::TermRuns::Run>> ChainStore::term_runs(std::uint64_t last) const {
  std::vector<consensus::TermRuns::Run> runs{{{0}, {0}}};
  const auto term_at = [&](std::uint64_t height) -> Result<std::uint64_t> {
    auto found = block(height);
    if (!found) return found.error();
    return (*found)->frame.header.term;
  };
  std::uint64_t from = 1;
  while (from <= last) {
    auto term = term_at(from);
    if (!term) return term.error();
    runs.push_back({{from}, {*term}});
    std::uint64_t low = from + 1;
    std::uint64_t high = last + 1;
    while (low < high) {
      const std::uint64_t middle = low + (high - low) / 2;
      auto other = term_at(middle);
      if (!other) return other.error();
      *other == *term ? low = middle + 1 : high = middle;
    }
    from = low;
  }
  return runs;
}

Result<std::vector<std::uint64_t>> ChainStore::configured_heights() const {
  std::vector<std::uint64_t> heights;
  auto scanned = meta_.scan(ledger::KeyRange::prefix(name(kConfigured)), ledger::Direction::kForward,
                            [&](ByteView key, ByteView) {
                              heights.push_back(number_in(key));
                              return true;
                            });
  if (!scanned) return scanned.error();
  return heights;
}

Result<MemberLog::ByHeight> ChainStore::members(std::uint64_t last) const {
  MemberLog::ByHeight members{{0, genesis_.configuration()}};
  auto heights = configured_heights();
  if (!heights) return heights.error();
  for (const std::uint64_t height : *heights) {
    if (height > last) break;
    auto bytes = meta_.get(numbered(kConfigured, height));
    if (!bytes) return bytes.error();
    if (!*bytes || (*bytes)->empty()) {
      auto there = stored(height);
      if (!there) return there.error();
      if (!*there) continue;  // missing behind a snapshot, which says what the members were
      auto found = block(height);
      if (!found) return found.error();
      *bytes = (*found)->frame.configuration;
    }
    if ((*bytes)->empty()) continue;  // another block has been written there since
    auto configuration = ledger::parse_canonical<MemberLog::Configuration>(**bytes, Code::E_STORAGE_CORRUPT);
    if (!configuration) return configuration.error();
    members[height] = std::move(*configuration);
  }
  return members;
}

Result<consensus::Log> ChainStore::log(std::uint64_t last, const MemberLog::ByHeight& members,
                                       const std::vector<std::uint32_t>& newest_sizes) const {
  auto runs = term_runs(last);
  if (!runs) return runs.error();
  std::map<consensus::Index, consensus::Configuration> voters;
  for (const auto& [height, configuration] : members) voters[{height}] = to_core(configuration);
  return consensus::Log(*runs, {last}, std::move(voters), newest_sizes);
}

Result<ChainStore::Recovered> ChainStore::recover() const {
  auto last = last_height();
  if (!last) return last.error();
  auto begins = base();
  if (!begins) return begins.error();
  auto configured = members(*last);
  if (!configured) return configured.error();
  const MemberLog by_height(*configured);

  ledger::ParentLink tip{0, 0, genesis_.chain_id(), genesis_.message().time_ms()};
  std::vector<std::uint32_t> sizes;
  auto settled = settled_height();
  if (!settled) return settled.error();
  // Also all that may not be committed: how large that is decides what more is taken.
  const std::uint64_t newest = *last > kVerifiedBlocks ? *last - kVerifiedBlocks + 1 : 1;
  const std::uint64_t first = std::max(std::min(newest, *settled + 1), *begins);
  for (std::uint64_t height = first; height <= *last; ++height) {
    auto found = block(height);
    if (!found) return found.error();
    const ledger::BlockFrame& frame = (*found)->frame;
    const bool chained = height == first && first > 1;
    if (!chained) {
      if (auto good =
              ledger::check_block(**found, tip, genesis_.message().clock(), by_height.in_force(height));
          !good) {
        return error(Code::E_STORAGE_CORRUPT, UserMessage("block {}: {}", height, good.error().detail));
      }
    }
    tip = link_to(frame);
    sizes.push_back(payload_bytes(**found));
  }
  Recovered recovered{{}, std::nullopt, tip, {}, {}};
  auto lowest = first_height();
  if (!lowest) return lowest.error();
  if (*lowest <= 1) {
    auto whole = log(*last, *configured, sizes);
    if (!whole) return whole.error();
    recovered.log = std::move(*whole);
  }
  recovered.members = std::move(*configured);

  if (auto read = recover_meta(recovered); !read) return read.error();
  return recovered;
}

}  // namespace circula::node
