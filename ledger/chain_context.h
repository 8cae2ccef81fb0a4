// Reads the chain's configuration from the config/ subjects. Both functions can throw StorageFault.
#pragma once

#include "ledger/format/genesis.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

template <class Fields>
[[nodiscard]] Result<Fields> read_config(BlockState& state, std::string_view name) {
  const SubjectPtr subject = state.subject(config_key(name));
  Fields fields;
  if (!subject || !fields.ParseFromString(subject->fields)) {
    return error(Code::E_STORAGE_CORRUPT, "state/ has no config/" + std::string(name));
  }
  return fields;
}

[[nodiscard]] Result<ChainContext> read_chain_context(BlockState& state, const Genesis& genesis,
                                                      const Rules& rules);

}  // namespace circula::ledger
