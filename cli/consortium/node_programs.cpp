#include "cli/consortium/node_programs.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"

namespace circula::cli {

std::map<std::uint64_t, NodeProgram> node_programs(api::Status status) {
  const auto nodes = status.nodes();
  const bool is_guest = status.role() == "guest";  // only its host talks to it
  std::uint64_t newest = 0;
  for (const auto& node : nodes) newest = std::max(newest, node.rules());
  std::map<std::uint64_t, NodeProgram> programs;
  for (const auto& node : nodes) {
    NodeProgram& program = programs[node.node_id()];
    const std::string version = node.program();
    if (version.empty() && is_guest) {
      program.text = tr("not visible to a guest");
      continue;
    }
    if (version.empty()) {
      program.text = tr("unknown (offline)");
      continue;
    }
    program.text = tr("{}, supports rules {}", shown_sentence(version), node.rules());
    program.is_behind = node.rules() < newest;
  }
  return programs;
}

}  // namespace circula::cli
