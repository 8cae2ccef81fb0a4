// The access log: one JSON line for each request with a session, and for each request to an operator route
// (docs/operations/neutral-operators.md, "Access log").
//
// Thread rule: any thread.
// Crash rule: a line is written before its response is sent, but is not synced.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "ledger/storage/durable_file.h"
#include "node/api/backend.h"
#include "node/http/route_table.h"
#include "node/runtime/mutex.h"

namespace circula::node::api {

class AccessLog {
 public:
  // Creates the file if necessary, and appends to it from now on. E_FILE keeps the previous file.
  [[nodiscard]] ledger::Result<void> open(const std::string& path);
  // A full disk must not stop reads, so a failure is only reported in the node's log.
  void append(std::string line);

 private:
  Mutex mutex_;
  std::optional<ledger::Descriptor> file_ CIRCULA_GUARDED_BY(mutex_);
  std::uint64_t lost_lines_ CIRCULA_GUARDED_BY(mutex_) = 0;  // since the last successful write
};

// REQUIRES: the backend outlives the route.
void log_access(Route& route, const Backend& backend, const std::shared_ptr<AccessLog>& log);

}  // namespace circula::node::api
