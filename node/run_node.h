// A node as a process: daemon, HTTP, signals.
#pragma once

#include <filesystem>
#include <string>

#include "ledger/values/outcome.h"
#include "node/pages/pages.h"

namespace circula::node {

// Runs until SIGTERM or SIGINT, then hands over and stops; SIGHUP reloads (reload.h). Writes one line to
// standard output when it is ready: "ready http=<url> operator=<url> peers=<host:port>". The exit codes are
// those of docs/operations/own-node.md, "Running as a service".
[[nodiscard]] int run_node(const std::filesystem::path& config_file, const std::string& version,
                           const PageFiles& pages, std::string_view words);

}  // namespace circula::node
