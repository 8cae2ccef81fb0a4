// Message threads (docs/reference/portal.md, "Threads").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

struct Thread {
  std::string id;
  std::set<std::string> parties;  // an applicant is listed by the application's id
  std::string writer;             // the party that the caller writes as; empty if it can only read
  std::string reader;             // the party whose messages are its own
  std::string opener = {};        // the only party that can write first, if there is one
  std::set<std::string> agents = {};
  std::set<std::int64_t> hidden = {};  // the messages that the caller cannot read
};

// E_NOT_PARTY unless the caller can read it.
[[nodiscard]] Result<Thread> readable_thread(const Call& call, const std::string& id);

[[nodiscard]] std::vector<PortalRoute> thread_routes();

}  // namespace circula::cli::portal
