// Decides whether a count can be trusted, and reports the period that the logs cover and the lines left out.
#pragma once

#include <boost/json/fwd.hpp>

#include "readers/logs/call_counter.h"

namespace circula::cli {

// Describes the gap if the logs lack calls that a running total on the ledger included.
[[nodiscard]] std::optional<UserMessage> missing_calls(const std::string& contract,
                                                       const ContractCalls& counted, ledger::Period month,
                                                       std::uint64_t total, ledger::Seconds submitted_at);

class LogReview {
 public:
  // `period` is the part of the month that the logs must cover. Keeps the references.
  LogReview(const CallCounts& counts, const CountingRules& rules, ledger::Period period,
            const ledger::WorkCalendar& chain = {});

  // Notes missing_calls() as a gap.
  void compare_total(const std::string& contract, const ContractCalls& counted, std::uint64_t total,
                     ledger::Seconds submitted_at);

  // E_FORMAT if the logs or --contract-key are evidently the wrong ones.
  [[nodiscard]] Result<void> check_attributed(bool skips_unknown) const;
  // E_USAGE if there are gaps or overlaps that the user has not confirmed.
  [[nodiscard]] Result<void> check_complete(bool allows_gaps) const;

  [[nodiscard]] std::string text() const;
  void add_facts(boost::json::object& facts) const;

 private:
  const CallCounts& counts_;
  const CountingRules& rules_;
  LogTimes all_;
  std::vector<UserMessage> gaps_;
};

}  // namespace circula::cli
