// What the members can change of the chain's periods and limits, as people call it and write it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "ledger/values/outcome.h"

namespace circula::cli {

struct ChainParameter {
  enum class Unit : std::uint8_t { kWorkingDays, kDays, kTime, kAmount, kSwitch, kCount };

  std::string_view name;   // "veto-window"
  std::string_view field;  // of config/parameters, config/title_terms or config/terms
  Unit unit;
};
[[nodiscard]] std::span<const ChainParameter> chain_parameters();

// Whether config/title_terms has it, which is there when one of it was changed.
[[nodiscard]] bool is_of_titles(const ChainParameter& parameter);
// Whether it is in config/terms, which requires rules 3.
[[nodiscard]] bool is_in_terms(const ChainParameter& parameter);

// Parses "7 working days", "72h" or an amount, also without its unit where there is only one. E_USAGE with an example.
[[nodiscard]] ledger::Result<std::int64_t> value_of_text(const ChainParameter& parameter,
                                                         const std::string& text);
// "72 hours", "7 days"
[[nodiscard]] std::string duration_text(std::uint64_t time_ms);

}  // namespace circula::cli
