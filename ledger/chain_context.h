// Reads the chain's configuration from the config/ subjects. All functions can throw StorageFault.
#pragma once

#include "ledger/format/genesis.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

template <class Fields>
[[nodiscard]] Result<Fields> read_config(BlockState& state, std::string_view name) {
  const SubjectPtr subject = state.subject(config_key(name));
  Fields fields;
  if (!subject || !fields.ParseFromString(subject->fields)) {
    return error(Code::E_STORAGE_CORRUPT, UserMessage("config/{} is missing from state/", name));
  }
  return fields;
}

[[nodiscard]] Result<ChainContext> read_chain_context(BlockState& state, const Genesis& genesis,
                                                      const Rules& rules);

// For queries outside a block: uses the rules in force.
[[nodiscard]] Result<ChainContext> read_current_context(BlockState& state, const Genesis& genesis,
                                                        const RuleBook& book, std::uint64_t time_ms);

}  // namespace circula::ledger
