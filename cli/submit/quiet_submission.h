// Submissions that are one step of a longer command, and print no result of their own.
#pragma once

#include "cli/shell/shell.h"
#include "client/drafts/draft_file.h"
#include "client/nodes/node_client.h"

namespace circula::cli {

// Sends a fully signed draft through the home's outbox, waits for finality and returns its outcome.
[[nodiscard]] Result<void> submit_quietly(Shell& shell, NodeClient& client, const Home& home,
                                          const DraftFile& draft);

struct SubmitOptions;

// The same in the shell's home, but resends an identical record that an interrupted command left in the outbox. Returns
// the submission of a record that has succeeded.
[[nodiscard]] Result<boost::json::object> submit_once(Shell& shell, NodeClient& client,
                                                      const DraftFile& draft, const SubmitOptions& options);

// Ledger time advances by at most 40 days in one block.
inline constexpr std::uint64_t kClockStepMaxMs = 40ULL * 24 * 3600 * 1000;

// Submits one CLOCK record. The home must belong to a founding exchange.
[[nodiscard]] Result<void> move_clock(Shell& shell, NodeClient& client, const Home& home,
                                      const Digest& chain_id, std::uint64_t to_ms);

}  // namespace circula::cli
