// Lets time pass on an upgraded chain, where a long gap between blocks would be an outage and extend deadlines.
#pragma once

#include "ledger/members/outage.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger::testing {

inline void idle_for(TestChain& chain, std::uint64_t ms) {
  if (chain.ledger().rules().has(Feature::kOutageGrace)) {
    const auto parameters = chain.read<proto::Parameters>(config_key("parameters")).value();
    for (const std::uint64_t step = outage_gap_ms(parameters) - 1; ms > step; ms -= step) {
      chain.advance_ms(step);
      chain.execute({});
    }
  }
  chain.advance_ms(ms);
}

}  // namespace circula::ledger::testing
