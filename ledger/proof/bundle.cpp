#include "ledger/proof/bundle.h"

#include <algorithm>
#include <map>
#include <set>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/subject_key.h"
#include "ledger/proof/bundle_batch.h"
#include "ledger/proof/bundle_file.h"
#include "ledger/proof/bundle_outline.h"
#include "ledger/proof/bundle_range.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

// What bundles under one checkpoint have in common.
struct SharedProofs {
  std::optional<std::string> checkpoint;
  std::uint64_t tree_size = 0;
  std::map<std::uint64_t, BlockProof> blocks;           // by height
  std::map<std::uint64_t, std::uint64_t> sizes_before;  // of the log, by time
};

// Makes one bundle.
class BundleMaker {
 public:
  BundleMaker(const ProofSource& source, const BundleQuestion& question, SharedProofs& shared,
              bool is_outline)
      : source_(source), shared_(shared), hashes_(source.index.log_hashes()), is_outline_(is_outline) {
    bundle_.question = question;
  }

  Result<std::string> make() {
    if (auto done = state(); !done) return done.error();
    if (bundle_.value && !std::holds_alternative<AskState>(bundle_.question)) {
      if (auto done = history(); !done) return done.error();
    }
    return is_outline_ ? write_bundle_file({bundle_, {}, {}}) : write_bundle(bundle_);
  }

 private:
  Result<void> state() {
    const StateAnswer& state = source_.state;
    if (!is_subject_key(state.key)) return error(Code::E_NOT_FOUND, "invalid subject key", "subject");
    if (!shared_.checkpoint) {
      CIRCULA_TRY(auto note, strip_note(source_.policy, source_.final_note));
      const auto accepted = source_.policy.accept(note);
      if (!accepted) return error(Code::E_TRUST, accepted.error().detail);
      shared_.tree_size = accepted->checkpoint.size;
      shared_.checkpoint = std::move(note);
    }
    bundle_.checkpoint = *shared_.checkpoint;
    bundle_.subject = state.key;
    bundle_.value = state.value;
    bundle_.state_proof = state.proof;
    auto block = prove_block(state.height);
    if (!block) return block.error();
    bundle_.block = std::move(*block);
    return {};
  }

  Result<BlockProof> prove_block(std::uint64_t height) {
    if (const auto known = shared_.blocks.find(height); known != shared_.blocks.end()) return known->second;
    auto row = source_.index.block(height);
    if (!row) return row.error();
    if (!*row) return error(Code::E_NOT_FOUND, UserMessage("this node has not executed block {}", height));
    if ((*row)->size_after() > shared_.tree_size) {
      return error(Code::E_FINALITY_STALLED, UserMessage("block {} is not final yet", height));
    }
    const std::uint64_t at = (*row)->size_after() - 1;
    auto entry = source_.index.entry(at);
    if (!entry) return entry.error();
    auto decoded = *entry ? decode_entry(crypto::as_bytes((*entry)->entry()))
                          : Result<Entry>(error(Code::E_STORAGE_CORRUPT, ""));
    const auto* found = decoded ? std::get_if<BlockEntry>(&*decoded) : nullptr;
    if (found == nullptr) {
      return error(Code::E_STORAGE_CORRUPT, UserMessage("index/: entry {} is not a block entry", at));
    }
    auto path = crypto::prove_inclusion(*hashes_, at, shared_.tree_size);
    if (!path) return error(Code::E_STORAGE_CORRUPT, path.error().detail);
    return shared_.blocks[height] = BlockProof{*found, std::move(*path)};
  }

  Result<void> history() {
    if (kind_of(bundle_.subject) == SubjectKind::kReplay) {
      return error(Code::E_NOT_FOUND, "history proofs are not available for spent record ids");
    }
    auto value = decode_state_value(*bundle_.value);
    if (!value) return value.error();
    auto range = range_of(value->count);
    if (!range) return range.error();
    const auto [begin, end] = *range;
    if (!is_outline_ && end - begin > kBundleLeavesMax) {
      return error(Code::E_LIMIT,
                   UserMessage("{} events exceed the limit of {} per bundle; request shorter periods",
                               end - begin, kBundleLeavesMax));
    }
    const std::uint64_t gap = is_outline_ ? std::min(begin + 2, end) : end;
    CIRCULA_TRY(add_leaves(begin, gap));
    if (gap < end) {
      CIRCULA_TRY(add_leaves(std::max(gap, end - 2), end));
    }
    auto path = crypto::prove_range(*source_.index.history_hashes(bundle_.subject), begin, end, value->count);
    if (!path) return error(Code::E_STORAGE_CORRUPT, path.error().detail);
    bundle_.history_path = std::move(*path);
    return outermost_blocks();
  }

