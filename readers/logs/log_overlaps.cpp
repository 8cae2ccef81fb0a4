#include "readers/logs/log_overlaps.h"

#include <fmt/core.h>
#include <bit>

namespace circula::cli {

// A copy usually starts where one of the files does.
std::uint64_t OverlapFinder::Repeat::weight() const {
  return samples + (original.starts_file || copy.starts_file ? 1 : 0);
}

void OverlapFinder::add(std::uint32_t file, std::uint64_t line_number, std::size_t line_hash,
                        const LoggedCall& call) {
  last_ = {last_.ordinal + 1, line_number, call.time, file, last_.ordinal == 0 || file != last_.file};
  if (last_.starts_file) end_run();
  if (std::exchange(second_, call.time) != call.time || last_.starts_file) second_started_at_ = last_.ordinal;
  const bool has_id = !call.request_id.empty();
  const std::size_t hash = has_id ? std::hash<std::string>()(call.request_id) : line_hash;
  if ((hash & mask_) != 0) return;

  const auto [sample, is_new] = samples_.try_emplace(hash, last_);
  Position& original = sample->second;
  if (is_new) {
    end_run();
    if (samples_.size() > samples_max_) thin_samples();
  } else if (has_id) {
    // A client can reuse an id, as in a retry. Two gateways in a chain log one request at slightly different times.
    constexpr ledger::Seconds kChainDelayMax = 60;
    if (std::abs(call.time - original.time) > (file == original.file ? 0 : kChainDelayMax)) return;
    ++repeated_ids_.try_emplace({original.file, file}, Repeat{original, last_}).first->second.calls;
  } else if (original.ordinal < second_started_at_) {
    extend_run(std::exchange(original, last_), last_);
  }
}

void OverlapFinder::extend_run(const Position& original, const Position& copy) {
  if (run_.samples == 0 || original.file != run_.original.file ||
      copy.ordinal - original.ordinal != run_.copy.ordinal - run_.original.ordinal) {
    end_run();
    run_ = {original, copy};
  }
  ++run_.samples;
  run_.calls = copy.ordinal - run_.copy.ordinal + 1;
}

void OverlapFinder::end_run() {
  if (run_.samples == 0) return;
  if (run_.samples == 1) ++coincidences_;
  Repeat& longest = longest_runs_[{run_.original.file, run_.copy.file}];
  if (run_.weight() > longest.weight()) longest = run_;
  run_ = {};
}

void OverlapFinder::thin_samples() {
  mask_ = mask_ << 1 | 1;
  erase_if(samples_, [&](const auto& sample) { return (sample.first & mask_) != 0; });
}

std::vector<UserMessage> OverlapFinder::finish(std::span<const std::string> paths) {
  end_run();
  const auto place = [&](const Position& at) { return fmt::format("{}:{}", paths[at.file], at.line_number); };
  std::vector<UserMessage> overlaps;
  for (const auto& [files, ids] : repeated_ids_)
    overlaps.push_back(UserMessage("{} repeats the request id of {} (repeated ids: at least {})",
                                   place(ids.copy), place(ids.original), ids.calls));
  // The longest run that arises by chance grows with the logarithm of the number of coincidences.
  const std::uint64_t weight_min = 3 + 2 * static_cast<std::uint64_t>(std::bit_width(coincidences_ / 2));
  for (const auto& [files, run] : longest_runs_) {
    if (run.weight() >= weight_min)
      overlaps.push_back(UserMessage("a run of at least {} calls at {} repeats the run at {}", run.calls,
                                     place(run.copy), place(run.original)));
  }
  return overlaps;
}

}  // namespace circula::cli
