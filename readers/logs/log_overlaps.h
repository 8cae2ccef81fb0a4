// Finds calls that appear twice in the logs, in bounded memory.
//
// An identical line proves nothing: a client can repeat a request within a second, also on another gateway. A
// copy repeats a run of lines in the same order, or a request id with its time. Once the table of hashes is full,
// a fixed fraction of the hash values is kept, so that both copies of a line are either sampled or not.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "crypto/user_message.h"
#include "readers/logs/log_line.h"

namespace circula::cli {

class OverlapFinder {
 public:
  static constexpr std::size_t kSamplesMax = 400'000;

  explicit OverlapFinder(std::size_t samples_max = kSamplesMax) : samples_max_(samples_max) {}

  // `file` is the log's index. The calls arrive file by file, in the order of their lines.
  void add(std::uint32_t file, std::uint64_t line_number, std::size_t line_hash, const LoggedCall& call);

  // One message for each pair of files that overlap, or file that repeats itself.
  [[nodiscard]] std::vector<UserMessage> finish(std::span<const std::string> paths);

 private:
  struct Position {
    std::uint64_t ordinal = 0;  // among the calls of all files, from 1
    std::uint64_t line_number = 0;
    ledger::Seconds time = 0;
    std::uint32_t file = 0;
    bool starts_file = false;
  };
  struct Repeat {
    Position original, copy;  // of its first call
    std::uint64_t samples = 0, calls = 0;
    [[nodiscard]] std::uint64_t weight() const;
  };
  using RepeatsByFiles = std::map<std::pair<std::uint32_t, std::uint32_t>, Repeat>;

  void extend_run(const Position& original, const Position& copy);
  void end_run();
  void thin_samples();

  std::size_t samples_max_;
  std::size_t mask_ = 0;  // a sampled hash has none of these bits
  boost::unordered_flat_map<std::size_t, Position> samples_;
  Position last_;
  ledger::Seconds second_ = 0;
  std::uint64_t second_started_at_ = 0;  // an ordinal
  Repeat run_;
  std::uint64_t coincidences_ = 0;  // runs of one line
  RepeatsByFiles longest_runs_, repeated_ids_;
};

}  // namespace circula::cli