  Result<void> add_leaves(std::uint64_t begin, std::uint64_t end) {
    CIRCULA_TRY(auto leaves, source_.index.history(bundle_.subject, begin, end));
    if (leaves.size() != end - begin) {
      return error(Code::E_STORAGE_CORRUPT,
                   UserMessage("index/: the history of {} has a gap", bundle_.subject));
    }
    std::ranges::move(leaves, std::back_inserter(bundle_.leaves));
    return {};
  }

  // The leaves that the bundle needs, with neighbours: [first, second).
  Result<std::pair<std::uint64_t, std::uint64_t>> range_of(std::uint64_t count) {
    const std::pair all{std::uint64_t{0}, count};
    if (std::holds_alternative<AskHistory>(bundle_.question)) return all;
    if (const auto* period = std::get_if<AskPeriod>(&bundle_.question)) {
      if (period->from_ms >= period->to_ms) return error(Code::E_TIME, "the period is empty");
      auto from = leaves_before(period->from_ms, count);
      if (!from) return from.error();
      auto to = leaves_before(period->to_ms, count);
      if (!to) return to.error();
      return std::pair{*from - std::min<std::uint64_t>(*from, 1), std::min(*to + 1, count)};
    }
    if (const auto* up_to = std::get_if<AskHistoryTo>(&bundle_.question)) {
      auto to = leaves_up_to(up_to->height, count);
      if (!to) return to.error();
      return std::pair{std::uint64_t{0}, std::min(*to + 1, count)};
    }
    Result<std::uint64_t> before = 0;
    if (const auto* height = std::get_if<AskHeight>(&bundle_.question)) {
      before = leaves_up_to(height->height, count);
    } else {
      before = leaves_before(std::get<AskBefore>(bundle_.question).before_ms, count);
    }
    if (!before) return before.error();
    return std::pair{*before - std::min<std::uint64_t>(*before, 1), std::min(*before + 1, count)};
  }

  // How many leaves were posted before the time.
  Result<std::uint64_t> leaves_before(std::uint64_t time_ms, std::uint64_t count) {
    if (time_ms == 0) return std::uint64_t{0};
    if (!shared_.sizes_before.contains(time_ms)) {
      CIRCULA_TRY(const auto block, source_.index.last_block_at(time_ms - 1));
      shared_.sizes_before[time_ms] = block ? block->size_after() : 0;
    }
    const std::uint64_t size = shared_.sizes_before[time_ms];
    if (size == 0) return std::uint64_t{0};
    return source_.index.history_size_at(bundle_.subject, count, size);
  }

  Result<std::uint64_t> leaves_up_to(std::uint64_t height, std::uint64_t count) {
    if (height > bundle_.block.entry.height) {
      return error(Code::E_NOT_FOUND, UserMessage("block {} has not been executed yet", height));
    }
    auto block = source_.index.block(height);
    if (!block) return block.error();
    if (!*block) return error(Code::E_NOT_FOUND, UserMessage("this node has not executed block {}", height));
    return source_.index.history_size_at(bundle_.subject, count, (*block)->size_after());
  }

  Result<void> outermost_blocks() {
    std::set<std::uint64_t> heights;
    for (const std::size_t number : outermost(bundle_)) {
      auto entry = source_.index.entry(bundle_.leaves[number].log_index);
      if (!entry) return entry.error();
      if (!*entry) return error(Code::E_STORAGE_CORRUPT, "index/: the entry of an event is missing");
      heights.insert((*entry)->height());
    }
    for (const std::uint64_t height : heights) {
      auto block = prove_block(height);
      if (!block) return block.error();
      bundle_.blocks.push_back(std::move(*block));
    }
    return {};
  }

