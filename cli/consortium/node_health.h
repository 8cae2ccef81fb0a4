// What a node finds wrong with the nodes of its chain, out of an answer of /v1/status.
#pragma once

#include <boost/json/fwd.hpp>
#include <cstdint>
#include <string>

#include "cli/shell/terminal.h"
#include "client/nodes/responses.h"

namespace circula::cli {

// A labelled line of `circula status`.
[[nodiscard]] std::string status_row(const std::string& label, const std::string& text);

// The chain in one sentence: how many more failures are survived, or what to do now.
[[nodiscard]] std::string summary_text(Terminal& terminal, api::Status status);
// Each with what mends it; empty when nothing is wrong.
[[nodiscard]] std::string findings_text(Terminal& terminal, api::Status status);
// One line: how many more failures are survived.
[[nodiscard]] std::string survives_text(api::Status status);
[[nodiscard]] bool does_not_count(api::Status status, std::uint64_t node);

}  // namespace circula::cli
