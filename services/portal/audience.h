// A message's audience: the parties and agents of its thread when it was written.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

void store_audience(Sql& sql, const std::string& thread, std::int64_t seq,
                    const std::set<std::string>& audience);

// The messages of a thread that were written neither to the caller nor to an organisation that it supervises.
// `readers` describes the thread's object now.
[[nodiscard]] Result<std::set<std::int64_t>> hidden_messages(const Call& call, const std::string& thread,
                                                             const Readers& readers);

}  // namespace circula::cli::portal