  const ProofSource& source_;
  SharedProofs& shared_;
  std::unique_ptr<crypto::HashSource> hashes_;
  bool is_outline_;
  Bundle bundle_;
};

UserMessage events(std::size_t count) { return count == 1 ? "1 event" : UserMessage("{} events", count); }

UserMessage claim_of(const Bundle& bundle) {
  const std::string& subject = bundle.subject;
  if (!bundle.value) return UserMessage("there is no {}", subject);
  const auto until = [&](std::uint64_t end_ms, const UserMessage& claim) {
    return bundle.block.entry.time_ms < end_ms
               ? UserMessage("{}, up to that block; what comes later may be in it too", claim)
               : claim;
  };
  if (const auto* period = std::get_if<AskPeriod>(&bundle.question)) {
    return until(period->to_ms, UserMessage("the {} of {} in this file, but for the neighbours, are all that "
                                            "were posted from {} to before {}",
                                            events(answer_leaves(bundle).size()), subject,
                                            format_time_ms(period->from_ms), format_time_ms(period->to_ms)));
  }
  if (const auto* before = std::get_if<AskBefore>(&bundle.question)) {
    const auto answer = answer_leaves(bundle);
    const std::string time = format_time_ms(before->before_ms);
    return until(before->before_ms,
                 answer.empty() ? UserMessage("nothing had happened to {} before {}", subject, time)
                                : UserMessage("event {} of {}, entry {}, was its last one before {}",
                                              answer.front().seq, subject, answer.front().log_index, time));
  }
  if (const auto* height = std::get_if<AskHeight>(&bundle.question)) {
    const auto answer = answer_leaves(bundle);
    return answer.empty()
               ? UserMessage("nothing had happened to {} up to block {}", subject, height->height)
               : UserMessage("event {} of {}, entry {}, was its last one up to block {}", answer.front().seq,
                             subject, answer.front().log_index, height->height);
  }
  if (const auto* up_to = std::get_if<AskHistoryTo>(&bundle.question)) {
    return UserMessage("the {} of {} in this file, but for the one after them, are all up to block {}",
                       events(answer_leaves(bundle).size()), subject, up_to->height);
  }
  if (std::holds_alternative<AskHistory>(bundle.question)) {
    return UserMessage("the {} in this file are the whole history of {}: nothing is missing",
                       events(bundle.leaves.size()), subject);
  }
  const auto value = decode_state_value(*bundle.value);
  return UserMessage("{} had version {} and the value in this file", subject, value ? value->count : 0);
}

}  // namespace

std::string_view Bundle::kind() const {
  if (!value) return "absence";
  if (std::holds_alternative<AskState>(question)) return "state";
  if (std::holds_alternative<AskHistory>(question)) return "history";
  if (std::holds_alternative<AskHistoryTo>(question)) return "history-to";
  return std::holds_alternative<AskPeriod>(question) ? "period" : "as-of";
}

UserMessage Bundle::shows() const {
  return UserMessage("As of block {} of the log {}, ledger time {}, {}.", block.entry.height,
                     checkpoint.substr(0, checkpoint.find('\n')), format_time_ms(block.entry.time_ms),
                     claim_of(*this));
}

std::string Bundle::does_not_show() const {
  return "It does not show that the nodes executed every record by the rules: re-execution from genesis "
         "does, and a record in the log that should be here and is not is evidence against the checkpoint's "
         "signers.";
}

Result<std::string> make_bundle(const ProofSource& source, const BundleQuestion& question) {
  SharedProofs shared;
  return BundleMaker(source, question, shared, false).make();
}

Result<std::vector<std::string>> make_bundles(std::span<const ProofSource> sources,
                                              const BundleQuestion& question, std::size_t bytes_max) {
  SharedProofs shared;
  std::vector<std::string> bundles;
  for (std::size_t bytes = 0; bundles.size() < sources.size() && bytes < bytes_max;) {
    CIRCULA_TRY(auto text, BundleMaker(sources[bundles.size()], question, shared, false).make());
    bytes += bundles.emplace_back(std::move(text)).size();
  }
  return bundles;
}

Result<std::string> make_bundle_outline(const ProofSource& source, const BundleQuestion& question) {
  SharedProofs shared;
  return BundleMaker(source, question, shared, true).make();
}

}  // namespace circula::ledger
