// Which program each node runs, and who is behind: for operators who upgrade a consortium node by node.
#pragma once

#include <boost/json/fwd.hpp>
#include <cstdint>
#include <map>
#include <string>

#include "client/nodes/responses.h"

namespace circula::cli {

struct NodeProgram {
  std::string text;        // "0.6.0, supports rules 5"
  bool is_behind = false;  // another node's program has newer rules
};

// By node id, out of an answer of /v1/status.
[[nodiscard]] std::map<std::uint64_t, NodeProgram> node_programs(api::Status status);

}  // namespace circula::cli
