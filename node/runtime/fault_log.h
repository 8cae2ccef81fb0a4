// Logs contained rule faults, and names the entry on which execution stops the process (docs/operations/runbook.md,
// "Rule faults" and "Fatal execution errors").
//
// Thread rule: each thread reports the block that it is executing itself.
#pragma once

#include <cstdint>
#include <string_view>

#include "ledger/ledger.h"
#include "node/runtime/event_log.h"

namespace circula::node {

// From now on, logs rule faults outside blocks, uncaught exceptions and crashes. Exhausted memory on any thread exits
// with the code of E_OUT_OF_MEMORY. REQUIRES: called once, before the node starts its threads.
void install_fault_handlers(LogFormat format, std::uint16_t node);

// Ledger::execute(), with the events rule_fault and execution_failed. An exception that the ledger cannot contain ends
// the process.
[[nodiscard]] ledger::Result<ledger::ExecutedBlock> execute_logged(
    ledger::Ledger& ledger, const ledger::Block& block, ledger::Stopwatch stopwatch = nullptr) noexcept;

// Logs execution_failed if this thread is inside execute_logged(). Allocates nothing and takes no lock.
void log_failed_execution(std::string_view reason);

}  // namespace circula::node
